//! The parser. It accepts any input, reports each error with its position, and carries on with the rest.

use std::fmt;

use serde::Serialize;

use crate::attributes::Attributes;
use crate::property::{ElementType, Property};
use crate::span::Span;
use crate::suggest::did_you_mean;
use crate::token::Token;
use crate::{Component, ComponentKind, Dependency, Model, System, Zone};
use names::SymbolTable;
use statement::{Statement, statements};

mod arrows;
mod doubts;
mod implied;
mod keywords;
mod names;
mod people;
mod properties;
mod protocols;
pub(crate) mod statement;

pub(crate) use properties::is_free_word;

/// The maximum number of errors reported. Any others appear once these are fixed.
const MAX_ERRORS: usize = 100;

/// A parsed model and its parse errors.
#[derive(Debug)]
pub struct ParsedModel {
    /// Everything that could be parsed.
    pub model: Model,
    /// In text order.
    pub problems: Vec<ParseError>,
}

/// A parse error.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct ParseError {
    pub place: Span,
    /// The error message.
    pub says: String,
    /// A suggested correction.
    pub instead: Option<String>,
}

/// Parses all `architecture` blocks of a Markdown text into one model.
pub fn parse_model(markdown: &str) -> ParsedModel {
    let (mut parsed, reading) = read(markdown, Reading::Lenient);
    if reading == Reading::Corrected {
        let (literal, _) = read(markdown, Reading::Literal);
        // A guess must not spoil a valid text, as one more target could at a limit.
        if literal.problems.is_empty() && !parsed.problems.is_empty() {
            return literal;
        }
        parsed.model.uncorrected = Some(Box::new(literal.model));
    }
    parsed
}

/// Whether the parser may guess what was meant, and whether it has.
#[derive(Clone, Copy, PartialEq)]
enum Reading {
    Literal,
    Lenient,
    Corrected,
}

impl Reading {
    /// Returns whether a correction is allowed, and records that it is made.
    fn correct(&mut self) -> bool {
        if *self == Self::Lenient {
            *self = Self::Corrected;
        }
        *self == Self::Corrected
    }
}

fn read(markdown: &str, reading: Reading) -> (ParsedModel, Reading) {
    let mut parser = Parser {
        reading,
        model: Model::default(),
        zones: SymbolTable::new("zone", 50),
        components: SymbolTable::new("component", 2_000),
        dependencies: SymbolTable::new("dependency", 10_000),
        flows: SymbolTable::new("flow", 100),
        further_targets: Vec::new(),
        arrows: Vec::new(),
        doubts: Vec::new(),
        problems: Vec::new(),
    };
    let statements = statements(markdown, &mut parser.problems);
    if let Some(first) = statements.first() {
        parser.model.system.notes = Attributes { span: first.span(), is_implied: true, ..Attributes::default() };
    }
    parser.parse(statements);
    let Parser { mut model, mut problems, doubts, mut reading, .. } = parser;
    if reading != Reading::Literal && people::mark_clients(&mut model) {
        reading = Reading::Corrected;
    }
    model.doubts = doubts::find(&model, doubts);
    problems.sort_by_key(|problem| problem.place);
    problems.truncate(MAX_ERRORS);
    (ParsedModel { model, problems }, reading)
}

struct Parser {
    reading: Reading,
    model: Model,
    zones: SymbolTable,
    components: SymbolTable,
    dependencies: SymbolTable,
    flows: SymbolTable,
    /// The dependencies after a comma, which give way to a line of their own.
    further_targets: Vec<(Dependency, Span)>,
    /// The start, a target and the index of every dependency, sorted.
    arrows: Vec<(usize, usize, usize)>,
    /// Words that may be misread, each with the start of its statement.
    doubts: Vec<(usize, String)>,
    problems: Vec<ParseError>,
}

