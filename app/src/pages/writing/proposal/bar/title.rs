//! The title in the bar and in the browser's tab.

use api::proposals::FollowHeading;
use leptos::prelude::*;
use leptos::task::spawn_local;
use leptos_meta::Title;
use model::invisible::spell_out;
use model::proposal::view::PageView;
use model::proposal::{FIRST_PROPOSAL, ProposalPage};
use model::role::Permission;

use crate::backend;
use crate::components::BarTitle;
use crate::pages::writing::proposal::context::ProposalPageContext;
use crate::pages::writing::proposal::dialogs::Dialogs;

/// Returns whether the title is edited by a click in the bar. While it follows the first heading, it is typed there.
fn may_rename(page: &ProposalPage) -> bool {
    page.is_design() && page.may(Permission::Write) && !(page.title_follows && page.can_write())
}

#[component]
pub(super) fn PageTitle() -> impl IntoView {
    let ctx = expect_context::<ProposalPageContext>();
    let (page, renaming) = (ctx.page, expect_context::<Dialogs>().renaming);
    let (number, is_first) = page.with_untracked(|page| (page.design_number, page.number == FIRST_PROPOSAL));
    let title = Memo::new(move |_| page.with(|page| if is_first { page.design_title.clone() } else { page.title.clone() }));
    // An `ArcRwSignal`, because the server writes the title after rendering, when the thread's arena may belong to another request.
    let window_title = ArcRwSignal::new(title.get_untracked());
    let renamed = window_title.clone();
    Effect::new(move || renamed.set(title.get()));
    let follow = move || {
        if ctx.view.get_untracked() == PageView::Edit && page.with_untracked(|page| page.is_design() && page.can_write()) {
            // A hint brings the new title. After a failure the indexer sets it a few seconds later.
            spawn_local(async move { drop(backend::call(FollowHeading { proposal: ctx.margin.proposal }).await) });
        }
    };
    Effect::watch(move || ctx.margin.paused.track(), move |(), _, _| follow(), false);
    // A draft from an earlier release starts to follow before its heading is first changed.
    Effect::new(move || {
        if ctx.view.get() == PageView::Edit && !page.with_untracked(|page| page.title_follows) {
            follow();
        }
    });
    let on_renamed = Callback::new(move |title: String| {
        page.update(|page| page.design_title = title);
        ctx.refresh();
    });
    let may_rename = Signal::derive(move || page.with(may_rename));
    view! {
        <Title text=move || format!("{} · D-{number}", spell_out(&window_title.get()))/>
        <BarTitle team=ctx.team.get_value() number title=Signal::from(title) may_rename renaming on_renamed/>
    }
    .into_any()
}
