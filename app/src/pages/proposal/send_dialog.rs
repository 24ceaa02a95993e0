//! The "Send for review" dialog, which creates a revision and says what is asked of whom.

mod reading_lists;
mod warnings;

use api::proposals::{GetOutline, SendForReview};
use leptos::prelude::*;
use model::outline::OutlineEntry;
use model::request::{Candidate, ReadingList};
use model::revision::ComparisonSide;
use model::sentence::say_stored_date;

use self::reading_lists::ReadingLists;
use self::warnings::SendWarnings;
use super::board::{Board, new_board};
use super::context::ProposalPageContext;
use super::dialogs::Dialogs;
use super::landing::send_label;
use super::reviewer_picker::ReviewerPicker;
use crate::backend;
use crate::components::{CallError, DateInput, Dialog, FieldDraft, Refetchable, SubmitButton, Toasts, submit_on_enter};

/// What the user has entered.
#[derive(Clone, Copy)]
struct Request {
    note: FieldDraft,
    chosen: RwSignal<Vec<Candidate>>,
    /// Only those that were changed here.
    lists: RwSignal<Vec<ReadingList>>,
    due: RwSignal<String>,
    editorial: RwSignal<bool>,
}

impl Request {
    fn clear(self) {
        self.note.discard();
        self.chosen.set(Vec::new());
        self.lists.set(Vec::new());
        self.due.set(String::new());
        self.editorial.set(false);
    }
}

#[component]
pub(super) fn SendDialog() -> impl IntoView {
    let ctx = expect_context::<ProposalPageContext>();
    let (open, toasts, proposal) = (expect_context::<Dialogs>().sending, expect_context::<Toasts>(), ctx.margin.proposal);
    let note = FieldDraft::new(format!("request {proposal}"), String::new());
    let request =
        Request { note, chosen: RwSignal::default(), lists: RwSignal::default(), due: RwSignal::default(), editorial: RwSignal::default() };
    let Request { chosen, lists, due, editorial, .. } = request;
    let send = Action::new(move |(): &()| {
        let reviewers = chosen.get_untracked().iter().map(|candidate| candidate.who).collect();
        let (due, editorial) = (api::input::parse_date("due", &due.get_untracked()), editorial.get_untracked());
        let (note, sections) = (note.text.get_untracked(), lists.get_untracked());
        async move { backend::call(SendForReview { proposal, reviewers, due: due?, editorial, note, sections }).await }
    });
    Effect::new(move |_| {
        if let Some(Ok(revision)) = send.value().get() {
            open.set(false);
            request.clear();
            toasts.show(format!("Revision {revision} is in review."));
            ctx.refresh();
            ctx.margin.threads.refetch();
        }
    });
    // Pending changes would be missing from the revision. `try_get`, because this runs once more after the page is disposed.
    let waiting = Memo::new(move |_| ctx.save_state.try_get().flatten().is_some_and(|saving| saving.pending > 0));
    let board = new_board(&ctx, None);
    let outline = load_while_open(&ctx, board, open, waiting);
    let label = Signal::derive(move || ctx.with_visit(send_label));
    let was_sent = Memo::new(move |_| ctx.newest_revision() > 0);
    let submit = move |event: leptos::ev::SubmitEvent| {
        event.prevent_default();
        if !waiting.get_untracked() && !send.pending().get_untracked() {
            send.dispatch(());
        }
    };
    view! {
        <Dialog open title=label>
            <form class="stack" on:submit=submit>
                <NoteField note/>
                <Show when=move || !was_sent.get()><ReviewerPicker chosen open/></Show>
                <ReadingLists chosen lists board outline/>
                <Show when=move || was_sent.get()>
                    <details class="fold"><summary>"Add a reviewer"</summary><ReviewerPicker chosen open/></details>
                </Show>
                <RequestOptions request board/>
                <SendWarnings outline/>
                <Show when=move || waiting.get()>
                    <p class="muted" role="status">"Waiting for your last changes to be saved…"</p>
                </Show>
                <CallError of=send.value()/>
                <div class="actions">
                    <SubmitButton pending=send.pending() blocked=waiting>{label}</SubmitButton>
                </div>
            </form>
        </Dialog>
    }
    .into_any()
}

/// Fetches the reviewers and the live text's outline when the dialog opens, and again once the last changes are saved.
fn load_while_open(ctx: &ProposalPageContext, board: Board, open: RwSignal<bool>, waiting: Memo<bool>) -> Refetchable<Vec<OutlineEntry>> {
    let (page, proposal) = (ctx.page, ctx.margin.proposal);
    let outline = Refetchable::new(Vec::new(), move || {
        let from = page.with_untracked(|page| page.newest_revision().map(ComparisonSide::Revision));
        backend::call(GetOutline { proposal, from, to: ComparisonSide::Live })
    });
    Effect::new(move || {
        if open.get() && !waiting.get() {
            page.refetch();
            board.refetch();
            outline.refetch();
        }
    });
    outline
}

#[component]
fn NoteField(note: FieldDraft) -> impl IntoView {
    let ctx = expect_context::<ProposalPageContext>();
    let question =
        move || if ctx.newest_revision() > 0 { "What changed, and what do you want to know?" } else { "What do you want to know?" };
    view! {
        <label class="field">
            <span class="label">{question}</span>
            <textarea class="input request-field" prop:value=note.text on:input=move |event| note.on_input(event) on:keydown=submit_on_enter></textarea>
            <Show when=move || ctx.newest_revision() == 0>
                <span class="hint">"Reviewers see this above revision 1, a frozen copy of the text. You can keep writing."</span>
            </Show>
        </label>
    }
    .into_any()
}

/// The due date and the "only wording changed" checkbox.
#[component]
fn RequestOptions(request: Request, board: Board) -> impl IntoView {
    let ctx = expect_context::<ProposalPageContext>();
    let Request { due, editorial, .. } = request;
    let summary = move || {
        let (chosen, board) = (due.get(), board.get());
        let named = board.as_ref().and_then(|board| board.next_days.iter().find(|day| day.date == chosen)).map(|day| day.words.clone());
        let words = if chosen.is_empty() {
            board.and_then(|board| board.due).map(|due| due.words)
        } else {
            named.or_else(|| Some(say_stored_date(&chosen)))
        };
        words.map_or_else(|| "No due date".to_owned(), |words| format!("Due {words}"))
    };
    let days = move || {
        let days = board.get().map(|board| board.next_days).unwrap_or_default().into_iter();
        days.map(|day| {
            let date = day.date.clone();
            let is_chosen = move || due.with(|due| *due == date).to_string();
            view! { <button type="button" class="chip" aria-pressed=is_chosen on:click=move |_| due.set(day.date.clone())>{day.words}</button> }
        })
        .collect_view()
    };
    view! {
        <details class="fold">
            <summary>{summary}</summary>
            <div class="stack tight">
                <div class="chips days" role="group" aria-label="Next working days">{days}</div>
                <label class="field">
                    <span class="label">"Due date"</span>
                    <DateInput name="due" day=due/>
                    <span class="hint">"Reviewers are reminded the day before and when it is overdue."</span>
                </label>
            </div>
        </details>
        <Show when=move || { ctx.newest_revision() > 0 }>
            <label class="choice small muted" title="Reviewers who approved the last revision can carry their approval forward.">
                <input type="checkbox" prop:checked=editorial on:change=move |event| editorial.set(event_target_checked(&event))/>
                "Only wording changed"
            </label>
        </Show>
    }
    .into_any()
}
