//! Turns what was read of a design or a remark into a row of results. Pure.

use std::ops::Range;

use db::ranking::{DecisionLine, IndexedRemark, TextPlace};
use model::design::DesignSummary;
use model::search::{FoundComment, HitKind, SearchHit, SearchResult};
use model::sentence::truncate_quote;
use model::standing::{Source, Standing};
use render::LineKind;
use render::search::snippet::Excerpt;
use render::search::words;
use time::{Date, Month, OffsetDateTime};
use url::form_urlencoded::Serializer;

use super::entry::MAX_LINE_CHARS;
use super::marks::{Found, Marked, Marker};
use super::query::Query;
use super::reading::{Passage, Reading, Subject};
use crate::notifications::links::proposal_address;

/// Enough words to tell a passage from others that have the same found words.
const NEAR_WORDS: usize = 12;

/// A longer heading would push the match out of the row.
const MAX_HEADING_CHARS: usize = 40;

/// What the rows of one search share.
pub(super) struct RowWriter<'a> {
    /// The query, after its corrections.
    pub typed: &'a str,
    pub query: &'a Query,
    pub weights: &'a [f64],
}

impl RowWriter<'_> {
    pub fn write(&self, team: &str, design: DesignSummary, line: &DecisionLine, reading: &Reading, score: f64) -> SearchResult {
        let mut row = SearchResult {
            team: team.to_owned(),
            link: design_address(team, design.number),
            at: decided_at(line).unwrap_or(design.changed),
            today: words_of_today(&design.standing),
            disagreed: design.standing.say_disagreed().filter(|_| matches!(reading.subject, Subject::Design { .. })),
            design,
            comment: None,
            title_html: String::new(),
            detail_html: String::new(),
            decision: decision_words(line),
            missing: self.missing(reading.found),
            score,
        };
        match &reading.subject {
            Subject::Design { title, passage: Some(reason), .. } if self.explains(reason, title, &row.design.standing) => {
                let hit = self.passage_hit(&row.link, reason);
                render::escape::content(&mut row.detail_html, &row.design.standing.notice().unwrap_or_default());
                row.detail_html.extend([" ", &hit.snippet]);
                row.title_html = title.to_html();
                row.design.hits.push(hit);
            }
            Subject::Design { title, passage, accepted } => {
                // The reason for the end is not among the words that held until then.
                let passage = passage.as_ref().filter(|passage| passage.place != TextPlace::End).or(accepted.as_deref());
                self.describe_design(&mut row, title, passage, &line.opening);
                let current = passage.filter(|passage| !matches!(passage.place, TextPlace::Decision(_))).or(accepted.as_deref());
                self.show_what_holds(&mut row, title, current);
                row.detail_html = introduce(&row.design.standing, &row.detail_html);
            }
            Subject::Remark { remark, body, quote } => {
                let snippet = body.excerpt(self.weights).to_html();
                let hit = SearchHit { kind: HitKind::Thread, snippet, link: remark_address(&row.link, remark) };
                (row.title_html, row.link, row.at) = (hit.snippet.clone(), hit.link.clone(), remark.at);
                row.detail_html = quote.excerpt(self.weights).to_html();
                row.comment = Some(FoundComment { by: remark.by.clone(), is_review: remark.thread.is_none() });
                row.design.hits.push(hit);
            }
        }
        row
    }

    /// Returns whether a passage is the reason for the design's end, and has words that the title lacks.
    fn explains(&self, passage: &Passage, title: &Marked, standing: &Standing) -> bool {
        let adds_words = title.found.and(passage.line.found).weight(self.weights) > title.found.weight(self.weights);
        passage.place == TextPlace::End && standing.end.is_some() && adds_words
    }

    /// Shows the decision or an imported design's first sentence, unless the passage has far more of the words and so explains the result.
    fn describe_design(&self, row: &mut SearchResult, title: &Marked, passage: Option<&Passage>, opening: &str) {
        let mut marker = Marker::new(self.query);
        let decision = row.decision.as_deref().map(|words| marker.mark(words));
        let gain = |line: &Marked| title.found.and(line.found).weight(self.weights) - title.found.weight(self.weights);
        let (by_decision, by_passage) = (decision.as_ref().map_or(0.0, gain), passage.map_or(0.0, |passage| gain(&passage.line)));
        let hit = passage.map(|passage| self.passage_hit(&row.link, passage));
        let summary = row.design.imported.as_ref().filter(|facts| !facts.summary.is_empty()).map(|facts| marker.mark(&facts.summary));
        let summary = summary.filter(|summary| decision.is_none() && 2.0 * gain(summary) >= by_passage);
        row.title_html = title.to_html();
        row.detail_html = match (&decision, passage, summary) {
            (Some(decision), ..) if 2.0 * by_decision >= by_passage => decision.excerpt(self.weights).to_html(),
            (.., Some(summary)) => summary.excerpt(self.weights).to_html(),
            (_, Some(passage), _) if by_passage > 0.0 || passage.kind == LineKind::Prose => self.passage_html(&mut marker, passage),
            _ => marker.mark(opening).excerpt(self.weights).to_html(),
        };
        let by_title = SearchHit { kind: HitKind::Title, snippet: row.title_html.clone(), link: row.link.clone() };
        row.design.hits.extend((title.found.words != 0 || hit.is_none()).then_some(by_title));
        match hit {
            Some(hit) if by_passage > by_decision => {
                row.link.clone_from(&hit.link);
                row.design.hits.insert(0, hit);
            }
            hit => row.design.hits.extend(hit),
        }
    }

    /// An amended design is found by its old decisions too, but shows only its leading words or a passage, and opens there.
    fn show_what_holds(&self, row: &mut SearchResult, title: &Marked, passage: Option<&Passage>) {
        let has_summary = row.design.standing.words.as_ref().is_some_and(|words| words.source == Source::Summary);
        let mut marker = Marker::new(self.query);
        let Some(today) = row.today.as_deref().map(|words| marker.mark(words)) else { return };
        let gain = |line: &Marked| title.found.and(line.found).weight(self.weights) - title.found.weight(self.weights);
        // An amendment's own words say only what changed, so an equally good sentence of the accepted text says more.
        let says_more = |passage: &&Passage| match (passage.place, passage.kind) {
            (TextPlace::Accepted, LineKind::Prose) if !has_summary => gain(&passage.line) >= gain(&today),
            _ => gain(&passage.line) > 2.0 * gain(&today),
        };
        let design = design_address(&row.team, row.design.number);
        (row.detail_html, row.link) = match passage.filter(says_more) {
            Some(passage) => (self.passage_html(&mut marker, passage), self.passage_hit(&design, passage).link),
            None => (today.excerpt(self.weights).to_html(), design),
        };
    }

    fn passage_html(&self, marker: &mut Marker<'_>, passage: &Passage) -> String {
        let (heading, line) = if let Some(next) = &passage.next {
            (Some(passage.line.to_html()), marker.mark(next))
        } else {
            let heading = passage.heading.as_ref().map(|heading| truncate_quote(&heading.text, MAX_HEADING_CHARS));
            (heading.map(|heading| marker.mark(&heading).to_html()), passage.line.clone())
        };
        let label = match passage.place {
            // Its words are not what the design's status stands for.
            TextPlace::Proposal(2..) => Some("In a proposal".to_owned()),
            TextPlace::ClosedProposal(2..) => Some("In a closed proposal".to_owned()),
            _ => None,
        };
        // The row has room for one of them, and a heading that is the match must stay.
        let heading = heading.filter(|_| label.is_none() || passage.next.is_some());
        [label, heading, Some(line.excerpt(self.weights).to_html())].into_iter().flatten().collect::<Vec<_>>().join(": ")
    }

    fn passage_hit(&self, design: &str, Passage { place, line, .. }: &Passage) -> SearchHit {
        let excerpt = line.excerpt(self.weights);
        let (kind, link) = match *place {
            TextPlace::Accepted => (HitKind::Text, format!("{design}{}", fragment(&excerpt))),
            TextPlace::Proposal(number) | TextPlace::ClosedProposal(number) => {
                (HitKind::Text, format!("{design}/proposals/{number}/read?text=live{}", fragment(&excerpt)))
            }
            // The design's page leads with its end, its decisions and its standing risks.
            TextPlace::Decision(_) | TextPlace::End => (HitKind::Decision, design.to_owned()),
            TextPlace::Refusal(number) => (HitKind::Decision, proposal_address(design, number)),
        };
        SearchHit { kind, snippet: excerpt.to_html(), link }
    }

    /// A run without spaces is missing only if all of its pairs are.
    fn missing(&self, found: Found) -> Vec<String> {
        let words = || self.query.words.iter().enumerate();
        let is_found = |typed: &Range<usize>| words().any(|(place, word)| word.typed == *typed && found.words >> place & 1 == 1);
        let mut missing: Vec<String> =
            words().filter(|(_, word)| !is_found(&word.typed)).map(|(_, word)| self.typed[word.typed.clone()].to_owned()).collect();
        missing.dedup();
        missing
    }
}

