//! Tests of availability against worked examples and a simulation.

use proptest::prelude::*;

use super::simulated::{Dice, Moment, needs};
use super::*;
use crate::property::{Property, Value};
use crate::{arbitrary, parse::parse_model};

/// Returns the availability of a block's first flow.
fn availability_of(block: &str) -> Availability {
    let model = parse_model(&format!("```architecture\n{block}")).model;
    Availability::compute(&DependencyGraph::new(&model), 0)
}

fn close(one: f64, other: f64) -> bool {
    (one - other).abs() < 1e-9
}

#[test]
fn figures_match_worked_examples() {
    let three = "service a availability 90%\nservice b availability 80%\nservice c availability 50%\n";
    for (block, expected) in [
        ("a -> b\nflow \"F\" a", 0.9 * 0.8),
        // A component that two others require is counted once.
        ("a -> b\na -> c\nb -> c\nflow \"F\" a", 0.9 * 0.8 * 0.5),
        ("a -> any of (b c)\nflow \"F\" a", 0.9 * (1.0 - 0.2 * 0.5)),
        // One of the alternatives is required anyway.
        ("a -> any of (b c)\na -> b\nflow \"F\" a", 0.9 * 0.8),
        ("a -> b fallback plan\na ~> c\nflow \"F\" a", 0.9),
        // Two branches, and a need or a fallback that holds for one flow.
        ("a -> b, c\nflow \"F\" a -> b, c\nflow \"G\" a -> b", 0.9 * 0.8 * 0.5),
        ("a -> b for G\na -> c for F\nflow \"F\" a\nflow \"G\" a", 0.9 * 0.5),
        ("a -> b\na -> b fallback plan for F\nflow \"F\" a -> b\nflow \"G\" a", 0.9),
        ("a -> b\na -> b fallback plan for G\nflow \"F\" a\nflow \"G\" a -> b", 0.9),
        ("a -> b\na -> b fallback plan for G\nflow \"F\" a\nflow \"G\" a", 0.9 * 0.8),
        // "b" is needed anyway, but its way to "c" lies behind a fallback.
        ("service d\na -> b\na -> d fallback plan\nd -> b\nb -> c\nflow \"F\" a -> d -> b -> c", 0.9 * 0.8),
        // Roles of one component fail once, with it.
        ("queue q on b\ndatabase d on b\na -> q, d\nflow \"F\" a", 0.9 * 0.8),
        ("database d shards 3 availability 90%\nflow \"F\" d", 0.9 * 0.9 * 0.9),
        ("service d replicas 3 needs 2 availability 90%\nflow \"F\" d", 0.972),
        ("external d many availability 50%\na -> d\nflow \"F\" a", 0.9),
        // The active replica works, or the standby does and can take over.
        ("database d replicas 2 availability 90%\nd -> c failover\nflow \"F\" d", 0.9 + 0.1 * 0.9 * 0.5),
        ("zone x y in r availability 90%\nzone r availability 80%\nservice d in x y availability 100%\nflow \"F\" d", 0.99 * 0.8),
    ] {
        let availability = availability_of(&format!("{three}{block}"));
        assert!(
            close(availability.at_least, expected) && close(availability.at_most, expected),
            "{block}: {availability:?}, not {expected}"
        );
    }
    assert!(close(availability_of("service a availability 90% replicas 3\nflow \"F\" a").at_least, 0.999));
}

#[test]
fn unknown_stays_unknown() {
    let availability = availability_of(
        "service a availability 90%\ndatabase b\nservice c\nservice d availability 50%\na -> b\na -> any of (c d)\nflow \"F\" a",
    );
    assert!(close(availability.at_least, 0.0) && close(availability.at_most, 0.9), "{availability:?}");
    assert_eq!(availability.unknown, [1, 2]);
    let availability = availability_of("client a\nservice c\nservice d availability 50%\na -> any of (c d)\nflow \"F\" a");
    assert!(close(availability.at_least, 0.5) && close(availability.at_most, 1.0), "what is known counts: {availability:?}");
}

