//! Autocompletion in `architecture` blocks.

use serde::Serialize;

use crate::occurrences::name_occurrences;
use crate::parse::parse_model;
use crate::parse::statement::statements;
use crate::property::{ElementType, Property, ValueType};
use crate::span::Span;
use crate::token::Token;
use crate::{Component, ComponentKind, Model};

/// A suggested word.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Completion {
    pub word: String,
    /// A short description.
    pub about: String,
}

/// Returns the start of the word that ends at byte `at`, and its completions. `None` for free text and for a word that is complete.
pub fn completions(markdown: &str, at: usize) -> Option<(usize, Vec<Completion>)> {
    // Appending a letter guarantees that there is a word at the caret, and a statement that contains it.
    let written = format!("{}x", markdown.get(..at)?);
    let line = statements(&written, &mut Vec::new()).pop()?;
    let [before @ .., (Token::Word(_), span)] = line.parts() else { return None };
    let begun = markdown.get(span.from..at).filter(|_| span.to == written.len())?;
    // Without the unfinished word, which would look like the value of a name such as `auth`.
    let before = without_names(before, &[&markdown[..span.from], &markdown[at..]].concat());
    let mut model = parse_model(markdown).model;
    // The word that is being typed is not a component yet.
    model.components.retain(|component| !component.notes.is_implied || component.notes.span.from != span.from);
    let mut fitting = candidates_after(&before, &model);
    let has_arrow = before.iter().any(|token| matches!(token, Token::Call | Token::Send));
    if has_arrow && markdown[..span.from].trim_end().ends_with(',') && fitting != components(&model) {
        fitting.splice(..0, components(&model));
    }
    fitting.retain(|one| one.word.starts_with(begun));
    let is_whole = fitting.iter().any(|one| one.word == begun);
    (!is_whole && !fitting.is_empty()).then_some((span.from, fitting))
}

/// Blanks the names of components, so that none is taken for the property that it is spelt like.
fn without_names<'a>(parts: &[(Token<'a>, Span)], markdown: &str) -> Vec<Token<'a>> {
    let names = name_occurrences(markdown);
    let is_name = |span: &Span| names.binary_search_by_key(&span.from, |name| name.span.from).is_ok();
    parts.iter().map(|(token, span)| if is_name(span) { Token::Word("") } else { *token }).collect()
}

/// Returns the words that can follow these tokens.
fn candidates_after(before: &[Token], model: &Model) -> Vec<Completion> {
    let sign = before.iter().rev().find(|part| !matches!(part, Token::Word(_)));
    let element_type = match before {
        [] => return [line_keywords(), components(model)].concat(),
        [.., Token::Call | Token::Send] | [Token::Word("flow"), Token::Text(_) | Token::Unclosed(_)] => return components(model),
        _ if sign == Some(&Token::Open) => return components(model),
        [_, Token::Call | Token::Send, ..] => ElementType::Dependency,
        [Token::Word("system"), _, ..] => ElementType::System,
        [Token::Word("flow"), _, ..] => ElementType::Flow,
        [Token::Word(kind), _, ..] if ComponentKind::from_keyword(kind).is_some() => ElementType::Component,
        _ => return Vec::new(),
    };
    // The first two tokens are never properties, even if they are spelt like one.
    let stated: Vec<Option<Property>> =
        before[2..].iter().map(|part| if let Token::Word(word) = part { Property::from_name(word) } else { None }).collect();
    let last = stated.iter().rposition(Option::is_some).and_then(|last| Some((stated[last]?.value_type(), stated.len() - 1 - last)));
    let zones = || model.zones.iter().map(|zone| completion(&zone.name, "a zone"));
    let mut offered = match last {
        Some((ValueType::OneOf(words), 0)) => return words.iter().map(|word| completion(word, "")).collect(),
        Some((ValueType::Zones, 0)) => return zones().collect(),
        Some((ValueType::Components, 0)) => return components(model),
        Some((ValueType::Flows, 0)) => return model.flows.iter().map(|flow| completion(&format!("\"{}\"", flow.name), "a flow")).collect(),
        Some((ValueType::Zones, _)) => zones().collect(),
        None | Some((ValueType::Nothing, _) | (_, 1..)) => Vec::new(),
        // The property's value is free text.
        Some((_, 0)) => return Vec::new(),
    };
    let unstated = Property::all().filter(|property| property.applies_to().contains(&element_type) && !stated.contains(&Some(*property)));
    offered.extend(unstated.map(|property| completion(property.name(), &describe_property(property))));
    offered
}

