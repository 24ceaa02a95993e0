//! The components that have no line of their own, because an arrow names them.

use super::super::attributes::Attributes;
use super::super::suggest::is_slip;
use super::super::{Component, ComponentKind};
use super::names::MAX_SUGGESTIONS;
use super::statement::Statement;
use super::{Declaration, Parser};

impl Parser {
    /// Declares the unknown names at the ends of arrows as services, and returns them. A likely slip stays unknown, and so is reported.
    pub(super) fn implied_components(&mut self, statements: &mut [(Declaration, Statement)]) -> Vec<Component> {
        let name_of = |declaration| if let Declaration::Component(_, name) = declaration { Some(name) } else { None };
        let declared: Vec<&str> = statements.iter().filter_map(|(declaration, _)| name_of(*declaration)).collect();
        let (mut implied, mut slips) = (Vec::new(), Vec::new());
        for (_, statement) in statements {
            for (name, span) in statement.arrow_ends(&|word| self.components.has(word)) {
                if self.components.has(name) || slips.contains(&name) {
                    continue;
                }
                if implied.len() + slips.len() < MAX_SUGGESTIONS && is_slip(name, declared.iter().copied()) {
                    slips.push(name);
                    continue;
                }
                if let Err(problem) = self.components.add(name, span) {
                    self.problems.push(problem);
                    return implied;
                }
                let notes = Attributes { span, accepted: statement.shared_acceptances(), is_implied: true, ..Attributes::default() };
                implied.push(Component { name: name.into(), kind: ComponentKind::Service, label: None, technology: None, notes });
            }
        }
        implied
    }
}
