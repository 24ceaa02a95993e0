//! The decision page: the permanent record of a merge, designed to be printed, e-mailed and read years later.

mod dissent;
mod practices;
mod text;
mod threads;
mod votes;

use api::designs::GetDecision;
use leptos::prelude::*;
use leptos_meta::Title;
use model::account::Person;
use model::decision;
use model::invisible::spell_out;
use model::standing::Successor;

use self::dissent::dissent_section;
use self::practices::PracticesSection;
use self::text::{ArchitectureChanges, DecisionText, TextChanges};
use self::threads::{open_threads, resolved_threads};
use self::votes::VotesSection;
use crate::backend;
use crate::components::{CorrectionDialog, GatePanel, GuestList, Notice, PageResource, ResourceView, StageBadge, Timestamp, page_resource};
use crate::pages::frame::{DesignName, TeamCrumb};
use crate::pages::library::lifecycle::{related_links, review_date};
use crate::pages::links;
use crate::pages::params::{number_param, text_param};

#[component]
pub fn DecisionRoute() -> impl IntoView {
    let (team, number, version) = (text_param("team"), number_param("number"), number_param("version"));
    let record: PageResource<(String, decision::Decision)> = page_resource(
        move || (team.get(), number.get(), version.get()),
        |(team, number, version)| async move { Ok((team.clone(), backend::call(GetDecision { team, number, version }).await?)) },
    );
    let changed = Callback::new(move |()| record.refetch());
    view! {
        <main class="page framed decision">
            <ResourceView page=true from=record render=move |(team, decision): (String, decision::Decision)| view! { <DecisionRecord team decision changed/> }.into_any()/>
        </main>
    }
    .into_any()
}

#[component]
fn DecisionRecord(team: String, decision: decision::Decision, changed: Callback<()>) -> impl IntoView {
    let (number, proposal) = (decision.design_number, decision.proposal);
    let open = open_threads(&decision);
    let resolved = resolved_threads(&decision.settled, &decision.exchanges, links::proposal(&team, number, proposal, "read"));
    // Quorum does not know who objected to an imported decision, or which risks were taken.
    let is_reviewed = decision.imported.is_none();
    let has_risks = is_reviewed || !decision.accepted_risks.is_empty();
    let review = is_reviewed.then(|| {
        view! {
            {dissent_section(&team, &decision)}
            <VotesSection votes=decision.votes.clone() authors=decision.authors.clone()/>
        }
    });
    let gate = is_reviewed.then(|| view! { <GatePanel gate=decision.gate.clone() past=true/> });
    let credit = decision.credit.clone();
    let pictures = decision.pictures_hash.clone();
    let pictures =
        pictures.map(|hash| view! { <div class="long"><dt>"Pictures hash (SHA-256)"</dt><dd class="mono hash">{hash}</dd></div> });
    view! {
        <Title text=format!("Decision: {}", decision.title)/>
        <header class="decision-head">
            <div class="head">
                <h1><span class="muted">"Decision: "</span>{spell_out(&decision.title)}</h1>
                // Fails only if printing is disabled.
                <div class="acts"><button type="button" class="button" on:click=move |_| drop(window().print())>"Print"</button></div>
                <nav class="crumbs" aria-label="Breadcrumb">
                    <TeamCrumb slug=team.clone()/>
                    <a href=links::design(&team, number)><DesignName team=team.clone() number/></a>
                    <span>"Full record"</span>
                </nav>
            </div>
            {decision.standing.notice_with_reason().map(|notice| view! { <Notice>{spell_out(&notice)}</Notice> })}
            {decision.summary.clone().map(|summary| view! { <div><p class="decision-summary">{spell_out(&summary)}</p> <p class="small muted">{credit}</p></div> })}
            {corrections(&team, &decision, changed)}
            <dl class="facts">{merge_facts(&team, &decision)} {current_status(&team, &decision)}</dl>
            {(!decision.why.is_empty()).then(|| view! { <section aria-label="Why"><h2>"Why"</h2><p class="why">{decision.why}</p></section> })}
            {decision.current_summary.map(|summary| current_summary(&summary, decision.version, &decision.corrections))}
        </header>
        {review}
        {decision.shares.map(|shares| view! { <GuestList links=shares.links/> })}
        {has_risks.then_some(open)}
        {resolved}
        {gate}
        <PracticesSection asked=decision.practices/>
        <dl class="facts"><div class="long"><dt>"Content hash (SHA-256)"</dt><dd class="mono hash">{decision.content_hash}</dd></div>{pictures}</dl>
        {decision.architecture.map(|html| view! { <ArchitectureChanges html/> })}
        {decision.changes.map(|html| view! { <TextChanges html/> })}
        <DecisionText html=decision.text.html/>
    }
    .into_any()
}

