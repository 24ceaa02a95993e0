//! The content of Share.

use api::sharing::GetSharing;
use leptos::prelude::*;
use model::role::Permission;
use model::sharing::{Sharing, Visibility};

use super::ShareContext;
use super::access::AccessPart;
use super::ask::AskForm;
use super::guests::GuestPart;
use super::people::PeopleList;
use crate::backend;
use crate::components::{CopyButton, ErrorView, Picker, Refetchable, Skeleton};
use crate::live::on_hint;

/// What the parts of the content share.
#[derive(Clone, Copy)]
pub(super) struct Panel {
    pub ctx: ShareContext,
    data: Refetchable<Option<Sharing>>,
}

impl Panel {
    /// Returns a part of the data as a memo, so that typed text and the focus survive changes of the other parts.
    pub fn part<T: Default + PartialEq + Send + Sync + 'static>(self, pick: fn(&Sharing) -> T) -> Memo<T> {
        Memo::new(move |_| self.data.with(|data| data.as_ref().map_or_default(pick)))
    }

    pub fn is_restricted(self) -> Memo<bool> {
        self.part(|data| data.visibility == Visibility::Restricted)
    }

    pub fn is_editor(self) -> Memo<bool> {
        self.part(|data| data.role.may(Permission::Write))
    }

    pub fn is_admin(self) -> Memo<bool> {
        self.part(|data| data.role.may(Permission::Administer))
    }

    /// Fetches the data again whenever one of these counts of responses grows.
    pub fn refetch_after(self, responses: impl Fn() -> usize + 'static) {
        Effect::watch(responses, move |_, _, _| self.data.refetch(), false);
    }
}

#[component]
pub fn SharePanel() -> impl IntoView {
    let ctx = expect_context::<ShareContext>();
    let ShareContext { team, number, proposal, is_open, .. } = ctx;
    let data = Refetchable::new(None, move || {
        let operation = GetSharing { team: team.get_value(), number, proposal };
        async move { backend::call(operation).await.map(Some) }
    });
    let panel = Panel { ctx, data };
    data.refetch_when(is_open);
    on_hint(move |_| {
        if is_open.try_get_untracked() == Some(true) {
            data.refetch();
        }
    });
    let (has_data, is_restricted) = (panel.part(|_| true), panel.is_restricted());
    Effect::new(move || {
        if let Some(restricted) = ctx.restricted.filter(|_| has_data.get()) {
            restricted.set(is_restricted.get());
        }
    });
    let waiting = move || data.error().map_or_else(|| view! { <Skeleton/> }.into_any(), |error| view! { <ErrorView error/> }.into_any());
    view! { <Show when=move || has_data.get() fallback=waiting><LoadedPanel panel/></Show> }.into_any()
}

#[component]
fn LoadedPanel(panel: Panel) -> impl IntoView {
    Effect::new(move || panel.ctx.is_loaded.set(true));
    let may_ask = panel.part(|data| match data.visibility {
        Visibility::Restricted if data.archived => data.role.may(Permission::Write),
        _ => data.role.may(Permission::Discuss) && !data.archived,
    });
    let picker = Picker::new("share-people", panel.ctx.team, Some(panel.ctx.number), None, panel.ctx.typed);
    let has_new_links = RwSignal::new(false);
    Effect::watch(move || picker.links.track(), move |(), _, _| has_new_links.set(true), false);
    Effect::watch(move || panel.ctx.is_open.track(), move |(), _, _| has_new_links.set(false), false);
    let path = panel.part(|data| data.link.clone());
    let link = Signal::derive(move || format!("{}{}", window().location().origin().unwrap_or_default(), path.get()));
    view! {
        <div class="share-people">
            <Show when=move || may_ask.get()><AskForm panel picker/></Show>
            <PeopleList panel picker/>
        </div>
        <GuestPart panel/>
        <AccessPart panel/>
        // The design's own link would not let an invited person in.
        <div class="share-link" hidden=move || has_new_links.get()>
            <span class="cut muted" title=link>{link}</span>
            <CopyButton text=link label="Copy link"/>
        </div>
    }
    .into_any()
}
