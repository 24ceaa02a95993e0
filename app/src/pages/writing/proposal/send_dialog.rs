//! The "Send for review" dialog, which creates a revision and says what is asked of whom.

mod advice;
mod diagrams;
mod due;
mod empty_answers;
mod reading_lists;
mod warnings;

use api::proposals::{GetOutline, GetSendAdvice, ListLeftovers, RemoveLeftovers, SendForReview};
use leptos::prelude::*;
use model::error::Result;
use model::outline::OutlineEntry;
use model::picker::Choice;
use model::proposal::landing::send_label;
use model::request::{ReadingList, SendAdvice};
use model::revision::ComparisonSide;
use send_wrapper::SendWrapper;

use self::advice::InvitationLinks;
use self::due::DueChoice;
use self::empty_answers::EmptyAnswers;
use self::reading_lists::{ReadingLists, asked_again};
use self::warnings::SendWarnings;
use super::board::{Board, new_board};
use super::context::ProposalPageContext;
use super::dialogs::Dialogs;
use super::reviewers::reviewer_picker;
use super::unsent_answers::{UnsentAnswers, listed_answers};
use crate::components::{
    Call, CallError, Dialog, FailedActsWarning, FieldDraft, Picker, Refetchable, SubmitButton, Toasts, submit_on_enter,
};
use crate::{backend, editor, unconfirmed};

/// What the user has entered.
#[derive(Clone, Copy)]
struct Request {
    note: FieldDraft,
    picker: Picker,
    /// Only those that were changed here.
    lists: RwSignal<Vec<ReadingList>>,
    due: RwSignal<String>,
    editorial: RwSignal<bool>,
}

impl Request {
    fn new(ctx: &ProposalPageContext) -> Self {
        let (note, (lists, due, editorial)) =
            (FieldDraft::new(format!("request {}", ctx.margin.proposal), String::new()), Default::default());
        Self { note, picker: reviewer_picker(ctx, "send-reviewers"), lists, due, editorial }
    }

    /// Invites first, so that no revision goes out without somebody who was chosen.
    fn send(self, ctx: &ProposalPageContext) -> impl Future<Output = Result<i32>> + use<> {
        let reviewers = self.picker.chosen.read().iter().filter_map(Choice::party).collect();
        let (due, editorial) = (api::input::parse_date("due", &self.due.get()), self.editorial.get());
        let (note, sections, answers) = (self.note.text.get(), self.lists.get(), Some(listed_answers(&ctx.margin)));
        let (proposal, number) = ctx.page.with(|page| (page.id, page.number));
        async move {
            unconfirmed::wait().await?;
            let (due, note) = (due?, SendWrapper::new(editor::write_comment(&note)).await?);
            self.picker.ask_outsiders(Some(number)).await?;
            backend::call(SendForReview { proposal, reviewers, due, editorial, note, sections, answers }).await
        }
    }

    fn clear(self) {
        self.note.discard();
        self.picker.chosen.set(Vec::new());
        self.lists.set(Vec::new());
        self.due.set(String::new());
        self.editorial.set(false);
    }
}

/// The sample's invented reviewers never answer by themselves.
fn advise_continuing(ctx: &ProposalPageContext, chosen: RwSignal<Vec<Choice>>, board: Board) -> Option<String> {
    let sample = ctx.me.with_value(|me| me.sample.clone())?;
    if !sample.is_private || sample.acting.is_some() || ctx.team.with_value(|team| *team != sample.team) {
        return None;
    }
    let mut asked: Vec<_> = chosen.with_untracked(|chosen| chosen.iter().map(|one| one.person().id).collect());
    board.with_untracked(|board| asked.extend(board.iter().flat_map(|board| &board.reviewers).map(|one| one.person.id)));
    let reviewer = sample.people.iter().find(|person| asked.contains(&person.id)).or(sample.people.first())?;
    Some(format!(" To review it, continue as {} at the top.", reviewer.name.split(' ').next()?))
}

#[component]
pub(crate) fn SendDialog() -> impl IntoView {
    let ctx = expect_context::<ProposalPageContext>();
    let (open, request, board, shows_links) =
        (expect_context::<Dialogs>().sending, Request::new(&ctx), new_board(&ctx, None), RwSignal::new(false));
    let (Request { note, picker, lists, due, editorial }, remove) = (request, Call::<RemoveLeftovers>::new());
    let send = Action::new(move |(): &()| untrack(|| request.send(&ctx)));
    follow_answer(send, request, board, shows_links);
    // Pending changes would be missing from the revision. `try_get`, because this runs once more after the page is disposed.
    let waiting = Memo::new(move |_| ctx.save_state.try_get().flatten().is_some_and(|saving| saving.pending > 0));
    let LiveFacts { outline, leftovers, advice: loaded } = load_while_open(&ctx, board, remove, waiting);
    let advice = Memo::new(move |_| loaded.get().unwrap_or_default());
    let label = Signal::derive(move || ctx.with_visit(send_label));
    let asks_nobody = move || {
        let is_nobody_asked = loaded.with(Option::is_some) && advice.read().owners.is_empty() && asked_again(board, advice).is_empty();
        is_nobody_asked
            && picker.chosen.read().is_empty()
            && !picker.has_words()
            && board.with(|board| board.as_ref().is_some_and(|board| board.invited.is_empty()))
    };
    let button = move || if asks_nobody() && !send.pending().get() { "Send without reviewers".into() } else { label.get() };
    let blocked = Signal::derive(move || waiting.get() || picker.has_words() || remove.pending().get());
    let submit = move |event: leptos::ev::SubmitEvent| {
        event.prevent_default();
        if !blocked.get_untracked() && !send.pending().get_untracked() {
            send.dispatch(());
        }
    };
    view! {
        <Dialog open title=label>
            <form class="send-form" on:submit=submit on:keydown=submit_on_enter>
                <div class="send-fields">
                    <NoteField note/>
                    <div class="send-reviewers">
                        <span class="label">"Reviewers"</span>
                        <DueChoice due board/>
                        <ReadingLists picker advice lists board outline/>
                    </div>
                    <EmptyAnswers waiting/>
                    <UnsentAnswers with_private=true/>
                    <SendWarnings outline leftovers advice remove/>
                </div>
                <Show when=move || waiting.get()>
                    <p class="muted" role="status">"Waiting for your last changes to be saved…"</p>
                </Show>
                <FailedActsWarning/>
                <CallError of=send.value()/>
                <Foot editorial><SubmitButton pending=send.pending() blocked>{button}</SubmitButton></Foot>
            </form>
        </Dialog>
        <InvitationLinks picker open=shows_links/>
    }
    .into_any()
}

