//! The section Members: who is in the team, who is invited, and who has left work behind.

use std::mem::discriminant;

use api::accounts::GetMe;
use api::hand_over::ListLeavers;
use api::rules::HandToRules;
use api::teams::{ChangeRole, ListInvitations, ListMembers};
use leptos::prelude::*;
use model::account::{Me, Person};
use model::error::{AppError, Result};
use model::page::Page;
use model::role::{Permission, Role};
use model::team::{Invitation, Member, Team};

use super::member::{MemberList, member_row};
use super::{invitations, invite, leavers};
use crate::backend;
use crate::components::{
    Call, CallError, LiveList, Picker, Prompt, Refetchable, SettingGroup, ShowMore, loaded_section, poll_while_queued,
};

/// The user, the first members, the people who have left without a successor, and the open invitations.
pub type Members = (Me, Page<Member>, Vec<Person>, Vec<Invitation>);

/// `on_own_role` runs when the user's own role has changed.
pub fn section(team: &Team, first: Members, on_own_role: Callback<()>) -> AnyView {
    let (slug, is_admin) = (team.slug.clone(), team.role.may(Permission::Administer));
    loaded_section(first, move || load(slug.clone(), is_admin), |data, prompt| render(team, data, prompt, on_own_role))
}

pub async fn load(team: String, is_admin: bool) -> Result<Members> {
    let me = backend::call(GetMe {}).await?.ok_or(AppError::SignedOut)?;
    let members = backend::call(ListMembers { team: team.clone(), after: None }).await?;
    if !is_admin {
        return Ok((me, members, Vec::new(), Vec::new()));
    }
    Ok((me, members, backend::call(ListLeavers { team: team.clone() }).await?, backend::call(ListInvitations { team }).await?))
}

fn render(team: &Team, data: Refetchable<Members>, prompt: Prompt, on_own_role: Callback<()>) -> AnyView {
    let (me, first, ..) = data.with_untracked(Clone::clone);
    let (slug, is_admin, rows) = (StoredValue::new(team.slug.clone()), team.role.may(Permission::Administer), LiveList::default());
    rows.replace("", first);
    let fetch = move |after| Box::pin(backend::call(ListMembers { team: slug.get_value(), after: Some(after) })) as _;
    let team_slug = team.slug.clone();
    prompt.on_change(move || {
        let team = team_slug.clone();
        rows.reload(move |after| backend::call(ListMembers { team: team.clone(), after }));
    });
    poll_while_queued(data, |(.., invitations)| invitations.iter().filter_map(|invitation| invitation.mail).collect());

    let to_rules = prompt.row_call::<HandToRules>();
    // Demoting an admin revokes their invitations. The members are not reloaded, which would take the select's focus.
    let on_other_role = Callback::new(move |()| data.refetch());
    let list = MemberList { team: team.slug.clone(), is_admin, is_open: team.open, me, prompt, to_rules, on_own_role, on_other_role };
    let about = if team.open { "This team is open: everyone who can sign in can also read it." } else { "" };
    let picker = Picker::new("invite-people", slug, None, None, RwSignal::default());
    // Holds the error of a role that was saved without scripts.
    let change_role = Call::<ChangeRole>::new();
    let key = |member: &Member| (member.account, member.name.clone(), member.role.as_str(), member.suspended, discriminant(&member.source));
    let (leaver_team, open_invitations) = (team.slug.clone(), Memo::new(move |_| data.with(|(.., invitations)| invitations.clone())));
    view! {
        {move || leavers::without_successor(&leaver_team, data.with(|(_, _, leavers, _)| leavers.clone()), prompt)}
        {is_admin.then(|| invite::group(picker, on_other_role))}
        {invitations::group(slug, open_invitations, picker, prompt)}
        <SettingGroup id="members" title="Members" about>
            <CallError of=change_role.value()/>
            <CallError of=to_rules.value()/>
            <ul class="plain people"><For each=move || rows.get() key children=move |member| member_row(member, &list)/></ul>
            <ShowMore pages=rows.pages fetch/>
        </SettingGroup>
        {roles_explained()}
    }
    .into_any()
}

fn roles_explained() -> AnyView {
    let line = |role: Role| view! { <li><strong>{role.title()}</strong> " " {role.description()} "."</li> };
    view! {
        <details class="roles">
            <summary>"What each role can do"</summary>
            <ul>{Role::ALL.map(line).into_iter().collect_view()}</ul>
        </details>
    }
    .into_any()
}
