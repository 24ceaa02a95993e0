//! The terminal output of `quorum model`. Locations use the compiler format, so that editors can jump to them.

use architecture::analysis::Analysis;
use architecture::availability::{ASSUMPTIONS, describe_flow};
use architecture::compare::{ModelComparison, describe_failure_changes};
use architecture::finding::{Basis, Finding};
use architecture::overview::{lead, unfilled};
use architecture::parse::ParsedModel;
use architecture::question::FirstQuestions;
use architecture::sentence::agree;
use architecture::{Element, Model};

/// The number of findings that come with advice. The worst are first, and the rest get one line each.
const MAX_EXPLAINED: usize = 10;

/// Formats the analysis of a file. Unless `all` is set, most of what rests on silence is folded.
pub fn format_check(file: &str, ParsedModel { model, problems }: &ParsedModel, analysis: &Analysis, all: bool) -> String {
    if *model == Model::default() && problems.is_empty() {
        return format!("{file} has no architecture block.\n");
    }
    let Model { components, dependencies, flows, .. } = model;
    let mut lines = vec![format!("Components: {}, dependencies: {}, flows: {}", components.len(), dependencies.len(), flows.len())];
    lines.extend(lead(model, analysis).into_iter().map(|sentence| format!("  {sentence}")));
    lines.extend((0..flows.len()).map(|flow| format!("  {}: {}", flows[flow].name, describe_flow(model, analysis, flow).join("\n    "))));
    if analysis.flows.iter().any(|flow| flow.has_figures) {
        lines.push(format!("  Assumptions: {ASSUMPTIONS}"));
    }
    lines.extend(problems.iter().map(|problem| format!("{file}:{}:{}: {problem}", problem.place.line, problem.place.column)));
    let (mut questions, mut further, mut has_asked) = (FirstQuestions::default(), 0, false);
    let is_shown = |finding: &&Finding| match &finding.basis {
        _ if all || finding.accepted.is_some() => true,
        Basis::Stated => true,
        Basis::Question(question) => {
            let is_first = questions.admit(question.topic);
            has_asked |= is_first;
            further += usize::from(!is_first);
            is_first
        }
        Basis::Unfilled(_) => false,
    };
    let shown = analysis.findings.iter().filter(is_shown).enumerate();
    lines.extend(shown.map(|(nth, finding)| finding_lines(file, model, finding, nth < MAX_EXPLAINED)));
    let which = if has_asked { "more" } else { "open" };
    let further = (further > 0).then(|| format!("{further} {which} {}.", agree(further, "question", "questions")));
    let folded: Vec<String> = further.into_iter().chain(unfilled(analysis).filter(|_| !all)).collect();
    lines.extend((!folded.is_empty()).then(|| format!("{file}: {} Use --all to list them.", folded.join(" "))));
    lines.extend(
        analysis.unused_acceptances.iter().map(|acceptance| format!("{file}:{}: {}", acceptance.span.line, acceptance.unused_message())),
    );
    lines.join("\n") + "\n"
}

/// Returns a warning for each fence that was probably meant to be `architecture`.
pub fn misspelling_warnings(file: &str, fences: &[(usize, &str)]) -> Vec<String> {
    fences.iter().map(|(line, word)| format!("{file}:{line}: The block “{word}” is ignored. Did you mean “architecture”?")).collect()
}

fn finding_lines(file: &str, model: &Model, finding: &Finding, is_explained: bool) -> String {
    let Finding { rule, element, message, severity, fix, accepted, .. } = finding;
    let span = model.notes(*element).span;
    let advice = accepted.as_ref().map(|acceptance| format!("Accepted: {}", acceptance.reason)).or_else(|| {
        let Some(question) = finding.question() else { return is_explained.then(|| (*fix).into()) };
        let words: Vec<&str> = question.answers().iter().map(|answer| answer.words).collect();
        Some(format!("{} Add to “{}” one of: {}.", question.asks, model.name(question.about), words.join(", ")))
    });
    let advice = advice.map_or_default(|advice| format!("\n    {advice}"));
    let on = if *element == Element::System { " (whole system)" } else { "" };
    format!("{file}:{}:{}: {} {}: {message}{on}{advice}", span.line, span.column, severity.as_str(), rule.id)
}

/// Formats the differences between two architectures.
pub fn format_diff(comparison: &ModelComparison) -> String {
    if comparison.is_empty() {
        return "The architecture is the same.\n".into();
    }
    let failures = describe_failure_changes(&comparison.failures).into_iter().map(|(_, sentence)| sentence);
    comparison.lines().into_iter().chain(failures).collect::<Vec<_>>().join("\n") + "\n"
}

#[cfg(test)]
mod tests {
    use architecture::parse::parse_model;

    use super::*;

    const SHOP: &str = "```architecture\nservice web availability 99%  # accept F101: it is a small shop\nflow \"Buy\" web slo 98%\n";

    #[test]
    fn a_finding_follows_its_location() {
        let parsed = parse_model(SHOP);
        let text = format_check("shop.md", &parsed, &Analysis::new(&parsed.model), false);
        assert!(
            text.starts_with("Components: 1, dependencies: 0, flows: 1\n  If “web” fails, “Buy” stops.\n  Buy: Available 99% of the time (objective: 98%), "),
            "{text}"
        );
        assert!(
            text.contains(
                "\nshop.md:2:1: warning F101: “web” has only one replica. If it fails, “Buy” stops.\n    Accepted: it is a small shop\n"
            ),
            "{text}"
        );
        let nothing = parse_model("# A design");
        assert_eq!(format_check("a.md", &nothing, &Analysis::new(&nothing.model), false), "a.md has no architecture block.\n");
    }

    #[test]
    fn silence_is_folded_unless_all_is_asked_for() {
        let parsed = parse_model("```architecture\nflow \"Buy\" app -> shop -> stock -> orders");
        let [short, long] = [false, true].map(|all| format_check("a.md", &parsed, &Analysis::new(&parsed.model), all));
        assert_eq!([short.matches(" note F").count(), long.matches(" note F101").count()], [0, 4], "{short}{long}");
        assert!(short.contains("a.md: 4 open questions. Not filled in: timeouts, ") && !short.contains('%'), "{short}");
        assert!(long.contains("F105") && !long.contains("--all"), "{long}");
    }

    #[test]
    fn a_diff_lists_changes_and_their_effects() {
        let after = SHOP.replace("availability 99%", "availability 99% replicas 2");
        assert_eq!(
            format_diff(&ModelComparison::new(&parse_model(SHOP).model, &parse_model(&after).model)),
            "~ component web: replicas not set → 2\nno longer: F101 web: “web” has only one replica. If it fails, “Buy” stops.\n\
             availability of Buy: 99% → 99.99%\n"
        );
    }
}
