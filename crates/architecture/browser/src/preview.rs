//! The editor's preview of an architecture: the diagram, the blocks and the diagnostics in them.

use architecture::Model;
use architecture::analysis::Analysis;
use architecture::attributes::Acceptance;
use architecture::block::blocks;
use architecture::diagram::{DiagramOptions, svg_with};
use architecture::edit::can_accept;
use architecture::finding::{Basis, Finding};
use architecture::occurrences::{NameOccurrence, occurrences_in};
use architecture::overview::{lead, unfilled};
use architecture::parse::{ParseError, ParsedModel, parse_model};
use architecture::question::{FirstQuestions, Question};
use architecture::span::Span;
use serde::Serialize;

use super::edit::key;
use super::utf16::Utf16Index;

/// Everything that the editor shows of an architecture.
#[derive(Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Preview {
    /// An SVG in which each component links to `#` and its name.
    picture: String,
    /// The names of the components.
    components: Vec<String>,
    /// The first sentences about failure.
    lead: Vec<String>,
    blocks: Vec<BlockRange>,
    marks: Vec<Diagnostic>,
}

/// The content of a fenced block.
#[derive(Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
struct BlockRange {
    from: usize,
    to: usize,
    /// The indentation of its least indented line.
    indent: String,
}

/// A diagnostic on a range of the text.
#[derive(Default, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
struct Diagnostic {
    from: usize,
    to: usize,
    #[cfg_attr(feature = "typescript", ts(as = "architecture::finding::Severity"))]
    severity: &'static str,
    says: String,
    /// The rule's id; `None` unless it is about one finding.
    rule: Option<&'static str>,
    /// Names the finding in a request for an edit.
    key: String,
    /// Whether a comment can accept it.
    acceptable: bool,
    /// If it is a question, the label of each answer and the words that it writes.
    answers: Vec<[String; 2]>,
    /// A suggested correction.
    instead: Option<String>,
}

impl Preview {
    /// Builds the preview of a text. The diagram highlights the component declared at the caret, `at`.
    pub fn new(markdown: &str, at: usize) -> Self {
        let ParsedModel { model, problems } = parse_model(markdown);
        let analysis = Analysis::new(&model);
        let units = Utf16Index::new(markdown);
        let caret = units.to_byte(at);
        let is_here = |place: Span| (place.from..=place.to).contains(&caret);
        let chosen = model.components.iter().position(|component| is_here(component.notes.span));
        let link = |component: usize| format!("#{}", model.components[component].name);
        let names = occurrences_in(markdown, &model);
        let marks = problems.iter().map(|problem| Diagnostic::problem(problem, &units));
        let marks = marks.chain(Diagnostic::findings(&analysis, &model, &names, &units));
        let findings = &analysis.findings.iter().collect::<Vec<_>>();
        Self {
            picture: svg_with(&model, DiagramOptions { findings, simulation: None, selected: chosen, link: Some(&link), flow: None }),
            marks: marks
                .chain(analysis.unused_acceptances.iter().map(|acceptance| Diagnostic::unused_acceptance(acceptance, &units)))
                .collect(),
            lead: lead(&model, &analysis),
            blocks: blocks(markdown).iter().map(|block| BlockRange::new(block, &units)).collect(),
            components: model.components.iter().map(|component| component.name.clone()).collect(),
        }
    }
}

impl BlockRange {
    fn new(block: &architecture::block::FencedBlock, units: &Utf16Index) -> Self {
        let from = block.start.from;
        Self { from: units.to_utf16(from), to: units.to_utf16(from + block.text.len()), indent: block.indent().to_owned() }
    }
}

impl Diagnostic {
    fn at(place: Span, units: &Utf16Index) -> Self {
        Self { from: units.to_utf16(place.from), to: units.to_utf16(place.to), ..Self::default() }
    }

    fn problem(problem: &ParseError, units: &Utf16Index) -> Self {
        Self { severity: "error", says: problem.to_string(), instead: problem.instead.clone(), ..Self::at(problem.place, units) }
    }

    fn unused_acceptance(acceptance: &Acceptance, units: &Utf16Index) -> Self {
        Self { severity: "note", says: acceptance.unused_message(), ..Self::at(acceptance.span, units) }
    }

