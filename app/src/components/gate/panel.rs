//! The gate in full, as a merge and its decision show it: each requirement with its state, the reason and who can meet it.

use leptos::prelude::*;
use model::gate::{DismissedComment, Gate, Override, Requirement, RequirementStatus};
use model::invisible::spell_out;

use crate::components::{Icon, Timestamp};

/// The list of requirements. Those that are met are collapsed.
#[component]
pub fn GatePanel(
    mut gate: Gate,
    /// Shows the gate as it was at the merge.
    #[prop(optional)]
    past: bool,
) -> impl IntoView {
    let is_clear = gate.requirements.iter().all(|requirement| requirement.state >= RequirementStatus::Met);
    // A record may have open tasks and follow-ups, so it must not say that nothing is left to do.
    let headline = if past && is_clear { "All were met".to_owned() } else { gate_headline(&gate) };
    // Unmet requirements come first.
    gate.requirements.sort_by_key(|requirement| requirement.state);
    let open = gate.requirements.partition_point(|requirement| requirement.state < RequirementStatus::Met);
    let rest = gate.requirements.split_off(open);
    let list = |requirements: Vec<Requirement>| {
        view! { <ul class="plain">{requirements.into_iter().map(|requirement| view! { <RequirementRow requirement past/> }).collect_view()}</ul> }
    };
    let body = if open == 0 {
        view! { <details><summary class="gate-headline">{headline}</summary>{list(rest)}</details> }.into_any()
    } else {
        view! { <p class="gate-headline">{headline}</p> {list(gate.requirements)} <details><summary class="muted small">"Everything else"</summary>{list(rest)}</details> }
            .into_any()
    };
    view! {
        <section class="gate" aria-label="Things left" tabindex="-1" data-met=(open == 0).to_string()>
            <h2 class:aside=!past>{if past { "Rules at the merge" } else { "Things left" }}</h2>
            {body}
        </section>
    }
    .into_any()
}

/// Sums a gate up.
pub fn gate_headline(gate: &Gate) -> String {
    match gate.requirements.iter().filter(|requirement| requirement.state == RequirementStatus::Overridden).count() {
        // No number, because "2 things left" counts steps: one approval can meet several requirements.
        _ if !gate.is_met() => "Not ready to merge".to_owned(),
        0 => "Nothing left to do".to_owned(),
        1 => "1 thing overridden, nothing else left".to_owned(),
        overridden => format!("{overridden} things overridden, nothing else left"),
    }
}

#[component]
pub fn RequirementRow(
    requirement: Requirement,
    /// Shows it as it was at the merge.
    #[prop(optional)]
    past: bool,
    /// Actions, shown below the requirement.
    #[prop(optional)]
    children: Option<Children>,
) -> impl IntoView {
    let notes = override_notes(&requirement, past);
    let Requirement { name, state, why, who, until, .. } = requirement.for_page();
    let (word, icon, status_text) = match state {
        RequirementStatus::Unmet => ("unmet", "circle-dot", "Not met"),
        RequirementStatus::Overridden => ("overridden", "shield", "Overridden"),
        RequirementStatus::Met => ("met", "check", "Met"),
        RequirementStatus::NotApplicable => ("not-applicable", "info", "Not required"),
    };
    view! {
        <li data-state=word>
            <span class="gate-mark"><Icon name=icon/><span class="aside">{status_text} ": "</span></span>
            <div>
                <strong>{if state == RequirementStatus::Unmet { name.unmet_title() } else { name.title() }}</strong>
                <p>{why}</p>
                {until.map(|at| view! { <p>"For you, that is " <Timestamp at record=true/> "."</p> })}
                {(!who.is_empty()).then(|| view! { <p class="muted">{who}</p> })}
                {notes}
                {children.map(|children| children())}
            </div>
        </li>
    }
    .into_any()
}

/// Says who overrode a requirement or dismissed each of its comments, when and why.
pub fn override_notes(requirement: &Requirement, record: bool) -> Vec<AnyView> {
    if requirement.dismissed.is_empty() {
        return Vec::from_iter(requirement.overridden.clone().map(|applied| override_note("Overridden".into(), applied, record)));
    }
    requirement.dismissed.iter().map(|comment| dismissal_note(comment, record)).collect()
}

pub fn dismissal_note(DismissedComment { starter, dismissal, .. }: &DismissedComment, record: bool) -> AnyView {
    override_note(format!("{}’s blocking comment was dismissed", starter.name), dismissal.clone(), record)
}

/// Continues `what` with "by Di, today: “reason”".
pub fn override_note(what: String, Override { by, reason, at }: Override, record: bool) -> AnyView {
    view! {
        <p class="gate-override">
            {what + " by "} <strong>{by.name}</strong> ", " <Timestamp at record/> ": " <q>{spell_out(&reason)}</q>
        </p>
    }
    .into_any()
}
