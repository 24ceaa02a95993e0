//! The edits that answer a question or accept a finding. Each changes as little as it can, so it disturbs nobody who types nearby.

use crate::block::blocks;
use crate::finding::{Basis, Finding};
use crate::span::Span;
use crate::suggest::is_slip;
use crate::{Component, Element, Model};

mod split;

/// A replacement in a text, with offsets in bytes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Edit {
    pub from: usize,
    pub to: usize,
    pub insert: String,
}

/// Returns the edit that writes an answer's words, or `None` if they are no answer to this finding.
pub fn answer(markdown: &str, model: &Model, finding: &Finding, words: &str) -> Option<Edit> {
    let question = finding.question().filter(|question| question.answers().iter().any(|answer| answer.words == words))?;
    let (element, notes) = (question.about, model.notes(question.about));
    if notes.is_implied {
        return declare(markdown, model, element, &format!(" {words}"));
    }
    if let Element::Dependency(arrow) = element
        && let Some(edit) = split::split_off(markdown, model, &model.dependencies[arrow], words)
    {
        return Some(edit);
    }
    Some(Edit { from: notes.span.to, to: notes.span.to, insert: format!(" {words}") })
}

/// Returns whether a finding is open and rests on what the text says. Silence is answered, not accepted.
pub fn can_accept(finding: &Finding) -> bool {
    finding.accepted.is_none() && matches!(finding.basis, Basis::Stated)
}

/// Returns the edit that writes an `# accept` comment, or `None` if the reason is empty or the finding cannot be accepted.
pub fn accept(markdown: &str, model: &Model, finding: &Finding, reason: &str) -> Option<Edit> {
    let reason = reason.split_whitespace().collect::<Vec<_>>().join(" ");
    if reason.is_empty() || !can_accept(finding) {
        return None;
    }
    let (comment, notes) = (format!("# accept {}: {reason}", finding.rule.id), model.notes(finding.element));
    if notes.is_implied {
        return declare(markdown, model, finding.element, &format!("  {comment}"));
    }
    let indent = indent_at(markdown, notes.span.from)?;
    let start = markdown[..notes.span.from].rfind('\n').map_or(0, |end| end + 1);
    Some(Edit { from: start, to: start, insert: format!("{indent}{comment}\n") })
}

fn indent_at(markdown: &str, offset: usize) -> Option<&str> {
    let line = markdown.get(..offset)?.rsplit('\n').next()?;
    Some(&line[..line.len() - line.trim_start().len()])
}

/// Gives an implied element a line of its own, which ends with `rest`.
fn declare(markdown: &str, model: &Model, element: Element, rest: &str) -> Option<Edit> {
    let lines = match element {
        Element::Component(component) => {
            let mut lines: Vec<String> =
                with_lookalikes(model, component).iter().map(|one| format!("{} {}", one.kind.as_str(), one.name)).collect();
            lines[0].push_str(rest);
            lines
        }
        Element::System => vec![format!("system{rest}")],
        _ => vec![model.name(element) + rest],
    };
    append(markdown, model.notes(element).span, &lines)
}

/// Returns a component, and the implied ones that would be taken for slips once it is declared.
fn with_lookalikes(model: &Model, component: usize) -> Vec<&Component> {
    let (mut found, mut next) = (vec![&model.components[component]], 0);
    while let Some(&one) = found.get(next) {
        for other in model.components.iter().filter(|other| other.notes.is_implied) {
            if is_slip(&other.name, [one.name.as_str()]) && found.iter().all(|known| known.name != other.name) {
                found.push(other);
            }
        }
        next += 1;
    }
    found
}

/// Appends lines to the block around a span.
fn append(markdown: &str, span: Span, lines: &[String]) -> Option<Edit> {
    let block = blocks(markdown).into_iter().rfind(|block| block.start.from <= span.from)?;
    let (end, indent) = (block.start.from + block.text.len(), block.indent());
    // An unclosed block may end in the middle of a line.
    let mut insert = String::from(if block.text.ends_with('\n') { "" } else { "\n" });
    for line in lines {
        insert.extend([indent, line, "\n"]);
    }
    Some(Edit { from: end, to: end, insert })
}

#[cfg(test)]
mod tests;
