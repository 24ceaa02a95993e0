//! The user's e-mail address: confirming and changing it.

use api::credentials::{ChangeEmail, ConfirmEmail, SendEmailCode};
use leptos::html::Form;
use leptos::prelude::*;
use model::mailing::{Delivery, MailReport};
use model::sign_in::AccountSecurity;

use crate::components::{
    Badge, Call, CallForm, Field, FormError, Notice, PageResource, PasswordField, ResourceView, SubmitButton, Tone, field_errors,
    refetch_while_queued,
};
use crate::pages::frame::Session;
use crate::pages::signing_in::auth::{CodeField, clear_form, on_success};

#[derive(Clone, Copy, PartialEq)]
enum Step {
    Start,
    AwaitsCode,
    Done(&'static str),
}

#[component]
pub fn AddressSection(security: PageResource<AccountSecurity>, uses_password: bool) -> impl IntoView {
    let session = expect_context::<Session>();
    let step = RwSignal::new(Step::Start);
    Effect::new(move || match step.get() {
        Step::Start => {}
        Step::AwaitsCode => security.refetch(),
        Step::Done(_) => {
            security.refetch();
            session.me.refetch();
        }
    });
    refetch_while_queued(security, |security| security.unsent_mail.iter().any(|mail| mail.delivery == Delivery::Queued));
    let send = Call::<SendEmailCode>::new();
    on_success(send.value().into(), move |()| step.set(Step::AwaitsCode));
    let problem = field_errors(move || send.value().get(), &[]);
    let render = move |security| view! { <CurrentAddress security send/> }.into_any();
    let progress = move || match step.get() {
        Step::Start => None,
        Step::AwaitsCode => Some(view! { <CodeForm step/> }.into_any()),
        Step::Done(message) => Some(view! { <Notice tone=Tone::Success><p role="status">{message}</p></Notice> }.into_any()),
    };
    view! {
        <section class="stack" aria-labelledby="address">
            <h2 id="address">"E-mail address"</h2>
            <ResourceView from=security render/>
            <FormError problem=problem("")/>
            {uses_password.then(|| view! { <ChangeAddressForm step/> })}
            {progress}
        </section>
    }
}

#[component]
fn CurrentAddress(security: AccountSecurity, send: Call<SendEmailCode>) -> impl IntoView {
    let (tone, text) = if security.confirmed { (Tone::Success, "Confirmed") } else { (Tone::Plain, "Not confirmed") };
    let button = move || {
        view! {
            <CallForm to=send>
                <SubmitButton class="" pending=send.pending() needs_script=true>"Send me a code"</SubmitButton>
            </CallForm>
        }
    };
    view! {
        <p class="line"><span>{format!("You sign in as {}.", security.email)}</span> <Badge tone text/></p>
        {(security.sends_mail && (!security.confirmed || security.by_operator)).then(button)}
        {security.unsent_mail.into_iter().filter_map(mail_problem).collect_view()}
    }
}

fn mail_problem(MailReport { what, to, delivery, .. }: MailReport) -> Option<AnyView> {
    let text = format!("{what} for {to}: {}", delivery.problem()?);
    Some(view! { <Notice tone=Tone::Warning><p role="status">{text}</p></Notice> }.into_any())
}

#[component]
fn ChangeAddressForm(step: RwSignal<Step>) -> impl IntoView {
    let (action, form) = (Call::<ChangeEmail>::new(), NodeRef::<Form>::new());
    on_success(action.value().into(), move |needs_code| {
        clear_form(form);
        step.set(if needs_code { Step::AwaitsCode } else { Step::Done("Address changed.") });
    });
    let problem = field_errors(move || action.value().get(), &["email", "password"]);
    view! {
        <CallForm to=action node_ref=form>
            <div class="stack">
                <FormError problem=problem("")/>
                <Field name="email" label="New address" kind="email" autocomplete="email" problem=problem("email")/>
                <PasswordField name="password" id="address-password" label="Your password" autocomplete="current-password" problem=problem("password")/>
                <div class="line">
                    <SubmitButton class="" pending=action.pending() needs_script=true>"Change address"</SubmitButton>
                </div>
            </div>
        </CallForm>
    }
}

#[component]
fn CodeForm(step: RwSignal<Step>) -> impl IntoView {
    let action = Call::<ConfirmEmail>::new();
    on_success(action.value().into(), move |()| step.set(Step::Done("Address confirmed.")));
    let problem = field_errors(move || action.value().get(), &["code"]);
    view! {
        <CallForm to=action>
            <div class="stack">
                <FormError problem=problem("")/>
                <CodeField problem=problem("code")/>
                <div class="line">
                    <SubmitButton pending=action.pending()>"Confirm address"</SubmitButton>
                </div>
            </div>
        </CallForm>
    }
}
