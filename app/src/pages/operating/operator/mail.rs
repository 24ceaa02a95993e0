//! The state of outgoing e-mail, and a test of it.

use api::operator::{AllowMail, GetInstanceStatus, SendTestMail};
use leptos::prelude::*;
use model::instance::{Incident, InstanceStatus};
use model::mailing::{Delivery, MailReport, Outbox};

use super::{fact, section};
use crate::backend;
use crate::components::{
    Call, CallError, CallForm, EmptyState, Notice, SubmitButton, Timestamp, Tone, delivery_badge, page_resource, refetch_while_queued,
};

#[component]
pub fn MailSection() -> impl IntoView {
    let (test, allow) = (Call::<SendTestMail>::new(), Call::<AllowMail>::new());
    let status = page_resource(move || test.version().get() + allow.version().get(), |_| backend::call(GetInstanceStatus {}));
    refetch_while_queued(status, |status| status.outbox.unsent.iter().any(|mail| mail.delivery == Delivery::Queued));
    section("E-mail", status, move |status| render(status, test, allow))
}

fn render(status: InstanceStatus, call: Call<SendTestMail>, allow: Call<AllowMail>) -> AnyView {
    if !status.sends_mail {
        let text = "Quorum sends no invitations, notifications or password links until a mail server is named in its configuration.";
        // The pause also holds back connections, which need no mail server.
        let paused = status.outbox.paused.then(|| pause_notice(allow));
        return view! { {paused} <EmptyState icon="mail" title="E-mail is not set up" text/> }.into_any();
    }
    let Outbox { paused, waiting, unsent, test } = status.outbox;
    let last_error = match status.mail_error {
        Some(Incident { text, at }) => view! { <Timestamp at/> ": " {text} }.into_any(),
        None => "None".into_any(),
    };
    // Read once, because the status is fetched again after each test, and an older status would tell of an older test.
    let was_asked = call.value().get_untracked() == Some(Ok(()));
    let (tone, outcome) = match test {
        Some(Delivery::Sent) => (Tone::Success, "Test e-mail sent to your address."),
        Some(Delivery::Queued) => (Tone::Plain, "The mail server has not answered the test yet."),
        _ => (Tone::Warning, "The test e-mail was not sent."),
    };
    let outcome = move || (was_asked && !call.pending().get()).then(|| view! { <Notice tone>{outcome}</Notice> });
    view! {
        {paused.then(|| pause_notice(allow))}
        <section class="card padded stack" aria-labelledby="mail">
            <h2 id="mail">"Outgoing e-mail"</h2>
            <dl class="facts">
                {fact("E-mails waiting", waiting.to_string())}
                {fact("People with unsent notifications", status.mail_queue.to_string())}
                {fact("Last error", last_error)}
            </dl>
            <CallError of=call.value()/>
            <div role="status">{outcome}</div>
            <CallForm to=call>
                <SubmitButton pending=call.pending() class="" needs_script=true>"Send me a test e-mail"</SubmitButton>
            </CallForm>
        </section>
        {(!unsent.is_empty()).then(|| unsent_list(unsent))}
    }
    .into_any()
}

fn pause_notice(allow: Call<AllowMail>) -> AnyView {
    view! {
        <Notice tone=Tone::Warning>
            <div class="stack tight">
                <p>
                    <strong>"E-mail is paused. "</strong>
                    "This Quorum is a restored copy, and its addresses are those of real people. If you allow e-mail, all that is waiting goes out. "
                    "That also allows webhooks, chat and code hosts, once a team’s admin has switched each on."
                </p>
                <CallError of=allow.value()/>
                <CallForm to=allow>
                    <SubmitButton pending=allow.pending() class="" needs_script=true>"Allow e-mail"</SubmitButton>
                </CallForm>
            </div>
        </Notice>
    }
    .into_any()
}

fn unsent_list(unsent: Vec<MailReport>) -> AnyView {
    let row = |MailReport { what, to, delivery, at, error }| {
        view! {
            <li>
                <div class="grow">
                    <p>{format!("{what} for {to} ")} {delivery_badge(delivery)}</p>
                    <p class="small muted"><Timestamp at/> {error.map(|error| format!(" · {error}"))}</p>
                </div>
            </li>
        }
    };
    view! {
        <section class="stack tight" aria-labelledby="unsent">
            <h2 id="unsent">"Not sent"</h2>
            <ul class="rows card">{unsent.into_iter().map(row).collect_view()}</ul>
        </section>
    }
    .into_any()
}
