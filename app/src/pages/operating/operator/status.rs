//! The version, size and health of this instance.

use api::operator::{AdmitPerson, GetInstanceStatus};
use leptos::prelude::*;
use model::instance::{InstanceStatus, LostPicture, LostPictures, UntrustedProxy};
use model::sentence::format_bytes;

use super::{count, fact, recovery};
use crate::backend;
use crate::components::{Call, Notice, Prompt, Refetchable, SettingGroup, SettingItem, Timestamp, Tone, section_view};
use crate::pages::frame::Session;

pub fn section() -> AnyView {
    section_view(
        || backend::call(GetInstanceStatus {}),
        |status: Refetchable<InstanceStatus>, prompt| {
            let (admit, session) = (prompt.row_call(), expect_context::<Session>());
            // The navigation says that the server is closed.
            prompt.on_change(move || session.refetch());
            (move || render(status.get(), admit, prompt)).into_any()
        },
    )
}

fn proxy_warning(UntrustedProxy { address, setting }: UntrustedProxy) -> impl IntoView {
    view! {
        <Notice tone=Tone::Warning>
            {address} " sends X-Forwarded-For, but --trusted-proxies does not name it: all visitors share one limit. "
            "Your own request came from there. If that is your proxy, set " <code>{format!("QUORUM_TRUSTED_PROXIES={setting}")}</code>
            " and restart Quorum."
        </Notice>
    }
}

fn dispute_reminder(disputes: i64) -> AnyView {
    view! {
        <Notice tone=Tone::Warning>
            {count(disputes, "sign-in")} " came with the address of another account. " <a href="/operator/accounts">"Decide whose it is"</a> "."
        </Notice>
    }
    .into_any()
}

fn lost_pictures(LostPictures { count: number, first }: LostPictures) -> AnyView {
    let rows = first.into_iter().map(|LostPicture { team, name, designs }| {
        let place = designs.iter().fold(team, |place, number| format!("{place} · D-{number}"));
        let name = name.unwrap_or_else(|| "A picture of a restricted design".into());
        view! { <SettingItem label=place detail=name.into_any()/> }
    });
    let rows = rows.collect_view();
    view! {
        <SettingGroup id="lost-pictures" title=count(number, "lost picture")>
            <Notice tone=Tone::Warning>
                "Backups lack pictures whose files are missing or damaged. Check that the picture store is in place. Then upload each file again "
                "in its team, take them from a backup with " <code>"quorum picture repair FILE"</code> ", or remove them in the team’s settings. "
                <code>"quorum picture verify"</code> " names all of them."
            </Notice>
            <ul class="plain">{rows}</ul>
        </SettingGroup>
    }
    .into_any()
}

fn render(status: InstanceStatus, admit: Call<AdmitPerson>, prompt: Prompt) -> AnyView {
    let InstanceStatus { version, schema, database_bytes, picture_store, failing_jobs, sends_mail, lacks_passkey, .. } = status;
    let reminder = lacks_passkey.then(|| {
        view! {
            <Notice tone=Tone::Warning>
                "Only a password protects your operator account. " <a href="/settings/security">"Add a passkey"</a> "."
            </Notice>
        }
    });
    let proxy = status.untrusted_proxy.map(proxy_warning);
    let last_restore = status.restore.as_ref().map(|restore| restore.at).map(|at| fact("Last restore", view! { <Timestamp at/> }));
    let restored =
        status.restore.filter(|restore| restore.is_closed || restore.is_recent).map(|restore| recovery::steps(restore, admit, prompt));
    let disputes = (status.disputes > 0).then(|| dispute_reminder(status.disputes));
    let lost = (status.lost_pictures.count > 0).then(|| lost_pictures(status.lost_pictures));
    let backup = match status.backed_up_at {
        Some(at) => view! { <Timestamp at/> }.into_any(),
        None => "None recorded".into_any(),
    };
    let failures = (failing_jobs > 0).then(|| {
        view! { <Notice tone=Tone::Warning>{count(failing_jobs, "background job")} " failed. The server’s log says why."</Notice> }
    });
    view! {
        {restored}
        {disputes}
        {reminder}
        {proxy}
        {failures}
        {lost}
        <SettingGroup id="instance" title="This Quorum">
            {fact("Version", version)}
            {fact("Database schema", schema.to_string())}
            {fact("Database size", format_bytes(database_bytes.unsigned_abs()))}
            {fact("Last backup", backup)}
            {last_restore}
            {fact("Picture store", picture_store)}
            {fact("Failing jobs", failing_jobs.to_string())}
            {fact("E-mail", if sends_mail { "Set up" } else { "Not set up" })}
        </SettingGroup>
    }
    .into_any()
}
