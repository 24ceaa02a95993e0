//! Turns a place that has the words into a snippet and a link. Pure.

use db::search::SearchPlace;
use model::search::{HitKind, SearchHit};
use render::search::{SearchTerms, snippet, words};
use url::form_urlencoded::Serializer;

use crate::notifications::links::proposal_address;

/// Enough words to tell a passage from others that have the same found words.
const NEAR_WORDS: usize = 12;

/// Links use numbers, so they survive a rename.
pub(super) fn build(team: &str, number: i32, place: &SearchPlace, terms: &SearchTerms) -> SearchHit {
    let body = shown_words(place, terms);
    let excerpt = snippet::Excerpt::find(&body, terms);
    let design = format!("/teams/{team}/designs/{number}");
    let proposal = place.proposal.map(|proposal| proposal_address(&design, proposal));
    let link = match (place.thread, place.version, proposal) {
        (Some(thread), _, Some(proposal)) => format!("{proposal}?thread={thread}"),
        (Some(thread), _, None) => format!("{design}#thread-{thread}"),
        (None, Some(version), _) => format!("{design}/decisions/{version}"),
        (None, None, Some(proposal)) if place.kind == HitKind::Decision => proposal,
        (None, None, Some(proposal)) => format!("{proposal}/read{}", fragment(&excerpt, place.kind)),
        (None, None, None) => format!("{design}{}", fragment(&excerpt, place.kind)),
    };
    SearchHit { kind: place.kind, snippet: excerpt.to_html(), link }
}

/// Returns the place without Markdown's marks, unless the found words are only in those, as in a link's address.
fn shown_words(place: &SearchPlace, terms: &SearchTerms) -> String {
    let plain = (place.kind != HitKind::Title).then(|| render::strip_markup(&place.body));
    let has_match = |plain: &String| snippet::Excerpt::find(plain, terms).marked().next().is_some();
    plain.filter(has_match).unwrap_or_else(|| render::strip_mentions(&place.body))
}

/// Returns the fragment from which `app/editor/src/reader/links/search-hits.ts` finds the passage. Empty if no word is marked.
fn fragment(excerpt: &snippet::Excerpt<'_>, kind: HitKind) -> String {
    let mut found: Vec<&str> = Vec::new();
    for word in excerpt.marked() {
        if !found.contains(&word) {
            found.push(word);
        }
    }
    if found.is_empty() {
        return String::new();
    }
    let mut parts = Serializer::new(String::new());
    parts.append_pair("found", &found.join(" "));
    if kind == HitKind::Text {
        let line = excerpt.first_line();
        let near: Vec<&str> = words::split(line).take(NEAR_WORDS).map(|word| &line[word]).collect();
        parts.append_pair("near", &near.join(" "));
    }
    format!("#{}", parts.finish())
}