pub(super) fn design_address(team: &str, number: i32) -> String {
    format!("/teams/{team}/designs/{number}")
}

pub(super) fn remark_address(design: &str, remark: &IndexedRemark) -> String {
    match (remark.thread, remark.proposal) {
        (Some(thread), Some((number, false))) => format!("{}?thread={thread}", proposal_address(design, number)),
        (Some(thread), _) => format!("{design}#thread-{thread}"),
        (None, Some((number, _))) => format!("{design}/proposals/{number}#review-{}", remark.source),
        (None, None) => design.to_owned(),
    }
}

/// Returns the fragment from which `app/editor/src/reader/links/search-hits.ts` finds the passage.
pub(super) fn fragment(excerpt: &Excerpt<'_>) -> String {
    let mut found = Vec::new();
    for word in excerpt.marked() {
        if !found.contains(&word) {
            found.push(word);
        }
    }
    let shown = excerpt.first_line();
    let near: Vec<&str> = words::split(shown).take(NEAR_WORDS).map(|word| &shown[word]).collect();
    format!("#{}", Serializer::new(String::new()).append_pair("found", &found.join(" ")).append_pair("near", &near.join(" ")).finish())
}

pub(super) fn decision_words(line: &DecisionLine) -> Option<String> {
    line.words.as_deref().map(|words| truncate_quote(&render::strip_markup(words), 2 * MAX_LINE_CHARS))
}

