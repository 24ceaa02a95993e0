//! The strip above the sample team's pages, with Continue as. `app/editor/src/features/page/signing-in/continue-as.ts` enhances its form.

use api::samples::ContinueAs;
use leptos::prelude::*;
use leptos_router::hooks::use_location;
use model::account::{Me, Person};
use model::sample::Sample;

use crate::backend;
use crate::components::{Avatar, Icon};

/// The team's pages on which the user is always themselves.
const OWN_PAGES: [&str; 3] = ["settings", "people", "remove-sample"];

/// Shows nothing to anybody but the loader, and nothing outside the sample team.
pub fn sample_strip(me: &Me) -> Option<impl IntoView + use<>> {
    let sample = me.sample.clone()?;
    let team = me.teams.iter().find(|team| team.slug == sample.team)?.team.to_string();
    let loader = Person { id: Some(me.account), name: me.name.clone(), via: None };
    let (path, slug) = (use_location().pathname, sample.team.clone());
    let is_own_page = Memo::new(move |_| {
        path.with(|path| {
            let mut parts = path.strip_prefix("/teams/")?.split('/');
            (parts.next()? == slug).then(|| parts.next().is_some_and(|page| OWN_PAGES.contains(&page)))
        })
    });
    Some(move || is_own_page.get().map(|is_own_page| strip(&sample, team.clone(), &loader, is_own_page)))
}

fn strip(sample: &Sample, team: String, loader: &Person, is_own_page: bool) -> AnyView {
    let acted = sample.acting.as_ref().map(|acting| Person { id: Some(acting.account), name: acting.name.clone(), via: None });
    let has_ended = acted.is_none() && backend::acting().is_some();
    let you = acted.clone().unwrap_or_else(|| loader.clone());
    let (hint, place) = match (sample.is_private, is_own_page && acted.is_some()) {
        (false, _) => ("Continue as works only while this team is yours alone.", ""),
        (true, true) => ("People and settings are always your own.", " in designs"),
        (true, false) => ("Try anything. The people here are invented.", ""),
    };
    let invented = sample.people.iter().filter(|_| sample.is_private && !has_ended);
    let others: Vec<_> = [loader].into_iter().chain(invented).filter(|person| has_ended || person.id != you.id).map(choice).collect();
    let (lead, name) = if has_ended { ("Continue as has ended", String::new()) } else { ("You are ", first_name(&you)) };
    let offer = match (has_ended, others.is_empty()) {
        (true, _) => " · Go on as ",
        (false, true) => "",
        (false, false) => " · Continue as ",
    };
    // A phone has no room for the title beside the longer sentences.
    let title_class = if place.is_empty() && !has_ended { "name" } else { "name optional" };
    let (slug, removal) = (sample.team.clone(), format!("/teams/{}/remove-sample", sample.team));
    view! {
        <aside class="sample-strip" aria-label="Sample team" data-team=slug data-team-id=team data-loader=id_of(loader)>
            <b class=title_class>"Sample" <span>" team"</span></b>
            <span class="hint">{hint}</span>
            <a href=removal aria-label="Remove the sample…"><Icon name="trash-2"/> <span>"Remove…"</span></a>
            <form action={backend::address::<ContinueAs>()} method="post">
                <Avatar person=you size="small"/>
                <span>{lead} <b>{name}</b> {[place, offer].concat()}</span>
                {others}
            </form>
        </aside>
    }
    .into_any()
}

fn choice(person: &Person) -> AnyView {
    let (id, name) = (id_of(person), first_name(person));
    let label = format!("Continue as {name}");
    view! { <button name="account" value=id aria-label=label>{name}</button> }.into_any()
}

fn id_of(person: &Person) -> Option<String> {
    person.id.map(|id| id.to_string())
}

fn first_name(person: &Person) -> String {
    person.name.split(' ').next().unwrap_or_default().into()
}
