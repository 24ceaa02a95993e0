//! The layout of every signed-in page: navigation, count of turns and session.

mod design_name;
mod drawer_buttons;
mod former_slug;
mod navigation;
mod page_frame;
mod sample_strip;
mod sign_out;
mod team_crumb;
mod team_frame;

use api::accounts::{GetMe, NeedsSetUp};
use leptos::prelude::*;
use leptos_router::components::{Outlet, Redirect};
use leptos_router::hooks::use_location;
use leptos_router::location::Url;
use model::account::{Me, Membership};
use model::error::AppError;
use model::home::say_count;
use model::ids::ProposalId;

pub use self::design_name::DesignName;
pub use self::drawer_buttons::DrawerButtons;
use self::former_slug::FollowRename;
use self::navigation::Navigation;
pub use self::page_frame::PageFrame;
use self::sample_strip::sample_strip;
use self::sign_out::{SignOutState, SignOutWarning};
pub use self::team_crumb::TeamCrumb;
pub use self::team_frame::{TeamFrame, TeamTab};
use crate::backend;
use crate::components::{ErrorView, PageResource, RoutedPath, live_resource};
use crate::live::{HINT_BURST, PageHint, on_hint};

/// The signed-in user, provided to the pages inside the frame.
#[derive(Clone, Copy, Debug)]
pub struct Session {
    /// `None` if signed out, in which case the frame redirects to the sign-in page.
    pub me: PageResource<Option<Me>>,
    /// True while signing out. Hints are then ignored, so that the page is left only after the offline copies are removed.
    pub signing_out: RwSignal<bool>,
    has_new_turns: StoredValue<bool>,
}

impl Session {
    /// Returns whether the user's turns have changed. The caller then has to fetch `me`.
    pub fn take_new_turns(self) -> bool {
        self.has_new_turns.try_update_value(std::mem::take) == Some(true)
    }

    pub fn refetch(self) {
        if self.signing_out.try_get_untracked() == Some(false) {
            self.me.refetch();
        }
    }

    /// Takes the proposals under Needs you from an open Home, so that the number beside it is never another.
    pub fn set_needs(self, mut needs: Vec<ProposalId>) {
        needs.sort_unstable();
        if let Some(me) = self.known().filter(|me| me.needs != needs) {
            self.me.set(Some(Ok(Some(Me { waiting: needs.len().try_into().unwrap_or(u32::MAX), needs, ..me }))));
        }
    }

    fn known(self) -> Option<Me> {
        self.me.try_get_untracked()??.ok()?
    }

    /// Leaves a proposal's page the time to fetch the turns with its own request.
    fn on_new_turns(self) {
        self.has_new_turns.set_value(true);
        let refetch = move || {
            if self.take_new_turns() {
                self.refetch();
            }
        };
        set_timeout(refetch, 2 * HINT_BURST);
    }

    /// Returns the user, or [`AppError::SignedOut`].
    pub async fn me(self) -> Result<Me, AppError> {
        self.me.await?.ok_or(AppError::SignedOut)
    }

    /// Returns what the user is in a team, or `None` if the user cannot read it.
    pub async fn membership(self, slug: &str) -> Option<Membership> {
        self.me().await.ok()?.teams.into_iter().find(|team| team.slug == slug)
    }
}

/// The number of rows under Needs you, shown in every page title.
///
/// An `ArcRwSignal`, because the server writes the title after rendering, when the thread's arena may belong to another request.
#[derive(Clone, Debug, Default)]
pub struct TurnCount(ArcRwSignal<u32>);

impl TurnCount {
    /// Formats a page's title for the browser tab.
    pub fn title(&self, page: &str) -> String {
        match self.0.get() {
            0 => format!("{page} · Quorum"),
            waiting => format!("({}) {page} · Quorum", say_count(waiting)),
        }
    }
}

/// The proposal whose page opens with the merge dialog, because that was chosen on another page.
#[derive(Clone, Copy)]
pub struct MergeWanted(pub RwSignal<Option<ProposalId>>);

#[component]
pub fn Frame() -> impl IntoView {
    let me = live_resource(|| (), |()| load_me());
    let session = Session { me, signing_out: RwSignal::new(false), has_new_turns: StoredValue::new(false) };
    provide_context(session);
    provide_context(MergeWanted(RwSignal::new(None)));
    provide_context(RoutedPath(use_location().pathname));
    provide_context(SignOutState::new(session));
    let waiting = expect_context::<TurnCount>();
    on_hint(move |hint| match hint {
        PageHint::Inbox | PageHint::Drafts => session.on_new_turns(),
        PageHint::Proposal { id } if session.known().is_some_and(|me| me.needs.contains(&ProposalId(id))) => session.on_new_turns(),
        PageHint::Access | PageHint::All => session.refetch(),
        _ => {}
    });
    let around = move || {
        let waiting = waiting.clone();
        Suspend::new(async move {
            match me.await {
                Ok(Some(me)) => {
                    waiting.0.set(me.waiting);
                    let strip = sample_strip(&me);
                    view! { <FollowRename teams=me.teams.clone()/> {strip} <Navigation me/> }.into_any()
                }
                Ok(None) => view! { <SignInRedirect empty=backend::call(NeedsSetUp {  }).await.unwrap_or_default()/> }.into_any(),
                Err(error) => view! { <ErrorView error/> }.into_any(),
            }
        })
    };
    view! {
        <a class="skip" href="#content">"Skip to content"</a>
        <div class="frame">
            <Transition>{around}</Transition>
            <div class="content" id="content" tabindex="-1">
                <Outlet/>
            </div>
        </div>
        <SignOutWarning/>
    }
}

/// Asks again before it believes a sign-out. A new password renews the session, and a request may just have left with the old cookie.
async fn load_me() -> Result<Option<Me>, AppError> {
    match backend::call(GetMe {}).await? {
        None => backend::call(GetMe {}).await,
        me => Ok(me),
    }
}

/// Redirects a signed-out user to set-up on an empty instance, or else to sign-in and back here afterwards.
#[component]
fn SignInRedirect(empty: bool) -> impl IntoView {
    let location = use_location();
    let path = if empty {
        "/set-up".to_owned()
    } else {
        let search = location.search.get_untracked();
        let question = if search.is_empty() { "" } else { "?" };
        let (page, fragment) = (location.pathname.get_untracked(), location.hash.get_untracked());
        format!("/sign-in?next={}", Url::escape(&format!("{page}{question}{search}{fragment}")))
    };
    view! { <Redirect path/> }
}
