//! The card that a design leads with: what holds today, the risks and follow-ups of every merge, and the amendments.

mod follow_ups;
mod retire_dialog;
mod risks;
mod summary;

use leptos::prelude::*;
use model::account::Person;
use model::decision::say_awaited;
use model::decision::{Amendment, FirstDecision, Lead, Refusal, Standing};
use model::ids::ThreadId;
use model::invisible::spell_out;
use model::origin::ImportFacts;
use model::proposal::ClosedAs;
use model::sentence::list_names;

use self::follow_ups::follow_up_list;
use self::retire_dialog::RetireDialog;
use self::risks::{Risks, risk_list};
use self::summary::{SummaryDialog, current_summary, newest_amendment};
use crate::components::{Icon, Timestamp};
use crate::pages::links;

/// The amendments that are shown before the rest is unfolded.
const MAX_UNFOLDED: usize = 3;

/// Renders nothing while nothing is decided.
#[component]
pub(super) fn DecisionCard(
    team: String,
    /// The design's number.
    number: i32,
    standing: Standing,
    /// Whether the design came from another team.
    moved: bool,
    /// Called when the summary was updated.
    changed: Callback<()>,
) -> impl IntoView {
    let (record, mut summary_dialog) = (|version| links::decision(&team, number, version), None);
    let lead = match standing.lead() {
        None => return standing.refusal.map(|refusal| card(refusal_view(refusal, standing.imported))).into_any(),
        Some(Lead::First(first)) => first_view(record(1), first.clone(), standing.imported.clone(), moved),
        Some(Lead::Summary(summary)) => current_summary(record(summary.version), summary),
        Some(Lead::Amendment(newest)) => {
            let (updating, version, earlier) =
                (standing.can_retire.then(RwSignal::default), newest.version, standing.summary.clone().map(|one| one.words));
            summary_dialog = updating.map(|open| view! { <SummaryDialog open team=team.clone() number version earlier changed/> });
            newest_amendment(record(version), newest, standing.summary.clone(), updating)
        }
    };
    let amendments = (!standing.amendments.is_empty()).then(|| amendment_list(&team, number, &standing));
    let Standing { risks, follow_ups, can_tick, can_retire, .. } = standing;
    let (has_risks, has_follow_ups) = (!risks.is_empty(), !follow_ups.is_empty());
    let risks = Risks::new(&team, number, risks, can_retire);
    let lists = (has_risks || has_follow_ups).then(|| {
        let (risks, follow_ups) =
            (has_risks.then(|| risk_list(risks)), has_follow_ups.then(|| follow_up_list(&team, number, follow_ups, can_tick)));
        view! { <div class="decision-lists">{risks} {follow_ups}</div> }
    });
    let dialog = (has_risks && can_retire).then(|| view! { <RetireDialog risks/> });
    let card = card(view! { {lead} {lists} {amendments} }.into_any());
    view! { {card} {dialog} {summary_dialog} }.into_any()
}

fn card(content: AnyView) -> AnyView {
    view! { <section id="decision" class="decision-card" aria-label="Decision">{content}</section> }.into_any()
}

fn first_view(record: String, first: FirstDecision, facts: Option<ImportFacts>, moved: bool) -> AnyView {
    let FirstDecision { summary, approvers, authors, awaited, imported, at } = first;
    let (heading, summary) = match facts.filter(|_| imported) {
        Some(facts) => (imported_heading("Accepted", &facts), facts.summary),
        None if imported => {
            let how = if moved { "Moved" } else { "Imported" };
            (
                view! { <strong>{how}</strong> <span class="muted">"Accepted before it came here, so it has no votes"</span> }.into_any(),
                summary,
            )
        }
        None => (view! { <strong>"Decided " <Timestamp at/></strong> }.into_any(), summary),
    };
    lead_view(heading, &if imported { String::new() } else { byline(&authors, &approvers, &awaited) }, record, &summary)
}

/// Returns "By Mira and Theo · Approved by Fay · Merged without Jonas’s review".
fn byline(authors: &[Person], approvers: &[Person], awaited: &[Person]) -> String {
    let name = |lead: &str, people: &[Person]| (!people.is_empty()).then(|| format!("{lead} {}", list_names(people)));
    [name("By", authors), name("Approved by", approvers), say_awaited(awaited)].into_iter().flatten().collect::<Vec<_>>().join(" · ")
}

