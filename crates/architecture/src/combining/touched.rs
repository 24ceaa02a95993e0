//! The components that a change touches: those whose declaration changed, and both ends of each changed dependency.

use std::collections::BTreeMap;

use crate::{Element, Model};

/// A component or dependency that was added, removed or changed.
#[derive(Debug, PartialEq, Eq)]
pub struct ElementChange {
    /// "adds", "removes" or "changes".
    pub verb: &'static str,
    /// A component's name, or a dependency such as `orders -> ledger`.
    pub element: String,
    /// The components involved.
    pub components: Vec<String>,
}

impl ElementChange {
    /// Returns whether it involves a component.
    pub fn involves(&self, component: &str) -> bool {
        self.components.iter().any(|one| one == component)
    }
}

/// Returns the changes to components and dependencies, sorted by name. Moving a line is not a change.
pub fn changed_elements(before: &Model, after: &Model) -> Vec<ElementChange> {
    let (mut past, now) = (fingerprints(before), fingerprints(after));
    let mut touches = Vec::new();
    for (element, (components, stated)) in now {
        let verb = match past.remove(&element) {
            None => "adds",
            Some((_, said)) if said != stated => "changes",
            Some(_) => continue,
        };
        touches.push(ElementChange { verb, element, components });
    }
    touches.extend(past.into_iter().map(|(element, (components, _))| ElementChange { verb: "removes", element, components }));
    touches.sort_by(|one, other| one.element.cmp(&other.element));
    touches
}

/// Maps each component and dependency, by name, to the components involved and a fingerprint of its declaration.
fn fingerprints(model: &Model) -> BTreeMap<String, (Vec<String>, String)> {
    let name = |component: &usize| model.components[*component].name.clone();
    let of = |element: Element| {
        let values = &model.notes(element).values;
        let (components, stated) = match element {
            Element::Component(one) => {
                let component = &model.components[one];
                (vec![name(&one)], format!("{:?} {:?} {:?} {values:?}", component.kind, component.label, component.technology))
            }
            Element::Dependency(one) => {
                let dependency = &model.dependencies[one];
                let ends = std::iter::once(&dependency.from).chain(&dependency.to);
                (ends.map(name).collect(), format!("{:?} {values:?}", dependency.protocol))
            }
            Element::System | Element::Zone(_) | Element::Flow(_) => return None,
        };
        Some((model.name(element), (components, stated)))
    };
    model.elements().filter_map(of).collect()
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;
    use crate::{arbitrary, parse::parse_model};

    #[test]
    fn a_change_touches_what_it_describes_and_both_ends_of_its_arrows() {
        let model = |text: &str| parse_model(&format!("```architecture\n{text}")).model;
        let before = model("service web\nservice orders\ndatabase ledger\nweb -> orders\norders -> ledger sql");
        let after = model(
            "service web replicas 2\nservice orders\nservice books\ndatabase ledger\nbooks -> ledger\norders -> ledger\nweb -> orders",
        );
        let actual: Vec<String> = changed_elements(&before, &after)
            .into_iter()
            .map(|ElementChange { verb, element, components }| format!("{verb} {element}: {}", components.join(" ")))
            .collect();
        let expected =
            ["adds books: books", "adds books -> ledger: books ledger", "changes orders -> ledger: orders ledger", "changes web: web"];
        assert_eq!(actual, expected);
        assert_eq!(changed_elements(&after, &before).iter().filter(|touch| touch.verb == "removes").count(), 2);
    }

    proptest! {
        #[test]
        fn an_unchanged_model_touches_nothing(model in arbitrary::model()) {
            prop_assert_eq!(changed_elements(&model, &model), []);
        }
    }
}
