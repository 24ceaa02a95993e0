//! The forms for somebody who leaves, which list what they hold and ask for a successor. The team's and the operator's pages share them.

use api::Operation;
use api::hand_over::{ErasePerson, GetHoldings, HandOver, ListHoldings, PlanErasure, SuspendAndHandOver};
use leptos::prelude::*;
use model::account::Person;
use model::erasure::CONSEQUENCE;
use model::error::Result;
use model::hand_over::{ErasurePlan, Holdings};
use model::ids::AccountId;

use crate::components::{Call, CallError, CallForm, Field, Notice, Prompt, Question, Skeleton, Tone};

/// Hands over in one team. With a `removal`, which says what follows, it also takes them out of it.
pub fn team_form(team: String, account: AccountId, removal: Option<String>, prompt: Prompt) -> AnyView {
    after(&GetHoldings { team, account }, move |holdings: Holdings| {
        let (remove, team, removal) = (removal.is_some(), holdings.team.clone(), removal.clone());
        let call = prompt.call::<HandOver>(if remove { "Removed from the team." } else { "Handed over." });
        view! {
            <CallForm to=call class="stack">
                <input type="hidden" name="team" value=team/>
                <input type="hidden" name="account" value=account.to_string()/>
                <input type="hidden" name="leaves" value=remove.to_string()/>
                {removal.map(|text| view! { <p>{text}</p> })}
                {holdings_fields(holdings, "successor".into(), remove)}
                <CallError of=call.value()/>
                {prompt.buttons(if remove { "Remove" } else { "Hand over" }, remove, call.pending())}
            </CallForm>
        }
        .into_any()
    })
}

pub fn suspend_form(account: AccountId, prompt: Prompt) -> AnyView {
    after(&ListHoldings { account }, move |teams: Vec<Holdings>| {
        let call = prompt.call::<SuspendAndHandOver>("Account suspended.");
        view! {
            <CallForm to=call class="stack">
                <input type="hidden" name="account" value=account.to_string()/>
                <p>"They are signed out and cannot use Quorum until you reactivate the account. What they wrote stays."</p>
                {all_teams(teams)}
                <CallError of=call.value()/>
                {prompt.buttons("Suspend account", true, call.pending())}
            </CallForm>
        }
        .into_any()
    })
}

pub fn reactivation_question(account: AccountId, name: &str) -> Question {
    Question {
        title: format!("Reactivate {name}?"),
        text: "They can use Quorum again. What was handed over stays with their successor.",
        button: "Reactivate account",
        danger: false,
        done: "Account reactivated.",
        fields: vec![("account", account.to_string()), ("suspended", false.to_string())],
    }
}

pub fn erase_form(account: AccountId, email: String, prompt: Prompt) -> AnyView {
    after(&PlanErasure { account }, move |ErasurePlan { teams, still_named_in }| {
        let (call, label) = (prompt.call::<ErasePerson>("Person erased."), format!("Type {email} to confirm"));
        let places = if still_named_in.is_empty() {
            String::new()
        } else {
            format!(" Of the places that you can read, these have it: {}.", still_named_in.join(", "))
        };
        view! {
            <CallForm to=call class="stack">
                <input type="hidden" name="account" value=account.to_string()/>
                <p>{CONSEQUENCE}</p>
                <Notice tone=Tone::Warning>{format!("Where people have typed the name into a text, it stays.{places}")}</Notice>
                {all_teams(teams)}
                <Field name="confirm" label maxlength=254/>
                <CallError of=call.value()/>
                {prompt.buttons("Erase for good", true, call.pending())}
            </CallForm>
        }
        .into_any()
    })
}

/// Shows a form once the operation that it describes has answered.
fn after<F: Operation>(operation: &F, form: impl Fn(F::Output) -> AnyView + Send + Sync + 'static) -> AnyView {
    let call = Call::<F>::new();
    call.send(operation);
    let show = move || -> AnyView {
        let answer: Option<Result<F::Output>> = call.value().get();
        match answer {
            None => view! { <Skeleton/> }.into_any(),
            Some(Ok(value)) => untrack(|| form(value)),
            Some(Err(error)) => view! { <Notice tone=Tone::Danger>{error.to_string()}</Notice> }.into_any(),
        }
    };
    show.into_any()
}

fn all_teams(teams: Vec<Holdings>) -> AnyView {
    let one = |holdings: Holdings| {
        let field = format!("successors[{}]", holdings.team);
        holdings_fields(holdings, field, true)
    };
    teams.into_iter().map(one).collect_view().into_any()
}

/// Lists what somebody holds in a team, with a choice of successor that must be made, even if it is nobody.
fn holdings_fields(Holdings { team_name, passes_on, notes, successors, .. }: Holdings, field: String, allows_nobody: bool) -> AnyView {
    if passes_on.is_empty() && notes.is_empty() {
        return view! { <p class="muted">"They own nothing here, and have no open comments or guests."</p> }.into_any();
    }
    let option = |Person { id, name, .. }| view! { <option value=id.map(|id: AccountId| id.to_string())>{name}</option> };
    let label = format!("Successor in {team_name}");
    let choice = (!passes_on.is_empty()).then(|| {
        view! {
            <label class="field">
                <span class="label">{label}</span>
                <select class="input" name=field required=true>
                    <option value="" selected=true disabled=true>"Choose who takes over"</option>
                    {successors.into_iter().map(option).collect_view()}
                    {allows_nobody.then(|| view! { <option value=model::hand_over::NOBODY>"Nobody for now"</option> })}
                </select>
            </label>
        }
    });
    view! {
        <div class="stack tight">
            <h3>{format!("In {team_name}")}</h3>
            <ul>{passes_on.into_iter().map(|line| view! { <li>{line}</li> }).collect_view()}</ul>
            {notes.into_iter().map(|line| view! { <p class="small muted">{line}</p> }).collect_view()}
            {choice}
        </div>
    }
    .into_any()
}