    /// Marks every open finding that rests on the text, the first questions, and one place for all that is not filled in.
    fn findings(analysis: &Analysis, model: &Model, names: &[NameOccurrence], units: &Utf16Index) -> Vec<Self> {
        let (mut marks, mut questions, mut unfilled) = (Vec::new(), FirstQuestions::default(), unfilled(analysis));
        for finding in analysis.findings.iter().filter(|finding| finding.accepted.is_none()) {
            let mark = || Self::finding(finding, model, names, units);
            match &finding.basis {
                Basis::Stated => marks.push(mark()),
                Basis::Question(question) => marks.extend(questions.admit(question.topic).then(mark)),
                Basis::Unfilled(_) => marks.extend(unfilled.take().map(|says| Self { severity: "note", says, rule: None, ..mark() })),
            }
        }
        marks
    }

    /// Marks only the component names in the finding's line, because marking whole lines would be too noisy.
    fn finding(finding: &Finding, model: &Model, names: &[NameOccurrence], units: &Utf16Index) -> Self {
        let Finding { rule, element, message: says, severity, fix, .. } = finding;
        let place = model.notes(*element).span;
        let before = |end: usize| names.partition_point(|name| name.span.from < end);
        let span = match &names[before(place.from)..before(place.to)] {
            [] => place,
            [first, ..] => Span { to: names[before(place.to) - 1].span.to, ..first.span },
        };
        Self {
            severity: severity.as_str(),
            says: finding.question().map_or_else(|| format!("{says}\n{} {fix}", rule.why), |question| format!("{}\n{says}", question.asks)),
            rule: Some(rule.id),
            key: key(model, finding),
            acceptable: can_accept(finding),
            answers: finding.question().into_iter().flat_map(Question::answers).map(|answer| [answer.label, answer.words.into()]).collect(),
            ..Self::at(span, units)
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const TEXT: &str = "🦀\n\n```architecture\nservice web \"Shop\" # accept F404: it is small\nwebb -> db\ndatabase db backup none\nweb -> db sql\n\
                        flow \"Buy\" web -> db\n```\n";

    #[test]
    fn diagnostics_cover_the_relevant_words() {
        let shown = Preview::new(TEXT, 0);
        let units: Vec<u16> = TEXT.encode_utf16().collect();
        let said = |mark: &Diagnostic| (String::from_utf16_lossy(&units[mark.from..mark.to]), mark.rule, mark.acceptable);
        let marks: Vec<_> = shown.marks.iter().map(said).collect();
        for (words, rule, acceptable) in [("webb", None, false), ("db", Some("F104"), true), ("# accept F404: it is small", None, false)] {
            assert!(marks.contains(&(words.to_owned(), rule, acceptable)), "{words} in {marks:?}");
        }
        assert_eq!(shown.marks[0].instead.as_deref(), Some("web"));
    }

    #[test]
    fn a_queue_gives_two_questions_and_one_note() {
        let shown = Preview::new("```architecture\nqueue jobs\nflow \"Buy\" app -> shop ~> jobs ~> packer\n```", 0);
        let kinds: Vec<_> = shown.marks.iter().map(|mark| (mark.severity, mark.answers.is_empty(), mark.acceptable)).collect();
        assert_eq!(kinds.iter().filter(|kind| **kind == ("note", false, false)).count(), 2, "{kinds:?}");
        assert_eq!(shown.marks.iter().filter(|mark| mark.says.starts_with("Not filled in")).count(), 1);
        assert!(kinds.len() == 3 && shown.lead[0].contains("“Buy” stops"), "{kinds:?} {:?}", shown.lead);
    }

    #[test]
    fn the_component_at_the_caret_is_highlighted() {
        let chosen = |at: usize| Preview::new(TEXT, at).picture.contains(r##""#db" aria-current"##);
        let line = TEXT.encode_utf16().count() - "database db backup none\nweb -> db sql\nflow \"Buy\" web -> db\n```\n".len();
        assert!(chosen(line) && chosen(line + 23) && !chosen(line + 24) && !chosen(0));
    }

    #[test]
    fn a_block_is_what_is_between_its_fences() {
        let [block] = &Preview::new("🦀\n```architecture\n  service a\n```\n", 0).blocks[..] else { panic!("one block") };
        assert_eq!((block.from, block.to, block.indent.as_str()), (19, 31, "  "));
    }
}
