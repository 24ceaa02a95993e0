//! The state of outgoing e-mail, and a test of it.

use api::operator::{AllowMail, GetInstanceStatus, SendTestMail};
use leptos::prelude::*;
use model::instance::{Incident, InstanceStatus};
use model::mailing::{Delivery, MailReport, Outbox};

use super::fact;
use crate::backend;
use crate::components::{
    Call, CallError, CallForm, Notice, ResourceView, SettingGroup, SettingItem, SettingRow, SubmitButton, Timestamp, Tone, delivery_badge,
    page_resource, refetch_while_queued,
};

pub fn section() -> AnyView {
    let (test, allow) = (Call::<SendTestMail>::new(), Call::<AllowMail>::new());
    let status = page_resource(move || test.version().get() + allow.version().get(), |_| backend::call(GetInstanceStatus {}));
    refetch_while_queued(status, |status| status.outbox.unsent.iter().any(|mail| mail.delivery == Delivery::Queued));
    let render = move |status: InstanceStatus| render(status, test, allow);
    view! { <ResourceView from=status render/> }.into_any()
}

fn render(status: InstanceStatus, call: Call<SendTestMail>, allow: Call<AllowMail>) -> AnyView {
    if !status.sends_mail {
        let detail = "Quorum sends no invitations, notifications or password links until a mail server is named in its configuration.";
        // The pause also holds back connections, which need no mail server.
        let paused = status.outbox.paused.then(|| pause_notice(allow));
        return view! { {paused} <SettingGroup id="mail" title="Outgoing e-mail"><SettingRow label="E-mail is not set up" detail/></SettingGroup> }.into_any();
    }
    let mail_queue = status.mail_queue;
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
        <SettingGroup id="mail" title="Outgoing e-mail">
            {fact("E-mails waiting", waiting.to_string())}
            {fact("People with unsent notifications", mail_queue.to_string())}
            <SettingRow label="Last error" more=Some(last_error)/>
            <SettingRow label="Test" detail="Shows whether the mail server takes an e-mail to your address.">
                <CallForm to=call>
                    <SubmitButton pending=call.pending() class="compact" needs_script=true>"Send me a test e-mail"</SubmitButton>
                </CallForm>
            </SettingRow>
            <CallError of=call.value()/>
            <div role="status">{outcome}</div>
        </SettingGroup>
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
        let (label, badges) = (format!("{what} for {to}"), delivery_badge(delivery));
        let detail = view! { <Timestamp at/> {error.map(|error| format!(" · {error}"))} }.into_any();
        view! { <SettingItem label badges detail/> }
    };
    let rows = unsent.into_iter().map(row).collect_view();
    view! { <SettingGroup id="unsent" title="Not sent"><ul class="plain">{rows}</ul></SettingGroup> }.into_any()
}
