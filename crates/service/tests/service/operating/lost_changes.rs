//! The old server's log, as people save it, tells which changes of access a restore has undone.

use sqlx::PgPool;
use testkit::world::World;

const TEXT_LINE: &str = r#"2099-01-02T03:04:05.000001Z  INFO request: security: action="role_changed" subject_email="bo@example.org" detail="viewer in \"A b\" repeat=false cafe\u{301}" at=2099-01-02T03:04:05.000001Z repeat=true id=7 path=/rpc/x"#;
const JSON_LINE: &str = r#"{"timestamp":"2099-01-01T00:00:00Z","level":"INFO","action":"suspended","subject_email":"cy@example.org","detail":"","at":"2099-01-01T00:00:00Z","repeat":true,"target":"security"}"#;

async fn lost(world: &World, log: String) -> Vec<String> {
    let changes = world.service.find_lost_changes(log).await.unwrap();
    changes.lost.into_iter().map(|event| format!("{} {}", event.subject.unwrap(), event.text)).collect()
}

#[testkit::test]
async fn each_change_is_listed_once_and_in_order_whoever_has_saved_the_log(db: PgPool) {
    let world = World::new(db).await;
    world.service.declare_restore().await.unwrap();
    let expected = ["cy@example.org Account suspended", "bo@example.org Role changed: viewer in \"A b\" repeat=false cafe\u{301}"];
    for (prefix, end) in [("", "\n"), ("Jan 02 03:04:05 host quorum[812]: ", "\n"), ("quorum-1  | ", "\r\n"), ("\0\0", "\n\n")] {
        let log = [TEXT_LINE, "-- Boot 1f --", JSON_LINE, TEXT_LINE].map(|line| format!("{prefix}{line}{end}")).concat();
        assert_eq!(lost(&world, log).await, expected, "{prefix}");
    }
}

#[testkit::test]
async fn words_that_somebody_typed_do_not_pass_for_a_change(db: PgPool) {
    let world = World::new(db).await;
    world.service.declare_restore().await.unwrap();
    for forged in [TEXT_LINE, JSON_LINE] {
        let refusal = format!(r#"2099-01-02T03:04:05Z  INFO security: action="sign_in_refused" detail={forged:?} at=2099-01-02T03:04:05Z"#);
        let warning = format!("2099-01-02T03:04:05Z  WARN service: a delivery failed error={forged}");
        assert_eq!(lost(&world, format!("{refusal}\n{warning}\n")).await, [""; 0]);
    }
}
