//! Account settings, in four sections: profile, notifications, security and tokens.

mod address;
mod device;
mod events;
mod notifications;
mod passkeys;
mod password;
mod profile;
mod providers;
mod security;
mod sessions;
mod theme;
mod tokens;

use leptos::prelude::*;
use leptos_meta::Title;
use model::error::AppError;

use crate::components::{ErrorView, SettingsFrame, SettingsSection};
use crate::pages::frame::PageFrame;
use crate::pages::params::text_param;

struct Section {
    /// The part of the address after `/settings/`.
    slug: &'static str,
    name: &'static str,
    about: &'static str,
    view: fn() -> AnyView,
}

static SECTIONS: [Section; 4] = [
    Section { slug: "", name: "Profile", about: "Name, address, theme, this device", view: profile::section },
    Section { slug: "notifications", name: "Notifications", about: "E-mail, direct messages", view: notifications::section },
    Section { slug: "security", name: "Security", about: "Password, passkeys, sign-ins", view: security::section },
    Section { slug: "tokens", name: "Tokens", about: "For scripts, pipelines and agents", view: tokens::section },
];

impl Section {
    fn href(&self) -> String {
        format!("/settings/{}", self.slug).trim_end_matches('/').to_owned()
    }
}

/// The sections share one route, because every route adds to the wasm that all pages load.
#[component]
pub fn Settings() -> impl IntoView {
    let slug = text_param("section");
    let section = move || slug.with(|slug| SECTIONS.iter().find(|section| section.slug == slug.as_str()));
    let current = Signal::derive(move || section().map_or("", |section| section.name));
    let content = move || match section() {
        Some(section) => view! { <Title text=format!("{} · Your account", section.name)/> {untrack(section.view)} }.into_any(),
        None => view! { <ErrorView error=AppError::not_found("page")/> }.into_any(),
    };
    let link = |section: &Section| SettingsSection { href: section.href(), name: section.name, about: section.about };
    let sections: Vec<_> = SECTIONS.iter().map(link).collect();
    view! {
        <PageFrame title="Your account">
            <p class="page-about">"These settings apply in all your teams."</p>
            <SettingsFrame label="Account settings" sections current>{content}</SettingsFrame>
        </PageFrame>
    }
}
