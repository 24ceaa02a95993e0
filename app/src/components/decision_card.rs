//! The card that a design leads with: what was decided, the risks that were accepted and the follow-ups.

use api::threads::ResolveThread;
use leptos::prelude::*;
use model::decision::{Acceptance, AcceptedRisk, FollowUp, LeadingDecision, Refusal};
use model::ids::ThreadId;
use model::invisible::spell_out;
use model::proposal::ClosedAs;
use model::sentence::{list_names, say_stored_date};

use crate::components::{Call, CallError, CallForm, Icon, Timestamp};
use crate::pages::links;

#[component]
pub fn DecisionCard(
    team: String,
    /// The design's number.
    number: i32,
    decision: LeadingDecision,
    /// Whether the design came from another team.
    moved: bool,
) -> impl IntoView {
    let content = match decision {
        LeadingDecision::Accepted(accepted) => acceptance(&team, number, accepted, moved),
        LeadingDecision::Refused(refused) => refusal(refused),
    };
    view! { <section id="decision" class="decision-card" aria-label="Decision">{content}</section> }.into_any()
}

fn acceptance(team: &str, number: i32, accepted: Acceptance, moved: bool) -> AnyView {
    let Acceptance { version, proposal, at, summary, approvers, risks, follow_ups, can_tick, imported } = accepted;
    let link = |proposal: i32, thread: ThreadId| format!("{}?thread={thread}", links::proposal(team, number, proposal, "read"));
    let risks: Vec<AnyView> = risks.into_iter().map(|risk| risk_item(link(proposal, risk.thread), risk)).collect();
    let follow_ups: Vec<AnyView> =
        follow_ups.into_iter().map(|one| follow_up_item(link(one.proposal, one.thread), one, can_tick)).collect();
    let lists = (!risks.is_empty() || !follow_ups.is_empty())
        .then(|| view! { <div class="decision-lists">{list("Risks", risks)} {list("Follow-ups", follow_ups)}</div> });
    view! {
        <header>
            <span class="decision-mark accepted"><Icon name="circle-check"/></span>
            {if imported {
                view! { <strong>{if moved { "Moved" } else { "Imported" }}</strong> <span class="muted">"Accepted before it came here, so it has no votes"</span> }.into_any()
            } else {
                view! { <strong>"Decided " <Timestamp at/></strong> }.into_any()
            }}
            {(!approvers.is_empty()).then(|| view! { <span class="muted">{format!("Approved by {}", list_names(&approvers))}</span> })}
            <a href=links::decision(team, number, version)>"Full record"</a>
        </header>
        {(!summary.is_empty()).then(|| view! { <p class="decision-summary">{spell_out(&summary)}</p> })}
        {lists}
    }
    .into_any()
}

fn refusal(Refusal { closed_as, reason, by, at, imported, .. }: Refusal) -> AnyView {
    let icon = match closed_as {
        ClosedAs::Rejected => "circle-x",
        ClosedAs::Deferred => "clock",
    };
    view! {
        <header>
            <span class=format!("decision-mark {}", closed_as.as_str())><Icon name=icon/></span>
            <strong>{format!("{} ", closed_as.label())} {(!imported).then(|| view! { <Timestamp at/> })}</strong>
            <span class="muted">{if imported { "before it came here".to_owned() } else { format!("by {}", by.name) }}</span>
        </header>
        <p class="decision-summary">{spell_out(&reason)}</p>
    }
    .into_any()
}

fn list(title: &'static str, items: Vec<AnyView>) -> Option<AnyView> {
    (!items.is_empty()).then(|| view! { <div><h2>{title}</h2><ul class="plain" aria-label=title>{items}</ul></div> }.into_any())
}

fn risk_item(link: String, AcceptedRisk { words, by, resolved, .. }: AcceptedRisk) -> AnyView {
    let (icon, since) = if resolved { ("check", " · resolved since") } else { ("triangle-alert", "") };
    view! {
        <li class:done=resolved>
            <span class="decision-mark risk"><Icon name=icon/></span>
            <div><a href=link>{spell_out(&words)}</a><p class="muted">{format!("Raised by {by}{since}")}</p></div>
        </li>
    }
    .into_any()
}

/// Ticking it off resolves its thread.
fn follow_up_item(link: String, follow_up: FollowUp, can_tick: bool) -> AnyView {
    let FollowUp { thread, words, person, due, overdue, done, .. } = follow_up;
    let (tick, done) = (Call::<ResolveThread>::new(), RwSignal::new(done));
    Effect::new(move |_| {
        if matches!(tick.value().get(), Some(Ok(()))) {
            done.update(|done| *done = !*done);
        }
    });
    let icon = Signal::derive(move || if done.get() { "check" } else { "circle" });
    let mark = if can_tick {
        let label = words.clone();
        view! {
            <CallForm to=tick>
                <input type="hidden" name="thread" value=thread.to_string()/>
                <input type="hidden" name="resolved" value=move || (!done.get()).to_string()/>
                <button class="decision-mark" role="checkbox" aria-checked=move || done.get().to_string() aria-label=label>
                    <Icon name=icon/>
                </button>
            </CallForm>
        }
        .into_any()
    } else {
        view! { <span class="decision-mark"><Icon name=icon/></span> }.into_any()
    };
    let who = person.map_or_else(|| "Nobody".to_owned(), |person| person.name);
    let when = format!("{}{}", say_stored_date(&due), if overdue { " · overdue" } else { "" });
    view! {
        <li class:done=move || done.get() class:overdue=overdue>
            {mark}
            <div>
                <a href=link>{spell_out(&words)}</a>
                <p class="muted">{move || format!("{who} · {}", if done.get() { "done" } else { when.as_str() })}</p>
                <CallError of=tick.value()/>
            </div>
        </li>
    }
    .into_any()
}
