//! The lists that do not depend on the selection: syntax errors, the worst failures, findings and availability.

use architecture::Element;
use architecture::analysis::Analysis;
use architecture::availability::{ASSUMPTIONS, Reach, describe_flow};
use architecture::edit::can_accept;
use architecture::finding::{Basis, Finding, Severity};
use architecture::overview::{describe_loss, unfilled, worst_failures};
use architecture::parse::ParseError;
use architecture::question::{FirstQuestions, Question};
use architecture::recovery::Recovery;
use model::architecture::{ArchitectureEntry, ArchitectureList, EntryStatus, FindingActions};

use super::page_state::PageState;

/// How many entries of a long list are open. A list with at most two more is shown in full.
const MAX_OPEN: usize = 5;
/// Other failures can be rehearsed from the diagram.
const MAX_FAILURES: usize = 30;

/// Builds the lists that are not empty. The `earlier` findings are those that the change does not cause.
pub fn all(state: PageState, problems: &[ParseError], analysis: &Analysis, [caused, earlier]: [&[&Finding]; 2]) -> Vec<ArchitectureList> {
    let found = |among: &[&Finding], is_listed: &dyn Fn(&Finding) -> bool| -> Vec<ArchitectureEntry> {
        among.iter().filter(|found| found.accepted.is_none() && is_listed(found)).map(|found| finding(state, found)).collect()
    };
    let is_unfilled = |finding: &Finding| matches!(finding.basis, Basis::Unfilled(_));
    let stated = |severity| {
        found(caused, &|finding| matches!(finding.basis, Basis::Stated) && finding.severity == severity && !finding.is_leading())
    };
    let every: Vec<&Finding> = analysis.findings.iter().collect();
    let with_figures = (0..analysis.flows.len()).filter(|flow| analysis.flows[*flow].has_figures);
    let mut flows: Vec<ArchitectureEntry> = with_figures.map(|flow| self::flow(state, analysis, flow)).collect();
    flows.sort_by_key(|flow| flow.sign != EntryStatus::Bad);
    let recoveries = (0..state.model.components.len()).filter_map(|component| recovery(state, component));
    let accepted = every.iter().filter(|found| found.accepted.is_some()).map(|found| finding(state, found));
    let lists = [
        list("Not understood", "These lines are skipped. The rest of the text is still analysed.", problems.iter().map(problem).collect()),
        list("What flows share", "", found(caused, &Finding::is_leading)),
        list("Errors", "Fix these, or accept them with a reason, before you build. The worst come first.", stated(Severity::Error)),
        questions(state, caused),
        list("Warnings", "Discuss these in the review.", stated(Severity::Warning)),
        list("Availability", &format!("Assumptions: {ASSUMPTIONS}"), flows),
        list("Recovery", "What it takes to get each store back from its backup.", recoveries.collect()),
        list("Notes", "", stated(Severity::Note)),
        earlier_list(found(earlier, &|finding| !is_unfilled(finding))),
        list("Accepted", "These risks were accepted with a reason.", accepted.collect()),
        showing(0, &unfilled(analysis).unwrap_or_default(), "", found(&every, &is_unfilled)),
    ];
    lists.into_iter().flatten().collect()
}

fn questions(state: PageState, findings: &[&Finding]) -> Option<ArchitectureList> {
    let (mut chosen, mut first, mut rest) = (FirstQuestions::default(), Vec::new(), Vec::new());
    for found in findings.iter().filter(|found| found.accepted.is_none()) {
        let Some(question) = found.question() else { continue };
        let entries = if chosen.admit(question.topic) { &mut first } else { &mut rest };
        entries.push(finding(state, found));
    }
    let name = if first.is_empty() { "All questions" } else { "Questions" };
    showing(first.len(), name, "What the text leaves open, most important first. Questions block nothing.", [first, rest].concat())
}

/// Lists the components and zones whose failure hurts most.
pub fn worst(state: PageState, analysis: &Analysis) -> Option<ArchitectureList> {
    let entry = |failure: Element| {
        let mut switch = state.toggle_link(failure);
        switch.words = if switch.current { "Undo" } else { "Rehearse" }.into();
        ArchitectureEntry {
            title: format!("{}{}", if matches!(failure, Element::Zone(_)) { "Zone " } else { "" }, state.model.title(failure)),
            lines: vec![format!("Without it, {}.", describe_loss(state.model, analysis, failure))],
            link: Some(switch),
            ..ArchitectureEntry::default()
        }
    };
    list("Whose failure hurts most", "", worst_failures(state.model, analysis).into_iter().take(MAX_FAILURES).map(entry).collect())
}

