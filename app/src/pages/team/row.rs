//! One design in a list.

use leptos::prelude::*;
use model::design::{DesignState, DesignSummary};

use crate::components::{Avatar, Badge, DesignBadge, Icon, ProposalBadge, ReviewerAvatars, Timestamp, Tone};
use crate::pages::links;

/// Shows the number, title, states, reviewers with their verdicts, open threads, owner and last change.
#[component]
pub fn DesignListItem(team: String, line: DesignSummary) -> impl IntoView {
    let DesignSummary {
        number, title, state, proposal, owner, reviewers, open_threads, labels, archived, overdue, changed, snippet, ..
    } = line;
    let threads = format!("{open_threads} open thread{}", if open_threads == 1 { "" } else { "s" });
    let tooltip = threads.clone();
    // A design that is only proposed links to its proposal, where the text is.
    let open = match proposal {
        Some((proposal, _)) if state == DesignState::Proposed && !archived => links::proposal(&team, number, proposal, ""),
        _ => links::design(&team, number),
    };
    let open = open + snippet.as_deref().map(links::found).unwrap_or_default().as_str();
    let label = |label: String| {
        let address = links::labelled(&team, &label);
        view! { <a class="above" href=address><Badge text=format!("#{label}")/></a> }
    };
    let owned = format!("Owner: {}", owner.name);
    view! {
        <li>
            <span class="number">{format!("D-{number}")}</span>
            <div class="what">
                <a class="open" href=open>{title}</a>
                // The server escapes the snippet, except for its highlights.
                {snippet.map(|snippet| view! { <p class="snippet" inner_html=snippet></p> })}
            </div>
            <span class="states">
                <DesignBadge state/>
                {proposal
                    .map(|(proposal, state)| {
                        let address = links::proposal(&team, number, proposal, "");
                        view! { <a class="above" href=address><ProposalBadge state number=proposal/></a> }
                    })}
                {labels.into_iter().map(label).collect_view()}
                {overdue.then(|| view! { <Badge tone=Tone::Warning text="Review overdue"/> })}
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
