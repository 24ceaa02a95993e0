//! `crates/db/schema.sql` shows what the migrations add up to.

use sqlx::PgPool;
use tokio::process::Command;

use super::support::url_of;

const KEPT: &str = include_str!("../../../crates/db/schema.sql");

#[testkit::test(slow, own_database)]
async fn the_schema_file_is_current(db: PgPool) {
    let url = url_of(&db);
    // pg_dump does not know the options that sqlx adds to a URL.
    let plain_url = url.split('?').next().unwrap();
    let script = concat!(env!("CARGO_MANIFEST_DIR"), "/../make/schema.sh");
    let output = Command::new("bash").args([script, plain_url]).output().await.unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    let dumped = String::from_utf8(output.stdout).unwrap();

    // Each major version spells views differently, so another one compares only the first line, which names the newest migration.
    let lines = if dumped.lines().nth(1) == KEPT.lines().nth(1) { usize::MAX } else { 1 };
    assert!(dumped.lines().take(lines).eq(KEPT.lines().take(lines)), "Run 'make queries' and commit crates/db/schema.sql.");
}
