//! Parsing the properties at the end of a statement.

use super::names::SymbolTable;
use super::protocols::is_known_protocol;
use super::statement::{Statement, as_argument};
use super::{ParseError, Parser};
use crate::attributes::Attributes;
use crate::property::{ElementType, Property, Value, ValueType};
use crate::suggest::did_you_mean;
use crate::token::Token;

impl Parser {
    /// `{ property }`, in any order, up to the end of the statement.
    pub(super) fn attributes(&mut self, statement: &mut Statement, element_type: ElementType) -> Attributes {
        let mut notes = Attributes { span: statement.span(), ..Attributes::default() };
        while statement.peek().is_some() {
            let span = statement.next_span();
            match self.property(statement, element_type) {
                Ok((property, value)) => {
                    if notes.values.insert(property, value).is_some() {
                        self.problems.push(ParseError::new(span, format!("“{}” is set twice. The last value is used.", property.name())));
                    }
                }
                Err(problem) => {
                    self.problems.push(problem);
                    // Skips the bad word's arguments, which would only cause more errors.
                    while !self.starts_property(statement, element_type) && statement.argument().is_some() {}
                }
            }
        }
        notes.accepted = std::mem::take(&mut statement.accepted);
        notes
    }

    fn property(&mut self, statement: &mut Statement, element_type: ElementType) -> Result<(Property, Value), ParseError> {
        let span = statement.next_span();
        let word = match statement.next() {
            Some(Token::Word(word)) => word,
            Some(Token::Call | Token::Send) => {
                return Err(ParseError::new(span, "Only a flow can have several arrows. Put this dependency on its own line."));
            }
            other => {
                let part = other.map_or_default(|token| token.to_string());
                return Err(ParseError::new(span, format!("{part} is not expected here.")));
            }
        };
        let Some(property) = Property::from_name(word) else {
            if element_type == ElementType::Dependency && self.components.has(word) {
                return Err(ParseError::new(span, format!("“{word}” is a component. Name all targets first, as in a -> b, {word}")));
            }
            let instead = did_you_mean(word, properties_of(element_type).map(Property::name)).map(str::to_owned);
            return Err(ParseError {
                instead,
                ..ParseError::new(span, format!("“{word}” is not a property of {}.", element_type.as_str()))
            });
        };
        if !property.applies_to().contains(&element_type) {
            let targets: Vec<&str> = property.applies_to().iter().map(|element_type| element_type.as_str()).collect();
            return Err(ParseError::new(span, format!("“{word}” applies to {}, not to {}.", targets.join(" or "), element_type.as_str())));
        }
        let value = self.value(property, statement, element_type)?;
        value.map(|value| (property, value)).ok_or_else(|| ParseError::new(span, format!("“{word}” needs {}.", property.value_type())))
    }

    /// Parses a property's value. Returns `None` if it is missing or invalid.
    fn value(&mut self, property: Property, statement: &mut Statement, element_type: ElementType) -> Result<Option<Value>, ParseError> {
        let takes = property.value_type();
        if takes == ValueType::Nothing {
            return Ok(Some(if statement.eat(&[Token::Word("none")]) { Value::Word("none".into()) } else { Value::Yes }));
        }
        if !takes.is_list() {
            let word = if self.is_keyword_value(property, statement, 0) { statement.word().ok() } else { statement.argument() };
            return Ok(word.and_then(|(word, _)| takes.parse(word)));
        }
        let mut words: Vec<String> = Vec::new();
        while words.is_empty() || self.continues_list(takes, statement) || !self.starts_property(statement, element_type) {
            let is_name = matches!(statement.peek(), Some(Token::Word(word)) if self.names(takes).is_some_and(|names| names.has(word)))
                || self.is_keyword_value(property, statement, 0);
            let Some((word, span)) = (if is_name { statement.word().ok() } else { statement.argument() }) else { break };
            if let Some(names) = self.names(takes) {
                names.find((word, span)).map_err(|mut problem| {
                    if takes == ValueType::Components && problem.instead.is_none() {
                        problem.says.extend([" Declare it, for example: service ", word]);
                    }
                    problem
                })?;
            }
            words.push(word.to_owned());
        }
        Ok((!words.is_empty()).then_some(Value::Words(words)))
    }

    /// Returns the names that a value of this type must be among.
    pub(super) fn names(&mut self, takes: ValueType) -> Option<&mut SymbolTable> {
        match takes {
            ValueType::Zones => Some(&mut self.zones),
            ValueType::Components => Some(&mut self.components),
            ValueType::Flows => Some(&mut self.flows),
            _ => None,
        }
    }

    /// Returns whether the next word ends a list of words: it is reserved, or it is a property with a fitting value.
    fn starts_property(&mut self, statement: &Statement, element_type: ElementType) -> bool {
        let Some(Token::Word(word)) = statement.peek() else { return false };
        let Some(property) = Property::from_name(word) else { return false };
        let takes = property.value_type();
        let value = statement.peek_second().and_then(as_argument);
        let fits = value.is_some_and(|value| self.names(takes).map_or_else(|| takes.parse(value).is_some(), |names| names.has(value)));
        property.is_reserved()
            || property.applies_to().contains(&element_type)
                && (takes == ValueType::Nothing || fits || self.is_keyword_value(property, statement, 1))
    }

    /// Parses a technology or protocol: any word that does not start a property and is not a misspelling of one.
    pub(super) fn free_word(&mut self, statement: &mut Statement, element_type: ElementType) -> Option<String> {
        let Some(Token::Word(word)) = statement.peek() else { return None };
        let is_free = match Property::from_name(word) {
            None => element_type == ElementType::Dependency && is_known_protocol(word) || is_free_word(word, element_type),
            Some(flag) if flag.value_type() == ValueType::Nothing => !flag.applies_to().contains(&element_type),
            Some(property) => {
                statement.peek_second().and_then(as_argument).is_none()
                    && (property.is_reserved() || !self.is_keyword_value(property, statement, 1))
            }
        };
        if is_free { statement.argument().map(|(word, _)| word.to_owned()) } else { None }
    }
}

/// Returns the properties that apply to a type of element.
pub(super) fn properties_of(element_type: ElementType) -> impl Iterator<Item = Property> {
    Property::all().filter(move |property| property.applies_to().contains(&element_type))
}

/// Returns whether a word cannot be mistaken for a property.
pub fn is_free_word(word: &str, element_type: ElementType) -> bool {
    let reserved = properties_of(element_type).filter(|property| property.is_reserved());
    Property::from_name(word).is_none() && did_you_mean(word, reserved.map(Property::name)).is_none()
}
