//! The earlier addresses of a team's settings.

use leptos::prelude::*;
use leptos_router::NavigateOptions;
use leptos_router::components::Redirect;
use leptos_router::hooks::use_location;

use crate::pages::links;

/// Stands for `/teams/TEAM/integrations`.
pub(super) const FORMER_INTEGRATIONS: &str = "../integrations";

/// Returns the section, and the group in it, that took the place of a tab. Without a group, the browser keeps the link's own anchor.
pub(super) fn new_place(tab: &str) -> Option<&'static str> {
    Some(match tab {
        "" | "merging" => "reviews",
        "templates" | "practices" => "reviews#templates",
        "labels" => "reviews#labels",
        "devices" => "access#devices",
        "time-zone" => "general#time-zone",
        "archive" => "general#designs",
        "pictures" => "general#pictures",
        FORMER_INTEGRATIONS => "integrations",
        _ => return None,
    })
}

/// The server answers with a redirect, and an open page replaces its address.
pub(super) fn redirect(team: &str, place: &str) -> AnyView {
    let location = use_location();
    let (search, hash) = (location.search.get_untracked(), location.hash.get_untracked());
    let (section, group) = place.split_once('#').unwrap_or((place, hash.as_str()));
    let mut path = links::team_settings(team, section);
    for (mark, part) in [('?', search.as_str()), ('#', group)] {
        let part = part.trim_start_matches(mark);
        if !part.is_empty() {
            path.push(mark);
            path.push_str(part);
        }
    }
    view! { <Redirect path options=NavigateOptions { replace: true, ..NavigateOptions::default() }/> }.into_any()
}
