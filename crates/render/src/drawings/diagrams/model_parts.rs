//! The boxes and arrows of a text's architecture.

use std::ops::Range;

use architecture::occurrences::{NameOccurrence, occurrences_in};
use architecture::{Dependency, Element, Model};

use super::part::{PlacedPart, reach};

/// Returns the components and then the dependencies, in the model's order.
pub fn model_parts(text: &str, model: &Model) -> Vec<PlacedPart> {
    let names = occurrences_in(text, model);
    let part = |name, key, span| PlacedPart { name, key, label: String::new(), group: None, reach: reach(text, &span), span };
    let boxes =
        model.components.iter().map(|one| part(one.title().into(), (one.name.clone(), None), one.notes.span.from..one.notes.span.to));
    let arrows = model.dependencies.iter().enumerate().map(|(index, one)| {
        let name = model.title(Element::Dependency(index)).replace(one.mode.arrow(), "→");
        part(name, (model.components[one.from].name.clone(), Some(model.name(Element::Dependency(index)))), arrow_span(model, one, &names))
    });
    boxes.chain(arrows).collect()
}

/// An arrow that shares its statement with others reaches only from its start to its target, so that no two have the same range.
fn arrow_span(model: &Model, Dependency { from, to, notes, .. }: &Dependency, names: &[NameOccurrence<'_>]) -> Range<usize> {
    let (earlier, later) = names.split_at(names.partition_point(|name| name.span.from < notes.span.from));
    let is = |name: &NameOccurrence<'_>, component: usize| name.name == model.components[component].name;
    let Some(last) = to.iter().filter_map(|target| later.iter().position(|name| is(name, *target))).max() else {
        return notes.span.from..notes.span.to;
    };
    if notes.is_implied {
        return earlier.iter().rfind(|name| is(name, *from)).map_or(notes.span.from, |name| name.span.from)..later[last].span.to;
    }
    let has_more = later.get(last + 1).is_some_and(|name| name.span.to <= notes.span.to);
    notes.span.from..if has_more { later[last].span.to } else { notes.span.to }
}