fn follow_answer(send: Action<(), Result<i32>>, request: Request, board: Board, shows_links: RwSignal<bool>) {
    let (ctx, open, toasts) = (expect_context::<ProposalPageContext>(), expect_context::<Dialogs>().sending, expect_context::<Toasts>());
    let links_shown = StoredValue::new(0);
    Effect::new(move || {
        let Some(answer) = send.value().get() else { return };
        ctx.refresh();
        ctx.margin.threads.refetch();
        let Ok(revision) = answer else { return board.refetch() };
        open.set(false);
        toasts.show(format!(
            "Revision {revision} is in review.{}",
            advise_continuing(&ctx, request.picker.chosen, board).unwrap_or_default()
        ));
        request.clear();
        let links = request.picker.links.read_untracked().iter().filter(|one| !one.link.mailed).count();
        shows_links.set(links > links_shown.get_value());
        links_shown.set_value(links);
    });
}

/// What the dialog knows of the live text.
struct LiveFacts {
    outline: Refetchable<Vec<OutlineEntry>>,
    leftovers: Refetchable<Vec<String>>,
    advice: Refetchable<Option<SendAdvice>>,
}

/// Fetches the reviewers and the live text's outline when the dialog opens, and again once the last changes are saved. The outline marks
/// what differs from the newest revision, or else from the accepted text.
fn load_while_open(ctx: &ProposalPageContext, board: Board, remove: Call<RemoveLeftovers>, waiting: Memo<bool>) -> LiveFacts {
    let (page, proposal, open) = (ctx.page, ctx.margin.proposal, expect_context::<Dialogs>().sending);
    let leftovers = Refetchable::new(Vec::new(), move || backend::call(ListLeftovers { proposal }));
    let advice = Refetchable::new(None, move || async move { backend::call(GetSendAdvice { proposal }).await.map(Some) });
    let outline = Refetchable::new(Vec::new(), move || {
        let from = page.with_untracked(|page| {
            page.newest_revision().map(ComparisonSide::Revision).or((page.base > 0).then_some(ComparisonSide::Accepted))
        });
        backend::call(GetOutline { proposal, from, to: ComparisonSide::Live })
    });
    Effect::new(move || {
        if open.get() && !waiting.get() {
            page.refetch();
            board.refetch();
            outline.refetch();
            leftovers.refetch();
            advice.refetch();
            remove.version().track();
        }
    });
    LiveFacts { outline, leftovers, advice }
}

#[component]
fn NoteField(note: FieldDraft) -> impl IntoView {
    let ctx = expect_context::<ProposalPageContext>();
    let question =
        move || if ctx.newest_revision() > 0 { "What changed, and what do you want to know?" } else { "What do you want to know?" };
    view! {
        <label class="field">
            <span class="label">{question}</span>
            <textarea class="input request-field" data-comment="" prop:value=note.text on:input=move |event| note.on_input(event)></textarea>
            <Show when=move || ctx.newest_revision() == 0>
                <span class="hint">"Reviewers see this above revision 1, a frozen copy of the text. You can keep writing."</span>
            </Show>
        </label>
    }
    .into_any()
}

/// Stays in view while the rest of the dialog scrolls.
#[component]
fn Foot(editorial: RwSignal<bool>, children: Children) -> impl IntoView {
    let (ctx, open) = (expect_context::<ProposalPageContext>(), expect_context::<Dialogs>().sending);
    view! {
        <div class="send-foot">
            // No approval is carried over an accepted version or a conflict.
            <Show when=move || { ctx.newest_revision() > 0 && !ctx.page.with(model::proposal::ProposalPage::is_outdated) }>
                <label class="choice small muted" title="Reviewers who approved the last revision can carry their approval forward.">
                    <input type="checkbox" prop:checked=editorial on:change=move |event| editorial.set(event_target_checked(&event))/>
                    "Only wording changed"
                </label>
            </Show>
            <button type="button" class="button quiet" on:click=move |_| open.set(false)>"Cancel"</button>
            {children()}
        </div>
    }
    .into_any()
}
