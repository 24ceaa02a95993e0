//! Designs whose authors describe one part and do not know everything. The right answers are model-labelled.

use architecture::analysis::Analysis;
use architecture::availability::describe_flow;
use architecture::compare::{ModelComparison, describe_failure_changes};
use architecture::finding::{Basis, Finding};
use architecture::loss::FlowHealth;
use architecture::overview::{lead, unfilled};
use architecture::parse::parse_model;
use architecture::simulation::Simulation;
use architecture::tour::Tour;
use architecture::{Model, diagram};

fn model(lines: &[&str]) -> Model {
    let parsed = parse_model(&format!("```architecture\n{}", lines.join("\n")));
    assert_eq!(parsed.problems, []);
    parsed.model
}

fn document(name: &str) -> Model {
    let parsed = parse_model(&std::fs::read_to_string(format!("{}/tests/documents/{name}.md", env!("CARGO_MANIFEST_DIR"))).unwrap());
    assert_eq!(parsed.problems, [], "{name}");
    parsed.model
}

/// Returns the findings that are not folded away, in their order.
fn findings(lines: &[&str]) -> Vec<String> {
    let model = model(lines);
    let describe = |finding: &Finding| {
        let kind = if finding.question().is_some() { "question" } else { finding.severity.as_str() };
        format!("{kind} {} {}", finding.rule.id, model.name(finding.element))
    };
    Analysis::new(&model).findings.iter().filter(|finding| !matches!(finding.basis, Basis::Unfilled(_))).map(describe).collect()
}

fn message(lines: &[&str], rule: &str) -> String {
    Analysis::new(&model(lines)).findings.into_iter().find(|finding| finding.rule.id == rule).unwrap().message
}

#[test]
fn silence_is_not_a_fact() {
    let mut lines = ["service store lambda", "database carts aurora", "store -> carts writes", "flow \"Order\" store -> carts"];
    assert_eq!(findings(&lines), ["question F101 carts", "question F104 carts", "question F101 store"]);
    lines[1] = "database carts aurora replicas 1";
    assert_eq!(findings(&lines)[0], "error F101 carts");
}

#[test]
fn a_stated_lack_weighs_more_than_silence() {
    let mut lines = ["service till replicas 2", "database books replicas 2 takeover 1m data payment backup none", "till -> books writes"];
    assert_eq!(findings(&lines)[0], "error F104 books");
    lines[1] = "database books replicas 2 takeover 1m data payment";
    assert_eq!(findings(&lines)[0], "question F104 books");
}

#[test]
fn replicas_do_not_excuse_what_even_paging_needs() {
    let lines = [
        "service store replicas 3",
        "service alerting replicas 3",
        "database consul replicas 5 consistency strong backup hourly",
        "store -> consul",
        "alerting -> consul",
        "flow \"Order\" store -> consul",
        "flow \"Page on-call\" alerting -> consul used-for operations",
    ];
    assert_eq!(findings(&lines), ["warning F115 consul", "question F117 consul"]);
    let model = model(&lines);
    assert_eq!(
        lead(&model, &Analysis::new(&model))[0],
        "Every flow needs “consul”, even “Page on-call”, which should work when the others do not."
    );
}

#[test]
fn a_comparison_says_what_a_new_flow_needs() {
    let lines = [
        "service store replicas 2",
        "service bills replicas 2",
        "database accounts replicas 2 takeover 1m",
        "bills -> accounts",
        "flow \"Bill\" bills -> accounts",
        "store -> accounts",
        "flow \"Look\" store -> accounts",
    ];
    let sentences = describe_failure_changes(&ModelComparison::new(&model(&lines[..5]), &model(&lines)).failures);
    let expected = ["The new flow “Look” stops when “accounts” fails, as “Bill” does.", "The new flow “Look” stops when “store” fails."];
    assert_eq!(sentences, expected.map(|sentence| (true, sentence.to_owned())));
}

#[test]
fn a_cache_hides_the_load_of_the_store_that_it_copies() {
    let lines = [
        "service site replicas 2",
        "cache previews from films",
        "storage films s3",
        "database people",
        "site -> previews, films, people",
        "flow \"Watch\" site -> previews, films, people",
    ];
    assert!(message(&lines, "F112").ends_with("every request reaches “films”."));
}

#[test]
fn work_that_nobody_waits_for_gets_only_warnings() {
    let lines = [
        "service timer singleton",
        "queue tasks replicas 1",
        "service sweeper replicas 2",
        "timer ~> tasks",
        "tasks ~> sweeper",
        "flow \"Sweep\" timer ~> tasks ~> sweeper",
    ];
    assert_eq!(findings(&lines), ["warning F101 timer", "warning F101 tasks", "question F118 tasks", "question F203 tasks ~> sweeper"]);
}

