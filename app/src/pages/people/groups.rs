//! The section Groups. Everyone can see a team's groups, and admins can change them.

use api::groups::{AddGroupMember, CreateGroup, ListGroups, RemoveGroup, RemoveGroupMember, RenameGroup};
use leptos::html::Form;
use leptos::prelude::*;
use model::account::Person;
use model::group::Group;
use model::ids::GroupId;
use model::sentence::join_with_others;

use crate::backend;
use crate::components::{
    Call, CallError, CallForm, Field, FormDialog, FormError, Icon, MemberField, Prompt, Refetchable, SettingFold, SettingForm,
    SettingGroup, SubmitButton, TextRow, field_errors, loaded_section,
};
use crate::pages::signing_in::auth::{clear_form, on_success};

pub fn section(team: String, first: Vec<Group>, is_admin: bool) -> AnyView {
    let slug = team.clone();
    loaded_section(first, move || backend::call(ListGroups { team: slug.clone() }), |groups, prompt| render(team, groups, is_admin, prompt))
}

fn render(team: String, groups: Refetchable<Vec<Group>>, is_admin: bool, prompt: Prompt) -> AnyView {
    let action = is_admin.then(|| {
        let team = team.clone();
        let form = move |prompt: Prompt| creation_form(team.clone(), prompt);
        view! { <FormDialog name="group" label="Add…" title="Add a group" of=prompt form/> }.into_any()
    });
    let show = move |first: Group| {
        // A removed group keeps its first state until its row has gone.
        let group = Memo::new(move |_| groups.with(|groups| groups.iter().find(|group| group.id == first.id).unwrap_or(&first).clone()));
        row(team.clone(), group, is_admin, prompt)
    };
    view! {
        <SettingGroup id="groups" title="Groups" about="When you ask a group to review, any member can review for it." action>
            {move || groups.with(Vec::is_empty).then(|| view! { <p class="setting muted">"No groups yet."</p> })}
            <ul class="plain"><For each=move || groups.get() key=|group: &Group| group.id children=show/></ul>
        </SettingGroup>
    }
    .into_any()
}

fn creation_form(team: String, prompt: Prompt) -> AnyView {
    let call = prompt.call::<CreateGroup>("Group created.");
    let problem = field_errors(move || call.value().get(), &["name"]);
    view! {
        <CallForm to=call class="stack">
            <input type="hidden" name="team" value=team/>
            <FormError problem=problem("")/>
            <Field name="name" id="new-group" label="Name" hint="A short name without the @, like security." problem=problem("name") maxlength=40/>
            {prompt.buttons("Create group", false, call.pending())}
        </CallForm>
    }
    .into_any()
}

/// The row follows its group, so that its dialog stays open through each change.
fn row(team: String, group: Memo<Group>, is_admin: bool, prompt: Prompt) -> AnyView {
    let id = group.with_untracked(|group| group.id);
    let members = move || {
        let names: Vec<String> = group.with(|group| group.members.iter().map(|member| member.name.clone()).collect());
        if names.is_empty() { "No members".to_owned() } else { join_with_others(names, 0) }
    };
    let edit = is_admin.then(|| {
        let (name, title) = (format!("group-{id}"), Signal::derive(move || group.with(|group| format!("Edit @{}", group.name))));
        // Outside the dialog, which may be closed before a new name is saved.
        let on_renamed = Callback::new(move |()| prompt.note_change());
        let form = move |prompt: Prompt| {
            view! { <div class="stack">{members_form(&team, group, prompt)} {group_rows(&team, group, on_renamed, prompt)}</div> }
                .into_any()
        };
        view! { <FormDialog name label="Edit…" title class="quiet" of=prompt form/> }.into_any()
    });
    view! {
        <li class="setting setting-item" id=format!("group-{id}")>
            <div class="what"><span>{move || group.with(|group| format!("@{}", group.name))}</span> <span class="detail">{members}</span></div>
            <div class="controls">{edit}</div>
        </li>
    }
    .into_any()
}

fn hidden_fields(team: &str, group: GroupId) -> AnyView {
    let team = team.to_owned();
    view! { <input type="hidden" name="team" value=team/> <input type="hidden" name="group" value=group.to_string()/> }.into_any()
}

fn members_form(team: &str, group: Memo<Group>, prompt: Prompt) -> AnyView {
    let (add, remove, form) = (prompt.row_call::<AddGroupMember>(), prompt.row_call::<RemoveGroupMember>(), NodeRef::<Form>::new());
    on_success(add.value().into(), move |()| clear_form(form));
    let (fields, team) = (hidden_fields(team, group.with_untracked(|group| group.id)), team.to_owned());
    let slug = team.clone();
    let members = move || {
        let Group { id, name, members } = group.get();
        let chip = |Person { id: account, name: who, .. }: Person| {
            let (fields, label) = (hidden_fields(&team, id), format!("Remove {who} from @{name}"));
            view! {
                <li>
                    <CallForm to=remove>
                        {fields}
                        <input type="hidden" name="account" value=account.map(|account| account.to_string())/>
                        <button class="chip" aria-label=label>{who} <Icon name="x"/></button>
                    </CallForm>
                </li>
            }
        };
        members.into_iter().map(chip).collect_view()
    };
    view! {
        <CallForm to=add class="add-member" node_ref=form>
            {fields}
            <MemberField name="email" id="group-member" label="Add a member" team=slug/>
            <button class="button">"Add"</button>
        </CallForm>
        <CallError of=add.value()/>
        <CallError of=remove.value()/>
        <ul class="chips" aria-label="Members">{members}</ul>
    }
    .into_any()
}

fn group_rows(team: &str, group: Memo<Group>, on_saved: Callback<()>, prompt: Prompt) -> AnyView {
    let (id, value) = (group.with_untracked(|group| group.id), Signal::derive(move || group.with(|group| group.name.clone())));
    let (rename, of) = (Call::<RenameGroup>::new(), vec![("team", team.to_owned()), ("group", id.to_string())]);
    let (remove, fields) = (prompt.call::<RemoveGroup>("Group removed."), hidden_fields(team, id));
    view! {
        <div>
            <SettingForm to=rename of on_saved><TextRow label="Name" name="name" value maxlength=40/></SettingForm>
            <SettingFold label="Remove the group" button="Remove…">
                <CallForm to=remove class="stack tight">
                    {fields}
                    <p>"Its members stay in the team. This cannot be undone."</p>
                    <div><SubmitButton class="danger" pending=remove.pending()>"Remove group"</SubmitButton></div>
                </CallForm>
            </SettingFold>
            <CallError of=remove.value()/>
        </div>
    }
    .into_any()
}
