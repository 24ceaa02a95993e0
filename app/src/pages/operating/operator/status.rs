//! The version, size and health of this instance.

use api::operator::GetInstanceStatus;
use leptos::prelude::*;
use model::instance::{InstanceStatus, LostPicture, LostPictures, UntrustedProxy};
use model::sentence::format_bytes;

use super::recovery::{self, RecoveryState};
use super::{count, fact};
use crate::backend;
use crate::components::{Notice, ResourceView, SettingGroup, SettingItem, Timestamp, Tone, page_resource};

pub fn section() -> AnyView {
    let recovery = RecoveryState::new();
    let from = page_resource(move || recovery.version(), |_| backend::call(GetInstanceStatus {}));
    let render = move |status| render(status, recovery);
    view! { <ResourceView from render/> }.into_any()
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

fn render(status: InstanceStatus, recovery: RecoveryState) -> AnyView {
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
        status.restore.filter(|restore| restore.is_closed || restore.is_recent).map(|restore| recovery::steps(restore, recovery));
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