/// Returns the keywords that can start a line.
fn line_keywords() -> Vec<Completion> {
    let others = [
        ("system", "names the whole system"),
        ("zone", "things that fail as a unit, such as a machine, a region or an account"),
        ("flow", "something a user does, and the components it passes through"),
    ];
    ComponentKind::ALL
        .into_iter()
        .map(|kind| (kind.as_str(), kind.description()))
        .chain(others)
        .map(|(word, description)| completion(word, description))
        .collect()
}

fn components(model: &Model) -> Vec<Completion> {
    let description = |component: &Component| format!("{}, {}", component.title(), component.kind.as_str());
    model.components.iter().map(|component| completion(&component.name, &description(component))).collect()
}

fn describe_property(property: Property) -> String {
    let description = property.description();
    match property.value_type() {
        ValueType::Nothing => description.into(),
        takes => format!("{description}. Takes {takes}."),
    }
}

fn completion(word: &str, description: &str) -> Completion {
    Completion { word: word.to_owned(), about: description.to_owned() }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;
    use crate::arbitrary;

    const AROUND: &str = "```architecture\nzone eu-1 eu-2\nservice web \"Shop\"\ndatabase ledger\nqueue later\n";

    /// Returns the words offered at the end of a line.
    fn offered(line: &str) -> Vec<String> {
        let text = format!("{AROUND}{line}");
        let (from, offered) = completions(&text, text.len()).unwrap_or_default();
        assert!(offered.iter().all(|one| one.word.starts_with(&text[from..])));
        offered.into_iter().map(|one| one.word).collect()
    }

    #[test]
    fn completions_match_the_context() {
        for (line, expected) in [
            ("s", "service storage system"),
            ("web -> l", "ledger later"),
            ("web ->l", "ledger later"),
            ("web -> any of (ledger, la", "later"),
            ("flow \"Buy\" w", "web"),
            ("flow \"Buy\" web -> l", "ledger later"),
            ("flow \"Buy\" web w", "within"),
            ("web -> ledger sql t", "timeout tls takeover"),
            ("web -> ledger sql\n  t", "timeout tls takeover"),
            ("web -> ledger timeout 2s t", "tls takeover"),
            ("web -> ledger, la", "later"),
            ("database copy from l", "ledger later"),
            ("web -> ledger tls r", "retries"),
            ("database a consistency ", "strong eventual"),
            ("service a in eu", "eu-1 eu-2"),
            ("service a in eu-1 e", "eu-1 eu-2"),
            ("service a in eu-1 re", "replicas restore"),
            ("service data d", "delivery data deprecated dual-writes"),
            ("web -> auth ti", "timeout"),
            ("web -> ledger, auth ti", "timeout"),
            ("web -> ledger, ti", "timeout"),
            ("web -> ledger, stock\nlater ~> st", "stock"),
            ("service auth\ncache keys from au", "auth"),
            ("service auth\ncache keys from auth a", "alerts availability auth"),
            ("system Shop s", "secrets slo shares"),
        ] {
            assert_eq!(offered(line).join(" "), expected, "{line}");
        }
    }

    #[test]
    fn nothing_is_offered_for_free_text() {
        for line in [
            "service s",
            "service a owner s",
            "service a \"s",
            "zone s",
            "web s",
            "# s",
            "service a # s",
            "service",
            "web -> ledger",
            "\n```\ns",
        ] {
            assert_eq!(offered(line), [""; 0], "{line}");
        }
        assert_eq!(completions("s", 1), None);
        assert_eq!(completions("ü", 1), None);
    }

    #[test]
    fn completions_have_descriptions() {
        let (_, offered) = completions("```architecture\nservice a rep", 29).expect("replicas");
        assert_eq!(offered[0].about, "The number of instances; by default one, or one per zone. Takes a number from 1.");
        let page = include_str!("../../../../docs/architecture-language.md").replace('\n', " ");
        for kind in ComponentKind::ALL {
            assert!(page.contains(&format!("`{}` ({})", kind.as_str(), kind.description())), "{}", kind.description());
        }
    }

    proptest! {
        #[test]
        fn completion_never_panics(text in arbitrary::nonsense(), at in 0..200_usize) {
            completions(&text, at);
        }
    }
}
