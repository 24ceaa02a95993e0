//! A team's people: members, invitations, groups and rules.

mod groups;
pub mod hand_over;
mod invitations;
mod invite;
mod leavers;
mod member;
mod rules;
pub mod settings;
pub mod team_settings;

use api::accounts::GetMe;
use api::groups::ListGroups;
use api::hand_over::ListLeavers;
use api::invitations::InvitePeople as InviteAction;
use api::rules::HandToRules;
use api::teams::{ChangeRole, GetTeam, ListMembers, RemoveMember, RevokeInvitation};
use leptos::prelude::*;
use leptos_meta::Title;
use leptos_router::NavigateOptions;
use leptos_router::hooks::{use_location, use_navigate};
use model::account::{Me, Person};
use model::error::AppError;
use model::group::Group;
use model::page::Page;
use model::role::{Permission, Role};
use model::team::{Member, Team};

use self::groups::{GroupActions, GroupList};
use self::invitations::Invitations;
use self::invite::InviteForm;
use self::member::MemberRow;
pub use self::rules::RulesRoute;
use super::links;
use super::operating::operator::prompt::Prompt;
use super::params::text_param;
use super::signing_in::auth::{hard_navigate, on_success};
use crate::backend;
use crate::components::{Call, FormError, Icon, LiveList, ResourceView, ShowMore, Tab, Tabs, field_errors, page_resource};

/// The calls that the page's components share.
#[derive(Clone, Copy)]
struct MemberActions {
    change_role: Call<ChangeRole>,
    /// For removing, suspending and handing over.
    prompt: Prompt,
    /// Removes the current user.
    leave: Call<RemoveMember>,
    hand_over: Call<HandToRules>,
    invite: Call<InviteAction>,
    revoke: Call<RevokeInvitation>,
}

impl MemberActions {
    fn new() -> Self {
        Self {
            change_role: Call::new(),
            prompt: Prompt::default(),
            leave: Call::new(),
            hand_over: Call::new(),
            invite: Call::new(),
            revoke: Call::new(),
        }
    }

    /// Returns a counter that increases with every change to the member list.
    fn version(self) -> usize {
        self.change_role.version().get() + self.prompt.changes() + self.hand_over.version().get()
    }

    /// Returns the error of a failed action on a member.
    fn error(self) -> Signal<Option<String>> {
        let answers =
            [field_errors(move || self.change_role.value().get(), &[])(""), field_errors(move || self.hand_over.value().get(), &[])("")];
        Signal::derive(move || answers.iter().find_map(Signal::get))
    }
}

#[component]
pub fn People() -> impl IntoView {
    let slug = text_param("team");
    let actions = MemberActions::new();
    redirect_fragments(slug);
    let first = page_resource(
        move || (slug.get(), actions.version()),
        |(slug, _)| async move {
            let me = backend::call(GetMe {}).await?.ok_or(AppError::SignedOut)?;
            let team = backend::call(GetTeam { team: slug.clone() }).await?;
            let leavers =
                if team.role.may(Permission::Administer) { backend::call(ListLeavers { team: slug.clone() }).await? } else { Vec::new() };
            Ok((me, team, leavers, backend::call(ListMembers { team: slug, after: None }).await?))
        },
    );
    // A user who left the team can no longer see this page.
    on_success(actions.leave.value().into(), |()| hard_navigate("/"));
    let rows = LiveList::default();
    let fetch = move |after| Box::pin(backend::call(ListMembers { team: slug.get_untracked(), after: Some(after) })) as _;
    let render = move |(me, team, leavers, page): (Me, Team, Vec<Person>, Page<Member>)| {
        rows.set_first_page(&format!("{}{}", team.slug, actions.version()), page, |a: &Member, b| a.account == b.account);
        view! {
            <MemberList me team leavers rows actions/>
            <ShowMore pages=rows.pages fetch/>
        }
        .into_any()
    };
    view! {
        <Title text="People"/>
        <main class="page narrow stack">
            <ResourceView page=true from=first render/>
            {actions.prompt.view()}
        </main>
    }
}

