//! Operators' commands print sentences, and no lines of a log.

use sqlx::PgPool;

use super::support::{quorum, run, url_of};

#[testkit::test(slow)]
async fn a_command_warns_in_a_sentence_and_keeps_its_log_for_machines(db: PgPool) {
    let mut command = quorum(&url_of(&db), &["sign-in", "second-factor", "optional"]);
    let said = run(command.env("QUORUM_LISTN", "127.0.0.1:1")).await;
    assert!(
        said.code == Some(0) && said.err.starts_with("quorum: The variable QUORUM_LISTN ") && said.err.lines().count() == 1,
        "{said:?}"
    );
    let logged = run(command.env("QUORUM_LOG_FORMAT", "json")).await;
    assert!(logged.err.contains(r#""action":"second_factor_policy_changed""#), "{logged:?}");
}
