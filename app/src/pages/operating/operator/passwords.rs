//! Who may sign in with a password, and whether a passkey must follow it.

use api::operator::{AllowPasswords, RequireSecondFactor};
use leptos::prelude::*;
use model::instance::SignInStatus;
use model::sign_in::PasswordPolicy;

use crate::components::{CallError, CallForm, FormDialog, Prompt, Question, SettingGroup, SettingRow};

pub fn password_settings(status: &SignInStatus, prompt: Prompt) -> AnyView {
    let (detail, control) = if status.passwords == PasswordPolicy::Operators {
        ("Passwords are off. Only operators can use one, at /sign-in?password.", allow_button(prompt))
    } else if status.providers.is_empty() {
        ("Everybody can sign in with a password. To turn passwords off, add a provider first.", ().into_any())
    } else {
        ("People can sign in with a password.", turn_off_button(status, prompt))
    };
    let has_choice = status.passwords != PasswordPolicy::Operators && !status.providers.is_empty();
    let linked = has_choice.then(|| linked_row(status.passwords, prompt));
    let second_factor = second_factor_row(status.second_factor, prompt);
    view! {
        <SettingGroup id="passwords" title="Passwords">
            <SettingRow label="Signing in with a password" detail>{control}</SettingRow>
            {linked}
            {second_factor}
        </SettingGroup>
    }
    .into_any()
}

fn linked_row(policy: PasswordPolicy, prompt: Prompt) -> AnyView {
    let (detail, label, question) = if policy == PasswordPolicy::Everybody {
        let question = Question {
            title: "Require company sign-in".into(),
            text: "People with a company sign-in must then use it, except for operators. Their sessions that began with a password end now.",
            button: "Require company sign-in",
            danger: false,
            done: "Linked accounts must use company sign-in, except operators.",
            fields: vec![("who", PasswordPolicy::Unlinked.as_str().into())],
        };
        ("Their passwords still sign in, even if the provider has blocked them.", "Require…", question)
    } else {
        let question = Question {
            title: "Allow passwords for linked accounts".into(),
            text: "Everybody who has a password can then sign in with it, even if your provider no longer lets them in.",
            button: "Allow passwords",
            danger: true,
            done: "Passwords allowed for everybody.",
            fields: vec![("who", PasswordPolicy::Everybody.as_str().into())],
        };
        ("They must use their company sign-in, except for operators.", "Allow…", question)
    };
    let title = question.title.clone();
    let form = move |prompt: Prompt| prompt.question::<AllowPasswords>(question.clone());
    view! { <SettingRow label="Linked accounts" detail><FormDialog name="linked-passwords" label title of=prompt form/></SettingRow> }
        .into_any()
}

fn second_factor_row(is_required: bool, prompt: Prompt) -> AnyView {
    let fields = vec![("required", (!is_required).to_string())];
    let (detail, label, question) = if is_required {
        let text = "A password alone will then open every account that has no passkey.";
        let (title, done) = ("Make the second factor optional", "The second factor is optional.");
        let question = Question { title: title.into(), text, button: "Make optional", danger: true, done, fields };
        ("A passkey must follow every password.", "Make optional…", question)
    } else {
        let text = "Sessions that began with a password alone end now, perhaps yours too. People without a passkey add one when they sign \
                    in again. Company sign-ins and tokens are not affected.";
        let (title, done) = ("Require a second factor", "A second factor is required.");
        let question = Question { title: title.into(), text, button: "Require a passkey", danger: false, done, fields };
        ("A passkey is optional.", "Require…", question)
    };
    let title = question.title.clone();
    let form = move |prompt: Prompt| prompt.question::<RequireSecondFactor>(question.clone());
    view! { <SettingRow label="Second factor" detail><FormDialog name="second-factor" label title of=prompt form/></SettingRow> }.into_any()
}

fn allow_button(prompt: Prompt) -> AnyView {
    let question = Question {
        title: "Allow passwords".into(),
        text: "People without a company sign-in can use a password again, and tokens no longer wait for a company sign-in.",
        button: "Allow passwords",
        danger: false,
        done: "Passwords allowed.",
        fields: vec![("who", PasswordPolicy::Unlinked.as_str().into())],
    };
    let title = question.title.clone();
    let form = move |prompt: Prompt| prompt.question::<AllowPasswords>(question.clone());
    view! { <FormDialog name="allow-passwords" label="Allow…" title of=prompt form/> }.into_any()
}

fn turn_off_button(status: &SignInStatus, prompt: Prompt) -> AnyView {
    let (people, tokens) = (status.unlinked.clone(), status.tokens.clone());
    let form = move |prompt: Prompt| turn_off_form(people.clone(), tokens.clone(), prompt);
    view! { <FormDialog name="turn-off-passwords" label="Turn off…" title="Turn off passwords" of=prompt form/> }.into_any()
}

fn turn_off_form(people: Vec<String>, tokens: Vec<String>, prompt: Prompt) -> AnyView {
    let call = prompt.call::<AllowPasswords>("Passwords turned off.");
    view! {
        <CallForm to=call class="stack">
            <input type="hidden" name="who" value=PasswordPolicy::Operators.as_str()/>
            <p>"Everybody except operators must then sign in through a provider. Their sessions that began with a password end now."</p>
            {affected("People who have not used a provider yet", people)}
            {affected("Tokens that stop working until their owner uses a provider", tokens)}
            <CallError of=call.value()/>
            {prompt.buttons("Turn off passwords", true, call.pending())}
        </CallForm>
    }
    .into_any()
}

/// Renders nothing if there are no names.
pub fn affected(heading: &'static str, names: Vec<String>) -> Option<AnyView> {
    (!names.is_empty()).then(|| {
        view! {
            <div class="stack tight">
                <h3>{heading}</h3>
                <ul class="affected small" aria-label=heading tabindex="0">
                    {names.into_iter().map(|name| view! { <li>{name}</li> }).collect_view()}
                </ul>
            </div>
        }
        .into_any()
    })
}
