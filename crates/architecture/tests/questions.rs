//! Questions follow a design's shape, and warnings are kept for surprises. A semicolon separates lines.

use architecture::Model;
use architecture::analysis::Analysis;
use architecture::edit::{Edit, answer};
use architecture::finding::{Finding, Severity};
use architecture::loss::FlowHealth::{Delayed, Stopped, Works};
use architecture::overview::{lead, unfilled};
use architecture::parse::parse_model;
use architecture::question::FirstQuestions;
use architecture::simulation::Simulation;

const FENCE: &str = "```architecture\n";
const WORKER: &str = r#"service worker on app; queue jobs; flow "Read" app; flow "Import" feed ~> jobs ~> worker"#;
const AGENTS: &str = r#"service agent replicas 1000; agent -> control; flow "Schedule" api -> control"#;
const MAIL: &str = r#"queue jobs; external post; database db; web -> db writes; flow "Invite" web -> db, web ~> jobs ~> mailer -> post"#;
const ALERT: &str = r#"flow "Buy" web -> db; flow "Set a price alert" web -> db"#;

fn text(lines: &str) -> String {
    format!("{FENCE}{}", lines.replace("; ", "\n"))
}

fn model(lines: &str) -> Model {
    let parsed = parse_model(&text(lines));
    assert_eq!((parsed.problems, &parsed.model.doubts), (vec![], &vec![]), "{lines}");
    parsed.model
}

fn findings(lines: &str) -> Vec<Finding> {
    Analysis::new(&model(lines)).findings
}

fn asked(lines: &str) -> Vec<String> {
    let mut first = FirstQuestions::default();
    findings(lines).iter().filter_map(Finding::question).filter(|one| first.admit(one.topic)).map(|one| one.asks.clone()).collect()
}

fn all_questions(lines: &str) -> Vec<String> {
    findings(lines).iter().filter_map(Finding::question).map(|one| one.asks.clone()).collect()
}

fn warnings(lines: &str) -> Vec<&'static str> {
    findings(lines).iter().filter(|one| one.severity == Severity::Warning).map(|one| one.rule.id).collect()
}

fn click(lines: &str, finding: &Finding, words: &str) -> String {
    let mut text = text(lines);
    let Edit { from, to, insert } = answer(&text, &model(lines), finding, words).unwrap();
    text.replace_range(from..to, &insert);
    text[FENCE.len()..].trim_end().replace('\n', "; ")
}

fn answered(lines: &str, rule: &str, words: &str) -> String {
    click(lines, findings(lines).iter().find(|one| one.rule.id == rule).unwrap(), words)
}

#[test]
fn a_queue_and_an_outside_call_come_before_replicas() {
    let expected = [
        "Can “mailer” safely receive a message twice?",
        "What happens to a message in “jobs” that fails every time?",
        "How long does “mailer” wait for “post”?",
    ];
    assert_eq!(asked(MAIL), expected);
}

