//! Tests of `extends`, the tags that go with it, and the limits on size.

use serde_json::{Map, Value, json};

use super::super::{ComposeError, to_block};
use super::{arrows_of, block_of, import};

#[test]
fn a_service_inherits_through_a_chain() {
    let services = [
        "a: { extends: { service: b }, environment: { DB_HOST: 'y' }, depends_on: { x: { condition: service_healthy } } }",
        "b: { extends: c, scale: 2 }",
        "c: { image: nginx, environment: [DB_HOST=w], depends_on: [z] }",
        "w:",
        "x:",
        "y:",
        "z:",
    ];
    assert_eq!(block_of(&services)[..3], ["service a nginx replicas 2", "service b nginx replicas 2", "service c nginx"]);
    assert_eq!(arrows_of(&services), ["a -> x", "a -> y", "a -> z", "b -> w", "b -> z", "c -> w", "c -> z"]);
}

#[test]
fn a_mount_or_a_command_replaces_the_inherited_one() {
    assert_eq!(arrows_of(&["a: { volumes: ['one:/data'] }", "b: { extends: a, volumes: ['two:/data/'] }"]), ["a -> one", "b -> two"]);
    let services = ["a: { image: redis, command: [--appendonly, 'yes'] }", "b: { extends: a, command: [redis-server] }"];
    assert_eq!(block_of(&services), ["database a redis", "cache b redis"]);
}

#[test]
fn tags_remove_or_replace_what_is_inherited() {
    let services = [
        "a: { ports: [80], depends_on: [db], environment: { API_HOST: api } }",
        "b: { extends: a, ports: !reset [], depends_on: !override [api], environment: !reset null }",
        "c: { extends: a, ports: !override ['127.0.0.1:80:80'], depends_on: { db: !reset null }, environment: { API_HOST: !reset null } }",
        "api: !override { links: !override [db] }",
        "db:",
        "gone: !reset null",
    ];
    assert_eq!(arrows_of(&services), ["outside -> a", "a -> api", "a -> db", "api -> db", "b -> api"]);
    assert!(!block_of(&services).contains(&"service gone".to_owned()));
}

#[test]
fn a_service_can_have_the_name_of_a_tag() {
    assert_eq!(block_of(&["reset:"]), ["service reset"]);
    assert_eq!(arrows_of(&["override:", "web: { depends_on: { override: { condition: service_started } } }"]), ["web -> override"]);
}

#[test]
fn what_is_in_another_file_is_marked() {
    assert_eq!(
        block_of(&["web: { extends: { file: common.yml, service: web }, depends_on: [db] }"]),
        ["service web  # extends a service in common.yml, which was not read", "database db  # not in this file", "web -> db"]
    );
}

#[test]
fn a_circle_or_a_missing_base_is_refused() {
    assert_eq!(import("services: { a: { extends: a } }"), Err(ComposeError::CircularExtends("a".into())));
    assert_eq!(
        import("services: { a: { extends: b }, b: { extends: c }, c: { extends: b } }"),
        Err(ComposeError::CircularExtends("b".into()))
    );
    assert_eq!(import("services: { a: { extends: b } }"), Err(ComposeError::MissingBase { service: "a".into(), base: "b".into() }));
}

#[test]
fn extends_that_expands_too_far_is_refused() {
    let chain = |length: usize, last: Value| {
        let mut services: Map<String, Value> =
            (0..length).map(|number| (format!("s{number}"), json!({ "extends": format!("s{}", number + 1) }))).collect();
        services.insert(format!("s{length}"), last);
        to_block(&json!({ "services": services }))
    };
    assert!(chain(1_000, json!({ "image": "nginx" })).is_ok());
    assert_eq!(chain(20_000, json!({ "image": "nginx" })), Err(ComposeError::TooLarge));
    assert_eq!(chain(1_000, json!({ "ports": vec![80; 1_000] })), Err(ComposeError::TooLarge));
    assert_eq!(chain(1_000, json!({ "command": "a".repeat(100_000) })), Err(ComposeError::TooLarge));
}
