//! People whom a provider has sent with the address of someone's account, and the operator's three answers.

use api::Operation;
use api::operator::{ConfirmSamePerson, DismissDispute, ReleaseAddress};
use leptos::prelude::*;
use model::ids::AccountId;
use model::instance::AddressDispute;

use crate::components::{Notice, Prompt, Question, Timestamp, Tone};

pub fn dispute_notice(dispute: AddressDispute, prompt: Prompt) -> AnyView {
    let AddressDispute { id, email, account, holder, provider, subject, name, verified, at } = dispute;
    let same_person = Question {
        title: format!("Give this person the account of {holder}?"),
        text: "They get its teams and restricted designs. Its sessions and its earlier sign-in at this provider end, and its later votes are marked.",
        button: "Same person",
        danger: true,
        done: "The account is theirs. If it is suspended, it stays so.",
        fields: vec![("dispute", id.to_string())],
    };
    let dismissal = Question {
        title: "Dismiss this sign-in?".into(),
        text: "The account keeps its address and gets e-mail there. If the person tries again, they are listed again.",
        button: "Dismiss",
        danger: false,
        done: "Dismissed.",
        fields: vec![("dispute", id.to_string())],
    };
    let release = release_question(account, &email);
    let doubt = (!verified).then(|| {
        let text = format!("{provider} has not verified that this address is theirs.");
        view! { <p><strong>{text}</strong></p> }
    });
    let (title, name) = (format!("Who has {email}?"), name.unwrap_or_else(|| "Someone".into()));
    let (label, subject) = (title.clone(), format!("Subject at {provider}: {subject} · "));
    view! {
        <section aria-label=label>
            <Notice tone=Tone::Warning>
                <div class="stack tight">
                    <h2>{title}</h2>
                    <p>
                        <strong>{name}</strong> {format!(" came from {provider} with this address. The account of ")} <strong>{holder}</strong>
                        " has it already, and signs in another way. Find out whether they are the same person."
                    </p>
                    {doubt}
                    <p class="small">{subject} <Timestamp at/></p>
                    <div class="line">
                        {button::<ReleaseAddress>(release, prompt)}
                        {button::<ConfirmSamePerson>(same_person, prompt)}
                        {button::<DismissDispute>(dismissal, prompt)}
                    </div>
                </div>
            </Notice>
        </section>
    }
    .into_any()
}

pub fn release_question(account: AccountId, email: &str) -> Question {
    Question {
        title: format!("Release {email}?"),
        text: "The account is suspended and loses its address, its password and the invitations to it. What it wrote stays. \
               The next person with this address gets a new account.",
        button: "Release the address",
        danger: true,
        done: "Address released.",
        fields: vec![("account", account.to_string())],
    }
}

fn button<F: Operation>(question: Question, prompt: Prompt) -> AnyView {
    let label = question.button;
    let ask = move |_| prompt.confirm::<F>(question.clone());
    view! { <button type="button" class="button compact" on:click=ask>{label}</button> }.into_any()
}
