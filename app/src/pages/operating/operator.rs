//! The operator's seven sections. The server refuses their data to everyone else.

mod accounts;
mod events;
mod guests;
mod mail;
mod passwords;
mod provider_form;
mod providers;
mod recovery;
mod status;
mod teams;

use leptos::prelude::*;
use leptos_meta::Title;
use model::error::AppError;

use crate::components::{ErrorView, SettingRow, SettingsFrame, SettingsSection};
use crate::pages::frame::PageFrame;
use crate::pages::params::text_param;

/// The part of the address after `/operator/`, the name, what the section holds, and its view.
type Section = (&'static str, &'static str, &'static str, fn() -> AnyView);

const SECTIONS: [Section; 7] = [
    ("", "Status", "Version, backups, warnings", status::section),
    ("accounts", "Accounts", "Suspend, reset, erase", accounts::section),
    ("teams", "Teams", "New teams, admins, pictures", teams::section),
    ("sign-in", "Sign-in", "Providers, passwords", providers::section),
    ("guests", "Guests", "Links that still work", guests::section),
    ("mail", "E-mail", "Queue, failures, a test", mail::section),
    ("events", "Security events", "Sign-ins, changes of access", events::section),
];

/// The sections share one route, because every route adds to the wasm that all pages load.
#[component]
pub fn OperatorRoute() -> impl IntoView {
    provide_context(recovery::LostChanges::default());
    let slug = text_param("section");
    let section = move || slug.with(|slug| SECTIONS.into_iter().find(|(each, ..)| *each == slug.as_str()));
    let current = Signal::derive(move || section().map_or("", |(_, name, ..)| name));
    let content = move || match section() {
        Some((_, name, _, render)) => view! { <Title text=format!("{name} · Operator")/> {untrack(render)} }.into_any(),
        None => view! { <ErrorView error=AppError::not_found("page")/> }.into_any(),
    };
    let link = |(slug, name, about, _): Section| {
        let href = format!("/operator/{slug}").trim_end_matches('/').to_owned();
        SettingsSection { href, name, about }
    };
    let sections = Vec::from(SECTIONS.map(link));
    view! {
        <PageFrame title="Operator" class="operator">
            <p class="page-about">"These settings apply to this whole Quorum."</p>
            <SettingsFrame label="Operator" sections current>{content}</SettingsFrame>
        </PageFrame>
    }
}

/// A row that only shows a value.
fn fact(label: &'static str, value: impl IntoView) -> AnyView {
    let value = value.into_any();
    view! { <SettingRow label><span class="value">{value}</span></SettingRow> }.into_any()
}

/// Formats a number with a noun whose plural ends in "s".
fn count(number: i64, noun: &str) -> String {
    format!("{number} {noun}{}", if number == 1 { "" } else { "s" })
}