fn lead_view(heading: AnyView, byline: &str, record: String, words: &str) -> AnyView {
    view! {
        <header>
            <span class="decision-mark accepted"><Icon name="circle-check"/></span>
            {heading}
            <a href=record>"Full record"</a>
        </header>
        {summary_view(words)}
        {(!byline.is_empty()).then(|| view! { <p class="decision-byline muted small">{byline.to_owned()}</p> })}
    }
    .into_any()
}

fn refusal_view(Refusal { closed_as, reason, by, at, imported, .. }: Refusal, facts: Option<ImportFacts>) -> AnyView {
    let icon = match closed_as {
        ClosedAs::Rejected => "circle-x",
        ClosedAs::Deferred => "clock",
    };
    let (heading, summary) = if let Some(facts) = facts.filter(|_| imported) {
        (imported_heading(closed_as.label(), &facts), facts.summary)
    } else {
        let (outcome, by) = (format!("{} ", closed_as.label()), format!("by {}", by.name));
        (view! { <strong>{outcome} <Timestamp at/></strong> <span class="muted">{by}</span> }.into_any(), reason)
    };
    view! {
        <header><span class=format!("decision-mark {}", closed_as.as_str())><Icon name=icon/></span> {heading}</header>
        {summary_view(&summary)}
    }
    .into_any()
}

/// The file's own authors and date, and never the importer or the day of the import.
fn imported_heading(outcome: &'static str, facts: &ImportFacts) -> AnyView {
    let line = spell_out(&facts.credit("Imported without votes"));
    view! { <strong>{outcome}</strong> <span class="muted">{line}</span> }.into_any()
}

fn summary_view(summary: &str) -> AnyView {
    (!summary.is_empty()).then(|| view! { <p class="decision-summary">{spell_out(summary)}</p> }).into_any()
}

fn amendment_list(team: &str, number: i32, standing: &Standing) -> AnyView {
    let (amendments, leads) = (standing.amendments.clone(), matches!(standing.lead(), Some(Lead::Amendment(_))));
    let (unfolded, folded) = (RwSignal::new(false), amendments.len().saturating_sub(MAX_UNFOLDED));
    let item = |(nth, Amendment { version, title, summary, by, at, .. }): (usize, Amendment)| {
        let (is_old, has_words) = (nth >= MAX_UNFOLDED, !summary.is_empty() && (nth > 0 || !leads));
        view! {
            <li hidden=move || is_old && !unfolded.get()>
                <span class="muted"><Timestamp at/></span>
                <div>
                    <a href=links::decision(team, number, version)>{spell_out(&title)}</a>
                    <span class="muted">{format!(" · {}", by.name)}</span>
                    {has_words.then(|| view! { <p>{spell_out(&summary)}</p> })}
                </div>
            </li>
        }
        .into_any()
    };
    let items: Vec<AnyView> = amendments.into_iter().enumerate().map(item).collect();
    let first = standing.first.as_ref().map(|&FirstDecision { at, imported, .. }| {
        let when = if imported {
            standing.imported.as_ref().and_then(ImportFacts::short_date).into_any()
        } else {
            view! { <Timestamp at/> }.into_any()
        };
        view! { <li><span class="muted">{when}</span> <div><a href=links::decision(team, number, 1)>"First decision"</a></div></li> }
    });
    let heading = heading("Amendments", "earlier", Signal::stored(folded), unfolded);
    view! { <div class="decision-amendments">{heading}<ul class="plain" aria-label="Amendments">{items} {first}</ul></div> }.into_any()
}

/// A list's heading, with a button such as "1 retired" if some of its items are folded away.
fn heading(title: &'static str, state: &'static str, folded: Signal<usize>, unfolded: RwSignal<bool>) -> AnyView {
    view! {
        <div class="decision-heading">
            <h2>{title}</h2>
            <button
                type="button"
                id=format!("decision-{state}")
                hidden=move || folded.get() == 0
                aria-expanded=move || unfolded.get().to_string()
                on:click=move |_| unfolded.update(|unfolded| *unfolded = !*unfolded)
            >
                {move || format!("{} {state}", folded.get())}
            </button>
        </div>
    }
    .into_any()
}

fn thread_link(team: &str, number: i32, proposal: i32, thread: ThreadId) -> String {
    format!("{}?thread={thread}", links::proposal(team, number, proposal, "read"))
}
