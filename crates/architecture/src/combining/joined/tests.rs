//! Tests of joining the models of several designs.

use proptest::prelude::*;

use super::*;
use crate::loss::{DependencyGraph, Impact};
use crate::{Element, arbitrary, parse::parse_model};

fn model(block: &str) -> Model {
    parse_model(&format!("```architecture\n{block}")).model
}

/// Joins models as the designs D-1, D-2 and so on.
fn join<'a>(models: &[&'a Model], as_one: &[&str]) -> JoinedModel<'a> {
    JoinedModel::new(models.iter().zip(["D-1", "D-2", "D-3"]).map(|(model, id)| Design { id, model }).collect(), as_one)
}

fn component_names(joined: &JoinedModel) -> Vec<String> {
    joined.model.components.iter().map(|component| component.name.clone()).collect()
}

#[test]
fn a_component_that_its_own_design_only_names_takes_the_kind_that_another_states() {
    let (books, shop) = (model("system Books\nflow \"Book\" api -> ledger"), model("database ledger see Books"));
    let joined = join(&[&books, &shop], &[]);
    let ledger = &joined.model.components[joined.find("ledger").unwrap()];
    assert_eq!((ledger.kind, ledger.notes.is_set(Property::See), ledger.notes.is_implied), (ComponentKind::Database, false, false));
}

#[test]
fn designs_of_one_system_are_joined_by_name() {
    let shop =
        model("system Shop owner @shop\nservice web\nservice orders \"Orders API\"\nweb -> orders https\nflow \"Buy\" web -> orders");
    let books = model("system shop\nservice orders \"Orders\" owner @payments\ndatabase ledger\norders -> ledger sql timeout 1s");
    let ledger = model("system Shop\ndatabase ledger \"Books\" postgres\nservice orders \"Orders API\"\norders -> ledger sql");
    let joined = join(&[&shop, &books, &ledger], &[]);
    let names: Vec<String> = joined.model.elements().skip(1).map(|element| joined.model.name(element)).collect();
    assert_eq!(names, ["ledger", "orders", "web", "orders -> ledger", "web -> orders", "Buy"]);
    assert_eq!((joined.find("orders"), joined.find("order")), (Some(1), None));
    assert_eq!(joined.component_sources, [vec![(1, 1), (2, 0)], vec![(0, 1), (1, 0), (2, 1)], vec![(0, 0)]]);
    assert_eq!(joined.dependency_sources, [vec![1, 2], vec![0]]);
    assert_eq!(joined.model.components[1].label.as_deref(), Some("Orders API"), "the most common label wins");

    assert_eq!(joined.model.owner(1), Some("@payments"), "it ties with @shop and sorts first");
    let owners = joined.group_by_value(1, |model, one| model.owner(one));
    assert_eq!(owners.into_iter().collect::<Vec<_>>(), [("@payments", vec![1]), ("@shop", vec![0])]);
}

#[test]
fn namesakes_of_two_systems_are_joined_only_on_request() {
    let books = model("system Books\nservice orders");
    for (shop, as_one, expected) in [
        ("system Shop\nservice orders", &[][..], &["Books/orders", "Shop/orders"][..]),
        ("service orders", &[], &["Books/orders", "D-1/orders"]),
        ("service orders see Elsewhere", &[], &["Books/orders", "Elsewhere/orders"]),
        ("service orders", &["orders"], &["orders"]),
        ("service orders see books", &[], &["orders"]),
        ("service orders see D-2", &[], &["orders"]),
    ] {
        assert_eq!(component_names(&join(&[&model(shop), &books], as_one)), expected, "{shop}");
    }
    let (one, other) = (model("service a see D-2"), model("service a see D-1"));
    assert_eq!(component_names(&join(&[&one, &other], &[])), ["a"], "they refer to each other");
}

#[test]
fn a_flow_needs_what_another_design_says_of_its_steps() {
    let shop = model("service web\nservice orders see Books\nweb -> orders\nflow \"Pay\" web -> orders");
    let books = model(
        "system Books\nzone b\nservice orders\ndatabase ledger on server\nservice server in b\nexternal bank\norders -> ledger, bank\n\
         flow \"Pay\" orders -> ledger, bank\nflow \"Look\" orders -> ledger",
    );
    let joined = join(&[&shop, &books], &[]);
    let stops = |lost| {
        DependencyGraph::new(&joined.model).impact(lost).stops.iter().map(|flow| joined.model.flows[*flow].name.clone()).collect::<Vec<_>>()
    };
    assert_eq!(stops(Element::Zone(0)), ["Look", "Pay (Books)", "Pay (D-1)"]);
    assert_eq!(stops(Element::Component(joined.find("bank").unwrap())), ["Pay (Books)"], "only some of its own flows need it");
}

#[test]
fn a_fallback_counts_only_if_every_design_declares_it() {
    let with = model("system S\nservice a\nservice b\na -> b fallback patience");
    let without = model("system S\nservice a\nservice b\na -> b");
    let has_fallback = |models: [&Model; 2]| join(&models, &[]).model.dependencies[0].notes.is_set(Property::Fallback);
    assert!(has_fallback([&with, &with]) && !has_fallback([&with, &without]));
}

#[test]
fn a_name_that_looks_qualified_stays_a_component_of_its_own() {
    let (shop, other) = (model("system Shop\nservice redis\nservice Shop/redis\nredis -> Shop/redis"), model("service redis"));
    assert_eq!(component_names(&join(&[&shop, &other], &[])), ["D-2/redis", "Shop/Shop/redis", "Shop/redis"]);
}

proptest! {
    #[test]
    fn another_system_does_not_change_what_a_failure_does(one in arbitrary::model(), other in arbitrary::model()) {
        let joined = join(&[&one, &other], &[]);
        let (alone, together) = (DependencyGraph::new(&one).impacts().0, DependencyGraph::new(&joined.model).impacts().0);
        for (impact, sources) in together.iter().zip(&joined.component_sources).filter(|(_, sources)| sources[0].0 == 0) {
            let counts = |impact: &Impact| (impact.down, impact.degraded, impact.stops.len(), impact.delays.len());
            prop_assert_eq!(counts(impact), counts(&alone[sources[0].1]));
        }
    }

    #[test]
    fn a_model_joined_with_itself_is_unchanged(mut model in arbitrary::model()) {
        model.system.name = "S".into();
        let (once, twice) = (join(&[&model], &[]).model, join(&[&model, &model], &[]).model);
        prop_assert_eq!((&once.components, &once.dependencies, once.flows.len()), (&twice.components, &twice.dependencies, twice.flows.len()));
        prop_assert_eq!((once.components.len(), once.dependencies.len()), (model.components.len(), model.dependencies.len()));
    }
}
