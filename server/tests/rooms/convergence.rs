//! Random histories: people on two nodes write, delete, undo, go offline, and lose and regain their role, while nodes restart, time passes,
//! and the bus loses, repeats and reorders messages. In the end everyone has the log's text, and it matches what was written.
//!
//! Each history is a plan generated from its seed. A failing plan is saved in `target/histories` and minimised, and can be replayed with
//! `QUORUM_PLAN=target/histories/….json`.

use plan::Plan;
use runner::Runner;
use sqlx::PgPool;
use testkit::random::{cases, setting};

use crate::rooms::nodes::nats::Nats;

mod check;
mod connection;
mod marks;
mod minimise;
mod page;
mod person;
mod plan;
mod play;
mod replica;
mod runner;
mod simulation;
mod tally;
mod time;

/// The number of histories in `make test-slow`, and the steps in each.
const HISTORIES: u64 = 40;
const STEPS: u64 = 200;
/// How often a saved plan is replayed, because it does not fix the timing between its steps.
const REPLAYS: u64 = 20;

/// Loads the plan named by `QUORUM_PLAN`, if any.
#[expect(clippy::disallowed_methods, reason = "a test has no settings but these")]
fn saved_plan() -> Option<Plan> {
    let file = std::env::var("QUORUM_PLAN").ok()?;
    // Tests run in their package's folder, but the path is relative to the workspace.
    let path = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("..").join(&file);
    let plan = std::fs::read(path).unwrap_or_else(|error| panic!("{file}: {error}"));
    Some(serde_json::from_slice(&plan).expect("a plan"))
}

#[testkit::test(slow)]
async fn every_random_history_converges_on_what_was_written(db: PgPool) {
    let nats = Nats::start().await;
    let (database, bus) = (db.connect_options().as_ref().clone(), nats.address.clone());
    let runner = if let Some(plan) = saved_plan() {
        Runner { database, bus, plan: Box::new(move |_| plan.clone()), count: setting("QUORUM_HISTORIES", REPLAYS) }
    } else {
        let ((count, first), steps) = (cases("QUORUM_HISTORIES", HISTORIES), setting("QUORUM_STEPS", STEPS));
        let plan = move |number| Plan::generate(first + number, u32::try_from(steps).expect("so many steps nobody plays"));
        Runner { database, bus, plan: Box::new(plan), count }
    };
    let played = tokio::task::spawn_blocking(move || runner.play()).await.unwrap();
    if let Err(message) = played {
        panic!("{message}");
    }
}
