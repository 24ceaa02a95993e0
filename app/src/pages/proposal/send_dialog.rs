//! The "Send for review" dialog, which creates a revision and requests reviews.

use api::proposals::{FindCandidates, SendForReview};
use api::reviews::GetReviewBoard;
use leptos::prelude::*;
use model::account::Person;
use model::request::{Candidate, Party};
use model::sentence::list_names;

use super::context::ProposalPageContext;
use super::dialogs::Dialogs;
use crate::backend;
use crate::components::{Avatar, CallError, DateInput, Dialog, Icon, SubmitButton, Toasts};
use crate::pages::links;

#[component]
pub(super) fn SendDialog() -> impl IntoView {
    let ctx = expect_context::<ProposalPageContext>();
    let open = expect_context::<Dialogs>().sending;
    let toasts = expect_context::<Toasts>();
    let send = Action::new(move |(reviewers, due, editorial): &(Vec<Party>, String, bool)| {
        let (proposal, reviewers, due, editorial) =
            (ctx.margin.proposal, reviewers.clone(), api::input::parse_date("due", due), *editorial);
        async move { backend::call(SendForReview { proposal, reviewers, due: due?, editorial }).await }
    });
    let chosen = RwSignal::new(Vec::<Candidate>::new());
    let (due, editorial) = (RwSignal::new(String::new()), RwSignal::new(false));
    Effect::new(move |_| {
        if let Some(Ok(revision)) = send.value().get() {
            open.set(false);
            chosen.set(Vec::new());
            due.set(String::new());
            editorial.set(false);
            toasts.show(format!("Revision {revision} is in review."));
            ctx.refresh();
        }
    });
    // Pending changes would be missing from the revision. `try_get`, because this runs once more after the page is disposed.
    let waiting = move || ctx.save_state.try_get().flatten().is_some_and(|saving| saving.pending > 0);
    let submit = move |event: leptos::ev::SubmitEvent| {
        event.prevent_default();
        let reviewers = chosen.with_untracked(|chosen| chosen.iter().map(|candidate| candidate.who).collect());
        send.dispatch((reviewers, due.get_untracked(), editorial.get_untracked()));
    };
    view! {
        <Dialog open title="Send for review">
            <form class="stack" on:submit=submit>
                <p>
                    "This saves the current text as "
                    <strong>"revision " {move || ctx.newest_revision() + 1}</strong>
                    ". Reviewers see exactly that text, and you can keep writing. "
                    {move || (ctx.newest_revision() > 0).then_some("If nothing has changed, the last revision is used.")}
                </p>
                <ExistingReviewers open/>
                <ReviewerPicker chosen open/>
                <RequestOptions due editorial/>
                <Show when=waiting>
                    <p class="muted" role="status">"Waiting for your last changes to be saved…"</p>
                </Show>
                <CallError of=send.value()/>
                <div class="actions">
                    <SubmitButton pending=send.pending() blocked=Signal::derive(waiting)>"Send for review"</SubmitButton>
                </div>
            </form>
        </Dialog>
    }
    .into_any()
}

/// Names the reviewers who are requested automatically.
#[component]
fn ExistingReviewers(open: RwSignal<bool>) -> impl IntoView {
    let ctx = expect_context::<ProposalPageContext>();
    let board = Action::new(|operation: &GetReviewBoard| backend::call(operation.clone()));
    Effect::new(move |_| {
        if open.get() && untrack(|| ctx.newest_revision()) > 0 {
            board.dispatch(GetReviewBoard { proposal: ctx.margin.proposal });
        }
    });
    let text = move || {
        let reviewers = board.value().get().and_then(Result::ok).map(|board| board.reviewers).unwrap_or_default();
        match list_names(reviewers.iter().filter(|reviewer| reviewer.asked).map(|reviewer| &reviewer.person)) {
            asked if asked.is_empty() => "Owners of changed sections are asked automatically.".to_owned(),
            asked => format!("Already asked to review every revision: {asked}."),
        }
    };
    view! { <p class="small muted">{text}</p> }.into_any()
}

