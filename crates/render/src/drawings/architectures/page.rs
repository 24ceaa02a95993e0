//! Builds the architecture page of a text.

use architecture::analysis::Analysis;
use architecture::compare::Cause;
use architecture::diagram::DiagramOptions;
use architecture::parse::{ParsedModel, parse_model};
use architecture::simulation::Simulation;
use architecture::tour::Tour;
use architecture::{Element, diagram};
use model::architecture::{ArchitecturePage, ArchitectureQuery};
use model::revision::ComparisonSide;

use super::page_state::PageState;
use super::{lists, selected, simulation, tour};

/// `accepted` is the text that the proposal changes.
pub fn build(accepted: &str, markdown: &str, text: ComparisonSide, query: &ArchitectureQuery) -> ArchitecturePage {
    let ParsedModel { model, problems } = parse_model(markdown);
    let analysis = Analysis::new(&model);
    let before = parse_model(accepted).model;
    let cause = Cause::new(&before, &model);
    let (caused, earlier): (Vec<_>, Vec<_>) = analysis.findings.iter().partition(|finding| cause.causes(finding));
    let simulation = Simulation::run(&model, &query.without.names());
    let selected = model.components.iter().position(|one| one.name == query.component);
    let flow = model.flows.iter().position(|one| one.name == query.flow && !query.flow.is_empty());
    let step = query.step.parse::<usize>().ok().and_then(|step| step.checked_sub(1));
    let step = step.filter(|step| flow.is_some_and(|flow| *step < model.flows[flow].hops.len()));
    let tour = flow.map(|flow| Tour::new(&model, &analysis, flow, step));
    let state = PageState { model: &model, text, selected, off: &simulation.off, flow, step };
    let link = |component| state.query_selecting(component);
    let options = DiagramOptions {
        findings: &caused,
        simulation: Some(&simulation),
        selected,
        link: Some(&link),
        flow: tour.as_ref().map(|tour| &tour.highlight),
    };
    ArchitecturePage {
        picture: if model.components.is_empty() { String::new() } else { diagram::svg_with(&model, options) },
        zones: (0..model.zones.len()).map(|zone| state.toggle_link(Element::Zone(zone))).collect(),
        flows: (0..model.flows.len()).map(|flow| state.flow_link(flow)).collect(),
        tour: tour.as_ref().map(|tour| tour::describe(state, &query.flow, tour)),
        rehearsal: (!simulation.off.is_empty()).then(|| simulation::describe(state, &simulation)),
        worst: lists::worst(state, &analysis),
        chosen: selected.map(|component| selected::describe(state, &analysis, markdown, component)),
        lists: lists::all(state, &problems, &analysis, [&caused, &earlier]),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const SHOP: &str = "# Shop\n\n## Parts\n\n```architecture\nsystem Shop slo 99.9% owner @shop\nzone eu-1\nservice web \"Shop front\" replicas 1 in eu-1 \
                        availability 99%\ndatabase ledger postgres availability 99.95% backup none  # accept F104: nothing is kept there\n\
                        external psp availability 99.9%\nweb -> ledger sql timeout 1s\nweb -> psp https fallback \"pay later\"\n\
                        flow \"Pay\" web -> ledger\nnonsense\n```\n";

    fn build(markdown: &str, text: ComparisonSide, component: &str, without: &str) -> ArchitecturePage {
        super::build("", markdown, text, &ArchitectureQuery { component: component.into(), without: without.into(), ..Default::default() })
    }

    #[test]
    fn a_flow_is_walked_step_by_step() {
        let tour = |step: &str| {
            let page = super::build(
                "",
                SHOP,
                ComparisonSide::Live,
                &ArchitectureQuery { flow: "Pay".into(), step: step.into(), ..Default::default() },
            );
            assert_eq!((page.flows[0].href.as_str(), page.picture.contains("Step 1: Shop front to ledger")), ("?", true));
            page.tour.unwrap()
        };
        assert_eq!(tour("").next.unwrap().href, "?flow=Pay&step=1");
        assert_eq!(tour("1").lines, ["“Shop front” calls “ledger” and waits up to 1s. If “ledger” is down, the flow stops."]);
        assert!(["0", "2", "x"].iter().all(|step| tour(step) == tour("")));
    }

    #[test]
    fn only_the_worst_findings_are_open() {
        let stores = (0..9).map(|store| format!("database d{store} backup none\n")).collect::<Vec<_>>().concat();
        let lists = build(&format!("```architecture\n{stores}"), ComparisonSide::Live, "", "").lists;
        assert_eq!((lists[0].name.as_str(), lists[0].entries.len(), lists[0].rest.len()), ("Errors", 5, 4));
    }

    #[test]
    fn one_line_gives_the_worst_failures_folded_questions_and_no_availability() {
        let page = build("```architecture\nflow \"Buy\" app -> shop -> stock -> orders", ComparisonSide::Live, "", "");
        let worst = &page.worst.unwrap().entries[0];
        assert_eq!((worst.title.as_str(), worst.lines[0].as_str()), ("orders", "Without it, “Buy” stops."));
        assert_eq!(worst.link.as_ref().unwrap().href, "?without=orders");
        let lists: Vec<_> = page.lists.iter().map(|list| (list.name.as_str(), list.entries.len(), list.rest.len())).collect();
        assert_eq!(lists, [("All questions", 0, 4), ("Not filled in: timeouts, owners, metrics, alerts, objectives and platforms.", 0, 6)]);
        assert_eq!(page.lists[0].rest[0].title, "How many replicas does “orders” have?");
    }

    #[test]
    fn findings_that_the_change_does_not_cause_are_set_apart() {
        let accepted = "```architecture\ndatabase old backup none\n";
        let page =
            super::build(accepted, &format!("{accepted}database new backup none"), ComparisonSide::Live, &ArchitectureQuery::default());
        let about = |name: &str| {
            let entries = &page.lists.iter().find(|list| list.name == name).unwrap().entries;
            entries.iter().map(|entry| entry.actions.clone().unwrap().element).collect::<Vec<_>>()
        };
        assert_eq!((about("Errors"), about("Not caused by this change")), (vec!["new".to_owned()], vec!["old".to_owned()]));
    }

    #[test]
    fn a_text_without_components_has_no_picture() {
        assert_eq!(build("# Shop", ComparisonSide::Live, "", ""), ArchitecturePage::default());
        let page = build("```architecture\nnonsense\n```", ComparisonSide::Live, "", "");
        assert!(page.picture.is_empty() && page.lists[0].name == "Not understood", "{page:?}");
    }

    #[test]
    fn a_component_shows_its_dependants_and_its_section() {
        let chosen = build(SHOP, ComparisonSide::Revision(2), "ledger", "").chosen.unwrap();
        assert_eq!(chosen.lines[1..], ["Owned by @shop.", "If it fails, “Pay” stops and 1 other component goes down."]);
        assert_eq!((chosen.section.words.as_str(), chosen.section.href.as_str()), ("Line 9, in “Parts”", "read?text=2#s-parts"));
        assert_eq!(chosen.needed_by[0].words, "web calls ledger, sql, timeout 1s");
        assert_eq!(chosen.needed_by[0].href, "?text=2&component=web");
        assert_eq!(chosen.switch.href, "?text=2&component=ledger&without=ledger");
        assert!(chosen.findings.iter().any(|finding| finding.lines[1] == "Accepted: nothing is kept there"), "{:?}", chosen.findings);
    }

    #[test]
    fn a_simulation_shows_what_stops_and_can_be_shared() {
        let page = build(SHOP, ComparisonSide::Live, "", "ledger,unknown");
        let simulation = page.rehearsal.unwrap();
        assert_eq!(
            simulation.exhibit,
            "“ledger” is off. Also down: “Shop front”.\n\n- “Pay” stops. “ledger” is off: Shop front -> ledger."
        );
        assert_eq!((simulation.here.as_str(), simulation.end.href.as_str()), ("?without=ledger", "?"));
        assert_eq!(page.zones[0].href, "?without=ledger,eu-1");
        let less = build(SHOP, ComparisonSide::Live, "", "psp").rehearsal.unwrap();
        assert_eq!(less.flows[0].lines, ["“Shop front” continues without “psp”: pay later."]);
    }

    #[test]
    fn flows_and_findings_are_listed_with_what_they_mean() {
        let lists = build(SHOP, ComparisonSide::Live, "", "").lists;
        let names: Vec<&str> = lists.iter().map(|list| list.name.as_str()).collect();
        assert_eq!(names[..6], ["Not understood", "Errors", "Questions", "Warnings", "Availability", "Accepted"]);
        let flow = &lists[4].entries[0];
        assert_eq!((flow.title.as_str(), flow.word.as_str()), ("Pay", "out of reach"));
        assert_eq!(flow.lines[0], "Available 98.9505% of the time (objective: 99.9%), which leaves 453 minutes a month without it.");
        assert_eq!(flow.lines[1], "Most of the downtime comes from “Shop front” (432 min) and “ledger” (21 min).");
    }
}
