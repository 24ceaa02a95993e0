//! Finding words that are valid where they stand, but have no effect there or probably mean something else.

use super::properties::properties_of;
use super::protocols::is_known_protocol;
use crate::property::{ElementType, Property, ValueType};
use crate::suggest::did_you_mean;
use crate::{ComponentKind, DependencyMode, Element, Model};

/// Returns all doubts about a model. `parsed` has those that only the parser can see, by the start of their statement.
pub(super) fn find(model: &Model, mut parsed: Vec<(usize, String)>) -> Vec<(Element, String)> {
    let mut doubts = Vec::new();
    parsed.sort_by_key(|(start, _)| *start);
    for element in model.elements() {
        let mut found: Vec<String> = Vec::new();
        // An implied element may start where the statement that names it does.
        if !model.notes(element).is_implied {
            let start = model.notes(element).span.from;
            let first = parsed.partition_point(|(other, _)| *other < start);
            let here = parsed[first..].iter_mut().take_while(|(other, _)| *other == start);
            found.extend(here.map(|(_, message)| std::mem::take(message)).filter(|message| !message.is_empty()));
        }
        found.extend(doubtful_lists(model, element));
        match element {
            Element::Component(component) => doubtful_component(model, component, &mut found),
            Element::Dependency(dependency) => doubtful_dependency(model, dependency, &mut found),
            Element::Zone(zone) => found.extend(doubtful_zone(&model.zones[zone].name)),
            Element::System | Element::Flow(_) => {}
        }
        if !found.is_empty() {
            doubts.push((element, found.join(" ")));
        }
    }
    doubts
}

fn doubtful_zone(name: &str) -> Option<String> {
    name.ends_with('%').then(|| format!("“{name}” is read as the name of a zone. Put availability before it."))
}

/// A list of words swallows a misspelt property and its value: `data personal replica 3`.
fn doubtful_lists(model: &Model, element: Element) -> Option<String> {
    [Property::Metrics, Property::Alerts, Property::Data].into_iter().find_map(|list| {
        model.notes(element).words(list).windows(2).find_map(|pair| {
            let meant = Property::from_name(&pair[0]).or_else(|| misspelt(&pair[0], ElementType::Component))?;
            let has_value =
                starts_with_digit(&pair[1]) || pair[0].len() > 4 && meant.is_reserved() && meant.value_type().parse(&pair[1]).is_some();
            has_value.then(|| format!("“{} {}” is read as part of “{}”. Did you mean “{}”?", pair[0], pair[1], list.name(), meant.name()))
        })
    })
}

fn doubtful_component(model: &Model, number: usize, found: &mut Vec<String>) {
    use ComponentKind::{Client, External, Queue, Service};
    let component = &model.components[number];
    let (kind, notes, replicas) = (component.kind, &component.notes, model.replicas(number));
    if let Some(word) = &component.technology {
        if model.zones.iter().any(|zone| zone.name == *word) {
            found.push(format!("“{word}” is read as the technology. If it is the zone, write: in {word}."));
        }
        found.extend(doubtful_free_word(word, "technology", ElementType::Component));
    }
    let zones = notes.words(Property::In).len();
    let without_effect = [
        (Property::Delivery, kind != Queue, "it is not a queue"),
        (Property::Auth, kind == Client, "a client has no callers"),
        (Property::Many, !matches!(kind, Client | External), "it is not an outside party"),
        (Property::From, matches!(kind, Client | External), "it is an outside party"),
        (Property::Tested, kind == Service && !notes.is_set(Property::Backup), "it has no backup"),
        (Property::Takeover, replicas == 1 && !notes.is_set(Property::Singleton), "it has only one replica"),
        (Property::Singleton, replicas > 1 && !notes.is_set(Property::Takeover), "it has several replicas and no takeover"),
        (Property::Needs, notes.count(Property::Needs) > Some(replicas), "it has fewer replicas than that"),
    ];
    report_without_effect(model, Element::Component(number), &without_effect, found);
    if let Some(empty) = notes.words(Property::In).get(model.replicas_by_zone(number).len()).filter(|_| zones > 1) {
        found.push(format!("“{}” has too few replicas to run in “{empty}”.", component.name));
    }
}

fn doubtful_dependency(model: &Model, number: usize, found: &mut Vec<String>) {
    let dependency = &model.dependencies[number];
    let unknown = dependency.protocol.as_ref().filter(|word| !is_known_protocol(word));
    found.extend(unknown.and_then(|word| doubtful_free_word(word, "protocol", ElementType::Dependency)));
    let without_effect = [
        (Property::Takeover, dependency.to.len() == 1, "there is no alternative"),
        (Property::Failover, dependency.mode == DependencyMode::Send, "nobody waits for a message"),
    ];
    report_without_effect(model, Element::Dependency(number), &without_effect, found);
}

fn report_without_effect(model: &Model, element: Element, cases: &[(Property, bool, &str)], found: &mut Vec<String>) {
    for (property, _, reason) in cases.iter().filter(|(property, applies, _)| *applies && model.notes(element).is_set(*property)) {
        found.push(format!("“{}” has no effect on “{}”, because {reason}.", property.name(), model.name(element)));
    }
}

/// A technology or protocol can be any word, so it also swallows a value without its property.
fn doubtful_free_word(word: &str, what: &str, element_type: ElementType) -> Option<String> {
    let fitting = properties_of(element_type).find(|property| {
        let takes = property.value_type();
        takes != ValueType::Word && takes.parse(word).is_some()
    });
    let named = Property::from_name(word).or_else(|| if word.len() > 5 { misspelt(word, element_type) } else { None });
    let meant = fitting.map(|property| format!("{} {word}", property.name())).or_else(|| named.map(|property| property.name().into()))?;
    Some(format!("“{word}” is read as the {what}. Did you mean the property “{meant}”?"))
}

pub(super) fn misspelt(word: &str, element_type: ElementType) -> Option<Property> {
    did_you_mean(word, properties_of(element_type).map(Property::name)).and_then(Property::from_name)
}

fn starts_with_digit(word: &str) -> bool {
    word.starts_with(|first: char| first.is_ascii_digit())
}
