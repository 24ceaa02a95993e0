//! The lines of a decision's card that say what is built, when the design is looked at again, and ask whether it still holds.

use leptos::prelude::*;
use model::standing::Standing;

use super::super::facts::LiveFacts;
use super::super::propose_dialog::Proposing;
use super::super::steps::{Steps, step_button};

pub(super) fn built_line(standing: &Standing, steps: Steps) -> Option<AnyView> {
    // The badge says all that is known of a design that was imported as implemented.
    let built =
        standing.say_built().filter(|_| !standing.is_built() || standing.built.as_ref().is_some_and(|built| built.when.is_some()))?;
    let button = step_button("It is built…", steps.mark_built.filter(|_| !standing.is_built()));
    Some(view! { <div class="decision-progress"><p>{built}</p> {button}</div> }.into_any())
}

/// Until the re-check is near, and its question takes this line's place.
pub(super) fn recheck_line(standing: &Standing, facts: Option<LiveFacts>) -> Option<AnyView> {
    let (recheck, facts) = standing.recheck.clone().filter(|recheck| !recheck.is_near()).zip(facts)?;
    let line = move || {
        let facts = facts.get();
        recheck.outlook(&facts.design.owner, facts.decisions.follow_ups.iter().filter(|follow_up| !follow_up.done).count())
    };
    Some(view! { <div class="decision-progress"><p class="muted">{line}</p></div> }.into_any())
}

pub(super) fn recheck_question(standing: &Standing, steps: Steps, proposing: Option<Proposing>) -> Option<AnyView> {
    let recheck = standing.recheck.as_ref().filter(|recheck| recheck.is_near())?;
    let propose = proposing.filter(|proposing| proposing.allowed.get_untracked()).map(|proposing| {
        view! { <button type="button" class="button compact" on:click=move |_| proposing.start(None)>"Propose a change"</button> }
    });
    let answers = steps.confirm.is_some().then(|| {
        view! { <div class="line">{step_button("Still holds…", steps.confirm)} {propose} {step_button("End…", steps.end)}</div> }
    });
    let question = view! {
        <div class="decision-progress asks" class:overdue=standing.is_overdue()>
            <p><strong>"Does it still hold?"</strong> " " {recheck.sentence()}</p>
            {answers}
        </div>
    };
    Some(question.into_any())
}
