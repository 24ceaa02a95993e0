//! API tokens: creating, listing and revoking them.

use api::tokens::{CreateToken, ListTokens, RevokeToken};
use leptos::prelude::*;
use model::account::Membership;
use model::role::Role;
use model::token::{ApiToken, Scope};

use self::connect::ConnectLines;
use crate::backend;
use crate::components::{
    Badge, Call, CallForm, Field, FormError, Icon, Notice, OneTimeSecret, ResourceView, SubmitButton, Timestamp, Tone, field_errors,
    page_resource,
};

mod connect;

#[component]
pub fn Tokens(teams: Vec<Membership>, asleep: bool) -> impl IntoView {
    let create = Call::<CreateToken>::new();
    let revoke = Call::<RevokeToken>::new();
    let tokens = page_resource(move || create.version().get() + revoke.version().get(), |_| backend::call(ListTokens {}));
    let problem = field_errors(move || revoke.value().get(), &[]);
    let render = move |tokens: Vec<ApiToken>| {
        if tokens.is_empty() {
            return view! { <p class="muted">"No tokens yet."</p> }.into_any();
        }
        let lines = tokens.into_iter().map(|token| view! { <TokenItem token revoke/> }).collect_view();
        view! { <ul class="rows card">{lines}</ul> }.into_any()
    };
    let paused = "Your tokens are paused. They work again after your next company sign-in.";
    let form = if teams.is_empty() {
        view! { <p class="muted">"Join a team to create a token."</p> }.into_any()
    } else {
        view! { <NewTokenForm teams create/> }.into_any()
    };
    view! {
        <section class="stack" aria-labelledby="tokens">
            <h2 id="tokens">"API tokens"</h2>
            <p class="muted">"A token lets a script or a coding agent work in one team as you. An agent’s token can never approve or merge."</p>
            {asleep.then(|| view! { <Notice tone=Tone::Warning>{paused}</Notice> })}
            <FormError problem=problem("")/>
            <ResourceView from=tokens render/>
            {form}
        </section>
    }
}

#[component]
fn TokenItem(token: ApiToken, revoke: Call<RevokeToken>) -> impl IntoView {
    let ApiToken { id, name, hint, team, scope, created, expires, used } = token;
    view! {
        <li>
            <Icon name="key-round"/>
            <div class="grow">
                <p class="line">
                    <strong>{name}</strong>
                    <span class="mono muted">{hint} "…"</span>
                    <Badge text=scope.as_str()/>
                </p>
                <p class="small muted">
                    {team} " · created " <Timestamp at=created/>
                    {used.map_or_else(|| " · never used".into_any(), |at| view! { " · last used " <Timestamp at/> }.into_any())}
                    {expires.map(|at| view! { " · expires " <Timestamp at/> })}
                </p>
            </div>
            <CallForm to=revoke>
                <input type="hidden" name="token" value=id.to_string()/>
                <button type="submit" class="button quiet danger">"Revoke"</button>
            </CallForm>
        </li>
    }
}

#[component]
fn NewTokenForm(teams: Vec<Membership>, create: Call<CreateToken>) -> impl IntoView {
    let problem = field_errors(move || create.value().get(), &["name"]);
    let is_admin = teams.iter().any(|team| team.role == Role::Admin);
    let team = |team: Membership| view! { <option value=team.slug>{team.name}</option> };
    view! {
        <CallForm to=create>
            <div class="card padded stack">
                <h3>"New token"</h3>
                <FormError problem=problem("")/>
                <Field name="name" id="token-name" label="What is it for?" hint="Others see this name beside what it does. For example: laptop agent." maxlength=100 problem=problem("name")/>
                <div class="pair">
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
                </div>
                <div class="line">
                    <SubmitButton class="" pending=create.pending() needs_script=true>"Create token"</SubmitButton>
                </div>
                {move || {
                    let secret = create.value().get()?.ok()?;
                    Some(view! {
                        <OneTimeSecret text=secret.clone() label="Token">"Copy the token now: it is not shown again."</OneTimeSecret>
                        <ConnectLines token=secret/>
                    })
                }}
            </div>
        </CallForm>
    }
}

#[component]
fn TokenSelect(name: &'static str, label: &'static str, children: Children) -> impl IntoView {
    let id = format!("token-{name}");
    view! {
        <div class="field">
            <label for=id.clone()>{label}</label>
            <select class="input" id=id name=name>{children()}</select>
        </div>
    }
}
