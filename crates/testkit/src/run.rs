//! The ways to run a test, which the attribute [`crate::test`] chooses from.

use std::pin::Pin;
use std::process::Command;
use std::sync::Mutex;

use sqlx::PgPool;
use tokio::runtime::{Builder, Runtime};

use crate::database::{Database, WarmDatabase};

pub type Test = Pin<Box<dyn Future<Output = ()>>>;

/// Set in a process that was started for one test.
const OWN_PROCESS: &str = "QUORUM_TEST_HAS_OWN_PROCESS";

/// Each test has a runtime of its own, so that its background tasks end with it.
pub(crate) fn runtime() -> Runtime {
    Builder::new_current_thread().enable_all().build().expect("a runtime")
}

pub fn without_database(test: fn() -> Test) {
    runtime().block_on(test());
}

/// A database is lent again only after its test has passed.
pub fn with_warm_database(test: fn(PgPool) -> Test) {
    static FREE: Mutex<Vec<WarmDatabase>> = Mutex::new(Vec::new());
    let free = FREE.lock().unwrap().pop();
    let database = free.unwrap_or_else(WarmDatabase::create).lend(test);
    FREE.lock().unwrap().push(database);
}

pub fn with_own_database(test: fn(PgPool) -> Test) {
    Database::migrated().give(test);
}

pub fn with_no_schema(test: fn(PgPool) -> Test) {
    Database::without_schema().give(test);
}

/// Starts this test program again for the one test.
pub fn in_own_process(module: &str, name: &str, test: fn()) {
    if std::env::var_os(OWN_PROCESS).is_some() {
        return test();
    }
    let path = format!("{module}::{name}");
    let (_program, name) = path.split_once("::").unwrap();
    let mut program = Command::new(std::env::current_exe().unwrap());
    let output = program.args(["--exact", name, "--include-ignored"]).env(OWN_PROCESS, "1").output().unwrap();
    let (report, errors) = (String::from_utf8_lossy(&output.stdout), String::from_utf8_lossy(&output.stderr));
    assert!(output.status.success() && report.contains(" 1 passed"), "{}\n{report}{errors}", output.status);
}
