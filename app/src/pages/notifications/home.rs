//! Home: what needs the user, what is ready, stuck or waiting, and what was decided.

mod broken;
mod done;
mod head;
mod row;
mod sample_link;
mod stranded;

use std::time::Duration;

use api::home::GetHome;
use leptos::prelude::*;
use leptos_router::hooks::use_query_map;
use model::account::Person;
use model::home::{FIRST_ROWS, Home, HomeRow, Section};
use model::sentence::list_names;

use self::done::{LastDone, UndoNotice};
use self::head::HomeHead;
use self::row::ProposalRow;
use self::sample_link::SampleLink;
use crate::backend;
use crate::components::{EmptyState, Refetchable, ResourceView, Rows, page_resource};
use crate::live::{PageHint, on_hint};
use crate::pages::frame::{PageFrame, Session};
use crate::pages::library::new_design::{NewDesign, NewDesignDialog};

/// Changes to designs, and to proposals without a row, are collected for this long, because every open Home hears of all of a team's.
const OTHERS_DELAY: Duration = Duration::from_secs(5);

#[component]
pub fn HomeRoute() -> impl IntoView {
    let query = use_query_map();
    let all_teams = Memo::new(move |_| query.with(|query| query.get("teams")).as_deref() == Some("all"));
    let rows = Memo::new(move |_| query.with(|query| query.get("rows")).and_then(|rows| rows.parse().ok()).unwrap_or(FIRST_ROWS));
    let first = page_resource(move || (all_teams.get(), rows.get()), |(all_teams, rows)| backend::call(GetHome { all_teams, rows }));
    let render = move |first| view! { <Work first all_teams=all_teams.get_untracked() rows=rows.get_untracked()/> }.into_any();
    let dialog = NewDesign::default();
    let beside = view! { <HomeHead all_teams dialog/> }.into_any();
    view! {
        <PageFrame title="Home" class="home" beside><ResourceView from=first render/></PageFrame>
        <NewDesignDialog dialog/>
    }
}

/// The sections, which update live.
#[component]
fn Work(first: Home, all_teams: bool, rows: u32) -> impl IntoView {
    let home = Refetchable::new(first, move || backend::call(GetHome { all_teams, rows }));
    keep_current(home);
    let session = expect_context::<Session>();
    let needs = |home: &Home| home.rows.iter().filter(|row| row.section == Section::NeedsYou).map(|row| row.proposal).collect();
    Effect::new(move || session.set_needs(home.with(needs)));
    let last_done: LastDone = RwSignal::new(None);
    let ask = Memo::new(move |_| home.with(|home| (!home.has_team).then(|| home.ask.clone())));
    let more = format!("/?{}rows={}", if all_teams { "teams=all&" } else { "" }, rows.max(FIRST_ROWS).saturating_mul(2));
    let sections =
        move |sections: &[Section]| sections.iter().map(|&section| view! { <HomeSection home section last_done/> }).collect_view();
    view! {
        <UndoNotice last_done/>
        {broken::notice(home)}
        {stranded::notice(home)}
        {move || ask.get().map(|ask| view! { <NoTeam ask/> })}
        <div hidden=move || ask.with(Option::is_some)>
            {sections(&[Section::NeedsYou, Section::Ready, Section::Stuck, Section::Waiting])}
            <p class="more" hidden=move || !home.with(|home| home.more)><a class="button" href=more data-noscroll="">"Show more"</a></p>
            {sections(&[Section::Decided])}
        </div>
        <SampleLink is_empty=Signal::derive(move || home.with(|home| home.rows.is_empty()))/>
    }
    .into_any()
}

fn keep_current(home: Refetchable<Home>) {
    let is_due = StoredValue::new(false);
    let refetch_soon = move || {
        if is_due.try_update_value(|is_due| std::mem::replace(is_due, true)) == Some(false) {
            let refetch = move || {
                is_due.try_set_value(false);
                home.refetch();
            };
            set_timeout(refetch, OTHERS_DELAY);
        }
    };
    on_hint(move |hint| match hint {
        PageHint::Proposal { id } if !home.with_untracked(|home| home.rows.iter().any(|row| row.proposal.0 == id)) => refetch_soon(),
        PageHint::Designs { .. } => refetch_soon(),
        PageHint::Inbox | PageHint::Drafts | PageHint::Proposal { .. } | PageHint::Access | PageHint::All => home.refetch(),
        PageHint::Threads { .. } => {}
    });
}

/// One section. Rows keep their elements across updates, so that they lose neither the focus nor a click.
#[component]
fn HomeSection(home: Refetchable<Home>, section: Section, last_done: LastDone) -> impl IntoView {
    let rows = Memo::new(move |_| home.with(|home| home.rows.iter().filter(|row| row.section == section).cloned().collect::<Vec<_>>()));
    let count = move || rows.with(Vec::len);
    let row = move |initial: HomeRow| {
        let row =
            Memo::new(move |_| rows.with(|rows| rows.iter().find(|row| row.proposal == initial.proposal).unwrap_or(&initial).clone()));
        view! { <ProposalRow row last_done/> }
    };
    let empty = match section {
        Section::NeedsYou => {
            Some("Nothing needs you right now. Reviews to give, comments to answer, follow-ups and your drafts appear here.")
        }
        Section::Decided => Some("Your teams’ newest decisions appear here."),
        Section::Ready | Section::Stuck | Section::Waiting => None,
    };
    // A proposal that is ready or stuck needs the user too.
    let is_contradicted = move || {
        section == Section::NeedsYou && home.with(|home| home.rows.iter().any(|row| matches!(row.section, Section::Ready | Section::Stuck)))
    };
    let beside = if section == Section::Decided {
        view! { <a href="/decisions">"All decisions"</a> }.into_any()
    } else {
        view! { <span class="muted">{move || Some(count()).filter(|count| *count > 0)}</span> }.into_any()
    };
    view! {
        <section aria-label=section.name() hidden=move || count() == 0 && (empty.is_none() || is_contradicted())>
            <header><h2>{section.name()}</h2> {beside}</header>
            <div hidden=move || count() == 0>
                <Rows label=section.name()><For each=move || rows.get() key=|row| row.proposal children=row/></Rows>
            </div>
            {move || empty.filter(|_| count() == 0).map(|text| view! { <p class="none muted">{text}</p> })}
        </section>
    }
    .into_any()
}

#[component]
fn NoTeam(ask: Vec<Person>) -> impl IntoView {
    let operators = match ask.len() {
        0 => String::new(),
        1 => format!(" {} runs this Quorum and can create a team for you.", list_names(&ask)),
        _ => format!(" {} run this Quorum and can create a team for you.", list_names(&ask)),
    };
    view! { <EmptyState icon="users" title="You are not in a team yet" text=format!("Ask an admin of your team for an invitation.{operators}")/> }
}
