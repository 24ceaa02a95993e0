//! The components that have no line of their own, because an arrow names them.

use super::doubts::misspelt;
use super::names::MAX_SUGGESTIONS;
use super::properties::properties_of;
use super::protocols::is_known_protocol;
use super::statement::{Statement, as_argument};
use super::{Declaration, Parser, Reading};
use crate::attributes::Attributes;
use crate::property::{ElementType, Property, ValueType};
use crate::suggest::is_slip;
use crate::{Component, ComponentKind};

impl Parser {
    /// Declares the unknown names at the ends of arrows as services, and returns them. A likely slip stays unknown, and so is reported.
    pub(super) fn implied_components(&mut self, statements: &mut [(Declaration, Statement)]) -> Vec<Component> {
        let name_of = |declaration| if let Declaration::Component(_, name) = declaration { Some(name) } else { None };
        let declared: Vec<&str> = statements.iter().filter_map(|(declaration, _)| name_of(*declaration)).collect();
        let (mut implied, mut slips) = (Vec::new(), Vec::new());
        let mut guesses = 0;
        // Words after commas come last, because one that another arrow names is no guess.
        let rounds: &[bool] = if self.reading == Reading::Literal { &[false] } else { &[false, true] };
        let count = statements.len();
        for (may_guess, number) in rounds.iter().flat_map(|round| (0..count).map(move |number| (*round, number))) {
            let statement = &mut statements[number].1;
            if may_guess && !statement.has_commas() {
                continue;
            }
            let is_component = |word: &str| self.components.has(word);
            let mut is_new = |word: &str| {
                guesses += 1;
                !slips.contains(&word) && (guesses > MAX_SUGGESTIONS || !is_slip(word, declared.iter().copied()))
            };
            let names = statement.arrow_ends(&mut |rest| {
                rest.has_further_target(ElementType::Dependency, &is_component)
                    || may_guess && (rest.has_keyword_target(&is_component) || possible_target(rest).is_some_and(&mut is_new))
            });
            for (name, span) in names {
                if self.components.has(name) || slips.contains(&name) {
                    continue;
                }
                if implied.len() + slips.len() < MAX_SUGGESTIONS && is_slip(name, declared.iter().copied()) {
                    slips.push(name);
                    continue;
                }
                if let Err(problem) = self.components.add(name, span) {
                    // A guess that does not fit stays the protocol.
                    self.problems.extend((!may_guess).then_some(problem));
                    return implied;
                }
                if may_guess {
                    self.reading = Reading::Corrected;
                }
                let notes = Attributes { span, accepted: statement.shared_acceptances(), is_implied: true, ..Attributes::default() };
                implied.push(Component { name: name.into(), kind: ComponentKind::Service, label: None, technology: None, notes });
            }
        }
        implied
    }
}

/// Returns the word after a comma, unless it looks like a protocol, a property, a misspelt one, or a value without its property.
fn possible_target<'a>(rest: &Statement<'a>) -> Option<&'a str> {
    let word = rest.word_after_comma().filter(|word| !is_known_protocol(word))?;
    let value = rest.peek_second().and_then(as_argument).filter(|value| !rest.has_comma_before(1) && !is_known_protocol(value));
    let value = value.filter(|value| Property::from_name(value).is_none());
    let resembled = Property::from_name(word).or_else(|| misspelt(word, ElementType::Dependency));
    let is_flag = |one: Property| one.value_type() == ValueType::Nothing && (one.is_reserved() || one.name() != word);
    let is_property = resembled.is_some_and(|property| is_flag(property) || value.is_some());
    let belongs_to = |one: Property| one.name() == word || one.value_type() != ValueType::Word && one.value_type().parse(word).is_some();
    (!is_property && !properties_of(ElementType::Dependency).any(belongs_to)).then_some(word)
}
