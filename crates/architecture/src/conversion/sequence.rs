//! Converts a Mermaid sequence diagram into an `architecture` block that fits the text around it.

use std::fmt::{self, Write as _};

use crate::block::blocks_in_language;
use crate::parse::parse_model;
use crate::{Flow, Model};
use arrows::Arrow;
use names::NamedParticipant;

mod arrows;
mod choice;
mod fold;
mod names;
mod stories;
mod syntax;

pub use choice::{Candidate, Choice};

/// What a sequence diagram says about an architecture.
#[derive(Debug, PartialEq, Eq)]
pub struct Conversion {
    /// The block with its fences and no final line break; `None` if the text has this flow already.
    pub block: Option<String>,
    /// The name of the flow, in the block or in the text.
    pub flow: String,
    /// What the block does not say, one phrase each.
    pub left_out: Vec<String>,
    /// The diagram's own title, which may be empty.
    pub title: String,
    pub candidates: Vec<Candidate>,
}

/// Why a diagram gives no block.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Refusal {
    NotASequence,
    TooLong,
    NoMessages,
    NothingSeparate,
    DoesNotFit,
}

/// Returns the byte offset of the end of the first closed Mermaid block with this source. Indentation is ignored, because a list adds its own.
pub fn diagram_end(markdown: &str, diagram: &str) -> Option<usize> {
    let wanted: Vec<&str> = diagram.trim().lines().map(str::trim).collect();
    let is_same = |text: &str| text.trim().lines().map(str::trim).eq(wanted.iter().copied());
    let blocks = blocks_in_language(markdown, |language| language.eq_ignore_ascii_case("mermaid"));
    let block = blocks.into_iter().find(|block| is_same(block.text))?;
    let start = block.start.from + block.text.len();
    let fence = markdown[start..].lines().next()?;
    Some(start + fence.len())
}

/// Converts a diagram for the text `markdown`. No name and no word on an arrow decides what a participant is.
pub fn convert(diagram: &str, choice: Choice, markdown: &str) -> Result<Conversion, Refusal> {
    if diagram.chars().count() > mermaid::MAX_CHARS {
        return Err(Refusal::TooLong);
    }
    let mut diagram = syntax::read(diagram).ok_or(Refusal::NotASequence)?;
    if diagram.messages.iter().all(|message| message.from == message.to) {
        return Err(Refusal::NoMessages);
    }
    let before = parse_model(markdown);
    let known = choice::known_kinds(&diagram, &before.model);
    let (title, candidates) = (names::label(&diagram.title), choice::candidates(&diagram, &known));
    let mut kinds = choice.kinds(&diagram, &known);
    fold::fold(&mut diagram.messages, &mut kinds);
    let (mut arrows, left_out) = arrows::select(&diagram, &kinds);
    if arrows.is_empty() {
        return Err(Refusal::NothingSeparate);
    }
    let parts = names::name_parts(&diagram.participants, &kinds, &arrows, &before.model);
    for arrow in &mut arrows {
        keep_declared_mode(arrow, &parts, &before.model);
    }
    if let Some(flow) = find_flow(&before.model, &arrows, &parts) {
        return Ok(Conversion { block: None, flow: flow.name.clone(), left_out, title, candidates });
    }
    let wanted = [choice.flow, &title].map(names::label).into_iter().find(|name| !name.is_empty());
    let flow = names::unused(wanted.as_deref().unwrap_or("Flow"), " ", &|name| before.model.flows.iter().any(|other| other.name == name));
    let block = format!("```architecture\n{}flow \"{flow}\" {}\n```", names::declarations(&parts, &before.model), steps(&arrows, &parts));
    // Only a model's limits can still be in the way. The block comes first, because the text may end inside a fence.
    let problems = parse_model(&format!("{block}\n{markdown}")).problems;
    if problems.len() > before.problems.len() || problems.first().is_some_and(|problem| problem.place.from < block.len()) {
        return Err(Refusal::DoesNotFit);
    }
    Ok(Conversion { block: Some(block), flow, left_out, title, candidates })
}

/// What the text declares about an arrow counts more than the shape of its head in a diagram.
fn keep_declared_mode(arrow: &mut Arrow, parts: &[NamedParticipant], model: &Model) {
    let Some((from, to)) = parts[arrow.from].existing.zip(parts[arrow.to].existing) else { return };
    let mut declared = model.dependencies.iter().filter(|one| one.from == from && one.to.contains(&to)).map(|one| one.mode);
    if !declared.clone().any(|mode| mode == arrow.mode) {
        arrow.mode = declared.next().unwrap_or(arrow.mode);
    }
}

/// Returns the model's flow that walks exactly these arrows.
fn find_flow<'a>(model: &'a Model, arrows: &[Arrow], parts: &[NamedParticipant]) -> Option<&'a Flow> {
    let wanted: Vec<_> = arrows.iter().map(|arrow| (parts[arrow.from].existing, parts[arrow.to].existing)).collect();
    model.flows.iter().find(|flow| {
        let walked: Vec<_> = flow.hops.iter().map(|hop| (Some(model.dependencies[hop.dependency].from), Some(hop.to))).collect();
        wanted.iter().all(|arrow| walked.contains(arrow)) && walked.iter().all(|arrow| wanted.contains(arrow))
    })
}

/// Writes a flow's arrows, such as `a -> b -> c, d, a ~> e`.
fn steps(flow: &[Arrow], parts: &[NamedParticipant]) -> String {
    let mut line = parts[flow[0].from].name.clone();
    for (index, arrow) in flow.iter().enumerate() {
        let (from, to, earlier) = (&parts[arrow.from].name, &parts[arrow.to].name, &flow[..index]);
        // After a comma, an earlier step would be read as the start of a branch.
        let is_new = earlier.iter().all(|other| other.from != arrow.to && other.to != arrow.to);
        let _ = match earlier.last() {
            Some(last) if (last.from, last.mode) == (arrow.from, arrow.mode) && is_new => write!(line, ", {to}"),
            Some(last) if last.to != arrow.from => write!(line, ", {from} {} {to}", arrow.mode.arrow()),
            _ => write!(line, " {} {to}", arrow.mode.arrow()),
        };
    }
    line
}

impl fmt::Display for Refusal {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(match self {
            Self::NotASequence => "Only a Mermaid sequence diagram can start a model.",
            Self::TooLong => "This diagram is too long for a model: the limit is 50,000 characters.",
            Self::NoMessages => "This diagram has no message from one participant to another, so it shows no flow.",
            Self::NothingSeparate => "A flow needs a message between two separate participants. Tick one that another calls.",
            Self::DoesNotFit => "This flow does not fit into the text's architecture. Fix its errors or split it, then try again.",
        })
    }
}

#[cfg(test)]
mod tests;
