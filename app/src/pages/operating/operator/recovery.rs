//! What an operator does after a restore: repeat the lost changes of access, admit people who help with that, and open the server.

use api::operator::{AdmitPerson, OpenServer};
use leptos::prelude::*;
use model::recovery::{Admission, Restore};

pub use self::changes::LostChanges;
use crate::components::{
    Badge, Call, CallError, CallForm, Field, FormError, Notice, Prompt, Question, SettingGroup, SettingItem, SettingRow, Timestamp, Tone,
    field_errors,
};

mod changes;

pub fn steps(Restore { at, backup, is_closed, admissions, .. }: Restore, admit: Call<AdmitPerson>, prompt: Prompt) -> AnyView {
    let lost = expect_context::<LostChanges>();
    let tone = if is_closed { Tone::Warning } else { Tone::Plain };
    let now = if is_closed {
        "Until you open it, it sends nothing, and only operators and the people whom they admit can come in."
    } else {
        "It is open to everybody."
    };
    view! {
        <Notice tone>
            "This Quorum was restored " <Timestamp at/> {backup.map(|at| view! { ", and has lost what happened after " <Timestamp at record=true/> })}
            ". " {now}
        </Notice>
        {changes::group(lost)}
        {is_closed.then(|| (admission(admissions, admit, prompt), opening(lost, prompt)))}
    }
    .into_any()
}

fn admission(admissions: Vec<Admission>, admit: Call<AdmitPerson>, prompt: Prompt) -> AnyView {
    let row = |Admission { name, email, teams, is_admitted }| {
        let roles = if teams.is_empty() { String::new() } else { format!(" · admin of {}", teams.join(", ")) };
        let detail = format!("{email}{roles}").into_any();
        let control = if is_admitted {
            view! { <Badge tone=Tone::Success text="Admitted"/> }.into_any()
        } else {
            let label = format!("Admit {name}");
            let send = move |_| admit.send(&AdmitPerson { email: email.clone() });
            view! { <button type="button" class="button compact" aria-label=label on:click=send>"Admit"</button> }.into_any()
        };
        view! { <SettingItem label=name detail>{control}</SettingItem> }.into_any()
    };
    let rows = admissions.into_iter().map(row).collect_view();
    let ask = move |_| prompt.show("Admit somebody else", move || admission_form(prompt));
    let action = Some(view! { <button type="button" class="button compact" on:click=ask>"Admit somebody else…"</button> }.into_any());
    let about = "They can sign in, and repeat the changes in their teams. The backup may still name an admin who has left since.";
    view! {
        <SettingGroup id="admit" title="Admit people who help" about action>
            <ul class="plain">{rows}</ul>
            <CallError of=admit.value()/>
        </SettingGroup>
    }
    .into_any()
}

fn admission_form(prompt: Prompt) -> AnyView {
    let call = prompt.call::<AdmitPerson>("They can sign in now.");
    let problem = field_errors(move || call.value().get(), &["email"]);
    view! {
        <CallForm to=call class="stack">
            <FormError problem=problem("")/>
            <Field name="email" label="E-mail" kind="email" hint="They must have an account already." problem=problem("email")/>
            {prompt.buttons("Admit", false, call.pending())}
        </CallForm>
    }
    .into_any()
}

fn opening(lost: LostChanges, prompt: Prompt) -> AnyView {
    let ask = move |_| {
        let title = match lost.count_left() {
            0 => "Open Quorum to everybody?".into(),
            1 => "Open Quorum, although one change is not ticked?".into(),
            left => format!("Open Quorum, although {left} changes are not ticked?"),
        };
        let text = "Whoever lost access after the backup gets it back now, unless that change has been repeated.";
        let (button, done) = ("Open to everybody", "Quorum is open to everybody.");
        prompt.confirm::<OpenServer>(Question { title, text, button, danger: false, done, fields: Vec::new() });
    };
    view! {
        <SettingGroup id="open" title="Open Quorum">
            <SettingRow label="Let everybody in" detail="Sessions, tokens and guest links work again, and waiting e-mails and events go out.">
                <button type="button" class="button compact primary" on:click=ask>"Open to everybody…"</button>
            </SettingRow>
        </SettingGroup>
    }
    .into_any()
}