#[test]
fn a_cost_is_what_would_be_gained() {
    let declared = "client a\nservice b availability 99%\nservice c availability 90%\nservice d availability 80%\n";
    let availability = availability_of(&format!("{declared}a -> b\nb -> any of (c d)\nflow \"F\" a"));
    let expected = [(2, 0.99 * 0.02), (3, 0.99 * 0.02), (1, 0.98 * 0.01)];
    assert_eq!(availability.downtime.len(), expected.len());
    for ((component, minutes), (other, share)) in availability.largest_causes(3).iter().zip(expected) {
        assert!(*component == Element::Component(other) && close(*minutes, share * MINUTES_PER_MONTH), "{availability:?}");
    }
}

#[test]
fn too_many_alternatives_leave_a_range() {
    let declared = (0..200).map(|number| format!("service c{number} availability 50%"));
    let near = |number: usize| (1..9).map(|step| format!("c{}", (number * step + step) % 200)).collect::<Vec<_>>().join(" ");
    let needs = (0..200).map(|number| format!("c{number} -> any of ({})", near(number)));
    let availability = availability_of(&declared.chain(needs).chain(["flow \"F\" c0".into()]).collect::<Vec<_>>().join("\n"));
    assert!(availability.is_too_large && close(availability.at_least, 0.0) && close(availability.at_most, 0.5), "{availability:?}");
}

#[test]
fn many_independent_pairs_are_computed_exactly() {
    let pairs = (0..200)
        .map(|pair| format!("service a{pair} availability 99%\nservice b{pair} availability 99%\nweb -> any of (a{pair} b{pair})\n"));
    let availability = availability_of(&format!("client web\n{}flow \"F\" web", pairs.collect::<Vec<_>>().concat()));
    assert!(close(availability.at_least, 0.9999_f64.powi(200)), "{}", availability.at_least);
}

/// The moments simulated for each model.
const MOMENTS: u32 = 3_000;

proptest! {
    #![proptest_config(ProptestConfig { cases: ProptestConfig::default().cases / 4, ..ProptestConfig::default() })]

    #[test]
    fn exact_and_simulated_figures_agree(model in arbitrary::model(), seed in any::<u64>()) {
        let (graph, mut dice) = (DependencyGraph::new(&model), Dice(seed));
        let moments: Vec<Moment> = (0..MOMENTS).map(|_| Moment::random(&model, &mut dice)).collect();
        for (number, flow) in model.flows.iter().enumerate().take(3) {
            let found = Availability::compute(&graph, number);
            prop_assert!(close(found.at_least, found.at_most), "{:?}", found);
            for (until_done, exact) in [(true, found.at_most), (false, found.accepted.map_or(found.at_most, |(_, most)| most))] {
                let needs = needs(&model, flow, until_done);
                let working = moments.iter().map(|moment| f64::from(moment.works(&model, &needs, flow.steps[0]))).sum::<f64>();
                // Six standard deviations, and a few moments for figures near 0 or 1.
                let allowed = 6.0 * (exact * (1.0 - exact) * f64::from(MOMENTS)).abs().sqrt() + 6.0;
                prop_assert!((working - exact * f64::from(MOMENTS)).abs() < allowed, "flow {}: {} of {}, not {}", number, working, MOMENTS, exact);
            }
        }
    }
}

proptest! {
    #[test]
    fn a_cost_is_the_difference_to_a_perfect_component_or_zone(model in arbitrary::model()) {
        let availability = Availability::compute(&DependencyGraph::new(&model), 0);
        for (cause, minutes) in availability.downtime {
            let mut perfect = model.clone();
            let notes = match cause {
                Element::Component(component) => &mut perfect.components[component].notes,
                Element::Zone(zone) => &mut perfect.zones[zone].notes,
                _ => continue,
            };
            notes.values.insert(Property::Availability, Value::Percent(100.0));
            notes.values.entry(Property::Takeover).and_modify(|time| *time = Value::Time(std::time::Duration::ZERO));
            let gained = Availability::compute(&DependencyGraph::new(&perfect), 0).at_most - availability.at_most;
            prop_assert!((gained * MINUTES_PER_MONTH - minutes).abs() < 1e-6);
        }
    }
}
