//! The threads of a merge with what was said in them: those that were open, by their fate, and the resolved ones.

use leptos::prelude::*;
use model::decision::{CommentExcerpt, Decision, Exchange, Fate, OpenRisk, ResolvedThread, Retirement, Risk, ThreadOutcome};
use model::ids::ThreadId;
use model::invisible::spell_out;
use model::sentence::{say_stored_date, truncate_quote};
use model::suggestion::{AnchoredEdit, SuggestionState};
use model::thread::Ending;

use crate::components::{Timestamp, kind_name, suggested_edits};

/// As much of a comment as the design's card shows of a follow-up.
const MAX_TASK_CHARS: usize = 240;

/// The threads that were still open at the merge. Those that it did not sort are listed as risks, except praise.
pub(super) fn open_threads(decision: &Decision) -> AnyView {
    let Decision { risks: threads, outcomes, accepted_risks, .. } = decision;
    let items = |fate: Option<Fate>| -> Vec<AnyView> {
        let item = |open: &OpenRisk| {
            let outcome = outcomes.iter().find(|outcome| outcome.thread == open.thread);
            let own = outcome.map(|outcome| outcome.fate).or(open.kind.is_point().then_some(Fate::Risk));
            (own == fate).then(|| open_thread(open, outcome, decision))
        };
        // The record lists the newest thread first.
        threads.iter().rev().filter_map(item).collect()
    };
    let mut risks = items(Some(Fate::Risk));
    risks.extend(accepted_risks.iter().filter(|risk| risk.thread.is_none()).map(added_risk));
    view! {
        <section class="risks" aria-label="Risks">
            <h2>"Risks"</h2>
            {risks.is_empty().then(|| view! { <p class="muted">"None."</p> })}
            <ul class="plain">{risks}</ul>
        </section>
        {section("Follow-ups", items(Some(Fate::FollowUp)))}
        {section("Settled", items(Some(Fate::Dropped)))}
        {section("Other comments", items(None))}
    }
    .into_any()
}

fn section(title: &'static str, items: Vec<AnyView>) -> Option<AnyView> {
    (!items.is_empty())
        .then(|| view! { <section class="risks" aria-label=title><h2>{title}</h2><ul class="plain">{items}</ul></section> }.into_any())
}

fn added_risk(risk: &Risk) -> AnyView {
    let by = if risk.by.is_empty() { "Moved here with the design".to_owned() } else { format!("Added at the merge by {}", risk.by) };
    let (words, retired) = (spell_out(&risk.words), retirement(risk));
    view! { <li><p class="outcome-words">{words}</p> <p class="muted">{by}</p> {retired}</li> }.into_any()
}

fn retirement(risk: &Risk) -> Option<AnyView> {
    let Retirement { by, reason, at } = risk.retired.clone()?;
    let (by, reason) = (format!("Retired later by {}, ", by.name), (!reason.is_empty()).then(|| format!(": {}", spell_out(&reason))));
    Some(view! { <p class="last-word"><span class="muted">{by} <Timestamp record=true at/></span>{reason}</p> }.into_any())
}