#[test]
fn only_a_declared_queue_cache_outside_call_or_shared_store_is_asked_about_unprompted() {
    let plain = r#"database db; flow "Buy" web -> shop -> db"#;
    assert_eq!(all_questions(plain)[0], "How many replicas does “db” have?");
    for (more, expected) in [
        ("shop -> cache, queue, stripe", &[][..]),
        (r#"shop -> stock fallback "go on""#, &[]),
        ("service agent replicas 1000; agent -> shop", &[]),
        ("cache hot; shop -> hot", &["Can “db” carry the whole load while “hot” is down or empty?"]),
        ("external psp; shop -> psp", &["How long does “shop” wait for “psp”?"]),
        ("report -> db", &["What keeps “report” from overloading “db”?"]),
    ] {
        assert_eq!(asked(&format!("{plain}; {more}")), expected, "{more}");
    }
}

#[test]
fn a_worker_stops_the_flows_of_its_host_only_if_the_text_says_so() {
    let without_worker = |lines: &str| Simulation::run(&model(lines), &["worker"]);
    let shared = answered(WORKER, "F116", "on-crash with-host");
    assert_eq!(all_questions(WORKER)[0], "Does a crash of “worker” take “app” down?");
    assert_eq!(without_worker(&shared).outcome.flows, [Stopped, Delayed]);
    assert_eq!(without_worker(&shared).explanations[0], ["“app” crashes with what runs inside it."]);
    assert_eq!(without_worker(&answered(WORKER, "F116", "on-crash alone")).outcome.flows, [Works, Delayed]);
    assert_eq!(without_worker(WORKER).outcome.flows, [Works, Delayed]);
    assert!(findings(&format!("service app kubernetes; {WORKER}")).iter().all(|one| one.rule.id != "F116"));
    assert_eq!(warnings(&shared), ["F116"]);
}

#[test]
fn a_crowd_that_no_flow_needs_is_asked_about() {
    assert_eq!(all_questions(AGENTS)[0], "What keeps the 1000 instances of “agent” from overloading “control”?");
    assert!(!all_questions(&AGENTS.replace("1000", "3")).concat().contains("overloading"));
}

#[test]
fn a_sidecar_gets_only_the_load_of_its_own_host() {
    let lines = r#"service app replicas 100; service proxy on app; flow "Buy" app -> proxy"#;
    assert!(!all_questions(lines).concat().contains("overloading"));
    assert!(all_questions(&lines.replace("on app", "on app replicas 2")).concat().contains("overloading “proxy”"));
    assert_eq!(asked(&format!("database db; {lines} -> db")), ["What keeps the 100 instances of “app” from overloading “db”?"]);
}

#[test]
fn every_answer_ends_its_question_and_says_whether_it_blocks() {
    let stores = r#"database db replicas 2 takeover 1m; database copy from db consistency eventual; cache hot; external psp; web -> copy, hot, psp; flow "Buy" web -> db, psp; flow "Deploy" ci -> web"#;
    for lines in [WORKER, AGENTS, MAIL, ALERT, stores] {
        for finding in findings(lines) {
            let Some(question) = finding.question() else { continue };
            for choice in question.answers() {
                let lines = click(lines, &finding, choice.words);
                let after = findings(&lines);
                assert!(after.iter().filter_map(Finding::question).all(|other| other.asks != question.asks), "{lines}");
                assert_eq!(
                    after.iter().any(Finding::is_open_error),
                    choice.label.ends_with("(blocks the merge until accepted)"),
                    "{lines}"
                );
            }
        }
    }
}

#[test]
fn what_is_not_part_of_the_change_stays_unknown() {
    let lines = answered(r#"database db; flow "Buy" db"#, "F101", "out-of-scope");
    assert_eq!(all_questions(&lines), [""; 0]);
    assert!(unfilled(&Analysis::new(&model(&lines))).unwrap().ends_with("and the lines marked out-of-scope."));
}

#[test]
fn an_answer_about_one_arrow_leaves_the_others_on_its_line_alone() {
    let lines = "external psp; # accept F301: a mesh; web -> psp, any of (a, b) http  # accept F108: rare";
    assert_eq!(
        answered(lines, "F105", "timeout 5s"),
        "external psp; # accept F301: a mesh; # accept F108: rare; web -> psp http timeout 5s; \
         # accept F301: a mesh; web -> any of (a, b) http  # accept F108: rare"
    );
}

#[test]
fn what_surprises_nobody_is_no_warning() {
    for lines in [
        r#"flow "Read" web -> api -> db; flow "Write" web -> api -> db"#,
        r#"client phone; client laptop; flow "Read" phone -> api -> db; flow "Write" laptop -> api -> db"#,
        "service worker on app; database db; app -> db writes; worker -> db writes",
        "service worker on app replicas 2; database db; app -> db writes; worker -> db writes",
        r#"external psp; web -> psp fallback none; flow "Pay" web"#,
        r#"client phone; database db; flow "Read" phone -> cdn -> proxy -> api -> pool -> db"#,
        r#"database db; api -> db writes; sweeper -> db writes; flow "Save" user -> api -> db; flow "Sweep" sweeper -> db"#,
        ALERT,
    ] {
        assert_eq!(warnings(lines), [""; 0], "{lines}");
    }
}

#[test]
fn monitoring_and_rollouts_are_known_only_by_their_properties() {
    let named = r#"telemetry -> dns; flow "Buy" web -> dns; flow "Page on-call" prometheus -> dns; flow "Deploy" ci -> web"#;
    assert!([ALERT, named].into_iter().flat_map(findings).all(|one| !["F115", "F119"].contains(&one.rule.id)));
    assert!(!lead(&model(ALERT), &Analysis::new(&model(ALERT))).concat().contains("with it"));
    assert_eq!(warnings(&format!("{ALERT} used-for operations")), ["F115"]);
}

#[test]
fn a_repeated_warning_is_said_once() {
    assert_eq!(warnings("a -> b http; b -> c http"), ["F301"]);
    assert_eq!(warnings(r#"external x; external y; a -> x, y; b -> x; flow "Buy" a -> b"#), ["F103"]);
    assert_eq!(warnings(r#"service b replicas 1; service c replicas 1; flow "Buy" a ~> b ~> c"#), ["F101"]);
}

#[test]
fn a_queue_that_only_feeds_another_leaves_the_question_to_it() {
    let questions = asked(r#"queue topic; queue jobs; flow "Log" web ~> topic ~> jobs ~> writer"#);
    assert_eq!(questions[0], "What happens to a message in “jobs” that fails every time?");
}

#[test]
fn a_worker_with_its_own_replicas_is_only_asked_about() {
    let lines = WORKER.replace("on app", "on app replicas 2");
    assert_eq!(all_questions(&lines)[0], all_questions(WORKER)[0]);
    assert_eq!(Simulation::run(&model(&lines), &["worker"]).outcome.flows, [Works, Delayed]);
}

#[test]
fn an_accepted_risk_stays_accepted_although_it_is_no_surprise() {
    for lines in [
        r#"external ext  # accept F103: ok; a -> ext fallback none; b -> ext; flow "A" a; flow "B" b"#,
        r#"database db  # accept F115: ok; flow "Alert" a -> db; flow "B" b -> db"#,
        r#"database db  # accept F114: ok; flow "A" a -> db; flow "B" a -> db"#,
    ] {
        assert_eq!(Analysis::new(&model(lines)).unused_acceptances, [], "{lines}");
    }
}
