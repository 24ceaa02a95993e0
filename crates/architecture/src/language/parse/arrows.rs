//! Parsing the statements that have arrows: dependencies and flows.

use super::protocols::is_known_protocol;
use super::statement::{ANY_OF, Statement};
use super::{ParseError, Parser};
use crate::attributes::Attributes;
use crate::property::{ElementType, Property};
use crate::span::Span;
use crate::token::Token;
use crate::{Dependency, DependencyMode, Element, Flow, Hop};

const MAX_ALTERNATIVES: usize = 20;
/// The maximum number of targets on one line, and of steps in a flow.
const MAX_STEPS: usize = 50;

/// Each alternative of a dependency is an arrow.
const MAX_ARROWS: usize = 20_000;

impl Parser {
    /// `NAME arrow target { , target } [ protocol ] { property }`
    pub(super) fn dependency(&mut self, statement: &mut Statement) -> Result<(), ParseError> {
        let span = statement.next_span();
        let from = self.components.find(statement.word()?)?;
        let mode = statement.arrow().unwrap_or(DependencyMode::Call);
        let first = statement.peek();
        let mut targets = vec![self.target(statement)?];
        while !statement.repeats_target() && self.has_further_target(statement, ElementType::Dependency) {
            targets.push(self.target(statement)?);
        }
        if targets.iter().any(|to| to.contains(&from) || to.len() > MAX_ALTERNATIVES) {
            let message = format!("A component cannot depend on itself or on more than {MAX_ALTERNATIVES} alternatives.");
            return Err(ParseError::new(span, message));
        }
        if targets.len() > MAX_STEPS {
            return Err(ParseError::new(span, format!("A line has at most {MAX_STEPS} targets. Split it.")));
        }
        let follows_comma = statement.word_after_comma().is_some();
        let protocol = self.free_word(statement, ElementType::Dependency);
        if let Some(word) = protocol.as_deref().filter(|word| !is_known_protocol(word) && first != Some(Token::Word(word))) {
            if self.components.has(word) {
                self.doubts.push((span.from, format!("“{word}” is read as the protocol. If it is another target, put a comma before it.")));
            } else if follows_comma {
                let meant = self.components.find((word, span)).err().and_then(|problem| problem.instead);
                let hint = meant.map_or_default(|name| format!(" Did you mean “{name}”?"));
                self.doubts.push((span.from, format!("“{word}” is read as the protocol, because no component has that name.{hint}")));
            }
        }
        let notes = self.attributes(statement, ElementType::Dependency);
        let dependency = Dependency { from, to: targets.remove(0), mode, protocol, notes };
        for to in targets {
            if self.further_targets.len() == self.dependencies.limit {
                return Err(self.dependencies.too_many(span));
            }
            self.further_targets.push((Dependency { to, ..dependency.clone() }, span));
        }
        self.add_dependency(dependency, span, false)
    }

    /// `NAME | any of ( NAME { NAME } )`
    fn target(&mut self, statement: &mut Statement) -> Result<Vec<usize>, ParseError> {
        if !statement.eat(&ANY_OF) {
            return Ok(vec![self.components.find(statement.word()?)?]);
        }
        let mut to = Vec::new();
        while to.is_empty() || !statement.eat(&[Token::Close]) {
            to.push(self.components.find(statement.word()?)?);
        }
        to.sort_unstable();
        to.dedup();
        Ok(to)
    }

    fn has_further_target(&mut self, statement: &Statement, element_type: ElementType) -> bool {
        let is_component = |word: &str| self.components.has(word);
        statement.has_further_target(element_type, &is_component)
            || element_type == ElementType::Dependency && statement.has_keyword_target(&is_component) && self.reading.correct()
    }

    fn add_dependency(&mut self, dependency: Dependency, span: Span, gives_way: bool) -> Result<(), ParseError> {
        if self.arrows.len() + dependency.to.len() > MAX_ARROWS {
            return Err(ParseError::new(span, format!("Too many arrows: the limit is {MAX_ARROWS}. Split the model.")));
        }
        let number = self.model.dependencies.len();
        self.model.dependencies.push(dependency);
        let name = self.model.name(Element::Dependency(number));
        let is_repeated = self.dependencies.has(&name);
        if let Err(problem) = self.dependencies.add(&name, span) {
            self.model.dependencies.pop();
            return if gives_way && is_repeated { Ok(()) } else { Err(problem) };
        }
        let Dependency { from, to, .. } = &self.model.dependencies[number];
        self.arrows.extend(to.iter().map(|to| (*from, *to, number)));
        Ok(())
    }

    /// Adds the targets after commas, and indexes all arrows for the flows.
    pub(super) fn finish_dependencies(&mut self) {
        for (dependency, span) in std::mem::take(&mut self.further_targets) {
            let added = self.add_dependency(dependency, span, true);
            self.problems.extend(added.err());
        }
        self.arrows.sort_unstable();
    }