/// Errors stay in view, because they block the merge whoever caused them.
fn earlier_list(entries: Vec<ArchitectureEntry>) -> Option<ArchitectureList> {
    let errors = entries.iter().filter(|entry| entry.sign == EntryStatus::Bad).count();
    showing(errors.min(MAX_OPEN), "Not caused by this change", "The accepted text has these findings too.", entries)
}

fn list(name: &str, about: &str, entries: Vec<ArchitectureEntry>) -> Option<ArchitectureList> {
    showing(if entries.len() > MAX_OPEN + 2 { MAX_OPEN } else { entries.len() }, name, about, entries)
}

fn showing(open: usize, name: &str, about: &str, mut entries: Vec<ArchitectureEntry>) -> Option<ArchitectureList> {
    let rest = entries.split_off(open.min(entries.len()));
    (!entries.is_empty() || !rest.is_empty()).then(|| ArchitectureList { name: name.into(), about: about.into(), entries, rest })
}

fn problem(problem: &ParseError) -> ArchitectureEntry {
    let (word, title) = (format!("line {}", problem.place.line), problem.to_string());
    ArchitectureEntry { sign: EntryStatus::Doubtful, word, title, ..ArchitectureEntry::default() }
}

/// Describes a finding, with a link to its component.
pub fn finding(state: PageState, finding: &Finding) -> ArchitectureEntry {
    let Finding { rule, element, message, severity, fix, includes, accepted, .. } = finding;
    let sign = match (severity, accepted) {
        (Severity::Error, None) => EntryStatus::Bad,
        (Severity::Warning, None) => EntryStatus::Doubtful,
        _ => EntryStatus::Plain,
    };
    let question = finding.question().filter(|_| accepted.is_none());
    let advice = match accepted {
        Some(acceptance) => Some(format!("Accepted: {}", acceptance.reason)),
        None => question.is_none().then(|| format!("{} {fix}", rule.why)),
    };
    let component = match *element {
        Element::Component(component) => Some(component),
        Element::Dependency(dependency) => Some(state.model.dependencies[dependency].from),
        Element::System | Element::Zone(_) | Element::Flow(_) => None,
    };
    let answers = question.into_iter().flat_map(Question::answers).map(|answer| (answer.label, answer.words.into()));
    let actions = (question.is_some() || can_accept(finding)).then(|| FindingActions {
        rule: rule.id.into(),
        noun: element.noun().into(),
        element: state.model.name(*element),
        answers: answers.collect(),
        can_accept: can_accept(finding),
    });
    ArchitectureEntry {
        sign,
        word: rule.id.into(),
        title: question.map_or(rule.title.into(), |question| question.asks.clone()),
        lines: [message.clone()].into_iter().chain(advice).collect(),
        includes: includes.iter().map(|(_, message)| message.clone()).collect(),
        link: component.filter(|_| question.is_none()).map(|component| state.component_link(component)),
        actions,
    }
}

/// Describes a flow's availability, its objective and its main causes of downtime.
fn flow(state: PageState, analysis: &Analysis, flow: usize) -> ArchitectureEntry {
    let model = state.model;
    let (sign, word) = match model.objective(flow).map(|objective| analysis.flows[flow].reach(objective)) {
        None => (EntryStatus::Plain, "no objective"),
        Some(Reach::Within) => (EntryStatus::Good, "in reach"),
        Some(Reach::Unknown) => (EntryStatus::Doubtful, "unknown"),
        Some(Reach::OutOf) => (EntryStatus::Bad, "out of reach"),
    };
    let (title, lines) = (model.flows[flow].name.clone(), describe_flow(model, analysis, flow));
    ArchitectureEntry { sign, word: word.into(), title, lines, ..ArchitectureEntry::default() }
}

/// Describes the restore of a component that has a backup.
fn recovery(state: PageState, component: usize) -> Option<ArchitectureEntry> {
    let declared = &state.model.components[component];
    let recovery = Recovery::new(&declared.notes)?;
    let (sign, word) = if recovery.is_known() { (EntryStatus::Good, "tried") } else { (EntryStatus::Plain, "unknown") };
    let (title, lines) = (declared.title().to_owned(), vec![recovery.describe()]);
    Some(ArchitectureEntry { sign, word: word.into(), title, lines, ..ArchitectureEntry::default() })
}