#[component]
fn MemberList(me: Me, team: Team, leavers: Vec<Person>, rows: LiveList<Member>, actions: MemberActions) -> impl IntoView {
    // Not a `StoredValue`: during a refetch this runs once more for rows whose owner is already disposed.
    let slug = team.slug.clone();
    let is_admin = team.role.may(Permission::Administer);
    let visitors = team.open.then(|| view! { <p class="muted">"This team is open: everyone who can sign in can also read it."</p> });
    let members = move || {
        let one = |member| view! { <MemberRow team=slug.clone() role=team.role open=team.open me=me.clone() member actions/> };
        rows.get().into_iter().map(one).collect_view()
    };
    view! {
        <header class="head">
            <h1>{format!("People in {}", team.name)}</h1>
            {is_admin.then(|| view! { <a class="button primary" href="#invite"><Icon name="plus"/>"Invite someone"</a> })}
        </header>
        <PeopleTabs team=team.slug.clone() is_admin/>
        {visitors}
        <RolesExplained/>
        <FormError problem=actions.error()/>
        {leavers::without_successor(&team.slug, leavers, actions.prompt)}
        <ul class="rows card people">{members}</ul>
        {is_admin.then(|| view! { <InviteForm team=team.slug.clone() actions/> <Invitations team=team.slug.clone() actions/> })}
    }
}

#[component]
pub fn TeamGroups() -> impl IntoView {
    let (slug, actions) = (text_param("team"), GroupActions::new());
    let first = page_resource(
        move || (slug.get(), actions.version()),
        |(slug, _)| async move { Ok((backend::call(GetTeam { team: slug.clone() }).await?, backend::call(ListGroups { team: slug }).await?)) },
    );
    let render = move |(team, groups): (Team, Vec<Group>)| {
        let is_admin = team.role.may(Permission::Administer);
        view! {
            <header class="head"><h1>{format!("People in {}", team.name)}</h1></header>
            <PeopleTabs team=team.slug.clone() is_admin/>
            <GroupList team=team.slug groups is_admin actions/>
        }
        .into_any()
    };
    view! {
        <Title text="Groups"/>
        <main class="page narrow stack"><ResourceView page=true from=first render/></main>
    }
}

#[component]
fn PeopleTabs(team: String, is_admin: bool) -> impl IntoView {
    let (members, groups, rules) = (links::people(&team), links::groups(&team), links::rules(&team));
    view! {
        <Tabs label="People">
            <Tab href=members>"Members"</Tab>
            <Tab href=groups>"Groups"</Tab>
            {is_admin.then(|| view! { <Tab href=rules>"Rules"</Tab> })}
        </Tabs>
    }
}

/// Redirects links to groups and team settings that are fragments of the members page. Only the browser sees the fragment.
fn redirect_fragments(team: Memo<String>) {
    let (hash, navigate) = (use_location().hash, use_navigate());
    Effect::new(move |_| {
        let (team, hash) = (team.get_untracked(), hash.get());
        let to = match hash.trim_start_matches('#') {
            subject @ ("merging" | "labels" | "practices" | "devices") => links::team_settings(&team, subject),
            place if place.starts_with("group") => format!("{}#{place}", links::groups(&team)),
            _ => return,
        };
        navigate(&to, NavigateOptions { replace: true, ..NavigateOptions::default() });
    });
}

#[component]
fn RolesExplained() -> impl IntoView {
    let line = |role: Role| view! { <li><strong>{role.title()}</strong> " " {role.description()} "."</li> };
    view! {
        <details class="roles">
            <summary>"What each role can do"</summary>
            <ul>{Role::ALL.map(line).into_iter().collect_view()}</ul>
        </details>
    }
}

fn is_me(me: &Me, member: &Member) -> bool {
    me.account == member.account
}
