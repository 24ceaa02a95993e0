//! The operator's pages, with one tab per section. The server refuses their data to everyone else.

mod accounts;
mod events;
mod guests;
mod mail;
mod passwords;
pub(crate) mod prompt;
mod provider_form;
mod providers;
mod status;
mod teams;

use leptos::prelude::*;
use leptos_meta::Title;
use model::error::AppError;

use crate::components::{ErrorView, PageResource, ResourceView, Tab, Tabs};
use crate::pages::params::text_param;

const TABS: [(&str, &str); 7] = [
    ("/operator", "Status"),
    ("/operator/accounts", "Accounts"),
    ("/operator/teams", "Teams"),
    ("/operator/sign-in", "Sign-in"),
    ("/operator/guests", "Guests"),
    ("/operator/mail", "E-mail"),
    ("/operator/events", "Security events"),
];

/// The sections share one route, because every route adds to the wasm that all pages load.
#[component]
pub fn OperatorRoute() -> impl IntoView {
    let section = text_param("section");
    let content = move || match section.get().as_str() {
        "" => view! { <status::StatusSection/> }.into_any(),
        "accounts" => view! { <accounts::AccountsSection/> }.into_any(),
        "teams" => view! { <teams::TeamsSection/> }.into_any(),
        "sign-in" => view! { <providers::SignInSection/> }.into_any(),
        "guests" => view! { <guests::GuestsSection/> }.into_any(),
        "mail" => view! { <mail::MailSection/> }.into_any(),
        "events" => view! { <events::EventsSection/> }.into_any(),
        _ => view! { <ErrorView error=AppError::not_found("page") page=true/> }.into_any(),
    };
    view! { <main class="page narrow stack operator">{content}</main> }
}

/// Renders a section below the shared heading and tabs, once its data has loaded.
fn section<T: Clone + Send + Sync + 'static>(
    title: &'static str,
    from: PageResource<T>,
    content: impl Fn(T) -> AnyView + Clone + Send + Sync + 'static,
) -> AnyView {
    let render = move |data: T| below_tabs(content(data));
    view! {
        <Title text=format!("{title} · Operator")/>
        <ResourceView page=true from render/>
    }
    .into_any()
}

fn below_tabs(content: AnyView) -> AnyView {
    view! {
        <header class="head"><h1>"Operator"</h1></header>
        <Tabs label="Operator">{TABS.map(|(href, name)| view! { <Tab href=href.to_owned()>{name}</Tab> }).collect_view()}</Tabs>
        {content}
    }
    .into_any()
}

/// One entry of a list with the class `facts`.
fn fact(name: &'static str, value: impl IntoView) -> AnyView {
    view! { <div><dt>{name}</dt><dd>{value}</dd></div> }.into_any()
}

/// Formats a number with a noun whose plural ends in "s".
fn count(number: i64, noun: &str) -> String {
    format!("{number} {noun}{}", if number == 1 { "" } else { "s" })
}

/// Formats a size in decimal units, as the picture quota is set.
pub(crate) fn format_bytes(bytes: u64) -> String {
    let units = [(1_000_000_000, "GB"), (1_000_000, "MB")];
    let (size, unit) = units.into_iter().find(|(size, _)| bytes >= *size).unwrap_or((1000, "KB"));
    match (bytes / size, bytes % size * 10 / size) {
        (whole, 0) => format!("{whole} {unit}"),
        (whole, tenths) => format!("{whole}.{tenths} {unit}"),
    }
}

#[cfg(test)]
mod tests {
    use super::format_bytes;

    #[test]
    fn a_size_takes_the_largest_unit_that_it_fills() {
        let sizes = [0, 1500, 999_999, 1_000_000, 2_560_000_000].map(format_bytes);
        assert_eq!(sizes, ["0 KB", "1.5 KB", "999.9 KB", "1 MB", "2.5 GB"]);
    }
}
