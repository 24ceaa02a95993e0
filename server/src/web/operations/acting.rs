//! Which operations Continue as applies to. All others are always the signed-in person's, such as Home, search, settings and tokens.

use model::sample::Topic;
use serde_json::Value;

/// How the addresses begin under which a design's pages and a team's lists call.
const ACTED: [&str; 24] = [
    "architectures/",
    "archives/",
    "conflicts/",
    "debates/",
    "decision_log/",
    "designs/",
    "fields/",
    "inboxes/watch",
    "maps/",
    "pictures/list",
    "pictures/replace",
    "practices/answer",
    "practices/checklist",
    "proposals/",
    "readers/",
    "reviews/",
    "search/related",
    "shares/",
    "sharing/",
    "suggestions/",
    "threads/",
    "timeline/",
    "unsent/",
    "why/",
];

/// Among those, what a team's settings call.
const SETTINGS: [&str; 3] = ["archives/prefix", "readers/hidden", "readers/join"];

/// The fields that hold the id of a proposal or of a part of one.
const PARTS: [&str; 4] = ["proposal", "thread", "comment", "review"];

/// Returns whether a sample person can be the caller at this address.
pub fn is_acted(address: &str) -> bool {
    let name = address.trim_start_matches("/rpc/");
    ACTED.iter().any(|start| name.starts_with(start)) && !SETTINGS.contains(&name)
}

/// Returns what an operation's input is about.
pub(super) fn topic_of(input: &Value) -> Option<Topic> {
    let fields = input.as_object()?;
    let text = |name: &str| fields.get(name)?.as_str();
    let team = text("team").map(|slug| Topic::Team(slug.into()));
    team.or_else(|| PARTS.into_iter().find_map(text)?.parse().ok().map(Topic::Part)).or_else(|| fields.values().find_map(topic_of))
}
