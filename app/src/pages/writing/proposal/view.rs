//! A view in the browser: how its address is read, the chunks that it needs, and the names of its texts.

use leptos_router::params::ParamsMap;
use model::proposal::ProposalPage;
use model::proposal::mode::EditorMode;
use model::proposal::view::{PageView, Reading, newest_text, review_start};
use model::revision::ComparisonSide::{self, Accepted, Live, Revision, Suggested, Version};

use super::initial_data::{diff_view_param, text_side_param};
use crate::shell::{EDITOR, READER};

/// Parses an address's last segment and its query. Returns `None` if they leave the choice to [`model::proposal::landing`].
pub fn view_from_url(state: &str, query: &ParamsMap, page: &ProposalPage) -> Option<PageView> {
    let has = |name| query.get_str(name).is_some();
    match state {
        "write" => Some(PageView::Edit),
        "read" if has("thread") && !has("text") => None,
        "" if !has("text") => None,
        "read" | "" => Some(PageView::Read(Reading::plain(text_side_param(query)))),
        "review" if !has("from") && !has("to") && !has("view") => None,
        "review" => {
            let side = |name| query.get_str(name).and_then(|word| word.parse().ok());
            let to = side("to").unwrap_or(newest_text(page));
            Some(PageView::Read(Reading::compared(side("from").unwrap_or(review_start(to, page)), to, diff_view_param(query), page)))
        }
        "architecture" => Some(PageView::Architecture),
        "history" => Some(PageView::History),
        _ => Some(PageView::Unknown),
    }
}

/// Returns whether the URL asks for suggesting (`?typing=suggesting`) or writing, so that the mode survives a reload.
pub fn suggesting_from_query(query: &ParamsMap) -> Option<bool> {
    let word = query.get("typing")?;
    [(EditorMode::Suggesting, true), (EditorMode::Writing, false)]
        .into_iter()
        .find_map(|(mode, wants_suggesting)| (mode.as_str() == word).then_some(wants_suggesting))
}

/// Returns the chunks that a view is rendered with.
pub(super) fn view_chunks(view: PageView) -> &'static [&'static str] {
    match view {
        PageView::Edit => &[EDITOR],
        PageView::Read(_) => &[READER, "review"],
        PageView::Architecture => &["architecture", "review"],
        PageView::History => &["history", "review"],
        PageView::Unknown => &[],
    }
}

pub(super) fn text_name(side: ComparisonSide, page: &ProposalPage) -> String {
    match side {
        Accepted => "Accepted text".into(),
        Revision(number) => format!("Revision {number}"),
        Live if page.state.is_open() => "Latest".into(),
        Live => "Final text".into(),
        Suggested => "With suggestions".into(),
        Version(0) => "Empty text".into(),
        Version(number) if page.first_version == Some(number) => "First accepted text".into(),
        Version(number) => format!("Amendment v{number}"),
        ComparisonSide::At(_) => "Earlier text".into(),
    }
}
