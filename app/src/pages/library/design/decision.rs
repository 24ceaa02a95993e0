//! The card that a design leads with: its first decision, the risks and follow-ups of every merge, and the amendments.

mod follow_ups;
mod retire_dialog;
mod risks;

use leptos::prelude::*;
use model::decision::{Amendment, FirstDecision, Refusal, Standing};
use model::ids::ThreadId;
use model::invisible::spell_out;
use model::proposal::ClosedAs;
use model::sentence::list_names;

use self::follow_ups::follow_up_list;
use self::retire_dialog::RetireDialog;
use self::risks::{Risks, risk_list};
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
) -> impl IntoView {
    let Standing { first, refusal, risks, follow_ups, amendments, can_tick, can_retire } = standing;
    let Some(first) = first else { return refusal.map(|refusal| card(refusal_view(refusal))).into_any() };
    let (has_risks, has_follow_ups) = (!risks.is_empty(), !follow_ups.is_empty());
    let risks = Risks::new(&team, number, risks, can_retire);
    let lists = (has_risks || has_follow_ups).then(|| {
        let (risks, follow_ups) =
            (has_risks.then(|| risk_list(risks)), has_follow_ups.then(|| follow_up_list(&team, number, follow_ups, can_tick)));
        view! { <div class="decision-lists">{risks} {follow_ups}</div> }
    });
    let amendments = (!amendments.is_empty()).then(|| amendment_list(&team, number, amendments));
    let first = first_view(links::decision(&team, number, 1), first, moved);
    let dialog = (has_risks && can_retire).then(|| view! { <RetireDialog risks/> });
    let card = card(view! { {first} {lists} {amendments} }.into_any());
    view! { {card} {dialog} }.into_any()
}

fn card(content: AnyView) -> AnyView {
    view! { <section id="decision" class="decision-card" aria-label="Decision">{content}</section> }.into_any()
}

fn first_view(record: String, FirstDecision { summary, approvers, imported, at }: FirstDecision, moved: bool) -> AnyView {
    view! {
        <header>
            <span class="decision-mark accepted"><Icon name="circle-check"/></span>
            {if imported {
                view! { <strong>{if moved { "Moved" } else { "Imported" }}</strong> <span class="muted">"Accepted before it came here, so it has no votes"</span> }.into_any()
            } else {
                view! { <strong>"Decided " <Timestamp at/></strong> }.into_any()
            }}
            {(!approvers.is_empty()).then(|| view! { <span class="muted">{format!("Approved by {}", list_names(&approvers))}</span> })}
            <a href=record>"Full record"</a>
        </header>
        {(!summary.is_empty()).then(|| view! { <p class="decision-summary">{spell_out(&summary)}</p> })}
    }
    .into_any()
}

fn refusal_view(Refusal { closed_as, reason, by, at, imported, .. }: Refusal) -> AnyView {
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

fn amendment_list(team: &str, number: i32, amendments: Vec<Amendment>) -> AnyView {
    let (unfolded, folded) = (RwSignal::new(false), amendments.len().saturating_sub(MAX_UNFOLDED));
    let item = |(nth, Amendment { version, title, summary, by, at, .. }): (usize, Amendment)| {
        let is_old = nth >= MAX_UNFOLDED;
        view! {
            <li hidden=move || is_old && !unfolded.get()>
                <span class="muted"><Timestamp at/></span>
                <div>
                    <a href=links::decision(team, number, version)>{spell_out(&title)}</a>
                    <span class="muted">{format!(" · {}", by.name)}</span>
                    {(!summary.is_empty()).then(|| view! { <p>{spell_out(&summary)}</p> })}
                </div>
            </li>
        }
        .into_any()
    };
    let items: Vec<AnyView> = amendments.into_iter().enumerate().map(item).collect();
    let heading = heading("Amendments", "earlier", Signal::stored(folded), unfolded);
    view! { <div class="decision-amendments">{heading}<ul class="plain" aria-label="Amendments">{items}</ul></div> }.into_any()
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
