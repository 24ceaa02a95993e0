//! The card that a design leads with: where it stands, the disagreements, risks and follow-ups of every merge, and the amendments.

mod disagreements;
pub(super) mod end;
mod follow_up_dialog;
mod follow_ups;
mod progress;
mod retire_dialog;
mod risks;
mod summary;

use api::standing::answers::with_corrector;
use leptos::prelude::*;
use model::account::Person;
use model::decision::{Amendment, Decisions, FirstDecision, Lead, Refusal, corrections_of, say_awaited};
use model::ids::ThreadId;
use model::invisible::spell_out;
use model::origin::ImportFacts;
use model::proposal::ClosedAs;
use model::sentence::list_names;

use self::disagreements::disagreement_list;
use self::end::end_view;
use self::follow_ups::follow_up_list;
use self::progress::{built_line, recheck_line, recheck_question};
use self::retire_dialog::{RetireDialog, Retiring};
use self::risks::{Risks, risk_list};
use self::summary::{SummaryDialog, current_summary, newest_amendment};
use super::facts::LiveFacts;
use super::propose_dialog::Proposing;
use super::steps::Steps;
use crate::components::{CorrectionDialog, Icon, Timestamp, override_note};
use crate::pages::links;

/// The amendments that are shown before the rest is unfolded.
const MAX_UNFOLDED: usize = 3;

/// Renders nothing while nothing is decided.
#[component]
pub(super) fn DecisionCard(
    team: String,
    /// The design's number.
    number: i32,
    decisions: Decisions,
    /// Whether the design came from another team.
    moved: bool,
    /// With them, the card shows what others tick off or retire.
    #[prop(optional)]
    facts: Option<LiveFacts>,
    #[prop(optional)] steps: Steps,
    #[prop(optional)] proposing: Option<Proposing>,
    /// Called when a summary or a follow-up was changed.
    changed: Callback<()>,
) -> impl IntoView {
    let Some(lead) = decisions.lead() else {
        return decisions.refusal.map(|refusal| card(refusal_view(refusal, decisions.imported))).into_any();
    };
    let standing = &decisions.standing;
    let file_words = || decisions.imported.as_ref().map(|facts| facts.summary.clone());
    let held = Some(standing.dated_words()).filter(|words| !words.is_empty()).or_else(file_words).unwrap_or_default();
    let (version, earlier) = (standing.version, standing.words.as_ref().map_or_default(|words| words.text.clone()));
    let credit = with_corrector(&lead.credit(), &decisions.corrections, version, &earlier);
    let held = if credit.is_empty() { held } else { format!("{held} ({credit})") };
    let (lead, summary_dialog) = match end_view(&team, number, standing, &held, steps.reinstate) {
        Some(end) => (end, None),
        None => holding_view((&team, number), &decisions, lead, moved, changed),
    };
    let correction_dialog = steps.correct.map(|open| view! { <CorrectionDialog open team=team.clone() number version earlier changed/> });
    let progress = (built_line(standing, steps), recheck_line(standing, facts), recheck_question(standing, steps, proposing));
    let amendments = (!decisions.amendments.is_empty()).then(|| amendment_list(&team, number, &decisions));
    let class = if standing.notice().is_some() { "decision-card over" } else { "decision-card" };
    let retiring = decisions.can_retire.then(Retiring::default);
    let (waivers, disagreements) = (waiver_notes(&decisions), disagreement_list((&team, number), &decisions, retiring, changed));
    let Decisions { risks, follow_ups, can_tick, can_retire, .. } = decisions;
    let (has_risks, has_follow_ups) = (!risks.is_empty(), !follow_ups.is_empty());
    let risks = Risks::new(&team, number, risks, retiring);
    if let Some(facts) = facts {
        risks.follow(facts);
    }
    let lists = (has_risks || has_follow_ups).then(|| {
        let follow_ups = has_follow_ups.then(|| follow_up_list(&team, number, follow_ups, can_tick, can_retire.then_some(changed), facts));
        view! { <div class="decision-lists">{has_risks.then(|| risk_list(risks))} {follow_ups}</div> }
    });
    let dialog = retiring.filter(|_| has_risks || disagreements.is_some()).map(|retiring| view! { <RetireDialog team number retiring/> });
    view! {
        <section id="decision" class=class aria-label="Decision">{lead} {waivers} {disagreements} {progress} {lists} {amendments}</section>
        {dialog} {summary_dialog} {correction_dialog}
    }
    .into_any()
}

