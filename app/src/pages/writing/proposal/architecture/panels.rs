//! The panels beside the diagram: the failure simulation and the selected component.

use leptos::prelude::*;
use leptos_router::NavigateOptions;
use leptos_router::hooks::use_navigate;
use model::architecture::{ArchitectureLink, FailureSimulation, SelectedComponent};

use super::entries::{EntryList, link_view};
use crate::components::reveal_first;
use crate::pages::writing::proposal::context::ProposalPageContext;

/// Shows the impact of the components that are switched off, with a button that starts a thread about it.
#[component]
pub(super) fn RehearsalPanel(rehearsal: Option<FailureSimulation>, zones: Vec<ArchitectureLink>) -> impl IntoView {
    let says = rehearsal.as_ref().map_or_else(
        || "Switch off a component in the diagram, or a zone, to see who is affected.".to_owned(),
        |rehearsal| rehearsal.says.clone(),
    );
    let zones = (!zones.is_empty()).then(|| {
        let zones = zones.into_iter().map(|zone| link_view(zone, "chip")).collect_view();
        view! { <div class="chips" role="group" aria-label="Zones">{zones}</div> }
    });
    view! {
        <section class="card padded stack tight" aria-label="Failure rehearsal">
            <h2>"Failure rehearsal"</h2>
            <p role="status">{says}</p>
            {zones}
            {rehearsal.map(|rehearsal| view! { <RehearsalOutcome rehearsal/> })}
        </section>
    }
    .into_any()
}

#[component]
fn RehearsalOutcome(rehearsal: FailureSimulation) -> impl IntoView {
    let FailureSimulation { flows, end, exhibit, here, .. } = rehearsal;
    let comment = use_context::<ProposalPageContext>().map(|ctx| comment_button(&ctx, &exhibit, &here));
    view! {
        {(!flows.is_empty()).then(|| view! { <EntryList entries=flows/> })}
        <div class="line">{link_view(end, "button compact")} {comment}</div>
    }
    .into_any()
}

fn comment_button(ctx: &ProposalPageContext, exhibit: &str, here: &str) -> AnyView {
    let (ctx, margin) = (*ctx, ctx.margin);
    let exhibit = StoredValue::new(format!("{exhibit}\n\n[See it in the diagram]({}{here})", ctx.url("architecture")));
    let navigate = StoredValue::new(use_navigate());
    // The comment is written beside the text.
    let start_comment = move |_| {
        margin.composer.body.set(exhibit.get_value());
        margin.compose(None, false);
        navigate.with_value(|navigate| navigate(&ctx.url("read"), NavigateOptions::default()));
    };
    let may_comment = move || margin.user.may_discuss.get() && margin.composer.draft.with(Option::is_none);
    view! {
        <Show when=may_comment>
            <button type="button" class="button compact" on:click=start_comment>"Add to a comment"</button>
        </Show>
    }
    .into_any()
}

/// A component's details, dependencies and findings.
#[component]
pub(super) fn ComponentDetails(chosen: SelectedComponent, pressed: StoredValue<bool>) -> impl IntoView {
    let SelectedComponent { title, lines, switch, section, needs, needed_by, findings } = chosen;
    Effect::new(move |_| {
        if pressed.get_value() {
            pressed.set_value(false);
            reveal_first("#chosen".into());
        }
    });
    let neighbours = |name: &'static str, links: Vec<ArchitectureLink>| {
        (!links.is_empty()).then(|| {
            let links = links.into_iter().map(|link| view! { <li>{link_view(link, "")}</li> }).collect_view();
            view! { <h3>{name}</h3> <ul class="small">{links}</ul> }
        })
    };
    view! {
        <section class="card padded stack tight" aria-labelledby="chosen">
            <h2 id="chosen" tabindex="-1">{title}</h2>
            {lines.into_iter().map(|line| view! { <p class="small">{line}</p> }).collect_view()}
            <div class="line">{link_view(switch, "button compact")} {link_view(section, "small")}</div>
            {neighbours("Depends on", needs)}
            {neighbours("Used by", needed_by)}
            {(!findings.is_empty()).then(|| view! { <h3>"Findings"</h3> <EntryList entries=findings/> })}
        </section>
    }
    .into_any()
}
