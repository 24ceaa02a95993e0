//! Tests of importing realistic Compose files.

use proptest::prelude::*;
use proptest::sample::Index;
use serde_json::{Map, json};

use super::*;

mod calls;
mod extending;
mod stores;

fn import(yaml: &str) -> Result<String, ComposeError> {
    let options = serde_saphyr::options! { local_tags_as_maps: true };
    to_block(&serde_saphyr::from_str_with_options(yaml, options).expect("a file in YAML"))
}

/// Returns a file's block without the fences, having checked that it parses.
fn lines(yaml: &str) -> String {
    let block = import(yaml).expect("a block");
    assert_eq!(parse_model(&block).problems, [], "{block}");
    block.trim_start_matches("```architecture\n").trim_end_matches("```\n").to_owned()
}

/// Returns the non-empty lines of the block for these services, which are written one to a line.
fn block_of(services: &[&str]) -> Vec<String> {
    lines(&format!("services:\n  {}", services.join("\n  "))).lines().filter(|line| !line.is_empty()).map(str::to_owned).collect()
}

fn arrows_of(services: &[&str]) -> Vec<String> {
    block_of(services).into_iter().filter(|line| line.contains(" -> ")).collect()
}

#[test]
fn a_file_with_anchors_and_long_forms_is_imported() {
    let expected = r#"system "shop"
client outside
service metrics postgres-exporter
service migrate
service proxy traefik
service web replicas 2
service worker replicas 3 secrets compose
database db postgis
storage files minio
cache cache valkey
queue events cp-kafka

outside -> proxy
metrics -> db
migrate -> cache
migrate -> db
proxy -> web
web -> cache
web -> db
worker -> cache
worker -> db
worker -> events
"#;
    assert_eq!(lines(include_str!("shop.yaml")), expected);
}

#[test]
fn a_file_in_the_old_format_is_imported() {
    let expected = "client outside
service forum
service mail postfix
service relay  # not in this file
database mysql
cache memcached

outside -> forum
forum -> mail
forum -> memcached
forum -> mysql
mail -> relay
";
    assert_eq!(lines(include_str!("forum.yaml")), expected);
}

#[test]
fn a_file_without_services_gives_no_block() {
    for other in ["", "services:", "services: {}", "services: [web]", "volumes:\n  data:", "just words"] {
        assert_eq!(import(other), Err(ComposeError::NoServices), "{other}");
    }
}

#[test]
fn variables_take_their_defaults() {
    for (written, expected) in [
        ("${A:-db}:${B-5432}", "db:5432"),
        ("a${A}b$B/c", "ab/c"),
        ("${A:-${B:-db}}:1", "db:1"),
        ("${A:?set ${B:-it} - now}x", "x"),
        ("${A:+db}x", "x"),
        ("$${A:-db} $$B 5$ {é}", "${A:-db} $B 5$ {é}"),
    ] {
        assert_eq!(text(&json!(written)), expected, "{written}");
    }
}

#[test]
fn every_component_gets_a_name_of_its_own() {
    assert_eq!(block_of(&["outside: { ports: [80] }"]), ["client outside-client", "service outside", "outside-client -> outside"]);
    assert_eq!(
        block_of(&["a b: { links: [a-b] }", "a-b: { volumes: ['a-b:/data'] }"]),
        ["service a-b-service", "service a-b", "storage a-b-volume volume", "a-b -> a-b-volume", "a-b-service -> a-b"]
    );
}

#[test]
fn services_keep_names_that_are_words_of_the_language() {
    assert_eq!(
        block_of(&["any: { network_mode: 'service:auth' }", "auth: { image: timeout }", "flow: { links: [any, system] }", "system:"]),
        ["service any on \"auth\"", "service auth", "service flow", "service system", "flow -> any", "flow -> system"]
    );
}

#[test]
fn a_text_from_the_file_cannot_end_its_line() {
    let yaml = r#"{ name: "a \"b\"\n```", services: { web: { image: "a (b)", extends: { service: a, file: "a\n```" } } } }"#;
    assert_eq!(lines(yaml), "system \"a b ```\"\nservice web  # extends a service in a ```, which was not read\n");
}

#[test]
fn a_file_with_more_services_than_a_model_holds_is_refused() {
    let services: Map<String, Value> = (0..10_000).map(|number| (format!("web-{number}"), Value::Null)).collect();
    let message = to_block(&json!({ "services": services })).expect_err("a refusal").to_string();
    assert!(message.starts_with("The file does not fit in one model. Too many component"), "{message}");
}

#[test]
fn a_file_whose_arrows_would_be_far_larger_than_itself_is_refused() {
    assert_eq!(to_block(&json!({ "services": { "a".repeat(256): {} } })), Err(ComposeError::LongName("a".repeat(20))));
    let addresses: Vec<String> = (0..400).map(|number| format!("s{number}:80")).collect();
    let service = json!({ "environment": { "PEERS": addresses.join(",") } });
    let services: Map<String, Value> = (0..400).map(|number| (format!("s{number}"), service.clone())).collect();
    assert_eq!(to_block(&json!({ "services": services })), Err(ComposeError::TooLarge));
}

proptest! {
    #[test]
    fn the_block_parses_for_any_service_names(
        services in prop::collection::btree_map(NAME, (word(), any::<Index>(), NAME, 0..3_u8), 1..8),
        system in NAME,
    ) {
        let names: Vec<&String> = services.keys().collect();
        let service = |(image, other, name, count): &(&str, Index, String, u8)| {
            json!({
                "image": image, "scale": count, "ports": ["80"], "secrets": ["key"], "hostname": "shared",
                "links": [other.get(&names), name], "network_mode": format!("service:{name}"),
                "volumes": [format!("{name}:/data")], "environment": { "DB_HOST": name },
            })
        };
        let services: Map<String, Value> = services.iter().map(|(name, definition)| (name.clone(), service(definition))).collect();
        let block = to_block(&json!({ "name": system, "services": services })).expect("a block");
        prop_assert_eq!(parse_model(&block).problems, [], "{}", block);
    }
}

/// Valid names, words of the language, and names that Compose would reject.
const NAME: &str = "[a-z0-9][a-z0-9._-]{0,3}|timeout|any|of|flow|zone|on|outside|outside-client|shared|[a \n\"#(),>~`$→“-]{0,4}";

/// Generates image names, some of which are equal or close to a property's name.
fn word() -> impl Strategy<Value = &'static str> {
    prop::sample::select(vec!["", "timeout:1", "shop/metric", "replicas", "tls@sha256:0", "nginx", "localhost:5000/postgres:16"])
}
