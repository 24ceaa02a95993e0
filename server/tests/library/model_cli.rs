//! `quorum model` in a shell: pipes, several files, and texts without an architecture.

use std::io::Write;
use std::process::{Command, Stdio};

const GOOD: &str = "```architecture\nclient web\n```\n";
const MISSPELT: &str = "# Shop\n\n```architecure\nservice web\n```\n";

/// Runs `quorum model` with this standard input, and returns its exit code and all its output.
fn model(arguments: &[&str], input: &str, output: Stdio) -> (Option<i32>, String) {
    let mut command = Command::new(crate::common::binary());
    let mut child = command.arg("model").args(arguments).stdin(Stdio::piped()).stdout(output).stderr(Stdio::piped()).spawn().unwrap();
    // It may reject its arguments without reading the input.
    let _ = child.stdin.take().unwrap().write_all(input.as_bytes());
    let ended = child.wait_with_output().unwrap();
    (ended.status.code(), String::from_utf8([ended.stdout, ended.stderr].concat()).unwrap())
}

#[testkit::test(slow)]
fn a_closed_output_pipe_is_not_an_error() {
    let (reader, writer) = std::io::pipe().unwrap();
    drop(reader);
    assert_eq!(model(&["check", "-"], GOOD, writer.into()), (Some(0), String::new()));
}

#[testkit::test(slow)]
fn a_missing_or_misspelt_block_is_reported_and_fails_with_require() {
    for (text, hint) in [(MISSPELT, "-:3: The block “architecure” is ignored."), ("# Shop\n", "no architecture block")] {
        let (code, said) = model(&["check", "-"], text, Stdio::piped());
        assert!(code == Some(0) && said.contains(hint), "{said}");
        assert_eq!(model(&["check", "--require", "-"], text, Stdio::piped()).0, Some(1));
    }
    assert_eq!(model(&["check", "--require", "-"], GOOD, Stdio::piped()).0, Some(0));
}

#[testkit::test(slow)]
fn several_files_are_checked_separately_and_one_may_be_standard_input() {
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("good.md");
    std::fs::write(&file, GOOD).unwrap();
    let file = file.to_str().unwrap();
    let (code, said) = model(&["check", "--json", file, "-"], "```architecture\n???\n```\n", Stdio::piped());
    let reports: serde_json::Value = serde_json::from_str(&said).unwrap();
    assert_eq!((code, &reports[0]["file"], &reports[1]["file"]), (Some(1), &file.into(), &"-".into()));
    assert_eq!(model(&["diff", file, "-"], GOOD, Stdio::piped()).0, Some(0));
    assert_eq!(model(&["diff", "-", "-"], GOOD, Stdio::piped()).0, Some(2));
}

#[testkit::test(slow)]
fn an_exported_diagram_has_badges_only_if_asked() {
    let cycle = "```architecture\nservice a\nservice b\na -> b\nb -> a\n```\n";
    let export = |arguments: &[&str]| model(&[&["export", "-"], arguments].concat(), cycle, Stdio::piped());
    let (plain, marked) = (export(&["--to", "svg"]).1, export(&["--to", "svg", "--findings"]).1);
    assert!(plain.starts_with("<svg") && !plain.contains("Call cycle") && marked.contains("Call cycle"), "{plain}\n{marked}");
    assert_eq!(export(&["--to", "mermaid", "--findings"]).0, Some(2));
}

#[testkit::test(slow)]
fn observed_calls_are_imported_and_fail_a_check_only_if_asked_to() {
    let calls = r#"[{"parent":"web","child":"cart","callCount":7}]"#;
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("calls.json");
    std::fs::write(&file, calls).unwrap();
    let check = |design: &str, more: &[&str]| {
        model(&[&["check", "-", "--observed", file.to_str().unwrap()], more].concat(), design, Stdio::piped())
    };
    let import = |text| model(&["import", "-"], text, Stdio::piped());
    assert_eq!(check(&import(calls).1, &["--require-observed"]).0, Some(0));
    assert_eq!(check(GOOD, &["--require-observed"]).0, Some(1));
    let (code, said) = check(GOOD, &[]);
    assert!(code == Some(0) && said.contains("-:2:1: observed: “web” also calls “cart”, 7 times."), "{said}");
    let report: serde_json::Value = serde_json::from_str(&check(GOOD, &["--json"]).1).unwrap();
    assert_eq!([&report["components"][0]["name"], &report["observed"]["findings"][0]["to"]], ["web", "cart"]);

    assert!(import(r#"{"services":{"web":{}}}"#).1.contains("service web"));
    let (code, said) = import(r#"{"name":"shop"}"#);
    assert!(code == Some(2) && said.contains("Give a Compose file, traces as OTLP JSON"), "{said}");
}