    /// `flow "name" NAME { arrow target | , target } { property }`
    pub(super) fn flow(&mut self, name: &str, statement: &mut Statement) -> Result<(), ParseError> {
        let mut steps = vec![self.components.find(statement.word()?)?];
        let mut hops: Vec<Hop> = Vec::new();
        // The step that the next arrow starts at, with the hop that leads there; and the same for the last arrow, with its mode.
        let mut here = (steps[0], None);
        let mut last_arrow = None;
        loop {
            if let Some(mode) = statement.arrow() {
                last_arrow = Some((here, mode));
            } else if last_arrow.is_none() || !self.has_further_target(statement, ElementType::Flow) {
                break;
            } else if let Some(branch) = self.branch(statement, steps[0], &hops) {
                here = branch;
                continue;
            }
            let Some(((from, previous), mode)) = last_arrow else { break };
            let span = statement.next_span();
            let targets = self.step(statement)?;
            let to = targets[0];
            if steps.len() == MAX_STEPS {
                return Err(ParseError::new(span, format!("A flow has at most {MAX_STEPS} steps. Split it.")));
            }
            steps.push(to);
            here = (to, previous);
            let dependency = self
                .arrow_between(from, &targets, mode, name)
                .map_or_else(|| self.imply_arrow((from, &targets), mode, span, statement), Ok);
            let Ok(dependency) = dependency.map_err(|problem| self.problems.push(problem)) else { continue };
            let (from_name, declared) = (&self.model.components[from].name, self.model.dependencies[dependency].mode);
            if declared != mode {
                let word = &self.model.components[to].name;
                let message = format!("This flow's arrow from “{from_name}” to “{word}” is read as {}, as declared.", declared.arrow());
                self.doubts.push((statement.span().from, message));
            }
            here = (to, Some(hops.len()));
            hops.push(Hop { previous, dependency, to });
        }
        let notes = self.attributes(statement, ElementType::Flow);
        self.model.flows.push(Flow { name: name.to_owned(), steps, hops, system: 0, notes });
        Ok(())
    }

    /// Consumes a flow's next step: one component, or the alternatives that end a branch.
    fn step(&mut self, statement: &mut Statement) -> Result<Vec<usize>, ParseError> {
        let span = statement.next_span();
        let has_alternatives = (0..ANY_OF.len()).all(|ahead| statement.peek_at(ahead) == Some(ANY_OF[ahead]));
        if !has_alternatives || !self.reading.correct() {
            return Ok(vec![self.components.find(statement.word()?)?]);
        }
        let targets = self.target(statement)?;
        if targets.len() > MAX_ALTERNATIVES {
            return Err(ParseError::new(span, format!("A step has at most {MAX_ALTERNATIVES} alternatives.")));
        }
        if statement.arrow().is_some() {
            return Err(ParseError::new(span, "A branch ends at “any of”. Put what each alternative calls on a line of its own."));
        }
        Ok(targets)
    }

    /// Adds the dependency for a flow's arrow that no line declares.
    fn imply_arrow(
        &mut self,
        (from, targets): (usize, &[usize]),
        mode: DependencyMode,
        span: Span,
        flow: &Statement,
    ) -> Result<usize, ParseError> {
        let to = targets[0];
        if targets.contains(&from) {
            return Err(ParseError::new(span, "A component cannot depend on itself."));
        }
        if self.arrow_between(to, &[from], mode, "").is_some() && mode == DependencyMode::Call {
            let (from, to) = (&self.model.components[from].name, &self.model.components[to].name);
            let message = format!("“{to}” has an arrow to “{from}”, and this flow adds one back. An answer needs no arrow.");
            self.doubts.push((flow.span().from, message));
        }
        let notes = Attributes { span, accepted: flow.shared_acceptances(), is_implied: true, ..Attributes::default() };
        self.add_dependency(Dependency { from, to: targets.to_vec(), mode, protocol: None, notes }, span, false)?;
        for last in self.arrows.len() - targets.len()..self.arrows.len() {
            let place = self.arrows[..last].partition_point(|arrow| *arrow < self.arrows[last]);
            self.arrows[place..=last].rotate_right(1);
        }
        Ok(self.model.dependencies.len() - 1)
    }

    /// Consumes an earlier step at which a new branch starts, and returns it with the hop that leads there.
    fn branch(&self, statement: &mut Statement, first: usize, hops: &[Hop]) -> Option<(usize, Option<usize>)> {
        let word = statement.word_after_comma().filter(|_| matches!(statement.peek_second(), Some(Token::Call | Token::Send)))?;
        let mut earlier = [(first, None)].into_iter().chain(hops.iter().enumerate().map(|(number, hop)| (hop.to, Some(number))));
        let found = earlier.find(|(step, _)| self.model.components[*step].name == word)?;
        statement.next();
        Some(found)
    }

    /// Returns the dependency that a flow's arrow means: preferably one for this flow, of the same mode and without alternatives.
    fn arrow_between(&self, from: usize, targets: &[usize], mode: DependencyMode, flow: &str) -> Option<usize> {
        let to = targets[0];
        // Alternatives that only one flow names do not hold for another.
        let fits = |dependency: &Dependency| dependency.to == targets || targets.len() == 1 && !dependency.notes.is_implied;
        let start = self.arrows.partition_point(|arrow| *arrow < (from, to, 0));
        let between = self.arrows[start..].iter().take_while(|arrow| (arrow.0, arrow.1) == (from, to)).map(|arrow| arrow.2);
        between.filter(|number| fits(&self.model.dependencies[*number])).min_by_key(|number| {
            let dependency = &self.model.dependencies[*number];
            let flows = dependency.notes.words(Property::For);
            let is_for_others = !flows.is_empty() && !flows.iter().any(|name| name == flow);
            (is_for_others, dependency.mode != mode, flows.is_empty(), dependency.to.len())
        })
    }
}