/// What a statement declares.
#[derive(Clone, Copy, PartialEq)]
enum Declaration<'a> {
    Zones,
    System,
    Component(ComponentKind, &'a str),
    Dependency,
    Flow(&'a str),
}

impl Parser {
    /// Collects all names first, so that a statement can refer to what is declared after it.
    fn parse(&mut self, statements: Vec<Statement>) {
        let mut declared = Vec::new();
        for mut statement in statements {
            match self.declare(&mut statement) {
                Ok(declaration) => declared.push((declaration, statement)),
                Err(problem) => self.problems.push(problem),
            }
        }
        for (_, statement) in declared.iter_mut().filter(|(declaration, _)| *declaration == Declaration::Zones) {
            self.zone_properties(statement);
        }
        let mut implied = self.implied_components(&mut declared);
        for (declaration, statement) in &mut declared {
            if let Declaration::Component(kind, name) = *declaration {
                self.component(kind, name, statement);
            }
        }
        self.model.components.append(&mut implied);
        for (declaration, statement) in &mut declared {
            let parsed = match declaration {
                Declaration::System => self.system(statement),
                Declaration::Dependency => self.dependency(statement),
                _ => continue,
            };
            self.problems.extend(parsed.err());
        }
        self.finish_dependencies();
        for (declaration, statement) in &mut declared {
            if let Declaration::Flow(name) = declaration {
                let parsed = self.flow(name, statement);
                self.problems.extend(parsed.err());
            }
        }
    }

    /// Consumes a statement's keyword, and the names that it declares.
    fn declare<'a>(&mut self, statement: &mut Statement<'a>) -> Result<Declaration<'a>, ParseError> {
        if statement.is_dependency() {
            return Ok(Declaration::Dependency);
        }
        let (word, span) = statement.word()?;
        match word {
            "system" => Ok(Declaration::System),
            "zone" => self.zone_names(statement).map(|()| Declaration::Zones),
            "flow" => {
                let span = statement.next_span();
                let unnamed = || ParseError::new(span, "Name the flow in quotes, for example: flow \"Pay\" web -> orders");
                let name = statement.text().ok_or_else(unnamed)?;
                self.flows.add(name, span).map(|()| Declaration::Flow(name))
            }
            _ => {
                let kind = ComponentKind::from_keyword(word).ok_or_else(|| unknown_keyword(word, span))?;
                let (name, span) = statement.word()?;
                self.components.add(name, span).map(|()| Declaration::Component(kind, name))
            }
        }
    }

    /// `system NAME { property }`. A line that only accepts findings needs no name.
    fn system(&mut self, statement: &mut Statement) -> Result<(), ParseError> {
        if statement.peek().is_none() && !statement.accepted.is_empty() {
            self.model.system.notes.accepted.append(&mut statement.accepted);
            return Ok(());
        }
        let span = statement.next_span();
        // In `system slo 99%` the name is missing, but `system data slo 99%` has one.
        let is_name = statement.peek_second().and_then(statement::as_argument).is_none();
        let name = statement.argument().or_else(|| statement.word().ok().filter(|_| is_name));
        let (name, _) = name.ok_or_else(|| ParseError::new(span, "Give the system a name, for example: system Checkout"))?;
        if !self.model.system.name.is_empty() {
            return Err(ParseError::new(span, format!("The system is already named “{}”.", self.model.system.name)));
        }
        let mut notes = self.attributes(statement, ElementType::System);
        notes.accepted.append(&mut self.model.system.notes.accepted);
        self.model.system = System { name: name.to_owned(), notes };
        Ok(())
    }

    /// `zone NAME [ "label" ] { NAME [ "label" ] }`, up to the first property.
    fn zone_names(&mut self, statement: &mut Statement) -> Result<(), ParseError> {
        let mut is_first = true;
        while statement.peek().is_some() {
            let starts_property = match (statement.peek(), statement.peek_second()) {
                (Some(Token::Word("in")), Some(_)) => true,
                (Some(Token::Word("availability")), Some(Token::Word(value))) => value.starts_with(|first: char| first.is_ascii_digit()),
                _ => false,
            };
            if starts_property && !is_first {
                break;
            }
            let (name, span) = statement.word()?;
            let label = statement.text();
            self.add_zone(name, label, span, statement)?;
            is_first = false;
        }
        Ok(())
    }

    fn add_zone(&mut self, name: &str, label: Option<&str>, span: Span, statement: &Statement) -> Result<(), ParseError> {
        self.zones.add(name, span)?;
        let notes = Attributes { span, accepted: statement.accepted.clone(), ..Attributes::default() };
        self.model.zones.push(Zone { name: name.to_owned(), label: label.map(str::to_owned), notes });
        Ok(())
    }

    /// Gives the properties of a `zone` line to each of its zones. The zone after `in` needs no line of its own.
    fn zone_properties(&mut self, statement: &mut Statement) {
        let names = statement.span().from..statement.next_span().from;
        for pair in statement.parts().windows(2).filter(|pair| pair[0].1.from >= names.end) {
            if let [(Token::Word("in"), _), (Token::Word(parent), span)] = *pair
                && !self.zones.has(parent)
            {
                let added = self.add_zone(parent, None, span, statement);
                self.problems.extend(added.err());
            }
        }
        let notes = self.attributes(statement, ElementType::Zone);
        if notes.words(Property::In).len() > 1 {
            self.problems.push(ParseError::new(notes.span, "A zone can be in only one other zone. The first is used."));
        }
        for zone in self.model.zones.iter_mut().filter(|zone| names.contains(&zone.notes.span.from)) {
            zone.notes.values = notes.values.clone();
        }
    }

    /// `KIND NAME [ "label" ] [ technology ] { property }`
    fn component(&mut self, kind: ComponentKind, name: &str, statement: &mut Statement) {
        let label = statement.text().map(str::to_owned);
        let technology = self.free_word(statement, ElementType::Component);
        let notes = self.attributes(statement, ElementType::Component);
        self.model.components.push(Component { name: name.to_owned(), kind, label, technology, notes });
    }
}

/// Returns the error for a line that starts with an unknown word.
fn unknown_keyword(word: &str, span: Span) -> ParseError {
    let known = ["system", "zone", "flow"].into_iter().chain(ComponentKind::ALL.map(ComponentKind::as_str));
    let message = format!("A line cannot start with “{word}”. Declare a component (service web) or a dependency (web -> orders).");
    ParseError { instead: did_you_mean(word, known).map(str::to_owned), ..ParseError::new(span, message) }
}

impl ParseError {
    fn new(span: Span, message: impl Into<String>) -> Self {
        Self { place: span, says: message.into(), instead: None }
    }
}

impl fmt::Display for ParseError {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(&self.says)?;
        self.instead.as_ref().map_or(Ok(()), |suggestion| write!(out, " Did you mean “{suggestion}”?"))
    }
}

#[cfg(test)]
mod tests;
