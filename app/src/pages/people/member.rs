//! A member's row, with the actions on them.

use api::rules::HandToRules;
use api::teams::{ChangeRole, RemoveMember, SetSuspended};
use leptos::prelude::*;
use model::account::{Me, Person};
use model::ids::AccountId;
use model::role::Role;
use model::team::{Member, MemberSource};

use super::hand_over::{reactivation_question, suspend_form, team_form};
use crate::components::{
    Avatar, Badge, Call, CallError, CallForm, Icon, Menu, Prompt, SelectRow, SettingForm, SettingItem, Timestamp, Tone,
};
use crate::pages::signing_in::auth::{hard_navigate, on_success};

/// What the rows of a team's members share.
#[derive(Clone)]
pub struct MemberList {
    pub team: String,
    pub is_admin: bool,
    pub is_open: bool,
    pub me: Me,
    pub prompt: Prompt,
    pub to_rules: Call<HandToRules>,
    pub on_own_role: Callback<()>,
    pub on_other_role: Callback<()>,
}

pub fn member_row(member: Member, list: &MemberList) -> AnyView {
    let is_self = list.me.account == member.account;
    let is_invented = list.me.sample.iter().flat_map(|sample| &sample.people).any(|person| person.id == Some(member.account));
    let badges = [
        (is_self, Tone::Plain, "You"),
        (is_invented, Tone::Plain, "Sample"),
        (member.suspended, Tone::Danger, "Suspended"),
        (member.source == MemberSource::Rule, Tone::Plain, "Added by a rule"),
        (member.source == MemberSource::AdminDespiteRules, Tone::Plain, "Added by hand"),
    ];
    let badges =
        badges.into_iter().filter(|(shown, ..)| *shown).map(|(_, tone, text)| view! { <Badge tone text/> }).collect_view().into_any();
    let extra = (list.is_admin && member.source != MemberSource::Rule).then(|| role_form(&member, list));
    let role = extra.is_none().then(|| view! { <span class="muted">{member.role.title()}</span> });
    let menu = (list.is_admin || is_self).then(|| menu(&member, list));
    let Member { account, name: label, email, joined, .. } = member;
    let person = Person { id: Some(account), name: label.clone(), via: None };
    let (id, mark) = (format!("person-{account}"), view! { <Avatar person size="large"/> }.into_any());
    let detail = view! { {email} <span class="joined">" · joined " <Timestamp at=joined/></span> }.into_any();
    view! { <SettingItem id mark label badges detail extra>{role} {menu}</SettingItem> }.into_any()
}

fn role_form(member: &Member, list: &MemberList) -> AnyView {
    let (call, of) = (Call::<ChangeRole>::without_error(), vec![("team", list.team.clone()), ("account", member.account.to_string())]);
    let options = Vec::from(Role::ALL.map(|role| (role.as_str().to_owned(), role.title().to_owned())));
    let (label, value) = (format!("Role of {}", member.name), member.role.as_str());
    let on_saved = if list.me.account == member.account { list.on_own_role } else { list.on_other_role };
    view! { <SettingForm to=call of on_saved><SelectRow label name="role" value options/></SettingForm> }.into_any()
}

fn menu(member: &Member, list: &MemberList) -> AnyView {
    let Member { account, name, suspended, source, .. } = member.clone();
    let (is_self, prompt, team, call) = (list.me.account == account, list.prompt, list.team.clone(), list.to_rules);
    let to_rules = (list.is_admin && source == MemberSource::AdminDespiteRules).then(|| {
        let team = team.clone();
        view! {
            <CallForm to=call>
                <input type="hidden" name="team" value=team/>
                <input type="hidden" name="account" value=account.to_string()/>
                <button type="submit"><Icon name="list-checks"/> "Let the rules decide"</button>
            </CallForm>
        }
    });
    let by_rule = if source == MemberSource::Rule { " While a rule matches, the next company sign-in undoes this." } else { "" };
    let (slug, text) = (team.clone(), format!("{}{by_rule}", consequence(is_self, list.is_open)));
    let hand_over = list.is_admin.then(|| {
        prompt.item("users", "Hand over their work", format!("Hand over the work of {name}"), move || {
            team_form(slug.clone(), account, None, prompt)
        })
    });
    let suspend = (list.me.operator && !is_self).then(|| {
        if suspended {
            let question = reactivation_question(account, &name);
            let ask = move |_| prompt.confirm::<SetSuspended>(question.clone());
            return view! { <button type="button" on:click=ask><Icon name="lock"/> "Reactivate account"</button> }.into_any();
        }
        prompt.item("lock", "Suspend account", format!("Suspend {name}?"), move || suspend_form(account, prompt))
    });
    let remove = if is_self {
        prompt.item("log-out", "Leave the team", "Leave the team?".into(), move || leave_form(team.clone(), account, text.clone(), prompt))
    } else {
        let form = move || team_form(team.clone(), account, Some(text.clone()), prompt);
        prompt.item("log-out", "Remove from the team", format!("Remove {name}?"), form)
    };
    let (id, label) = (format!("member-{account}"), format!("More about {name}"));
    view! { <Menu id label>{to_rules} {hand_over} {suspend} {remove}</Menu> }.into_any()
}

fn leave_form(team: String, account: AccountId, text: String, prompt: Prompt) -> AnyView {
    let call = Call::<RemoveMember>::new();
    // A user who left the team can no longer see this page.
    on_success(call.value().into(), |()| hard_navigate("/"));
    view! {
        <CallForm to=call class="stack">
            <input type="hidden" name="team" value=team/>
            <input type="hidden" name="account" value=account.to_string()/>
            <p>{text}</p>
            <CallError of=call.value()/>
            {prompt.buttons("Leave", true, call.pending())}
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
