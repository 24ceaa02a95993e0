//! The user's e-mail address: confirming and changing it.

use api::credentials::{ChangeEmail, ConfirmEmail, SendEmailCode};
use leptos::prelude::*;
use model::mailing::MailReport;
use model::sign_in::AccountSecurity;

use crate::components::{
    Call, CallError, CallForm, Field, FormDialog, FormError, Notice, PasswordField, Prompt, Toasts, Tone, field_errors,
};
use crate::pages::signing_in::auth::{CodeField, on_success};

/// The first step of a dialog, which sets the signal once a code has been sent.
type FirstStep = fn(Prompt, RwSignal<bool>) -> AnyView;

pub fn address_row(security: Memo<AccountSecurity>, prompt: Prompt) -> AnyView {
    let detail = move || security.with(|it| format!("{}, {}", it.email, if it.confirmed { "confirmed" } else { "not confirmed" }));
    let can_confirm = Memo::new(move |_| security.with(|it| it.sends_mail && (!it.confirmed || it.by_operator)));
    let dialog = move |name: &'static str, label: &'static str, title: &'static str, first: FirstStep| {
        // Outside the dialog, so that the code can still be entered after the dialog was closed.
        let awaits_code = RwSignal::new(false);
        let form = move |prompt: Prompt| {
            (move || if awaits_code.get() { code_form(prompt, awaits_code, security) } else { first(prompt, awaits_code) }).into_any()
        };
        view! { <FormDialog name label title of=prompt form/> }.into_any()
    };
    let confirm = move || can_confirm.get().then(|| dialog("confirm-address", "Confirm…", "Confirm e-mail address", send_form));
    let change = security.with_untracked(|it| it.uses_password).then(|| dialog("address", "Change…", "Change e-mail address", change_form));
    view! {
        <div class="setting" id="address">
            <div class="what"><span>"E-mail address"</span> <span class="detail">{detail}</span></div>
            <div class="controls">{confirm} {change}</div>
            {move || security.with(mail_problems)}
        </div>
    }
    .into_any()
}

/// Says which of the last e-mails did not reach the user.
pub fn mail_problems(security: &AccountSecurity) -> Vec<AnyView> {
    let notice = |MailReport { what, to, delivery, .. }: &MailReport| {
        let text = format!("{what} for {to}: {}", delivery.problem()?);
        Some(view! { <Notice tone=Tone::Warning><p role="status">{text}</p></Notice> }.into_any())
    };
    security.unsent_mail.iter().filter_map(notice).collect()
}

fn send_form(prompt: Prompt, awaits_code: RwSignal<bool>) -> AnyView {
    let call = Call::<SendEmailCode>::new();
    on_success(call.value().into(), move |()| {
        prompt.note_change();
        awaits_code.set(true);
    });
    view! {
        <CallForm to=call class="stack">
            <p>"You get a code by e-mail, and enter it here."</p>
            <CallError of=call.value()/>
            {prompt.script_buttons("Send me a code", call.pending())}
        </CallForm>
    }
    .into_any()
}

fn change_form(prompt: Prompt, awaits_code: RwSignal<bool>) -> AnyView {
    let (call, toasts) = (Call::<ChangeEmail>::new(), expect_context::<Toasts>());
    on_success(call.value().into(), move |needs_code| {
        prompt.note_change();
        if needs_code {
            awaits_code.set(true);
        } else {
            toasts.show("Address changed.");
            prompt.close();
        }
    });
    let problem = field_errors(move || call.value().get(), &["email", "password"]);
    view! {
        <CallForm to=call class="stack">
            <FormError problem=problem("")/>
            <Field name="email" label="New address" kind="email" autocomplete="email" problem=problem("email")/>
            <PasswordField name="password" label="Your password" autocomplete="current-password" problem=problem("password")/>
            {prompt.script_buttons("Change address", call.pending())}
        </CallForm>
    }
    .into_any()
}

fn code_form(prompt: Prompt, awaits_code: RwSignal<bool>, security: Memo<AccountSecurity>) -> AnyView {
    let (call, toasts) = (Call::<ConfirmEmail>::new(), expect_context::<Toasts>());
    on_success(call.value().into(), move |()| {
        toasts.show("Address confirmed.");
        prompt.note_change();
        prompt.close();
        awaits_code.set(false);
    });
    let problem = field_errors(move || call.value().get(), &["code"]);
    view! {
        <CallForm to=call class="stack">
            <FormError problem=problem("")/>
            {move || security.with(mail_problems)}
            <CodeField problem=problem("code")/>
            <p class="small muted">"No code, or the wrong address? " <button type="button" class="link" on:click=move |_| awaits_code.set(false)>"Start again"</button></p>
            {prompt.buttons("Confirm address", false, call.pending())}
        </CallForm>
    }
    .into_any()
}
