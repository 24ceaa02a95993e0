//! Converts a Mermaid sequence diagram into an `architecture` block that fits the text around it.

use std::fmt::{self, Write as _};

use super::Model;
use super::block::blocks_in_language;
use super::parse::parse_model;
use arrows::Arrow;
use names::Part;

mod arrows;
mod names;
mod syntax;

/// Mermaid's own default limit (`maxTextSize`), in characters.
const MAX_DIAGRAM: usize = 50_000;

/// What a sequence diagram says about an architecture.
#[derive(Debug, PartialEq, Eq)]
pub struct Conversion {
    /// The block with its fences and no final line break; `None` if the text has these flows already.
    pub block: Option<String>,
    /// What the block does not say, one phrase each.
    pub left_out: Vec<String>,
}

/// Why a diagram gives no block.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Refusal {
    NotASequence,
    TooLong,
    NoMessages,
    DoesNotFit,
}

/// Where a diagram is in a text.
pub struct DiagramPlace<'a> {
    /// The byte offset of the end of its closing fence's line.
    pub end: usize,
    indent: &'a str,
}

/// Finds the first closed Mermaid block with this source. Indentation is ignored, because a list adds its own.
pub fn find_diagram<'a>(markdown: &'a str, diagram: &str) -> Option<DiagramPlace<'a>> {
    let is_same = |text: &str| text.trim().lines().map(str::trim).eq(diagram.trim().lines().map(str::trim));
    let blocks = blocks_in_language(markdown, |language| language.eq_ignore_ascii_case("mermaid"));
    let block = blocks.into_iter().find(|block| is_same(block.text))?;
    let start = block.start.from + block.text.len();
    let fence = markdown[start..].lines().next()?;
    Some(DiagramPlace { end: start + fence.len(), indent: &fence[..fence.len() - fence.trim_start().len()] })
}

impl DiagramPlace<'_> {
    /// Returns the text to insert at `end`, so that a block follows the diagram.
    pub fn insertion(&self, block: &str) -> String {
        block.lines().fold("\n".to_owned(), |text, line| text + "\n" + self.indent + line)
    }
}

/// Converts a diagram for the text `markdown`. Its flow is named after its title, or else after `heading`.
pub fn convert(diagram: &str, heading: &str, markdown: &str) -> Result<Conversion, Refusal> {
    if diagram.chars().count() > MAX_DIAGRAM {
        return Err(Refusal::TooLong);
    }
    let diagram = syntax::read(diagram).ok_or(Refusal::NotASequence)?;
    let before = parse_model(markdown);
    let (mut arrows, left_out) = arrows::select(&diagram);
    if arrows.is_empty() {
        return Err(Refusal::NoMessages);
    }
    let parts = names::name_parts(&diagram.participants, &arrows, &before.model);
    for arrow in &mut arrows {
        keep_declared_mode(arrow, &parts, &before.model);
    }
    let mut flows = arrows::into_flows(arrows);
    let title = [diagram.title.as_str(), heading].map(names::label).into_iter().find(|title| !title.is_empty());
    let title = title.unwrap_or_else(|| "Flow".into());
    let first_start = flows[0][0].from;
    flows.retain(|flow| !has_flow(&before.model, flow, &parts));
    if flows.is_empty() {
        return Ok(Conversion { block: None, left_out });
    }
    let mut taken: Vec<String> = before.model.flows.iter().map(|flow| flow.name.clone()).collect();
    let mut flow_lines = String::new();
    for flow in &flows {
        let start = flow[0].from;
        let wanted = if start == first_start { title.clone() } else { format!("{title}, from {}", parts[start].title()) };
        let name = names::unused(&wanted, " ", &|name| taken.iter().any(|other| other == name));
        let _ = writeln!(flow_lines, "flow \"{name}\" {}", steps(flow, &parts));
        taken.push(name);
    }
    let block = format!("```architecture\n{}{flow_lines}```", names::declarations(&parts, &before.model));
    // Only a model's limits can still be in the way. The block comes first, because the text may end inside a fence.
    let problems = parse_model(&format!("{block}\n{markdown}")).problems;
    if problems.len() > before.problems.len() || problems.first().is_some_and(|problem| problem.place.from < block.len()) {
        return Err(Refusal::DoesNotFit);
    }
    Ok(Conversion { block: Some(block), left_out })
}

/// What the text declares about an arrow counts more than the shape of its head in a diagram.
fn keep_declared_mode(arrow: &mut Arrow, parts: &[Part], model: &Model) {
    let Some((from, to)) = parts[arrow.from].existing.zip(parts[arrow.to].existing) else { return };
    let mut declared = model.dependencies.iter().filter(|one| one.from == from && one.to.contains(&to)).map(|one| one.mode);
    if !declared.clone().any(|mode| mode == arrow.mode) {
        arrow.mode = declared.next().unwrap_or(arrow.mode);
    }
}

/// Returns whether one of the model's flows walks exactly these arrows.
fn has_flow(model: &Model, arrows: &[Arrow], parts: &[Part]) -> bool {
    let wanted: Vec<_> = arrows.iter().map(|arrow| (parts[arrow.from].existing, parts[arrow.to].existing)).collect();
    model.flows.iter().any(|flow| {
        let walked: Vec<_> = flow.hops.iter().map(|hop| (Some(model.dependencies[hop.dependency].from), Some(hop.to))).collect();
        wanted.iter().all(|arrow| walked.contains(arrow)) && walked.iter().all(|arrow| wanted.contains(arrow))
    })
}

/// Writes a flow's arrows, such as `a -> b -> c, d, a ~> e`.
fn steps(flow: &[Arrow], parts: &[Part]) -> String {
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
            Self::NotASequence => "Only a Mermaid sequence diagram can be analysed.",
            Self::TooLong => "This diagram is too long to analyse: the limit is 50,000 characters.",
            Self::NoMessages => "This diagram has no message from one participant to another, so there is nothing to analyse.",
            Self::DoesNotFit => "This flow does not fit into the text's architecture. Fix its errors or split it, then try again.",
        })
    }
}

#[cfg(test)]
mod tests;
