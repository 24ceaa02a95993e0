//! The URLs of teams, designs and proposals, built only here.

use leptos_router::location::Url;

pub fn design(team: &str, number: i32) -> String {
    format!("/teams/{team}/designs/{number}")
}

/// A design with its details open.
pub fn design_details(team: &str, number: i32) -> String {
    format!("/teams/{team}/designs/{number}?details=open")
}

/// The architecture of a design's accepted text.
pub fn architecture(team: &str, number: i32) -> String {
    format!("/teams/{team}/designs/{number}/architecture")
}

pub fn history(team: &str, number: i32) -> String {
    format!("/teams/{team}/designs/{number}/history")
}

/// A decision, identified by the version that it created.
pub fn decision(team: &str, number: i32, version: i32) -> String {
    format!("/teams/{team}/designs/{number}/decisions/{version}")
}

/// A view of a proposal: `write`, `read`, `review`, `architecture` or `history`, with any query. Without one, each person lands in theirs.
pub fn proposal(team: &str, design: i32, number: i32, view: &str) -> String {
    format!("/teams/{team}/designs/{design}/proposals/{number}{}{view}", if view.is_empty() { "" } else { "/" })
}

/// A view of a design's first proposal while that is simply the design. Its history is `timeline`, because `history` is the design's.
pub fn draft(team: &str, number: i32, view: &str) -> String {
    match view.strip_prefix("history") {
        Some(query) => format!("/teams/{team}/designs/{number}/timeline{query}"),
        None => format!("/teams/{team}/designs/{number}{}{view}", if view.is_empty() { "" } else { "/" }),
    }
}

/// A comparison of two of a proposal's texts.
pub fn comparison(team: &str, design: i32, number: i32, from: &str, to: &str) -> String {
    format!("{}?from={from}&to={to}", proposal(team, design, number, "review"))
}

/// The download of a design's accepted text.
pub fn export_accepted(team: &str, number: i32, as_imported: bool) -> String {
    format!("/teams/{team}/designs/{number}/export{}", if as_imported { "?as=imported" } else { "" })
}

/// The download of a proposal's live text.
pub fn export_live(team: &str, design: i32, number: i32, as_imported: bool) -> String {
    format!("/teams/{team}/designs/{design}/proposals/{number}/export{}", if as_imported { "?as=imported" } else { "" })
}

pub fn designs(team: &str) -> String {
    format!("/teams/{team}")
}

/// A team's designs, filtered by a label.
pub fn labelled(team: &str, label: &str) -> String {
    format!("/teams/{team}?label={label}")
}

/// The results of a search in a team's designs.
pub fn search(team: &str, words: &str) -> String {
    format!("/teams/{team}?q={}", Url::escape(words))
}

pub fn decisions(team: &str) -> String {
    format!("/teams/{team}/decisions")
}

/// A team's architecture map.
pub fn map(team: &str) -> String {
    format!("/teams/{team}/map")
}

pub fn new_design(team: &str) -> String {
    format!("/teams/{team}/designs/new")
}

pub fn import(team: &str) -> String {
    format!("/teams/{team}/import")
}

/// The download of a team's designs, or of one, with their pictures and decisions.
pub fn export_zip(team: &str, design: Option<i32>) -> String {
    format!("/teams/{team}/export.zip{}", design.map_or_default(|number| format!("?design={number}")))
}

pub fn people(team: &str) -> String {
    format!("/teams/{team}/people")
}

pub fn groups(team: &str) -> String {
    format!("/teams/{team}/people/groups")
}

pub fn rules(team: &str) -> String {
    format!("/teams/{team}/people/rules")
}

pub fn integrations(team: &str) -> String {
    team_settings(team, "integrations")
}

pub fn templates(team: &str) -> String {
    team_settings(team, "reviews#templates")
}

/// The editor of a team's template. With `new` as the key, it adds one.
pub fn template(team: &str, key: &str) -> String {
    format!("/teams/{team}/settings/templates/{key}")
}

/// A section of a team's settings: `general`, `reviews`, `access` or `integrations`, with any anchor of a group.
pub fn team_settings(team: &str, section: &str) -> String {
    format!("/teams/{team}/settings/{section}")
}
