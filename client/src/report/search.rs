//! Lists of designs.

use api::designs::answers::{CorrectedWord, DesignItem, DesignList};
use api::search::{RelatedItem, RelatedList};
use api::standing::brief::StandingItem;
use model::sentence::{strip_tags, truncate_quote};
use model::standing::say_disagreed;

use crate::api::answers::{listed_state, state_word};

/// Enough to tell whether a design is worth reading.
const MAX_DECISION_CHARS: usize = 300;

const NONE_FOUND: &str = "No similar decided design was found. Only words are compared, so also search for the subject in other terms.";

pub fn designs(DesignList { items, next, corrections, incomplete, .. }: &DesignList) -> String {
    let correction = |CorrectedWord { typed, used }: &CorrectedWord| {
        format!("Searched for “{used}” instead of “{typed}”. To search for what you typed, use the option `exact`.")
    };
    let warning = incomplete.as_ref().map(|incomplete| incomplete.message.clone());
    let empty = (items.is_empty() && next.is_none() && warning.is_none()).then(|| "No design matches.".to_owned());
    let more = next.as_ref().map(|next| format!("There are more, after {next}"));
    let lines = corrections.iter().flatten().map(correction).chain(items.iter().map(design)).chain(empty).chain(warning).chain(more);
    lines.collect::<Vec<_>>().join("\n")
}

fn design(design: &DesignItem) -> String {
    let DesignItem { number, title, hits, decision, missing, .. } = design;
    let missing = missing.as_ref().filter(|words| !words.is_empty()).map_or_default(|words| format!(", lacks: {}", words.join(", ")));
    let decision = decision.as_deref().filter(|_| hits.iter().all(|hit| hit.kind != "decision")).and_then(decided);
    let hits = hits
        .iter()
        .filter(|hit| hit.kind != "title")
        .map(|hit| format!("  > {}{}: {}", hit.kind, proposal_in(&hit.link), plain(&hit.snippet)));
    [format!("- D-{number} “{title}” ({}){missing}", listed_state(design))]
        .into_iter()
        .chain(lead(&design.standing, design.today.as_deref()))
        .chain(decision)
        .chain(say_disagreed(&design.standing.disagreed).as_deref().and_then(decided))
        .chain(hits)
        .collect::<Vec<_>>()
        .join("\n")
}

pub fn related(RelatedList { items, incomplete }: &RelatedList) -> String {
    let warning = incomplete.as_ref().map(|incomplete| incomplete.message.clone());
    let rows: Vec<String> = items.iter().flat_map(earlier_decision).chain(warning).collect();
    if rows.is_empty() { NONE_FOUND.into() } else { rows.join("\n") }
}

/// Follows the result of a write, so it never says to try again. Returns `None` if the list is empty and complete.
pub fn decided_before(RelatedList { items, incomplete }: &RelatedList) -> Option<String> {
    let list = (!items.is_empty()).then(|| {
        let rows: Vec<String> = items.iter().flat_map(earlier_decision).collect();
        format!("Decided before:\n{}\n\n`decision` shows a design’s reasons, risks and disagreements.", rows.join("\n"))
    });
    let warning = incomplete.as_ref().map(|_| "Earlier decisions may be missing until all designs are indexed. `related` looks again.");
    list.into_iter().chain(warning.map(str::to_owned)).reduce(|list, warning| format!("{list} {warning}"))
}

fn earlier_decision(design: &RelatedItem) -> impl Iterator<Item = String> + use<> {
    [format!("- D-{} “{}” ({})", design.number, design.title, state_word(&design.state, design.closed_as.as_deref(), false))]
        .into_iter()
        .chain(lead(&design.standing, design.today.as_deref()))
        .chain(decided(&design.decision))
        .chain(say_disagreed(&design.standing.disagreed).as_deref().and_then(decided))
}

/// Returns why the design no longer holds, and then the words of an amended design.
fn lead(standing: &StandingItem, words: Option<&str>) -> impl Iterator<Item = String> + use<> {
    let notice = standing.notice.as_deref();
    let label = if notice.is_some() { "until then" } else { "today" };
    let notice = notice.and_then(|notice| decided(&format!("no longer holds: {notice}")));
    notice.into_iter().chain(words.and_then(|words| decided(&format!("{label}: {words}"))))
}

fn decided(decision: &str) -> Option<String> {
    (!decision.trim().is_empty()).then(|| format!("  > {}", truncate_quote(decision, MAX_DECISION_CHARS)))
}

/// Words that only a later proposal has must not pass for accepted ones.
fn proposal_in(link: &str) -> String {
    let number = link.split(['?', '#']).next().and_then(|path| path.split_once("/proposals/")?.1.split('/').next());
    number.filter(|number| *number != "1").map_or_default(|number| format!(" in P-{number}"))
}

/// A snippet is escaped HTML with `<mark>`.
fn plain(snippet: &str) -> String {
    strip_tags(&snippet.replace("<mark>", "**").replace("</mark>", "**").replace("&#39;", "'")).replace(['\n', '\r'], " ")
}
