//! Telling a name that is spelt like a property from that property: `from auth`, but `from orders auth oidc`.

use super::Parser;
use super::statement::{Statement, as_argument};
use crate::property::{ElementType, Property, ValueType};
use crate::token::Token;

impl Parser {
    /// Returns whether the word `ahead` tokens on is reserved for a property, but here is the first value of `of`.
    pub(super) fn is_keyword_value(&mut self, of: Property, statement: &Statement, ahead: usize) -> bool {
        let Some(word) = keyword(statement, ahead) else { return false };
        let is_name = if self.names(of.value_type()).is_some() {
            !has_value(statement, ahead) || self.are_names(of.value_type(), statement, ahead)
        } else {
            let can_be_name = of == Property::See || of.value_type() == ValueType::Word && self.components.has(word);
            can_be_name && !has_value(statement, ahead)
        };
        is_name && self.reading.correct()
    }

    /// Returns whether the next word is reserved for a property, but here is one more name in a list.
    pub(super) fn continues_list(&mut self, takes: ValueType, statement: &Statement) -> bool {
        let Some(word) = keyword(statement, 0).filter(|word| self.names(takes).is_some_and(|names| names.has(word))) else { return false };
        let are_names = self.are_names(takes, statement, 0);
        if !has_value(statement, 0) || are_names && statement.has_comma_before(1) {
            return self.reading.correct();
        }
        if are_names {
            self.doubts.push((statement.span().from, format!("“{word}” is read as a property. If it is a name, put a comma after it.")));
        }
        false
    }

    /// Returns whether a word and the one after it are both names that a list of this type can have.
    fn are_names(&mut self, takes: ValueType, statement: &Statement, ahead: usize) -> bool {
        let Some(names) = self.names(takes) else { return false };
        (ahead..ahead + 2).all(|at| matches!(statement.peek_at(at), Some(Token::Word(word)) if names.has(word)))
    }
}

/// Returns a word that is reserved for a property with a value. A flag is complete by itself, so it is always the flag.
pub(super) fn keyword<'a>(statement: &Statement<'a>, ahead: usize) -> Option<&'a str> {
    let Token::Word(word) = statement.peek_at(ahead)? else { return None };
    Property::from_name(word).filter(|property| property.is_reserved() && property.value_type() != ValueType::Nothing).map(|_| word)
}

/// Returns whether a word is followed by a value, rather than by nothing or by a component's next property.
pub(super) fn has_value(statement: &Statement, ahead: usize) -> bool {
    let Some(next) = statement.peek_at(ahead + 1).and_then(as_argument) else { return false };
    let property = Property::from_name(next).filter(|property| property.applies_to().contains(&ElementType::Component));
    !property.map(Property::value_type).is_some_and(|takes| match statement.peek_at(ahead + 2) {
        _ if takes == ValueType::Nothing => true,
        Some(Token::Word(value) | Token::Text(value)) => takes.is_list() || takes.parse(value).is_some(),
        _ => false,
    })
}
