//! Tests of failure simulation against worked examples.

use proptest::prelude::*;

use super::*;
use crate::{arbitrary, parse::parse_model};

/// Returns one letter per component after a failure: `w`orks, `d`egraded, or `-` for down.
fn health_after(block: &str, lost: &[Element]) -> String {
    let model = parse_model(&format!("```architecture\n{block}")).model;
    let letter = |state| match state {
        ComponentHealth::Works => 'w',
        ComponentHealth::Degraded => 'd',
        ComponentHealth::Down => '-',
    };
    DependencyGraph::new(&model).simulate(lost).components.into_iter().map(letter).collect()
}

#[test]
fn a_component_goes_down_with_its_hard_dependencies() {
    use Element::{Component as C, Zone as Z};
    let chain = "service a\nservice b\nservice c\na -> b\nb -> c";
    let copies = "service a\nservice b\nservice c\na -> any of (b c)";
    let circle = "service a\nservice b\nservice c\na -> b\nb -> a\nc -> b";
    let plan = "service a\nservice b\nservice c\na -> b\nb -> c fallback plan";
    let zones = "zone x y\nservice a in x y\nservice b replicas 1 in x y\nservice c replicas 3 in x";
    for (block, lost, expected) in [
        (chain, &[C(2)][..], "---"),
        (chain, &[C(0)], "-ww"),
        (copies, &[C(1)], "w-w"),
        (copies, &[C(1), C(2)], "---"),
        (circle, &[], "www"),
        (circle, &[C(2)], "ww-"),
        (circle, &[C(0)], "---"),
        (plan, &[C(2)], "dd-"),
        ("service a\nservice b\nservice c\na -> b\nb ~> c", &[C(2)], "ww-"),
        ("service a\nservice b\nqueue c\na -> b\nb ~> c", &[C(2)], "dd-"),
        ("service a\nservice b\ncache c\na -> b\nb -> c", &[C(2)], "dd-"),
        ("service a\ncache b\nservice c\na -> b\nb -> c", &[C(1)], "--w"),
        ("service a\nqueue b on c\ncache c\na -> b", &[C(2)], "---"),
        ("zone x in y\nzone z\nservice a in x\nservice b in z shares y\nservice c in x z", &[Z(2)], "--w"),
        ("zone x y\nservice a shards 2 replicas 1 in x y\nservice b shards 2 in x y\nservice c in x y needs 2", &[Z(1)], "-w-"),
        ("zone x y\ndatabase a in x y\ndatabase b in y x\nservice c in x\na -> c failover\nb -> c failover", &[Z(0)], "-w-"),
        (zones, &[Z(0)], "w--"),
        (zones, &[Z(1)], "www"),
        (zones, &[Z(0), Z(1)], "---"),
    ] {
        assert_eq!(health_after(block, lost), expected, "{block}\nwithout {lost:?}");
    }
}

#[test]
fn a_blast_radius_counts_others_and_the_flows_that_stop() {
    let declared = "```architecture\nservice web\nservice orders\nservice mail\nweb -> orders\norders ~> mail";
    let model = parse_model(&format!("{declared}\nflow \"Pay\" web -> orders ~> mail\nflow \"Post\" mail")).model;
    let graph = DependencyGraph::new(&model);
    assert_eq!(graph.impact(Element::Component(1)), Impact { down: 1, degraded: 0, stops: vec![0], delays: vec![] });
    assert_eq!(graph.impact(Element::Component(2)), Impact { down: 0, degraded: 0, stops: vec![1], delays: vec![0] });
}

proptest! {
    #[test]
    fn the_batch_simulation_matches_separate_simulations(model in arbitrary::model()) {
        let graph = DependencyGraph::new(&model);
        let components: Vec<Impact> = (0..model.components.len()).map(|one| graph.impact(Element::Component(one))).collect();
        let zones: Vec<Impact> = (0..model.zones.len()).map(|one| graph.impact(Element::Zone(one))).collect();
        prop_assert_eq!(graph.impacts(), (components, zones));
    }

    #[test]
    fn a_further_failure_never_helps(model in arbitrary::model(), off in any::<u32>(), more in any::<u32>()) {
        let graph = DependencyGraph::new(&model);
        let outcome = |off: u32| {
            let lost = (0..graph.faults.struck.len()).filter(|bit| off >> bit & 1 == 1);
            graph.simulate(&lost.map(|failure| graph.faults.element(failure)).collect::<Vec<_>>())
        };
        let (before, after) = (outcome(off & more), outcome(off));
        prop_assert!(before.components.iter().zip(&after.components).all(|(before, after)| before <= after));
        // A flow that loses a degraded alternative works through another.
        prop_assert!(before.flows.iter().zip(&after.flows).all(|(before, after)| before <= after.max(&FlowHealth::Degraded)));
    }

    #[test]
    fn a_flow_stops_if_its_first_step_is_down(model in arbitrary::model(), off in any::<prop::sample::Index>()) {
        let outcome = DependencyGraph::new(&model).simulate(&[Element::Component(off.index(model.components.len()))]);
        for (flow, health) in model.flows.iter().zip(outcome.flows) {
            prop_assert!(outcome.components[flow.steps[0]] != ComponentHealth::Down || health == FlowHealth::Stopped);
        }
    }
}