/// Returns the leading words of an amended design.
pub(super) fn words_of_today(standing: &Standing) -> Option<String> {
    standing.is_amendment(standing.version).then(|| truncate_quote(&render::strip_markup(&standing.dated_words()), 2 * MAX_LINE_CHARS))
}

/// [`Standing::introduce`] for HTML.
fn introduce(standing: &Standing, html: &str) -> String {
    let (whole, mut escaped) = (standing.introduce(html), String::new());
    render::escape::content(&mut escaped, &whole[..whole.len() - html.len()]);
    escaped + html
}

/// An imported design was decided when its file says, not when it was imported.
pub(super) fn decided_at(line: &DecisionLine) -> Option<OffsetDateTime> {
    let dated = || {
        let mut parts = line.dated.as_deref()?.split('-');
        let year = parts.next()?.parse().ok()?;
        let [month, day] = [(); 2].map(|()| parts.next().and_then(|part| part.parse::<u8>().ok()).unwrap_or(1));
        // Noon is the same day in nearly every time zone.
        Some(Date::from_calendar_date(year, Month::try_from(month).ok()?, day).ok()?.with_hms(12, 0, 0).ok()?.assume_utc())
    };
    line.decided.map(|at| dated().filter(|_| line.words.is_none()).unwrap_or(at))
}