/// Lists what these words read before their corrections. `all` is newest first.
fn earlier_words(all: &[decision::Correction], version: i32, words: &str) -> AnyView {
    let item = |decision::Correction { earlier, by, at, .. }: &decision::Correction| {
        view! { <p class="small muted">"Corrected by " {by.signature()} ", " <Timestamp record=true at=*at/> ". It read: " {spell_out(earlier)}</p> }
    };
    let oldest_first: Vec<_> = all.iter().rev().cloned().collect();
    decision::corrections_of(&oldest_first, version, words).into_iter().map(item).collect_view().into_any()
}

/// Lists the earlier words of the merge's own summary, and offers to correct it.
fn corrections(team: &str, decision: &decision::Decision, changed: Callback<()>) -> AnyView {
    let (number, version, open) = (decision.design_number, decision.version, RwSignal::new(false));
    let form = decision.summary.clone().filter(|_| decision.can_correct).map(|earlier| {
        view! {
            <div class="acts"><button type="button" class="button compact" on:click=move |_| open.set(true)>"Correct the summary…"</button></div>
            <CorrectionDialog open team=team.to_owned() number version earlier changed/>
        }
    });
    view! { {earlier_words(&decision.corrections, version, decision.summary.as_deref().unwrap_or_default())} {form} }.into_any()
}

fn current_summary(summary: &decision::Summary, version: i32, corrections: &[decision::Correction]) -> AnyView {
    let (words, credit, at) = (spell_out(&summary.words), summary.credit(), summary.at);
    view! {
        <section aria-label="What holds after this amendment">
            <h2>"What holds after this amendment"</h2>
            <p class="why">{words}</p>
            <p class="small muted">{credit} ", " <Timestamp record=true at/> ". No approval covers these words."</p>
            {earlier_words(corrections, version, &summary.words)}
        </section>
    }
    .into_any()
}

/// Renders who decided what, and when.
fn merge_facts(team: &str, decision: &decision::Decision) -> AnyView {
    let number = decision.design_number;
    let proposal = links::proposal(team, number, decision.proposal, "review");
    let name = view! { <a href=links::design(team, number)><DesignName team=team.to_owned() number/></a> };
    let version = format!(", {}v{}", if decision.standing.is_amendment(decision.version) { "amendment " } else { "" }, decision.version);
    let accepted = view! { <div><dt>"Accepted as"</dt><dd>{name}{version}</dd></div> };
    if let Some(origin) = &decision.imported {
        let fact = |term: &'static str, value: String| (!value.is_empty()).then(|| view! { <div><dt>{term}</dt><dd>{value}</dd></div> });
        return view! {
            {accepted}
            {fact(if origin.moved { "Moved here by" } else { "Imported without votes by" }, decision.by.signature())}
            {fact("Dated", origin.dated().unwrap_or_default())}
            {fact("Written by", origin.authors.join(", "))}
        }
        .into_any();
    }
    view! {
        {accepted}
        <div><dt>"Merged by"</dt><dd>{decision.by.signature()}</dd></div>
        <div><dt>"When"</dt><dd><Timestamp record=true at=decision.at/></dd></div>
        <div><dt>"From"</dt><dd><a href=proposal>{format!("Revision {}", decision.revision)}</a></dd></div>
        {people_entry("Written by", &decision.authors)}
        {people_entry("With suggestions by", &decision.suggesters)}
    }
    .into_any()
}

/// Renders what happened since, so that a later reader sees whether the decision still applies.
fn current_status(team: &str, decision: &decision::Decision) -> AnyView {
    let (number, newest) = (decision.design_number, decision.newest);
    let lifecycle = &decision.life;
    let newer = (newest > decision.version)
        .then(|| view! { <div><dt>"Latest amendment"</dt><dd><a href=links::decision(team, number, newest)>{format!("v{newest}")}</a></dd></div> });
    let successor =
        decision.standing.end.as_ref().and_then(|end| end.successor.clone()).map(|Successor { number, name, title, .. }| {
            let name = format!("{name} {}", title.as_deref().map_or_else(|| "Restricted design".to_owned(), spell_out));
            view! { <div><dt>"Superseded by"</dt><dd><a href=links::design(team, number)>{name}</a></dd></div> }
        });
    let replaced = (!lifecycle.replaced.is_empty())
        .then(|| view! { <div><dt>"Supersedes"</dt><dd>{related_links(team, &lifecycle.replaced)}</dd></div> });
    view! {
        <div><dt>"Current state"</dt><dd class="line"><StageBadge stage=decision.standing.stage()/> {review_date(lifecycle)}</dd></div>
        {newer}
        {successor}
        {replaced}
    }
    .into_any()
}

/// Renders a labelled list of people, or nothing if it is empty.
fn people_entry(term: &'static str, people: &[Person]) -> impl IntoView + use<> {
    let names = people.iter().map(Person::signature).collect::<Vec<_>>();
    let names = names.join(if people.iter().any(|person| person.via.is_some()) { "; " } else { ", " });
    (!names.is_empty()).then(|| view! { <div><dt>{term}</dt><dd>{names}</dd></div> })
}
