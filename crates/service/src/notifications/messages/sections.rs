//! What each person said: their verdict, their summary or note, and their first points. Pure.

use db::quotes::{Remark, Statement};
use model::account::Person;
use model::review::Verdict;
use model::sentence::{list_names, truncate_quote};
use model::thread::{Kind, Outcome};
use render::rich_text::{self, Line, Mark, Span, Tone};

use super::compose::News;
use crate::Links;
use crate::notifications::inbox::entry_link;
use crate::notifications::links::proposal_address;

/// A message says enough to decide when to open the page, which has the rest.
const MAX_PEOPLE: usize = 6;
const MAX_STATEMENTS: usize = 3;
const MAX_POINTS: usize = 2;
const MAX_COMMENTS: usize = 5;
const MAX_STATEMENT_CHARS: usize = 2_100;
const MAX_COMMENT_CHARS: usize = 800;
const MAX_PASSAGE_CHARS: usize = 200;

/// Renders the start of a summary, a note or a reason.
pub(crate) fn quote(markdown: &str, links: &Links) -> Vec<Line> {
    rich_text::from_markdown(markdown, MAX_STATEMENT_CHARS, &|href| links.resolve(href))
}

impl News {
    pub(super) fn sections(&self, links: &Links) -> Vec<Vec<Line>> {
        let mut people: Vec<&Person> = Vec::new();
        for person in self.statements.iter().map(|said| &said.by).chain(self.remarks.iter().map(|remark| &remark.by)) {
            if !people.contains(&person) {
                people.push(person);
            }
        }
        let first = &self.rows[0];
        let page = proposal_address(&links.design(&first.slug, first.design, None), first.proposal);
        let others = people.split_off(people.len().min(MAX_PEOPLE));
        let mut sections: Vec<Vec<Line>> = people.into_iter().map(|person| self.section(person, &page, links)).collect();
        if !others.is_empty() {
            sections.push(vec![more(&format!("More from {}", list_names(others)), &page)]);
        }
        sections
    }

    fn section(&self, person: &Person, page: &str, links: &Links) -> Vec<Line> {
        let mut statements: Vec<&Statement> = self.statements.iter().filter(|said| said.by == *person).collect();
        let is_uncounted = self.facts.as_ref().is_some_and(|facts| facts.is_uncounted(person));
        let tag = statements.iter().find_map(|said| verdict_tag(said.verdict?, is_uncounted));
        let mut body = vec![Line::new(vec![Span::marked(&list_names([person]), Mark::Bold)])];
        body[0].spans.extend(tag.into_iter().flat_map(|tag| [Span::plain(" "), tag]));
        statements.dedup_by(|a, b| a.words == b.words);
        body.extend(statements.iter().take(MAX_STATEMENTS).flat_map(|said| statement_lines(said, links)));
        let mut rest = 0;
        for (is_point, limit) in [(true, MAX_POINTS), (false, MAX_COMMENTS)] {
            let mut remarks = self.remarks.iter().filter(|remark| remark.by == *person && remark.is_point == is_point);
            for remark in remarks.by_ref().take(limit) {
                let entry = self.rows.iter().find(|row| row.thread == Some(remark.thread));
                let link = entry.map_or_else(|| format!("{page}/read?thread={}", remark.thread), |row| links.page(&entry_link(row)));
                let label = if is_point && self.subject.is_author { "Answer" } else { "Reply" };
                body.extend(remark_lines(remark, Span::link(label, &link), links));
            }
            rest += remarks.count();
        }
        if rest > 0 {
            body.push(more(&format!("{rest} more comment{} from {}", if rest == 1 { "" } else { "s" }, person.name), page));
        }
        body
    }
}

/// A merge's summary gets a label, so that it cannot pass for the words of its writer's approval.
fn statement_lines(said: &Statement, links: &Links) -> Vec<Line> {
    let label = said.is_summary.then(|| Line::new(vec![Span::plain("Summary of the decision:")]));
    label.into_iter().chain(quote(&said.words, links)).collect()
}

fn more(words: &str, page: &str) -> Line {
    Line::new(vec![Span::link(words, &format!("{page}/review"))])
}

/// Returns the passage, and under it the words between their label and their link.
fn remark_lines(remark: &Remark, action: Span, links: &Links) -> Vec<Line> {
    let mut body = rich_text::from_markdown(&remark.words, MAX_COMMENT_CHARS, &|href| links.resolve(href));
    body.extend(describe_edits(&remark.edits).map(|words| Line::new(vec![Span::plain(&words)])));
    if let Some(tag) = remark_tag(remark) {
        match body.first_mut().filter(|line| line.is_prose()) {
            Some(line) => line.spans = [vec![tag, Span::plain(" ")], std::mem::take(&mut line.spans)].concat(),
            None => body.insert(0, Line::new(vec![tag])),
        }
    }
    match body.last_mut().filter(|line| line.is_prose()) {
        Some(line) => line.spans.extend([Span::plain(" "), action]),
        None => body.push(Line { is_tight: true, ..Line::new(vec![action]) }),
    }
    let passage = truncate_quote(&render::strip_markup(&remark.passage), MAX_PASSAGE_CHARS);
    if !passage.is_empty() && remark.edits.is_empty() {
        body[0].is_tight = !body[0].is_quoted;
        body.insert(0, Line { is_quoted: true, ..Line::new(vec![Span::plain(&passage)]) });
    }
    body
}

fn describe_edits(edits: &[String]) -> Option<String> {
    let [old, new, rest @ ..] = edits else { return None };
    let [old, new] = [old, new].map(|text| truncate_quote(text, MAX_PASSAGE_CHARS));
    let first = match (old.as_str(), new.as_str()) {
        ("", "") => "Change the spacing".into(),
        ("", _) => format!("Add “{new}”"),
        (_, "") => format!("Remove “{old}”"),
        _ => format!("Replace “{old}” with “{new}”"),
    };
    Some(if rest.is_empty() { format!("{first}.") } else { format!("{first}, and more.") })
}

/// The headline says why an approval does not count.
fn verdict_tag(verdict: Verdict, is_uncounted: bool) -> Option<Span> {
    match verdict {
        Verdict::Approve if is_uncounted => None,
        Verdict::Approve => Some(Span::marked("Approves", Mark::Tag(Tone::Good))),
        Verdict::RequestChanges => Some(Span::marked("Requests changes", Mark::Tag(Tone::Bad))),
        Verdict::Comment => None,
    }
}

fn remark_tag(remark: &Remark) -> Option<Span> {
    let (label, tone) = match (remark.outcome, remark.kind) {
        (Some(Outcome::Done), _) => (Outcome::Done.label(), Tone::Good),
        (Some(Outcome::NotYet), Kind::Blocking) => (Outcome::NotYet.label(), Tone::Bad),
        (Some(outcome), _) => (outcome.label(), Tone::Neutral),
        (None, Kind::Blocking) => ("Blocking", Tone::Bad),
        (None, Kind::Nit) => ("Nit", Tone::Neutral),
        (None, _) if !remark.edits.is_empty() => ("Suggestion", Tone::Neutral),
        (None, _) => return None,
    };
    Some(Span::marked(label, Mark::Tag(tone)))
}
