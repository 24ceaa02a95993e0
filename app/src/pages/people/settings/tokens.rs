//! The section Tokens: creating, listing and revoking API tokens.

mod connect;

use api::accounts::GetMe;
use api::credentials::GetAccountSecurity;
use api::tokens::{CreateToken, ListTokens, RevokeToken};
use leptos::prelude::*;
use model::account::Membership;
use model::error::{AppError, Result};
use model::role::Role;
use model::token::{ApiToken, Scope};

use self::connect::ConnectLines;
use crate::backend;
use crate::components::{
    Badge, Call, CallForm, Field, FormDialog, FormError, Notice, OneTimeSecret, Prompt, Question, Refetchable, SettingGroup, SettingItem,
    SettingRow, Timestamp, Tone, field_errors, item_list, section_view,
};

/// The tokens, the user's teams, and whether the tokens wait for a company sign-in.
type Tokens = (Vec<ApiToken>, Vec<Membership>, bool);

pub fn section() -> AnyView {
    section_view(load, render)
}

async fn load() -> Result<Tokens> {
    let me = backend::call(GetMe {}).await?.ok_or(AppError::SignedOut)?;
    let mut teams: Vec<Membership> = me.teams.into_iter().filter(|team| team.is_member).collect();
    // The form starts with the first team, and real designs do not belong in the sample.
    if let Some(index) = me.sample.and_then(|sample| teams.iter().position(|team| team.slug == sample.team)) {
        teams[index..].rotate_left(1);
    }
    Ok((backend::call(ListTokens {}).await?, teams, backend::call(GetAccountSecurity {}).await?.tokens_asleep))
}

fn render(data: Refetchable<Tokens>, prompt: Prompt) -> AnyView {
    let (_, teams, are_asleep) = data.with_untracked(Clone::clone);
    let empty = if teams.is_empty() { "Join a team to create a token." } else { "No tokens yet." };
    let action = (!teams.is_empty()).then(|| {
        let form = move |prompt: Prompt| creation(teams.clone(), prompt);
        view! { <FormDialog name="token" label="Add…" title="Add a token" of=prompt form/> }.into_any()
    });
    let list = move || item_list(data.get().0.into_iter().map(|token| row(token, prompt)).collect(), empty);
    let about = "A token lets a script or a coding agent work in one team as you. An agent’s token can never approve or merge.";
    let paused = "Your tokens are paused. They work again after your next company sign-in.";
    view! {
        <SettingGroup id="tokens" title="API tokens" about action>
            {are_asleep.then(|| view! { <Notice tone=Tone::Warning>{paused}</Notice> })}
            {list}
        </SettingGroup>
        {client_group()}
    }
    .into_any()
}

fn client_group() -> AnyView {
    // Only a release knows the repository that it was built in.
    let download = option_env!("SOURCE_URL").filter(|url| !url.is_empty()).map(|url| {
        view! { <a class="button" href=format!("{url}/releases/tag/v{}", env!("CARGO_PKG_VERSION")) rel="external">"Download"</a> }
    });
    view! {
        <SettingGroup id="client" title="Command line">
            <SettingRow label="The program quorum" detail="It runs on Linux, macOS and Windows, and takes a local file through its review.">
                {download}
                <a class="button" href="/help/agents#install-the-client">"How to get it"</a>
            </SettingRow>
        </SettingGroup>
    }
    .into_any()
}

fn row(token: ApiToken, prompt: Prompt) -> AnyView {
    let ApiToken { id, name: label, hint, team, scope, created, expires, used } = token;
    let badges = view! { <Badge text=scope.as_str()/> }.into_any();
    let detail = view! {
        <span class="mono">{hint} "…"</span> " · " {team} " · created " <Timestamp at=created/>
        {used.map_or_else(|| " · never used".into_any(), |at| view! { " · last used " <Timestamp at/> }.into_any())}
        {expires.map(|at| view! { " · expires " <Timestamp at/> })}
    }
    .into_any();
    let question = Question {
        title: format!("Revoke {label}"),
        text: "Every program that uses this token loses access. This cannot be undone.",
        button: "Revoke token",
        danger: true,
        done: "Token revoked.",
        fields: vec![("token", id.to_string())],
    };
    let (name, title) = (format!("token-{id}"), question.title.clone());
    let form = move |prompt: Prompt| prompt.question::<RevokeToken>(question.clone());
    view! { <SettingItem label badges detail><FormDialog name label="Revoke…" title class="quiet" of=prompt form/></SettingItem> }
        .into_any()
}

fn creation(teams: Vec<Membership>, prompt: Prompt) -> AnyView {
    let call = Call::<CreateToken>::new();
    let show = |secret: String| {
        view! {
            <OneTimeSecret text=secret.clone() label="Token">"Copy the token now: it is not shown again."</OneTimeSecret>
            <ConnectLines token=secret/>
        }
        .into_any()
    };
    prompt.with_secret(call, move || creation_form(teams.clone(), call, prompt), show)
}

fn creation_form(teams: Vec<Membership>, call: Call<CreateToken>, prompt: Prompt) -> AnyView {
    let problem = field_errors(move || call.value().get(), &["name"]);
    let is_admin = teams.iter().any(|team| team.role == Role::Admin);
    let team = |team: Membership| view! { <option value=team.slug>{team.name}</option> };
    view! {
        <CallForm to=call class="stack">
            <FormError problem=problem("")/>
            <Field name="name" id="token-name" label="What is it for?" hint="Others see this name beside what it does. For example: laptop agent." maxlength=100 problem=problem("name")/>
            <TokenSelect name="team" label="Team">{teams.into_iter().map(team).collect_view()}</TokenSelect>
            <TokenSelect name="scope" label="Access">
                <option value=Scope::Read.as_str()>"Read only"</option>
                <option value=Scope::Draft.as_str()>"Read, comment and draft"</option>
                <option value=Scope::Agent.as_str()>"Agent: draft, send and answer"</option>
                <option value=Scope::Write.as_str()>"Write, approve and merge"</option>
                {is_admin.then(|| view! { <option value=Scope::Admin.as_str()>"Admin: write, import, labels and hooks"</option> })}
            </TokenSelect>
            <TokenSelect name="days" label="Expires after">
                <option value="30">"30 days"</option>
                <option value="90">"90 days"</option>
                <option value="365" selected=true>"1 year"</option>
                <option value="">"Never"</option>
            </TokenSelect>
            {prompt.script_buttons("Create token", call.pending())}
        </CallForm>
    }
    .into_any()
}

#[component]
fn TokenSelect(name: &'static str, label: &'static str, children: Children) -> impl IntoView {
    let id = format!("token-{name}");
    view! {
        <div class="field">
            <label for=id.clone()>{label}</label>
            <select class="input full" id=id name=name>{children()}</select>
        </div>
    }
}
