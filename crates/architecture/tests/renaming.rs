//! Renaming declared parts, flows and headings changes nothing in what is said, except those names.

use std::fmt::Write as _;

use architecture::analysis::Analysis;
use architecture::availability::describe_flow;
use architecture::compare::ModelComparison;
use architecture::overview::{describe_loss, lead, unfilled, worst_failures};
use architecture::parse::parse_model;
use architecture::question::FirstQuestions;
use architecture::sequence::{Choice, convert};
use architecture::simulation::Simulation;
use architecture::tour::Tour;
use architecture::{ComponentKind, Model};
use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::select;
use proptest::test_runner::RngSeed;

const PARTS: usize = 6;
/// Names that invite a guess.
const NAMES: &str = "user,browser,Reviewer,prometheus,monitoring,pager,kubernetes,cluster,kafka,job-queue,s3,redis,elasticsearch,\
                     cart.py,shop.toml,OrderRepository,sidecar,timer";
/// The same for labels, flows, headings and the words on arrows.
const TITLES: &str = "Deploy,Push rules,Page on-call,Set a price alert,Roll back,Restore,Status page,Telemetry,Docker platform,\
                      Poll for jobs,Notify,GET next job,Proposal,Job queue";
const PROPERTIES: &str = ",,replicas 1,replicas 100,in eu,on part0x,on part0x,from part1x,used-for operations,availability 99%";

fn list(words: &'static str) -> Vec<&'static str> {
    words.split(',').collect()
}

/// What replaces the neutral names `part0x`, `title0x` and so on.
#[derive(Debug)]
struct Renaming([(&'static str, Vec<&'static str>); 2]);

impl Renaming {
    fn apply(&self, text: &str) -> String {
        let mut text = text.to_owned();
        for (stem, names) in &self.0 {
            for (number, name) in names.iter().enumerate() {
                text = text.replace(&format!("{stem}{number}x"), name);
            }
        }
        text
    }
}

fn renaming() -> impl Strategy<Value = Renaming> {
    (Just(list(NAMES)).prop_shuffle(), Just(list(TITLES)).prop_shuffle()).prop_map(|(mut names, titles)| {
        // The first two parts are alternatives, which are listed alphabetically.
        names[..2].sort_unstable();
        Renaming([("part", names), ("title", titles)])
    })
}

fn design() -> impl Strategy<Value = String> {
    let kind = prop_oneof![Just(ComponentKind::Service), select(ComponentKind::ALL.to_vec())];
    let route = (Just((0..PARTS).collect::<Vec<_>>()).prop_shuffle(), vec(select(list("->,->,~>")), 1..4));
    let flow = (route, select(list(",,,slo 99.9%,used-for operations,rolled-out at-once")));
    (vec((kind, select(list(PROPERTIES)), any::<bool>()), PARTS), vec(flow, 1..5)).prop_map(|(parts, flows)| {
        let mut text = "# title0x\n\n## title1x\n\n```architecture\nzone eu\npart5x -> any of (part0x, part1x)\n".to_owned();
        for (number, (kind, property, has_label)) in parts.into_iter().enumerate() {
            let label = if has_label && number > 1 { format!("\"title{number}x\"") } else { String::new() };
            _ = writeln!(text, "{} part{number}x {label} {property}", kind.as_str());
        }
        for (number, ((steps, arrows), property)) in flows.into_iter().enumerate() {
            let hops: Vec<String> = arrows.iter().zip(&steps[1..]).map(|(arrow, to)| format!("{arrow} part{to}x")).collect();
            _ = writeln!(text, "flow \"title{}x\" part{}x {} {property}", PARTS + number, steps[0], hops.join(" "));
        }
        text
    })
}

fn diagram() -> impl Strategy<Value = String> {
    let message = (0..PARTS, select(list("->>,->>,-->>,-)")), 0..PARTS, 0..PARTS);
    let line = message.prop_map(|(from, arrow, to, words)| format!("part{from}x{arrow}part{to}x: title{words}x\n"));
    vec(line, 0..10).prop_map(|lines| format!("sequenceDiagram\npart0x->>part1x: go\n{}", lines.concat()))
}

/// Returns the sentences that the architecture page, the editor and a comparison are made of.
fn said(text: &str) -> String {
    let model = &parse_model(text).model;
    let (analysis, mut first) = (&Analysis::new(model), FirstQuestions::default());
    let mut lines = lead(model, analysis);
    lines.extend(unfilled(analysis));
    for finding in &analysis.findings {
        let question = finding.question().map(|one| (&one.asks, one.stakes, first.admit(one.topic)));
        lines.push(format!("{:?}", (finding.name(model), finding.severity, &finding.message, finding.fix, &finding.includes, question)));
    }
    for failure in worst_failures(model, analysis) {
        lines.push(format!("{} {:?}", describe_loss(model, analysis, failure), Simulation::run(model, &[&model.name(failure)])));
    }
    for flow in 0..model.flows.len() {
        let Tour { steps, summary, .. } = Tour::new(model, analysis, flow, None);
        lines.extend([describe_flow(model, analysis, flow), steps, summary].concat());
    }
    lines.push(ModelComparison::new(&Model::default(), model).summary());
    lines.join("\n")
}

fn started(diagram: &str, ticked: Option<&[String]>, heading: &str) -> String {
    let conversion =
        convert(diagram, Choice { flow: "", separate: ticked }, &format!("# {heading}\n\n```mermaid\n{diagram}```\n")).unwrap();
    format!("{conversion:?}\n{}", said(conversion.block.as_ref().unwrap()))
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn a_renamed_model_gets_the_same_sentences(text in design(), names in renaming()) {
        prop_assert_eq!(parse_model(&text).model.components.len(), PARTS);
        prop_assert_eq!(said(&names.apply(&text)), names.apply(&said(&text)));
    }

    #[test]
    fn a_renamed_diagram_starts_the_same_model(source in diagram(), ticks in prop::option::of(vec(0..PARTS, 0..6)), names in renaming()) {
        let ticked: Option<Vec<String>> = ticks.map(|ticks| ticks.iter().chain(&[1]).map(|part| format!("part{part}x")).collect());
        let renamed: Option<Vec<String>> = ticked.as_ref().map(|ids| ids.iter().map(|id| names.apply(id)).collect());
        let expected = names.apply(&started(&source, ticked.as_deref(), "Design"));
        prop_assert_eq!(started(&names.apply(&source), renamed.as_deref(), &names.apply("title0x")), expected);
    }
}
