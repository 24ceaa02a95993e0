//! One design in a list.

use leptos::prelude::*;
use model::design::{CurrentProposal, DesignState, DesignSummary};
use model::invisible::spell_out;

use crate::components::{Avatar, Badge, DesignBadge, Icon, ReviewerAvatars, StatusBadge, Timestamp};
use crate::pages::frame::DesignName;
use crate::pages::library::lifecycle::RecheckOverdue;
use crate::pages::links;

/// Shows the number, title, states, reviewers with their verdicts, open threads, owner and last change.
#[component]
pub fn DesignListItem(team: String, line: DesignSummary) -> impl IntoView {
    let DesignSummary { number, title, state, current, owner, reviewers, open_threads, labels, archived, overdue, changed, .. } = line;
    let threads = format!("{open_threads} open comment{}", if open_threads == 1 { "" } else { "s" });
    let tooltip = threads.clone();
    let open = links::design(&team, number);
    let label = |label: String| {
        let address = links::labelled(&team, &label);
        view! { <a class="above" href=address><Badge text=format!("#{label}")/></a> }
    };
    let owned = format!("Owner: {}", owner.name);
    view! {
        <li>
            <span class="number"><DesignName team=team.clone() number/></span>
            <div class="what">
                <a class="open" href=open>{spell_out(&title)}</a>
            </div>
            <span class="states">
                {states(&team, number, state, current)}
                {labels.into_iter().map(label).collect_view()}
                {overdue.then(|| view! { <RecheckOverdue/> })}
                {archived.then(|| view! { <Badge text="Archived"/> })}
            </span>
            <span class="asked"><ReviewerAvatars people=reviewers/></span>
            <span class="threads" title=tooltip>
                {(open_threads > 0)
                    .then(|| {
                        view! {
                            <Icon name="message-square"/>
                            <span aria-hidden="true">{open_threads}</span>
                            <span class="aside">{threads}</span>
                        }
                    })}
            </span>
            <span class="owner">
                <Avatar person=owner size="small"/>
                <span class="aside">{owned}</span>
            </span>
            <span class="changed"><Timestamp at=changed/></span>
        </li>
    }
}

/// A proposed design has its proposal's status. Any other has its own state, and names the change that is open.
fn states(team: &str, design: i32, state: DesignState, current: Option<CurrentProposal>) -> AnyView {
    let Some(CurrentProposal { number, title, status, .. }) = current else { return view! { <DesignBadge state/> }.into_any() };
    if state == DesignState::Proposed {
        return view! { <StatusBadge status/> }.into_any();
    }
    view! {
        <DesignBadge state/>
        <a class="above change" href=links::proposal(team, design, number, "")>
            // A first proposal has its design's title.
            <span class="small muted">{(number > 1).then(|| spell_out(&title))}</span>
            " "
            <StatusBadge status/>
        </a>
    }
    .into_any()
}