fn open_thread(open: &OpenRisk, outcome: Option<&ThreadOutcome>, decision: &Decision) -> AnyView {
    let Decision { assignees, exchanges, accepted_risks, follow_ups, .. } = decision;
    let answer = follow_ups.iter().find(|one| one.thread == open.thread).and_then(|one| one.answer.as_ref());
    let answer = answer.map(|answer| view! { <p class="last-word">{spell_out(&format!("Answered later by {}", answer.signed()))}</p> });
    let retired = accepted_risks.iter().find(|risk| risk.thread == Some(open.thread)).and_then(retirement);
    let first = exchanges.iter().find(|exchange| exchange.thread == open.thread).map(|exchange| &exchange.first.body);
    let words = outcome.and_then(|outcome| match (outcome.words.as_str(), outcome.fate) {
        ("", Fate::FollowUp) => first.map(|body| truncate_quote(body, MAX_TASK_CHARS)),
        ("", _) => None,
        (words, _) => Some(words.to_owned()),
    });
    let task = outcome.and_then(|outcome| {
        let person = assignees.iter().find(|person| person.id == outcome.person).map_or("A former member", |person| person.name.as_str());
        Some(format!("{person}, due {} · ", say_stored_date(outcome.due.as_deref()?)))
    });
    // A task of the text is its own quote and its own first comment.
    let is_task = words.as_ref().is_some_and(|words| first == Some(words) && open.quote == *words);
    let has_replies = exchanges.iter().any(|exchange| exchange.thread == open.thread && !exchange.replies.is_empty());
    let said = (!is_task || has_replies).then(|| (suggestion_or_quote(&open.quote, &open.edits), exchange_of(open.thread, exchanges)));
    let (task, kind, by) = (task.unwrap_or_default(), kind_name(open.kind), format!(" by {}", open.by));
    let head = match words {
        Some(words) => view! { <p class="outcome-words">{words}</p> <p class="muted">{format!("{task}{kind}{by}")}</p> }.into_any(),
        None => view! { <p>{task}<strong>{kind}</strong>{by}</p> }.into_any(),
    };
    view! {
        <li>
            {head}
            {said}
            {retired}
            {answer}
        </li>
    }
    .into_any()
}

/// The resolved threads, each with how it ended. `discussion` is the address of the proposal.
pub(super) fn resolved_threads(threads: &[ResolvedThread], exchanges: &[Exchange], discussion: String) -> Option<AnyView> {
    let item = |ResolvedThread { thread, kind, quote, by, resolver, ending, last, edits, outcome }: &ResolvedThread| {
        let ended = match outcome {
            Some(SuggestionState::Accepted) => "accepted",
            Some(SuggestionState::Rejected) => "rejected",
            Some(SuggestionState::Withdrawn) => "withdrawn",
            Some(SuggestionState::Open) | None => "resolved",
        };
        let ended = match ending {
            None | Some(Ending::Changed) => format!(", {ended} by {}", resolver.name),
            Some(ending) => format!(" · {}", ending.label(by, resolver, None)),
        };
        let said = exchange_of(*thread, exchanges).or_else(|| (!last.body.is_empty()).then(|| comment(last)));
        view! {
            <li>
                <strong>{kind_name(*kind)}</strong>
                {format!(" by {}{ended}", by.name)}
                {suggestion_or_quote(quote, edits)}
                {said}
            </li>
        }
        .into_any()
    };
    let items: Vec<AnyView> = threads.iter().map(item).collect();
    (!items.is_empty()).then(|| {
        view! {
            <section class="risks" aria-label="Resolved comments">
                <h2>"Resolved comments"</h2>
                <ul class="plain">{items}</ul>
                <p class="small acts"><a href=discussion>"Read all comments"</a></p>
            </section>
        }
        .into_any()
    })
}

fn exchange_of(thread: ThreadId, exchanges: &[Exchange]) -> Option<AnyView> {
    let Exchange { first, omitted, replies, .. } = exchanges.iter().find(|exchange| exchange.thread == thread)?;
    let gap = (*omitted > 0).then(|| format!("{omitted} more {}", if *omitted == 1 { "reply" } else { "replies" }));
    let gap = gap.map(|gap| view! { <p class="last-word small muted">{gap}</p> });
    let (first, replies) = (comment(first), replies.iter().map(comment).collect::<Vec<_>>());
    Some(view! { {first} {gap} {replies} }.into_any())
}

fn comment(CommentExcerpt { by, body }: &CommentExcerpt) -> AnyView {
    let (name, body) = (format!("{}: ", by.signature()), body.clone());
    view! { <p class="last-word"><span class="muted">{name}</span>{body}</p> }.into_any()
}

/// Renders a thread's suggestion, or else its quoted passage.
fn suggestion_or_quote(quote: &str, edits: &[AnchoredEdit]) -> AnyView {
    if !edits.is_empty() {
        return view! { <div class="last-word">{suggested_edits(edits)}</div> }.into_any();
    }
    (!quote.is_empty()).then(|| view! { <blockquote class="quote">{quote.to_owned()}</blockquote> }).into_any()
}
