//! The symbol table for one type of element, with suggestions for unknown names.

use std::collections::BTreeMap;

use super::ParseError;
use crate::span::Span;
use crate::suggest::did_you_mean;

/// The number of unknown names that get a suggestion. A text with more is probably not a model.
pub const MAX_SUGGESTIONS: usize = 100;

/// The names declared so far.
#[derive(Debug)]
pub struct SymbolTable {
    noun: &'static str,
    /// The maximum number in a model, which keeps the analysis fast for any text.
    pub limit: usize,
    /// Each name's index and line number. Sorted, so that the same typo always gets the same suggestion.
    symbols: BTreeMap<String, (usize, usize)>,
    unknown: usize,
}

impl SymbolTable {
    pub fn new(noun: &'static str, most: usize) -> Self {
        Self { noun, limit: most, symbols: BTreeMap::new(), unknown: 0 }
    }

    /// Declares a name.
    pub fn add(&mut self, name: &str, span: Span) -> Result<(), ParseError> {
        if let Some((_, line)) = self.symbols.get(name) {
            return Err(ParseError::new(span, format!("The {} “{name}” is already declared on line {line}.", self.noun)));
        }
        if self.symbols.len() == self.limit {
            return Err(self.too_many(span));
        }
        self.symbols.insert(name.to_owned(), (self.symbols.len(), span.line));
        Ok(())
    }

    pub fn too_many(&self, span: Span) -> ParseError {
        ParseError::new(span, format!("Too many {} declarations: the limit is {}. Split the model.", self.noun, self.limit))
    }

    pub fn has(&self, name: &str) -> bool {
        self.symbols.contains_key(name)
    }

    /// Returns the index of a declared name.
    pub fn find(&mut self, (word, span): (&str, Span)) -> Result<usize, ParseError> {
        if let Some((index, _)) = self.symbols.get(word) {
            return Ok(*index);
        }
        self.unknown += 1;
        let known = if self.unknown > MAX_SUGGESTIONS { None } else { Some(self.symbols.keys().map(String::as_str)) };
        Err(ParseError {
            instead: did_you_mean(word, known.into_iter().flatten()).map(str::to_owned),
            ..ParseError::new(span, format!("There is no {} “{word}”.", self.noun))
        })
    }
}
