//! The occurrences of component names in a text, for renaming and for going to a declaration.

use crate::attributes::Attributes;
use crate::parse::parse_model;
use crate::parse::statement::{Statement, as_argument, statements};
use crate::property::{ElementType, Property};
use crate::span::Span;
use crate::token::Token;
use crate::{ComponentKind, Model};

/// One occurrence of a component's name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NameOccurrence<'a> {
    pub name: &'a str,
    pub span: Span,
    /// Whether this is the component's own line. One that only arrows name has none.
    pub declares: bool,
}

/// Returns every occurrence of a component's name, in text order.
pub fn name_occurrences(markdown: &str) -> Vec<NameOccurrence<'_>> {
    occurrences_in(markdown, &parse_model(markdown).model)
}

/// The same for a text that is already parsed. Its model decides which words are names.
pub fn occurrences_in<'a>(markdown: &'a str, model: &Model) -> Vec<NameOccurrence<'a>> {
    let mut declared: Vec<&str> = model.components.iter().map(|component| component.name.as_str()).collect();
    declared.sort_unstable();
    let is_declared = |word: &str| declared.binary_search(&word).is_ok();
    let mut occurrences = Vec::new();
    let mut has_target = |rest: &Statement| {
        !rest.repeats_target() && (rest.has_further_target(ElementType::Dependency, &is_declared) || rest.has_keyword_target(&is_declared))
    };
    // Declared components are in the order of their lines.
    let mut lines = model.components.iter().map(|component| &component.notes).peekable();
    for mut statement in statements(markdown, &mut Vec::new()) {
        if declared_name(&statement).is_some() || statement.peek() == Some(Token::Word("system")) && !statement.is_dependency() {
            let notes = lines.next_if(|notes| notes.span == statement.span()).unwrap_or(&model.system.notes);
            add_declaration(&statement, notes, &is_declared, &mut occurrences);
        } else {
            occurrences.extend(statement.arrow_ends(&mut has_target).into_iter().map(|(name, span)| NameOccurrence {
                name,
                span,
                declares: false,
            }));
        }
    }
    occurrences
}

fn declared_name<'a>(statement: &Statement<'a>) -> Option<&'a str> {
    let [(Token::Word(kind), _), (Token::Word(name), _), ..] = statement.parts() else { return None };
    ComponentKind::from_keyword(kind).map(|_| *name)
}

/// Collects the name that a statement declares, and the components after `on` and `from`.
fn add_declaration<'a>(
    statement: &Statement<'a>,
    notes: &Attributes,
    is_declared: &dyn Fn(&str) -> bool,
    occurrences: &mut Vec<NameOccurrence<'a>>,
) {
    // The names that the parser has read after the last keyword, and whether it gave up on that list instead.
    let (mut expected, mut is_broken): (&[String], _) = (&[], false);
    let host = Vec::from_iter(notes.word(Property::On).map(str::to_owned));
    for (index, (token, span)) in statement.parts().iter().enumerate().skip(1) {
        let next = expected.split_off_first();
        let Token::Word(name) = *token else { continue };
        let declares = index == 1 && declared_name(statement).is_some();
        is_broken = is_broken && is_declared(name) && as_argument(*token).is_some();
        if declares || is_broken || is_declared(name) && next.is_some_and(|next| next == name) {
            occurrences.push(NameOccurrence { name, span: *span, declares });
        } else if index > 1 && matches!(name, "on" | "from") {
            expected = if name == "on" { &host } else { notes.words(Property::From) };
            is_broken = expected.is_empty();
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn components_are_found_wherever_they_are_named() {
        let text = "```architecture\nsystem web\nzone web\nservice web \"web\" in web owner web # web\nservice b\nb -> any of (web, c) https\nb ~> web\n\
                    flow \"web\" b -> web within 2s\nservice c\nweb ->\n```\nweb";
        let occurrences = name_occurrences(text);
        let actual: Vec<_> = occurrences.iter().map(|one| (one.name, one.span.line, one.span.column, one.declares)).collect();
        assert_eq!(
            actual,
            [
                ("web", 4, 9, true),
                ("b", 5, 9, true),
                ("b", 6, 1, false),
                ("web", 6, 14, false),
                ("c", 6, 19, false),
                ("b", 7, 1, false),
                ("web", 7, 6, false),
                ("b", 8, 12, false),
                ("web", 8, 17, false),
                ("c", 9, 9, true),
                ("web", 10, 1, false),
            ]
        );
        assert!(occurrences.iter().all(|one| &text[one.span.from..one.span.to] == one.name));
    }

    #[test]
    fn names_are_found_after_commas_and_in_properties() {
        let text =
            "```architecture\nservice a on b\nservice b from a c on linux\nservice c\na -> b, c, https\nflow \"F\" a -> b, c, slo 99%";
        assert_eq!(name_occurrences(text).iter().map(|one| one.name).collect::<String>(), "abbaccabcabc");
        let text = "```architecture\na -> b, c, d grpc\na -> e, e\nservice f from a unknown";
        assert_eq!(name_occurrences(text).iter().map(|one| one.name).collect::<String>(), "abcdaefa");
    }
}
