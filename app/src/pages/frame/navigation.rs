//! The main navigation: a sidebar on large screens, behind a button on phones.

use leptos::html;
use leptos::leptos_dom::helpers::is_browser;
use leptos::prelude::*;
use leptos::wasm_bindgen::JsCast;
use leptos_router::hooks::use_location;
use model::account::{Me, Membership, Person, RecentDesign};
use model::bridge::options::DeviceUser;
use model::home::say_count;
use model::ids::AccountId;
use model::invisible::spell_out;
use model::sample::Sample;
use model::team_life::TeamState;
use web_sys::HtmlElement;

use super::sign_out::SignOutButton;
use crate::components::{Avatar, Icon, Notice, Tone};
use crate::editor;

/// On phones the same element is a popover, so there is only one list of links to focus.
#[component]
pub fn Navigation(me: Me) -> impl IntoView {
    let pathname = use_location().pathname;
    let element = NodeRef::<html::Nav>::new();
    Effect::watch(
        move || pathname.track(),
        // Fails harmlessly if the popover is not open.
        move |(), _, _| drop(element.get_untracked().map(|nav| nav.hide_popover())),
        false,
    );
    keep_popovers_open();
    follow_with_guide(me.sample.as_ref().map(|sample| sample.team.clone()), pathname);
    let Me { account, name, operator, is_server_closed, teams, waiting, recent, sample, .. } = me;
    let arrival = device_user_json(account, &name, &teams, sample.as_ref());
    Effect::new(move || editor::arrive(&arrival));
    let (active, resting): (Vec<_>, Vec<_>) = teams.into_iter().partition(|team| team.state == TeamState::Active);
    let (own, open): (Vec<_>, Vec<_>) = active.into_iter().partition(|team| team.is_member);
    let (archived, deleted): (Vec<_>, Vec<_>) = resting.into_iter().partition(|team| team.state == TeamState::Archived);
    view! {
        <header class="bar">
            <button type="button" class="button quiet square" popovertarget="navigation" aria-label="Menu">
                <Icon name="menu"/>
            </button>
            <Brand/>
            <SearchButton/>
            {(waiting > 0).then(|| view! {
                <a class="button quiet square waits" href="/" title="Home">
                    <Icon name="inbox"/>
                    <TurnBadge waiting/>
                </a>
            })}
        </header>
        <nav class="navigation" id="navigation" popover="auto" aria-label="Main" data-account=account.to_string() node_ref=element>
            <Brand/>
            <SearchButton/>
            <NavLink href="/".to_owned() icon="inbox">
                <span class="grow">"Home"</span>
                {(waiting > 0).then(|| view! { <TurnBadge waiting/> })}
            </NavLink>
            {is_server_closed.then(|| closed_notice(operator))}
            <div class="teams">
                {link_group("places", "Teams", own.into_iter().map(team_link).chain(operator.then(new_team_link)).collect())}
                {link_group("places", "Open teams", open.into_iter().map(team_link).collect())}
                {link_group("recent", "Recent", recent.into_iter().map(recent_link).collect())}
                {link_group("places", "Archived teams", archived.into_iter().map(team_link).collect())}
                {link_group("places", "Deleted teams", deleted.into_iter().map(team_link).collect())}
            </div>
            <div class="self">
                <button type="button" class="place who" popovertarget="account-menu">
                    <Avatar person=Person { id: Some(account), name: name.clone(), via: None } size="small"/>
                    <span class="grow"><span class="aside">"Account: "</span>{name}</span>
                    <Icon name="chevron-down"/>
                </button>
                <div class="menu start" id="account-menu" popover="auto" role="group" aria-label="Account">
                    {operator.then(|| view! { <NavLink href="/operator".to_owned() icon="shield">"Operator"</NavLink> })}
                    <NavLink href="/settings".to_owned() icon="settings">"Settings"</NavLink>
                    <NavLink href="/help".to_owned() icon="book-open">"Help"</NavLink>
                    <SignOutButton account/>
                </div>
            </div>
        </nav>
    }
}

