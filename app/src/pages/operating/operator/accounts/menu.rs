//! What an operator can do to another account.

use api::Operation;
use api::operator::{CreateResetLink, ReleaseAddress, RevokeAccountTokens, SetOperator, SignAccountOut};
use api::teams::SetSuspended;
use leptos::prelude::*;
use model::ids::AccountId;
use model::instance::AccountSummary;

use super::address::address_item;
use super::disputes::release_question;
use super::identities::identities_item;
use crate::components::{Call, CallError, CallForm, Icon, Menu, OneTimeSecret, Prompt, Question};
use crate::pages::people::hand_over::{erase_form, reactivation_question, suspend_form};

pub fn account_menu(account: &AccountSummary, prompt: Prompt) -> AnyView {
    let is_person = account.kind == "person";
    let items = [
        is_person.then(|| reset_item(account, prompt)),
        is_person.then(|| identities_item(account, prompt)),
        (account.kind != "guest").then(|| address_item(account, prompt)),
        (account.kind != "machine").then(|| sign_out_item(account, prompt)),
        (account.tokens > 0).then(|| tokens_item(account, prompt)),
        is_person.then(|| operator_item(account, prompt)),
        Some(item::<ReleaseAddress>("mail", release_question(account.id, &account.email), prompt)),
        Some(suspension_item(account, prompt)),
        (account.kind != "machine").then(|| erase_item(account, prompt)),
    ];
    let (id, label) = (format!("account-{}", account.id), format!("More about {}", account.name));
    view! { <Menu id label>{items.into_iter().flatten().collect_view()}</Menu> }.into_any()
}

/// A menu item that is named like the button of its question.
fn item<F: Operation>(icon: &'static str, question: Question, prompt: Prompt) -> AnyView {
    let label = question.button;
    let ask = move |_| prompt.confirm::<F>(question.clone());
    view! { <button type="button" on:click=ask><Icon name=icon/> {label}</button> }.into_any()
}

fn sign_out_item(account: &AccountSummary, prompt: Prompt) -> AnyView {
    let question = Question {
        title: format!("Sign {} out?", account.name),
        text: "Their sessions end in every browser. They can sign in again.",
        button: "Sign out everywhere",
        danger: true,
        done: "Signed out everywhere.",
        fields: vec![("account", account.id.to_string())],
    };
    item::<SignAccountOut>("log-out", question, prompt)
}

fn tokens_item(account: &AccountSummary, prompt: Prompt) -> AnyView {
    let question = Question {
        title: format!("Revoke the tokens of {}?", account.name),
        text: "Every program that uses one of these tokens loses access. This cannot be undone.",
        button: "Revoke all tokens",
        danger: true,
        done: "Tokens revoked.",
        fields: vec![("account", account.id.to_string())],
    };
    item::<RevokeAccountTokens>("circle-x", question, prompt)
}

fn operator_item(account: &AccountSummary, prompt: Prompt) -> AnyView {
    let (name, danger) = (&account.name, account.operator);
    let fields = vec![("account", account.id.to_string()), ("operator", (!account.operator).to_string())];
    let question = if account.operator {
        let text = "They keep their account and their teams. The password reset links that they created stop working.";
        Question {
            title: format!("Remove {name} as operator?"),
            text,
            button: "Remove as operator",
            danger,
            done: "Operator removed.",
            fields,
        }
    } else {
        let text = "They can manage every account, including yours, add admins to any team and change how people sign in.";
        Question { title: format!("Make {name} an operator?"), text, button: "Make operator", danger, done: "Operator added.", fields }
    };
    item::<SetOperator>("shield", question, prompt)
}

fn suspension_item(account: &AccountSummary, prompt: Prompt) -> AnyView {
    if account.suspended {
        return item::<SetSuspended>("lock", reactivation_question(account.id, &account.name), prompt);
    }
    let id = account.id;
    prompt.item("lock", "Suspend account", format!("Suspend {}?", account.name), move || suspend_form(id, prompt))
}

fn erase_item(account: &AccountSummary, prompt: Prompt) -> AnyView {
    let (id, email) = (account.id, account.email.clone());
    prompt.item("x", "Erase this person", format!("Erase {}?", account.name), move || erase_form(id, email.clone(), prompt))
}

fn reset_item(account: &AccountSummary, prompt: Prompt) -> AnyView {
    let (id, title) = (account.id, format!("Reset the password of {}", account.name));
    let open = move |_| prompt.show(title.clone(), move || reset_form(id, prompt));
    view! { <button type="button" on:click=open><Icon name="key-round"/> "Create password reset link"</button> }.into_any()
}

fn reset_form(account: AccountId, prompt: Prompt) -> AnyView {
    let call = Call::<CreateResetLink>::new();
    let form = move || {
        view! {
            <CallForm to=call class="stack">
                <input type="hidden" name="account" value=account.to_string()/>
                <p>"Whoever has the link can set a new password. Using it also removes the account’s passkeys."</p>
                <CallError of=call.value()/>
                {prompt.buttons("Create link", false, call.pending())}
            </CallForm>
        }
        .into_any()
    };
    prompt.with_secret(call, form, |created| {
        let text = created.link;
        view! {
            <OneTimeSecret text label="Password reset link">
                "Send them this link to set a new password. It works once and is not shown again."
            </OneTimeSecret>
        }
        .into_any()
    })
}
