//! The notice that a proposal has conflicts, with the way to the first.

use leptos::prelude::*;
use model::conflict::describe_open;
use model::revision::ComparisonSide;

use super::context::ProposalPageContext;
use super::dialogs::Dialogs;
use crate::components::{Notice, Tone};

#[component]
pub(super) fn ConflictNotice() -> impl IntoView {
    let ctx = expect_context::<ProposalPageContext>();
    let margin = ctx.margin;
    // Beside any other text than the live one, the link leads to the editor first.
    let is_wanted = expect_context::<Dialogs>().finding_conflict;
    Effect::new(move || {
        if let Some(first) = margin
            .conflict_marks
            .with(|marks| marks.first().map(|(id, _)| *id))
            .filter(|_| is_wanted.get() && margin.shown.get().to == ComparisonSide::Live)
        {
            is_wanted.set(false);
            margin.go_to_thread(first);
        }
    });
    let show = move |event: leptos::ev::MouseEvent| {
        if !margin.conflict_marks.with_untracked(Vec::is_empty) && margin.shown.get_untracked().to == ComparisonSide::Live {
            event.prevent_default();
        }
        is_wanted.set(true);
    };
    view! {
        <Notice tone=Tone::Warning>
            {move || describe_open(margin.conflicts.get())} " "
            <a href=ctx.url("write") on:click=show>{move || if margin.conflicts.get() == 1 { "Show it" } else { "Show the first" }}</a>
        </Notice>
    }
    .into_any()
}