#[test]
fn a_message_that_nothing_keeps_is_delayed_or_lost() {
    let direct = model(&["client timer", "etl -> db", "flow \"Load\" timer ~> etl"]);
    let analysis = Analysis::new(&direct);
    assert_eq!(lead(&direct, &analysis), ["If “db” or “etl” fails, “Load” is delayed or lost."]);
    assert!(Tour::new(&direct, &analysis, 0, None).steps[0].ends_with("the flow is delayed or lost."));
    let changes = describe_failure_changes(&ModelComparison::new(&model(&["etl -> db"]), &direct).failures);
    assert!(changes[0].1.contains("“Load” is delayed or lost"), "{changes:?}");
    for keeper in ["queue jobs", "database jobs"] {
        let mixed = model(&["client timer", keeper, "flow \"Load\" timer -> jobs ~> etl ~> mail"]);
        let analysis = Analysis::new(&mixed);
        assert_eq!(lead(&mixed, &analysis)[1..], ["If “etl” fails, “Load” is delayed.", "If “mail” fails, “Load” is delayed or lost."]);
        assert!(describe_flow(&mixed, &analysis, 0)[0].ends_with("It is delayed if “etl” fails. It is delayed or lost if “mail” fails."));
    }
}

#[test]
fn a_fallback_before_a_queue_does_not_do_the_work_behind_it() {
    let lines = [
        "service shop replicas 2",
        "queue sales replicas 3",
        "service ledger replicas 1",
        "shop ~> sales fallback \"save locally\"",
        "sales ~> ledger",
        "flow \"Record\" shop ~> sales ~> ledger",
    ];
    for lost in ["ledger", "sales"] {
        assert_eq!(Simulation::run(&model(&lines), &[lost]).outcome.flows, [FlowHealth::Delayed], "{lost}");
    }
}

#[test]
fn a_store_that_is_public_on_purpose_gets_a_note_with_its_name() {
    let lines = [
        "client phone",
        "service front",
        "service api auth session",
        "storage portraits s3 data personal auth none",
        "phone -> front",
        "front -> api, portraits",
    ];
    assert_eq!(findings(&lines), ["question F104 portraits", "note F504 ", "note F302 front"]);
    assert_eq!(message(&lines, "F302"), "“portraits” is open to anyone through “front”, as it says.");
}

#[test]
fn one_line_is_a_model() {
    let lines = ["flow \"Buy\" app -> shop -> orders"];
    let (model, questions) = (model(&lines), findings(&lines));
    let analysis = Analysis::new(&model);
    assert_eq!((model.components.len(), model.dependencies.len()), (3, 2));
    assert_eq!(questions, ["question F101 orders", "question F101 shop", "question F101 app"]);
    assert_eq!(lead(&model, &analysis), ["If “orders”, “shop” or “app” fails, “Buy” stops."]);
    assert_eq!(describe_flow(&model, &analysis, 0), ["It stops if “app”, “shop” or “orders” fails."], "no figures, so no availability");
    assert_eq!(unfilled(&analysis).unwrap(), "Not filled in: timeouts, owners, metrics, alerts, objectives and platforms.");
    assert_eq!(diagram::svg(&model).matches("data-arrow").count(), 2);
}

#[test]
fn models_of_public_documents_lead_with_the_part_that_failed() {
    for (name, part) in
        [("github-mysql", "US East Coast data center"), ("matrix-homeserver", "db-02"), ("posthog-flags", "Cache update tasks")]
    {
        let model = document(name);
        assert!(lead(&model, &Analysis::new(&model)).concat().contains(part), "{name}");
    }
    for name in ["kubernetes-kms", "matrix-homeserver", "neon-storage-controller", "posthog-flags"] {
        assert!(!Analysis::new(&document(name)).findings.iter().any(Finding::is_open_error), "{name}");
    }
}

#[test]
fn models_of_public_documents_name_what_a_reviewer_would() {
    for (name, rule, words) in [
        ("teleport-audit", "F118", "“events” retries forever"),
        ("autopush", "F117", "“Firefox”"),
        ("pypi-mirrors", "F103", "“Sum downloads” stops"),
        ("roblox-consul", "F115", "“Diagnose”"),
        ("cloudflare-control-plane", "F101", "“pdx-04”"),
    ] {
        let findings = Analysis::new(&document(name)).findings;
        assert!(findings.iter().any(|finding| finding.rule.id == rule && finding.message.contains(words)), "{name}");
    }
}

#[test]
fn findings_use_the_labels_of_the_picture() {
    let lines = ["zone a \"Dublin\" b", "service web in a b", "database db \"Orders\" in a", "flow \"Buy\" web -> db"];
    assert_eq!(message(&lines, "F101"), "“Orders” runs only in zone “Dublin”. If it fails, “Buy” stops.");
}
