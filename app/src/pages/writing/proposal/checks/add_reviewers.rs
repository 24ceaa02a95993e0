//! Asking more people to review the newest revision, without sending a new one.

use api::proposals::AddReviewers;
use leptos::prelude::*;
use model::picker::Choice;

use crate::backend;
use crate::components::{CallError, ChosenRows, PickerField};
use crate::pages::writing::proposal::board::use_board;
use crate::pages::writing::proposal::context::ProposalPageContext;
use crate::pages::writing::proposal::dialogs::Dialogs;
use crate::pages::writing::proposal::reviewers::{InvitedRows, reviewer_picker};

/// Everybody sees the invited reviewers, and editors get the field.
#[component]
pub(super) fn AddReviewersForm() -> impl IntoView {
    let (ctx, board) = (expect_context::<ProposalPageContext>(), use_board());
    let (picker, proposal, number) =
        (reviewer_picker(&ctx, "more-reviewers"), ctx.margin.proposal, ctx.page.with_untracked(|page| page.number));
    let ask = Action::new(move |(): &()| {
        let reviewers: Vec<_> = picker.chosen.read_untracked().iter().filter_map(Choice::party).collect();
        async move {
            picker.ask_outsiders(Some(number)).await?;
            if reviewers.is_empty() { Ok(()) } else { backend::call(AddReviewers { proposal, reviewers }).await }
        }
    });
    Effect::new(move || {
        if matches!(ask.value().get(), Some(Ok(()))) {
            picker.chosen.set(Vec::new());
            picker.focus();
            ctx.refresh();
        }
    });
    let is_wanted = expect_context::<Dialogs>().adding_reviewer;
    Effect::new(move || {
        if is_wanted.get() {
            is_wanted.set(false);
            picker.focus();
        }
    });
    view! {
        <div class="picker">
            <ul class="plain"><InvitedRows picker board/></ul>
            <Show when=move || ctx.margin.user.is_editor.get()><PickerField picker label="More reviewers"/></Show>
            <ChosenRows picker/>
            <CallError of=ask.value()/>
            <Show when=move || !picker.chosen.read().is_empty()>
                <button type="button" class="button primary" disabled=move || ask.pending().get() || picker.has_words() on:click=move |_| _ = ask.dispatch(())>
                    "Ask to review"
                </button>
            </Show>
        </div>
    }
    .into_any()
}
