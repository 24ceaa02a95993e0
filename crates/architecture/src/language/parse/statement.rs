//! Statements: a line and its continuation lines, read token by token.

use super::ParseError;
use super::keywords::{has_value, keyword};
use crate::DependencyMode;
use crate::attributes::Acceptance;
use crate::block::blocks;
use crate::property::{ElementType, Property};
use crate::span::Span;
use crate::token::Token;

/// The maximum size of all blocks together, in bytes. It bounds memory use and is twice what the largest model needs.
const MAX_BYTES: usize = 1 << 20;

/// The maximum length of a word or a quoted text, in characters. Findings and diagrams repeat them many times.
const MAX_WORD: usize = 1_000;

const MAX_SHARED_ACCEPTANCES: usize = 16;

/// The start of a list of alternatives.
pub const ANY_OF: [Token; 3] = [Token::Word("any"), Token::Word("of"), Token::Open];

/// A statement's tokens, without comments. Commas are optional, so only their positions are kept.
#[derive(Debug, Default)]
pub struct Statement<'a> {
    parts: Vec<(Token<'a>, Span)>,
    /// The indexes of the tokens that follow a comma.
    after_comma: Vec<usize>,
    /// The number of tokens consumed.
    consumed: usize,
    /// The acceptances in comments on or above it.
    pub accepted: Vec<Acceptance>,
}

/// Splits a text's blocks into statements. Invalid comments and unclosed quotes are reported in `problems`.
pub fn statements<'a>(markdown: &'a str, problems: &mut Vec<ParseError>) -> Vec<Statement<'a>> {
    let mut found = Vec::new();
    let mut length = 0;
    for block in blocks(markdown) {
        length += block.text.len();
        if length > MAX_BYTES {
            problems.push(ParseError::new(block.start, "A model can have at most 1 MB of text. Split it into smaller models."));
            break;
        }
        let mut statement = Statement::default();
        for line in block.lines().filter(|line| !line.tokens.is_empty()) {
            // A comment on its own line belongs to the next statement.
            if !line.continues && !statement.parts.is_empty() {
                found.push(std::mem::take(&mut statement));
            }
            statement.parts.reserve(line.tokens.len());
            for (token, span) in line.tokens {
                problems.extend(statement.add(token, span).err());
            }
        }
        if statement.parts.is_empty() {
            let lost =
                |acceptance: Acceptance| ParseError::new(acceptance.span, "Put this comment on or above the line that has the finding.");
            problems.extend(statement.accepted.into_iter().map(lost));
        } else {
            found.push(statement);
        }
    }
    found
}

/// Parses a comment as an acceptance. Returns `None` for an ordinary comment.
fn acceptance(remark: &str, span: Span) -> Result<Option<Acceptance>, ParseError> {
    let Some(rest) = remark.strip_prefix("accept F") else { return Ok(None) };
    let (number, reason) = rest.split_at(rest.find(|character: char| !character.is_ascii_digit()).unwrap_or(rest.len()));
    match reason.strip_prefix(':').map(str::trim) {
        Some(reason) if !reason.is_empty() => Ok(Some(Acceptance { rule: format!("F{number}"), reason: reason.into(), span })),
        _ => Err(ParseError::new(span, format!("Add a reason: # accept F{number}: your reason"))),
    }
}

impl<'a> Statement<'a> {
    fn add(&mut self, token: Token<'a>, span: Span) -> Result<(), ParseError> {
        match token {
            Token::Comma => self.after_comma.push(self.parts.len()),
            Token::Comment(remark) => self.accepted.extend(acceptance(remark, span)?),
            Token::Word(text) | Token::Text(text) | Token::Unclosed(text) if text.len() > MAX_WORD && text.chars().count() > MAX_WORD => {
                return Err(ParseError::new(span, format!("This is too long: the limit is {MAX_WORD} characters.")));
            }
            Token::Unclosed(_) => {
                self.parts.push((token, span));
                return Err(ParseError::new(span, "This quote is not closed."));
            }
            token => self.parts.push((token, span)),
        }
        Ok(())
    }

    /// Returns whether it declares a dependency.
    pub fn is_dependency(&self) -> bool {
        matches!(self.parts.get(1), Some((Token::Call | Token::Send, _)))
    }

    /// Returns its acceptances for an element that it only implies. Their number is bounded, because a line can imply many.
    pub fn shared_acceptances(&self) -> Vec<Acceptance> {
        self.accepted.iter().take(MAX_SHARED_ACCEPTANCES).cloned().collect()
    }

    /// Returns all tokens with their positions.
    pub fn parts(&self) -> &[(Token<'a>, Span)] {
        &self.parts
    }

    /// Returns the span from its first token to its last.
    pub fn span(&self) -> Span {
        let (first, last) = (self.parts[0].1, self.parts[self.parts.len() - 1].1);
        Span { to: last.to, ..first }
    }

    /// Returns the position of the next token, or the end of the statement.
    pub fn next_span(&self) -> Span {
        let behind = |(token, span): &(Token, Span)| span.after(&token.to_string());
        self.parts.get(self.consumed).map(|(_, span)| *span).or_else(|| self.parts.last().map(behind)).unwrap_or_default()
    }

    /// Returns the next token without consuming it.
    pub fn peek(&self) -> Option<Token<'a>> {
        self.parts.get(self.consumed).map(|(token, _)| *token)
    }

