//! A member's row, with the actions on them.

use api::teams::SetSuspended;
use leptos::prelude::*;
use model::account::{Me, Person};
use model::ids::AccountId;
use model::role::{Permission, Role};
use model::team::{Member, MemberSource};

use super::{MemberActions, is_me};
use crate::components::{Avatar, Badge, CallError, CallForm, Icon, Menu, Timestamp, Tone, submit_on_change, use_hydrated};
use crate::pages::people::hand_over::{reactivation_question, suspend_form, team_form};

#[component]
pub fn MemberRow(team: String, role: Role, open: bool, me: Me, member: Member, actions: MemberActions) -> impl IntoView {
    let person = Person { id: Some(member.account), name: member.name.clone(), via: None };
    let is_self = is_me(&me, &member);
    let is_admin = role.may(Permission::Administer);
    let source = match member.source {
        MemberSource::Rule => Some("Added by a rule"),
        MemberSource::AdminDespiteRules => Some("Added by hand"),
        MemberSource::Admin => None,
    };
    let id = format!("person-{}", member.account);
    view! {
        <li id=id>
            <Avatar person size="large"/>
            <div class="grow">
                <p class="line">
                    <strong>{member.name.clone()}</strong>
                    {is_self.then(|| view! { <Badge text="You"/> })}
                    {member.suspended.then(|| view! { <Badge tone=Tone::Danger text="Suspended"/> })}
                    {source.map(|text| view! { <Badge text/> })}
                </p>
                <p class="small muted">{member.email.clone()} " · joined " <Timestamp at=member.joined/></p>
            </div>
            {if is_admin && member.source != MemberSource::Rule {
                view! { <RoleSelect team=team.clone() member=member.clone() actions/> }.into_any()
            } else {
                view! { <span class="muted">{member.role.title()}</span> }.into_any()
            }}
            {(is_admin || is_self).then(|| view! { <MemberMenu team open me member is_admin actions/> })}
        </li>
    }
}

#[component]
fn RoleSelect(team: String, member: Member, actions: MemberActions) -> impl IntoView {
    let ready = use_hydrated();
    let current_role = member.role;
    let option = move |role: Role| view! { <option value=role.as_str() selected=role == current_role>{role.title()}</option> };
    view! {
        <CallForm to=actions.change_role>
            <input type="hidden" name="team" value=team/>
            <input type="hidden" name="account" value=member.account.to_string()/>
            <select class="input compact" name="role" aria-label=format!("Role of {}", member.name) on:change=submit_on_change>
                {Role::ALL.map(option).into_iter().collect_view()}
            </select>
            <Show when=move || !ready.get()>
                <button type="submit" class="button">"Save"</button>
            </Show>
        </CallForm>
    }
}

#[component]
fn MemberMenu(team: String, open: bool, me: Me, member: Member, is_admin: bool, actions: MemberActions) -> impl IntoView {
    let (is_self, prompt) = (is_me(&me, &member), actions.prompt);
    let Member { account, name, suspended, source, .. } = member;
    let to_rules = (is_admin && source == MemberSource::AdminDespiteRules).then(|| {
        let team = team.clone();
        view! {
            <CallForm to=actions.hand_over>
                <input type="hidden" name="team" value=team/>
                <input type="hidden" name="account" value=account.to_string()/>
                <button type="submit"><Icon name="list-checks"/> "Let the rules decide"</button>
            </CallForm>
        }
    });
    let by_rule = if source == MemberSource::Rule { " While a rule matches, the next company sign-in undoes this." } else { "" };
    let (slug, text) = (team.clone(), format!("{}{by_rule}", consequence(is_self, open)));
    let hand_over = is_admin.then(|| {
        prompt.item("users", "Hand over their work", format!("Hand over the work of {name}"), move || {
            team_form(slug.clone(), account, None, prompt)
        })
    });
    let suspend = (me.operator && !is_self).then(|| {
        if suspended {
            let question = reactivation_question(account, &name);
            let ask = move |_| prompt.confirm::<SetSuspended>(question.clone());
            return view! { <button type="button" on:click=ask><Icon name="lock"/> "Reactivate account"</button> }.into_any();
        }
        prompt.item("lock", "Suspend account", format!("Suspend {name}?"), move || suspend_form(account, prompt))
    });
    let remove = if is_self {
        prompt.item("log-out", "Leave the team", "Leave the team?".into(), move || leave_form(team.clone(), account, text.clone(), actions))
    } else {
        let form = move || team_form(team.clone(), account, Some(text.clone()), prompt);
        prompt.item("log-out", "Remove from the team", format!("Remove {name}?"), form)
    };
    view! { <Menu id=format!("member-{account}") label=format!("More about {name}")>{to_rules} {hand_over} {suspend} {remove}</Menu> }
}

fn leave_form(team: String, account: AccountId, text: String, actions: MemberActions) -> AnyView {
    view! {
        <CallForm to=actions.leave class="stack">
            <input type="hidden" name="team" value=team/>
            <input type="hidden" name="account" value=account.to_string()/>
            <p>{text}</p>
            <CallError of=actions.leave.value()/>
            {actions.prompt.buttons("Leave", true, actions.leave.pending())}
        </CallForm>
    }
    .into_any()
}

fn consequence(is_self: bool, open: bool) -> &'static str {
    if open && is_self {
        "You can still read this open team, but your reviews no longer count. What you wrote stays. An admin can invite you again."
    } else if open {
        "They can still read this open team, but their reviews no longer count. What they wrote stays."
    } else if is_self {
        "You will no longer see its designs, and your reviews no longer count. What you wrote stays. An admin can invite you again."
    } else {
        "They will no longer see the team's designs, and their reviews no longer count. What they wrote stays."
    }
}