/// Everything works for those who are admitted, so nothing else would tell them that the others are kept out.
fn closed_notice(is_operator: bool) -> AnyView {
    let next = if is_operator {
        view! { <a href="/operator">"Open it…"</a> }.into_any()
    } else {
        "Repeat your latest changes of access, then tell the operator.".into_any()
    };
    view! { <Notice tone=Tone::Warning>"Quorum is closed to others after a restore. " {next}</Notice> }.into_any()
}

/// News draws the navigation again, which would close a menu that the user has open.
fn keep_popovers_open() {
    let find = |selector: &str| document().query_selector(selector).ok().flatten()?.dyn_into::<HtmlElement>().ok();
    for selector in ["#navigation", "#account-menu"] {
        if is_browser() && find(&format!("{selector}:popover-open")).is_some() {
            request_animation_frame(move || drop(find(selector).map(|popover| popover.show_popover())));
        }
    }
}

/// The guide belongs to the pages of the sample that the user has loaded. `app/editor/src/features/guide` draws it.
fn follow_with_guide(sample: Option<String>, pathname: Memo<String>) {
    Effect::new(move || {
        let path = pathname.get();
        let team = path.strip_prefix("/teams/").and_then(|below| below.split('/').next());
        editor::show_guide(if team.is_some() && team == sample.as_deref() { path.as_str() } else { "" });
    });
}

fn device_user_json<'a>(account: AccountId, name: &'a str, teams: &'a [Membership], sample: Option<&'a Sample>) -> String {
    // A copy carries the slug that its team had when it was stored.
    let slugs = |team: &'a Membership| team.former_slugs.iter().chain([&team.slug]).map(String::as_str);
    let teams = teams.iter().filter(|team| team.device_copies).flat_map(slugs).collect();
    serde_json::to_string(&DeviceUser { account, name, teams, sample }).unwrap_or_default()
}

#[component]
fn Brand() -> impl IntoView {
    view! {
        <a class="brand" href="/">
            <img src="/favicon.svg" alt="" width="24" height="24"/>
            "Quorum"
        </a>
    }
}

/// Opens the command palette, which `app/editor` implements.
#[component]
fn SearchButton() -> impl IntoView {
    view! {
        <div>
            <button type="button" class="place find" data-palette="" aria-label="Search or run a command" aria-keyshortcuts="Control+K Meta+K">
                <Icon name="search"/>
                <span class="grow">"Search"</span>
            </button>
        </div>
    }
}

#[component]
fn TurnBadge(waiting: u32) -> impl IntoView {
    view! { <span class="count">{say_count(waiting)} <span class="aside">" waiting for you"</span></span> }
}

/// Shows nothing without links.
fn link_group(class: &'static str, name: &'static str, links: Vec<AnyView>) -> AnyView {
    (!links.is_empty()).then(|| view! { <div class=class role="group" aria-label=name><p class="name">{name}</p> {links}</div> }).into_any()
}

fn team_link(Membership { slug, name, .. }: Membership) -> AnyView {
    view! { <NavLink href=format!("/teams/{slug}") icon="layers">{name}</NavLink> }.into_any()
}

fn new_team_link() -> AnyView {
    view! { <a class="place new-team" href="/operator/teams?dialog=team"><Icon name="plus"/>"New team"</a> }.into_any()
}

fn recent_link(RecentDesign { title, link }: RecentDesign) -> AnyView {
    view! { <a class="place" href=link>{spell_out(&title)}</a> }.into_any()
}

#[component]
fn NavLink(href: String, icon: &'static str, children: Children) -> impl IntoView {
    let pathname = use_location().pathname;
    let path = href.clone();
    // A link is also current on the pages below it.
    let current = move || {
        pathname.with(|pathname| match pathname.strip_prefix(path.as_str())? {
            "" => Some("page"),
            below => below.starts_with('/').then_some("true"),
        })
    };
    view! {
        <a class="place" href=href aria-current=current>
            <Icon name=icon/>
            {children()}
        </a>
    }
}
