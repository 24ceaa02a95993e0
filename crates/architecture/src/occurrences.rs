//! The occurrences of component names in a text, for renaming and for going to a declaration.

use super::ComponentKind;
use super::parse::statement::{Statement, as_argument, statements};
use super::span::Span;
use super::token::Token;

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
    let mut statements = statements(markdown, &mut Vec::new());
    let mut declared: Vec<&str> = statements.iter().filter_map(declared_name).collect();
    declared.extend(statements.iter_mut().flat_map(|statement| statement.arrow_ends(&|_| false)).map(|(name, _)| name));
    declared.sort_unstable();
    let is_declared = |word: &str| declared.binary_search(&word).is_ok();
    let mut occurrences = Vec::new();
    for mut statement in statements {
        if declared_name(&statement).is_some() || statement.peek() == Some(Token::Word("system")) && !statement.is_dependency() {
            add_declaration(&statement, &is_declared, &mut occurrences);
        } else {
            occurrences.extend(statement.arrow_ends(&is_declared).into_iter().map(|(name, span)| NameOccurrence {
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
fn add_declaration<'a>(statement: &Statement<'a>, is_declared: &dyn Fn(&str) -> bool, occurrences: &mut Vec<NameOccurrence<'a>>) {
    let mut refers = false;
    for (index, (token, span)) in statement.parts().iter().enumerate().skip(1) {
        let Token::Word(name) = *token else { continue };
        let declares = index == 1 && declared_name(statement).is_some();
        refers = refers && is_declared(name) && as_argument(*token).is_some();
        if declares || refers {
            occurrences.push(NameOccurrence { name, span: *span, declares });
        }
        refers |= index > 1 && matches!(name, "on" | "from");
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
    }
}