    /// Returns the token after the next.
    pub fn peek_second(&self) -> Option<Token<'a>> {
        self.peek_at(1)
    }

    /// Returns the token that comes `ahead` tokens after the next.
    pub fn peek_at(&self, ahead: usize) -> Option<Token<'a>> {
        self.parts.get(self.consumed + ahead).map(|(token, _)| *token)
    }

    /// Returns whether a comma comes before that token.
    pub fn has_comma_before(&self, ahead: usize) -> bool {
        self.after_comma.binary_search(&(self.consumed + ahead)).is_ok()
    }

    pub fn has_commas(&self) -> bool {
        !self.after_comma.is_empty()
    }

    /// Returns the next word if a comma comes before it.
    pub fn word_after_comma(&self) -> Option<&'a str> {
        let Some(Token::Word(word)) = self.peek() else { return None };
        self.has_comma_before(0).then_some(word)
    }

    /// Returns whether a comma and another target come next, rather than a protocol or a property.
    pub fn has_further_target(&self, element_type: ElementType, is_component: &dyn Fn(&str) -> bool) -> bool {
        let is_property = |word| Property::from_name(word).is_some_and(|property| property.applies_to().contains(&element_type));
        let has_alternatives = self.peek_second() == Some(ANY_OF[1]);
        self.word_after_comma().is_some_and(|word| is_component(word) && !is_property(word) || word == "any" && has_alternatives)
    }

    /// Returns whether a comma and a component that is spelt like a property come next, without that property's value.
    pub fn has_keyword_target(&self, is_component: &dyn Fn(&str) -> bool) -> bool {
        self.has_comma_before(0) && keyword(self, 0).is_some_and(is_component) && !has_value(self, 0)
    }

    /// Returns the names at the ends of its arrows, if it is a dependency or a flow. `has_target` says whether a dependency has one more.
    pub fn arrow_ends(&mut self, has_target: &mut dyn FnMut(&Self) -> bool) -> Vec<(&'a str, Span)> {
        let (consumed, is_flow) = (std::mem::take(&mut self.consumed), !self.is_dependency());
        let mut names = Vec::new();
        let mut goes_on = !is_flow || self.eat(&[Token::Word("flow")]) && self.text().is_some();
        while goes_on {
            let several = self.eat(&ANY_OF);
            while let Some(Token::Word(name)) = self.peek() {
                names.push((name, self.next_span()));
                self.consumed += 1;
                if !several {
                    break;
                }
            }
            self.eat(&[Token::Close]);
            goes_on =
                self.arrow().is_some() || if is_flow { self.has_further_target(ElementType::Flow, &|_| true) } else { has_target(self) };
        }
        self.consumed = consumed;
        names
    }

    /// Returns whether the next word repeats a dependency's first target. In `web -> redis, redis` it can only be the protocol.
    pub fn repeats_target(&self) -> bool {
        self.peek() == self.parts.get(2).map(|(token, _)| *token) && self.peek_second() != Some(ANY_OF[1])
    }

    /// Consumes an arrow if one comes next.
    pub fn arrow(&mut self) -> Option<DependencyMode> {
        let mode = match self.peek()? {
            Token::Call => DependencyMode::Call,
            Token::Send => DependencyMode::Send,
            _ => return None,
        };
        self.consumed += 1;
        Some(mode)
    }

    /// Consumes the next token.
    pub fn next(&mut self) -> Option<Token<'a>> {
        let next = self.peek();
        self.consumed += usize::from(next.is_some());
        next
    }

    /// Consumes these tokens if they come next.
    pub fn eat(&mut self, tokens: &[Token]) -> bool {
        let next = self.parts[self.consumed..].iter().map(|(token, _)| token);
        let all = next.take(tokens.len()).eq(tokens);
        self.consumed += if all { tokens.len() } else { 0 };
        all
    }

    /// Consumes a quoted string if one comes next.
    pub fn text(&mut self) -> Option<&'a str> {
        let Some(Token::Text(text) | Token::Unclosed(text)) = self.peek() else { return None };
        self.consumed += 1;
        Some(text)
    }

    /// Consumes a word, or fails if none comes next.
    pub fn word(&mut self) -> Result<(&'a str, Span), ParseError> {
        let span = self.next_span();
        let Some(Token::Word(word)) = self.peek() else { return Err(ParseError::new(span, "A name is missing here.")) };
        self.consumed += 1;
        Ok((word, span))
    }

    /// Consumes a property's argument: a quoted string, or a word that is not reserved for a property.
    pub fn argument(&mut self) -> Option<(&'a str, Span)> {
        let span = self.next_span();
        let word = as_argument(self.peek()?)?;
        self.consumed += 1;
        Some((word, span))
    }
}

/// Returns the text of a token that can be a property's argument.
pub fn as_argument(token: Token<'_>) -> Option<&str> {
    match token {
        Token::Text(text) | Token::Unclosed(text) => Some(text),
        Token::Word(word) if !Property::from_name(word).is_some_and(Property::is_reserved) => Some(word),
        _ => None,
    }
}
