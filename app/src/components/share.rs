//! Share: its buttons, and the popover whose content loads when it first opens.

mod access;
mod ask;
mod guest_form;
mod guests;
mod panel;
mod people;

use api::sharing::MarkLooked;
use leptos::html::Section;
use leptos::prelude::*;
use model::ids::ProposalId;

pub use self::panel::SharePanel;
use crate::components::{Call, FIELD_HINT, Icon, LazyView};
use crate::editor;
use crate::pages::frame::Session;
use crate::routes::proposal_parts;

/// What the popover tells its content.
#[derive(Clone, Copy)]
struct ShareContext {
    /// The team's slug.
    team: StoredValue<String>,
    number: i32,
    proposal: Option<i32>,
    is_open: RwSignal<bool>,
    /// Whether the content has its data.
    is_loaded: RwSignal<bool>,
    typed: RwSignal<String>,
    restricted: Option<RwSignal<bool>>,
}

/// The bar's button. Narrow windows have [`ShareItem`] instead.
#[component]
pub fn ShareButton(team: String) -> impl IntoView {
    let session = expect_context::<Session>();
    let label = Suspend::new(async move {
        let is_alone = session.me().await.is_ok_and(|me| me.teams.iter().any(|one| one.slug == team && one.is_alone));
        if is_alone { "Invite a colleague" } else { "Share" }
    });
    view! { <button type="button" class="button soft to-share" popovertarget="share" data-command="Share"><Transition>{label}</Transition></button> }
}

/// The item in the bar's menu.
#[component]
pub fn ShareItem() -> impl IntoView {
    view! { <button type="button" class="phone-only" popovertarget="share" data-command="Share"><Icon name="user-plus"/>"Share"</button> }
}

/// Stands after the bar, once on a page.
#[component]
pub fn SharePopover(
    team: String,
    number: i32,
    /// The number of the page's proposal; `None` on an accepted design.
    proposal: Option<i32>,
    /// Whether there will be a field.
    may_ask: bool,
    /// What the user was asked to look at, and has now opened.
    look: Option<ProposalId>,
    /// Is told whether the design is restricted, on a page that does not follow hints.
    #[prop(optional)]
    restricted: Option<RwSignal<bool>>,
) -> impl IntoView {
    let (is_open, is_loaded, typed) = (RwSignal::new(false), RwSignal::new(false), RwSignal::new(String::new()));
    let ctx = ShareContext { team: StoredValue::new(team), number, proposal, is_open, is_loaded, typed, restricted };
    let (element, looked) = (NodeRef::<Section>::new(), Call::<MarkLooked>::new());
    Effect::new(move || {
        if let Some(proposal) = look {
            looked.send(&MarkLooked { proposal });
        }
    });
    let focus = move || {
        if let Some(element) = element.try_get_untracked().flatten().filter(|_| is_open.get_untracked()) {
            editor::focus_element(element.query_selector(".share-field input").ok().flatten().or_else(|| Some(element.into())));
        }
    };
    let on_toggle = move |_| {
        is_open.set(element.get_untracked().is_some_and(|element| element.matches(":popover-open") == Ok(true)));
        focus();
    };
    // The content's field takes the focus before the early field goes, so that no key is lost.
    let shows_early = RwSignal::new(may_ask);
    let take_over = move || {
        focus();
        shows_early.try_set(false);
    };
    Effect::watch(move || is_loaded.get(), move |_, _, _| request_animation_frame(take_over), false);
    let was_opened = Memo::new(move |before| before == Some(&true) || is_open.get());
    let content = move || {
        provide_context(ctx);
        view! { <LazyView view=proposal_parts::share/> }
    };
    view! {
        <section class="popover share" id="share" popover="auto" role="dialog" aria-label="Share" tabindex="-1" node_ref=element on:toggle=on_toggle>
            {move || was_opened.get().then(content)}
            // Takes what is typed while the content loads.
            {move || shows_early.get().then(|| view! {
                <div class="share-field early">
                    <input class="input" autofocus aria-label=FIELD_HINT placeholder=FIELD_HINT on:input=move |event| typed.set(event_target_value(&event))/>
                </div>
            })}
        </section>
    }
    .into_any()
}
