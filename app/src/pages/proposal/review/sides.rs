//! Which two texts are compared, and in which view. It is all in the URL, so that a comparison can be shared.

use leptos::prelude::*;
use leptos_router::params::ParamsMap;
use model::diff::DiffMode;
use model::proposal::ProposalPage;
use model::revision::ComparisonSide;

use crate::components::submit_on_change;
use crate::pages::proposal::initial_data::diff_view_param;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::pages::proposal) struct ComparisonSides {
    /// The old text.
    pub from: ComparisonSide,
    /// The new text.
    pub to: ComparisonSide,
    pub view: DiffMode,
}

impl ComparisonSides {
    /// Parses the query. The default is what changed since the user's last review, or else all changes.
    pub fn from_query(query: &ParamsMap, newest: Option<i32>, last_reviewed: Option<i32>) -> Self {
        let param = |name| query.get(name).and_then(|word: String| word.parse().ok());
        let to = param("to").unwrap_or(newest.map_or(ComparisonSide::Live, ComparisonSide::Revision));
        let seen = last_reviewed.filter(|seen| newest.is_some_and(|newest| *seen < newest));
        let from = param("from").unwrap_or(seen.map_or(ComparisonSide::Accepted, ComparisonSide::Revision));
        Self { from, to, view: diff_view_param(query) }
    }

    /// Returns the revision on the screen, which alone can be given a verdict.
    pub fn revision(self) -> Option<i32> {
        if let ComparisonSide::Revision(number) = self.to { Some(number) } else { None }
    }
}

fn side_name(side: ComparisonSide, page: &ProposalPage) -> String {
    match side {
        ComparisonSide::Accepted if page.version == 0 => "Nothing yet".into(),
        ComparisonSide::Accepted => "Accepted text".into(),
        ComparisonSide::Revision(number) => format!("Revision {number}"),
        ComparisonSide::Live => "Live text".into(),
        ComparisonSide::Suggested => "Live text with suggestions".into(),
        ComparisonSide::Version(number) => format!("Version {number}"),
        ComparisonSide::At(_) => "Earlier text".into(),
    }
}

/// Returns every text that can be compared, oldest first, with its name.
pub(super) fn side_options(page: &ProposalPage) -> Vec<(ComparisonSide, String)> {
    let revisions = page.revisions.iter().rev().map(|revision| ComparisonSide::Revision(revision.number));
    let sides = std::iter::once(ComparisonSide::Accepted).chain(revisions).chain([ComparisonSide::Live, ComparisonSide::Suggested]);
    sides.map(|side| (side, side_name(side, page))).collect()
}

/// Returns the common comparisons, each with its name and query.
pub(super) fn comparison_presets(page: &ProposalPage, last_reviewed: Option<i32>) -> Vec<(String, String)> {
    let Some(newest) = page.newest_revision() else { return Vec::new() };
    let whole = ("All changes".to_owned(), format!("from=accepted&to={newest}"));
    let since =
        last_reviewed.filter(|seen| *seen < newest).map(|seen| ("Since your review".to_owned(), format!("from={seen}&to={newest}")));
    // Omitted if it equals "Since your review", or both would look selected.
    let step = (newest > 1 && last_reviewed != Some(newest - 1))
        .then(|| (format!("Revision {} to {newest}", newest - 1), format!("from={}&to={newest}", newest - 1)));
    let after = page.state.is_open().then(|| (format!("Since revision {newest}"), format!("from={newest}&to=live")));
    since.into_iter().chain([whole]).chain(step).chain(after).collect()
}

/// Selects one side of the comparison and submits its form on change.
#[component]
pub(super) fn SideSelect(
    name: &'static str,
    label: &'static str,
    choices: Vec<(ComparisonSide, String)>,
    chosen: ComparisonSide,
) -> impl IntoView {
    view! {
        <label>
            <span class="muted small">{label}</span>
            " "
            <select class="input compact" name=name on:change=submit_on_change>
                {choices
                    .into_iter()
                    .map(|(side, name)| view! { <option value=side.to_string() selected=side == chosen>{name}</option> })
                    .collect_view()}
            </select>
        </label>
    }
    .into_any()
}

#[cfg(test)]
mod tests {
    use model::examples::page;
    use model::proposal::ProposalState;
    use model::revision::RevisionSummary;
    use model::role::Role;
    use time::OffsetDateTime;

    use super::*;

    #[test]
    fn a_preset_is_listed_under_one_name() {
        let mut page = page(ProposalState::InReview, Role::Editor);
        let revision = |number| RevisionSummary { number, title: String::new(), by: page.by.clone(), at: OffsetDateTime::UNIX_EPOCH };
        page.revisions = vec![revision(2), revision(1)];
        let names = |last_reviewed| comparison_presets(&page, last_reviewed).into_iter().map(|(name, _)| name).collect::<Vec<_>>();
        assert_eq!(names(Some(1)), ["Since your review", "All changes", "Since revision 2"]);
        assert_eq!(names(None), ["All changes", "Revision 1 to 2", "Since revision 2"]);
    }
}
