//! Lists of designs.

use model::sentence::{strip_tags, truncate_quote};

use crate::api::decisions::{RelatedDesign, Today};
use crate::api::search::{Correction, Designs, ListedDesign};

/// Enough to tell whether a design is worth reading.
const MAX_DECISION_CHARS: usize = 300;

const NONE_FOUND: &str = "No similar decided design was found. Only words are compared, so also search for the subject in other terms.";

pub fn designs(Designs { items, next, corrections }: &Designs) -> String {
    let correction = |Correction { typed, used }: &Correction| {
        format!("Searched for “{used}” instead of “{typed}”. To search for what you typed, use the option `exact`.")
    };
    let empty = (items.is_empty() && next.is_none()).then(|| "No design matches.".to_owned());
    let more = next.as_ref().map(|next| format!("There are more, after {next}"));
    let lines = corrections.iter().flatten().map(correction).chain(items.iter().map(design)).chain(empty).chain(more);
    lines.collect::<Vec<_>>().join("\n")
}

fn design(design: &ListedDesign) -> String {
    let ListedDesign { number, title, hits, decision, missing, .. } = design;
    let missing = if missing.is_empty() { String::new() } else { format!(", lacks: {}", missing.join(", ")) };
    let decision = decision.as_deref().filter(|_| hits.iter().all(|hit| hit.kind != "decision")).and_then(decided);
    let hits = hits
        .iter()
        .filter(|hit| hit.kind != "title")
        .map(|hit| format!("  > {}{}: {}", hit.kind, proposal_in(&hit.link), plain(&hit.snippet)));
    [format!("- D-{number} “{title}” ({}){missing}", design.state())]
        .into_iter()
        .chain(lead(design.standing.as_ref(), design.today.as_deref()))
        .chain(decision)
        .chain(hits)
        .collect::<Vec<_>>()
        .join("\n")
}

pub fn related(designs: &[RelatedDesign]) -> String {
    let row = |design: &RelatedDesign| {
        [format!("- D-{} “{}” ({})", design.number, design.title, design.state())]
            .into_iter()
            .chain(lead(design.standing.as_ref(), design.today.as_deref()))
            .chain(decided(&design.decision))
    };
    let rows: Vec<String> = designs.iter().flat_map(row).collect();
    if rows.is_empty() { NONE_FOUND.into() } else { rows.join("\n") }
}

/// Returns why the design no longer holds, and then the words of an amended design.
fn lead(standing: Option<&Today>, words: Option<&str>) -> impl Iterator<Item = String> + use<> {
    let notice = standing.and_then(|standing| standing.notice.as_deref());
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
