//! Says why a search may have missed something, and what to do about it. Pure.

use model::search::Incomplete;

use super::MAX_TEAMS;
use super::matches::Lookup;
use super::page::Ranking;

/// Returns the first reason that applies. `has_unlisted` means that results follow the last page.
pub(super) fn of_ranking(ranking: &Ranking, lookup: &Lookup, has_unlisted: bool) -> Option<Incomplete> {
    let limits = [
        (has_unlisted, "There are more results than a search can list. Use rarer words or a filter."),
        (
            ranking.has_unread,
            "Too many texts have the words of this phrase to read them all. Add a rarer word to the phrase, or use a filter.",
        ),
        (lookup.is_cut, "A word matches in too many places to read them all, so results may be missing. Use a longer or rarer word."),
        (ranking.query.is_cut, "The last words of this search were left out. Use fewer words."),
    ];
    let behind = ranking.shelves.iter().map(|shelf| shelf.behind.len()).sum();
    Incomplete::indexing(behind).or_else(|| limits.into_iter().find(|(applies, _)| *applies).map(|(_, message)| Incomplete::limit(message)))
}

pub(super) fn too_many_teams() -> Incomplete {
    Incomplete::limit(format!("Only {MAX_TEAMS} of your teams were searched. Open another team to search its designs."))
}

pub(super) fn short_page() -> Incomplete {
    Incomplete::limit("The search stopped before this page was full. Ask for the next page to go on.")
}