/// Returns the top of the card while the design is not ended, and the dialog that updates its summary.
fn holding_view(
    (team, number): (&str, i32),
    decisions: &Decisions,
    lead: Lead<'_>,
    moved: bool,
    changed: Callback<()>,
) -> (AnyView, Option<AnyView>) {
    let Decisions { standing, corrections, summary, .. } = decisions;
    let (version, words) = (standing.version, standing.words.as_ref().map_or("", |words| &words.text));
    let corrected = corrections_of(corrections, version, words).first().map(|newest| format!("Corrected by {}", newest.by.signature()));
    let top = Top { record: links::decision(team, number, version), corrected };
    match lead {
        Lead::First(first) => (first_view(top, first.clone(), decisions.imported.clone(), moved), None),
        Lead::Summary(summary) => (current_summary(top, summary), None),
        Lead::Amendment(newest) => {
            let (updating, earlier) = (decisions.can_retire.then(RwSignal::default), summary.clone().map(|one| one.words));
            let dialog =
                updating.map(|open| view! { <SummaryDialog open team=team.to_owned() number version earlier changed/> }.into_any());
            (newest_amendment(top, newest, summary.clone(), updating), dialog)
        }
    }
}

/// Names what admins took off the gate of the newest merge, unless a disagreement does.
fn waiver_notes(Decisions { first, amendments, disagreements, .. }: &Decisions) -> Vec<AnyView> {
    let newest = amendments.first().map(|newest| &newest.waivers).or(first.as_ref().map(|first| &first.waivers));
    let untold = newest.into_iter().flatten().filter(|waiver| disagreements.iter().all(|one| one.overruled.as_ref() != Some(&waiver.how)));
    untold.map(|waiver| override_note(waiver.what.clone(), waiver.how.clone(), false)).collect()
}

/// What the top of the card has, whichever words lead.
struct Top {
    /// The address of the full record.
    record: String,
    /// "Corrected by Mira".
    corrected: Option<String>,
}

fn card(content: AnyView) -> AnyView {
    view! { <section id="decision" class="decision-card" aria-label="Decision">{content}</section> }.into_any()
}

fn first_view(top: Top, first: FirstDecision, facts: Option<ImportFacts>, moved: bool) -> AnyView {
    let FirstDecision { summary, credit, approvers, authors, awaited, imported, at, .. } = first;
    let (heading, summary) = match facts.filter(|_| imported) {
        Some(facts) => (imported_heading("Accepted", &facts), facts.summary),
        None if imported => {
            let how = if moved { "Moved" } else { "Imported" };
            (
                view! { <strong>{how}</strong> <span class="muted">"Accepted before it came here, so it has no votes"</span> }.into_any(),
                summary,
            )
        }
        None => (view! { <strong>"Decided " <Timestamp at/></strong> <span class="muted">{credit}</span> }.into_any(), summary),
    };
    lead_view(heading, &if imported { String::new() } else { byline(&authors, &approvers, &awaited) }, top, &summary)
}

/// Returns "By Mira and Theo · Approved by Fay · Merged without Jonas’s review".
fn byline(authors: &[Person], approvers: &[Person], awaited: &[Person]) -> String {
    let name = |lead: &str, people: &[Person]| (!people.is_empty()).then(|| format!("{lead} {}", list_names(people)));
    [name("By", authors), name("Approved by", approvers), say_awaited(awaited)].into_iter().flatten().collect::<Vec<_>>().join(" · ")
}

fn lead_view(heading: AnyView, byline: &str, Top { record, corrected }: Top, words: &str) -> AnyView {
    let byline = (!byline.is_empty()).then(|| byline.to_owned()).into_iter().chain(corrected).collect::<Vec<_>>().join(" · ");
    view! {
        <header>
            <span class="decision-mark accepted"><Icon name="circle-check"/></span>
            {heading}
            <a href=record>"Full record"</a>
        </header>
        {summary_view(words)}
        {(!byline.is_empty()).then(|| view! { <p class="decision-byline muted small">{byline}</p> })}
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

fn amendment_list(team: &str, number: i32, decisions: &Decisions) -> AnyView {
    let (amendments, leads) = (decisions.amendments.clone(), matches!(decisions.lead(), Some(Lead::Amendment(_))));
    let (unfolded, folded) = (RwSignal::new(false), amendments.len().saturating_sub(MAX_UNFOLDED));
    let item = |(nth, Amendment { version, title, summary, credit, by, at, .. }): (usize, Amendment)| {
        let (is_old, has_words) = (nth >= MAX_UNFOLDED, !summary.is_empty() && (nth > 0 || !leads));
        let credit = with_corrector(&credit, &decisions.corrections, version, &summary);
        view! {
            <li hidden=move || is_old && !unfolded.get()>
                <span class="muted"><Timestamp at/></span>
                <div>
                    <a href=links::decision(team, number, version)>{spell_out(&title)}</a>
                    <span class="muted">{format!(" · {}", by.name)} {has_words.then(|| format!(" · {credit}"))}</span>
                    {has_words.then(|| view! { <p>{spell_out(&summary)}</p> })}
                </div>
            </li>
        }
        .into_any()
    };
    let items: Vec<AnyView> = amendments.into_iter().enumerate().map(item).collect();
    let first = decisions.first.as_ref().map(|&FirstDecision { version, at, imported, .. }| {
        let when = if imported {
            decisions.imported.as_ref().and_then(ImportFacts::short_date).into_any()
        } else {
            view! { <Timestamp at/> }.into_any()
        };
        view! { <li><span class="muted">{when}</span> <div><a href=links::decision(team, number, version)>"First decision"</a></div></li> }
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