/// The due date and the "only wording changed" checkbox.
#[component]
fn RequestOptions(due: RwSignal<String>, editorial: RwSignal<bool>) -> impl IntoView {
    let ctx = expect_context::<ProposalPageContext>();
    view! {
        <label class="field">
            <span class="label">"Due date " <span class="muted">"(optional)"</span></span>
            <DateInput name="due" day=due/>
            <span class="hint">"Reviewers are reminded the day before and when it is overdue."</span>
        </label>
        <Show when=move || { ctx.newest_revision() > 0 }>
            <label class="choice">
                <input type="checkbox" prop:checked=editorial on:change=move |event| editorial.set(event_target_checked(&event))/>
                <span>
                    <strong>"Only wording changed"</strong>
                    " "
                    <span class="muted">"Reviewers who approved the last revision can carry their approval forward."</span>
                </span>
            </label>
        </Show>
    }
    .into_any()
}

/// Searches for reviewers as the user types, and shows the selected reviewers as chips.
#[component]
fn ReviewerPicker(chosen: RwSignal<Vec<Candidate>>, open: RwSignal<bool>) -> impl IntoView {
    let ctx = expect_context::<ProposalPageContext>();
    let find = Action::new(|operation: &FindCandidates| backend::call(operation.clone()));
    let like = RwSignal::new(String::new());
    let search = move || {
        find.dispatch(FindCandidates { proposal: ctx.margin.proposal, like: like.get_untracked() });
    };
    Effect::new(move |_| {
        if open.get() {
            search();
        }
    });
    let me = ctx.me.with_value(|me| Party::Person(me.account));
    let candidates = Memo::new(move |_| {
        let already = chosen.get();
        let candidates = find.value().get().and_then(Result::ok).unwrap_or_default();
        let free = |one: &Candidate| one.who != me && already.iter().all(|other| other.who != one.who);
        candidates.into_iter().filter(free).collect::<Vec<_>>()
    });
    let empty_message = move || {
        if !matches!(find.value().get(), Some(Ok(_))) || !candidates.with(Vec::is_empty) {
            return None;
        }
        let text = if like.with_untracked(|like| !like.trim().is_empty()) {
            "No other reviewer has that name. Viewers cannot review.".into_any()
        } else if chosen.with(Vec::is_empty) {
            let people = ctx.team.with_value(|team| links::people(team));
            view! { "No one else in this team can review yet. An admin can invite others under " <a href=people>"People"</a> "." }
                .into_any()
        } else {
            return None;
        };
        Some(view! { <p class="small muted" role="status">{text}</p> })
    };
    let choose = move |candidate: Candidate| {
        chosen.update(|chosen| chosen.push(candidate));
        like.set(String::new());
        search();
    };
    view! {
        <div class="chooser">
            <label class="field">
                <span class="label">"Reviewers"</span>
                <input
                    class="input"
                    type="search"
                    placeholder="Name, e-mail address or @group"
                    autocomplete="off"
                    prop:value=like
                    on:input=move |event| {
                        like.set(event_target_value(&event));
                        search();
                    }
                />
            </label>
            <ul class="chips" aria-label="Chosen reviewers">
                <For each=move || chosen.get() key=|candidate| candidate.who let(candidate)>
                    <ReviewerChip candidate chosen/>
                </For>
            </ul>
            <ul class="candidates" aria-label="People who can review">
                <For each=move || candidates.get() key=|candidate| candidate.who let(candidate)>
                    <CandidateOption candidate choose=Callback::new(choose)/>
                </For>
            </ul>
            <CallError of=find.value()/>
            {empty_message}
        </div>
    }
    .into_any()
}

#[component]
fn ReviewerChip(candidate: Candidate, chosen: RwSignal<Vec<Candidate>>) -> impl IntoView {
    let Candidate { who, name, .. } = candidate;
    let label = format!("Remove {name}");
    view! {
        <li>
            <button
                type="button"
                class="chip"
                aria-label=label
                on:click=move |_| chosen.update(|chosen| chosen.retain(|other| other.who != who))
            >
                {name}
                <Icon name="x"/>
            </button>
        </li>
    }
    .into_any()
}

#[component]
fn CandidateOption(candidate: Candidate, choose: Callback<Candidate>) -> impl IntoView {
    let person = Person { id: candidate.who.person(), name: candidate.name.clone() };
    let shown = candidate.clone();
    view! {
        <li>
            <button type="button" on:click=move |_| choose.run(candidate.clone())>
                <Avatar person size="small"/>
                <span class="grow">
                    {shown.name} " " <span class="muted small">{shown.about}</span>
                    {shown.wrote.then(|| view! { <span class="small">" is an author, so their approval would not count"</span> })}
                </span>
                <Icon name="plus"/>
            </button>
        </li>
    }
    .into_any()
}
