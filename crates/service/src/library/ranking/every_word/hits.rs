//! Finds the places of a design that have every word, each with its snippet and its link. Pure.

use db::ranking::{IndexedDesign, IndexedRemark, IndexedText, TextPlace};
use model::search::{HitKind, SearchHit};
use render::LineKind;
use render::search::SearchTerms;
use render::search::snippet::Excerpt;

use crate::library::ranking::entry::{read_lines, remark_lines};
use crate::library::ranking::row::{fragment, remark_address};
use crate::notifications::links::proposal_address;

type Line<'a> = (LineKind, &'a str);

/// Returns the title or else the first such section, the newest such decision, and the first such comment.
pub(super) fn find<'a>(
    address: &str,
    design: &IndexedDesign,
    is_named: bool,
    remarks: impl Iterator<Item = &'a IndexedRemark>,
    terms: &SearchTerms,
) -> Vec<SearchHit> {
    let own = if is_named || terms.are_in_title(&design.title) {
        Some(SearchHit { kind: HitKind::Title, snippet: Excerpt::find(&design.title, terms).to_html(), link: address.to_owned() })
    } else {
        in_text(address, &design.texts, terms)
    };
    let decision = design.texts.iter().find_map(|text| in_decision(address, text, terms));
    let thread = remarks.filter(|remark| remark.thread.is_some()).find_map(|comment| in_comment(address, comment, terms));
    [own, decision, thread].into_iter().flatten().collect()
}

/// Reads the newest open proposal, or else the accepted text.
fn in_text(address: &str, texts: &[IndexedText], terms: &SearchTerms) -> Option<SearchHit> {
    let accepted = texts.iter().find(|text| text.place == TextPlace::Accepted);
    let text = texts.iter().find(|text| matches!(text.place, TextPlace::Proposal(_))).or(accepted)?;
    let lines: Vec<Line<'_>> = read_lines(text.all_lines.as_ref().unwrap_or(&text.lines)).collect();
    let section = sections(&lines).find(|section| terms.are_in(section.iter().map(|(_, line)| *line)))?;
    let is_accepted = |accepted: &IndexedText| sections(&read_lines(&accepted.lines).collect::<Vec<_>>()).any(|other| other == section);
    let page = match text.place {
        // A section that the proposal leaves alone opens in the accepted text.
        TextPlace::Proposal(number) if !accepted.is_some_and(is_accepted) => format!("{}/read", proposal_address(address, number)),
        _ => address.to_owned(),
    };
    let words = shown_words(section, terms);
    let excerpt = Excerpt::find(&words, terms);
    Some(SearchHit { kind: HitKind::Text, snippet: excerpt.to_html(), link: page + &fragment(&excerpt) })
}

fn sections<'a, 'b>(lines: &'a [Line<'b>]) -> impl Iterator<Item = &'a [Line<'b>]> {
    lines.chunk_by(|_, (next, _)| *next != LineKind::Heading)
}

fn in_decision(address: &str, text: &IndexedText, terms: &SearchTerms) -> Option<SearchHit> {
    let link = match text.place {
        TextPlace::Decision(version) => format!("{address}/decisions/{version}"),
        TextPlace::Refusal(number) => proposal_address(address, number),
        TextPlace::End => address.to_owned(),
        TextPlace::Accepted | TextPlace::Proposal(_) | TextPlace::ClosedProposal(_) => return None,
    };
    in_lines(HitKind::Decision, link, &read_lines(&text.lines).collect::<Vec<_>>(), terms)
}

fn in_comment(address: &str, comment: &IndexedRemark, terms: &SearchTerms) -> Option<SearchHit> {
    let words = remark_lines(&comment.body);
    let kinds = std::iter::once(LineKind::Prose).chain(std::iter::repeat(LineKind::Address));
    let lines: Vec<Line<'_>> = kinds.zip(words.iter().map(String::as_str)).collect();
    in_lines(HitKind::Thread, remark_address(address, comment), &lines, terms)
}

fn in_lines(kind: HitKind, link: String, lines: &[Line<'_>], terms: &SearchTerms) -> Option<SearchHit> {
    let has_words = terms.are_in(lines.iter().map(|(_, line)| *line));
    has_words.then(|| SearchHit { kind, snippet: Excerpt::find(&shown_words(lines, terms), terms).to_html(), link })
}

/// Leaves out the addresses of links, unless the found words are only in those.
fn shown_words(lines: &[Line<'_>], terms: &SearchTerms) -> String {
    let (addresses, visible): (Vec<Line<'_>>, Vec<Line<'_>>) = lines.iter().copied().partition(|(kind, _)| *kind == LineKind::Address);
    let join = |lines: Vec<Line<'_>>| lines.into_iter().map(|(_, line)| line).collect::<Vec<_>>().join("\n");
    let visible = join(visible);
    let has_match = Excerpt::find(&visible, terms).marked().next().is_some();
    if has_match { visible } else { join(addresses) }
}
