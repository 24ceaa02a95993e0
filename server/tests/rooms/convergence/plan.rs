//! The plan of a history: all random choices as data that can be saved, replayed and minimised.

use rand::rngs::StdRng;
use rand::{RngExt, SeedableRng};
use serde::{Deserialize, Serialize};

/// The number of accounts that can usually write. The next account only ever reads.
pub const WRITERS: usize = 3;
/// The roles that an account can get. An empty role removes it from the team.
const ROLES: [&str; 6] = ["editor", "editor", "editor", "commenter", "viewer", ""];

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Plan {
    /// The plan's seed, which also decides what the bus loses, repeats and delays.
    pub seed: u64,
    pub people: Vec<Participant>,
    pub steps: Vec<PlannedStep>,
}

/// A person with the document open.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Participant {
    /// The index of their account, which several people may share.
    pub account: usize,
    /// True for a page with Yjs, false for an API client with yrs.
    pub page: bool,
}

/// A step, and how many times other tasks get to run before it.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct PlannedStep {
    pub turns: u8,
    #[serde(flatten)]
    pub step: Step,
}

/// One event. Positions and choices are reduced modulo what exists when the step runs, so a plan stays valid when steps are removed.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(tag = "do", rename_all = "snake_case")]
pub enum Step {
    /// Writes a unique mark.
    Insert {
        who: usize,
        mark: u32,
        kind: MarkKind,
        at: u32,
        filler: u16,
    },
    /// Deletes one of their own marks.
    Remove {
        who: usize,
        which: u32,
    },
    /// Deletes a shared mark.
    Erase {
        who: usize,
        which: u32,
    },
    /// Breaks the surrogate pair in one of their marks.
    Cut {
        who: usize,
        which: u32,
        part: PairBreak,
    },
    Undo {
        who: usize,
    },
    Redo {
        who: usize,
    },
    /// Moves their caret.
    Move {
        who: usize,
    },
    /// Goes offline and keeps writing.
    Leave {
        who: usize,
    },
    /// Reconnects.
    Come {
        who: usize,
        node: usize,
    },
    /// Closes the page, discarding unsaved edits, and opens a new page.
    Lose {
        who: usize,
    },
    /// Waits until what they wrote is saved or refused.
    Save {
        who: usize,
    },
    /// Changes an account's role. The given node publishes the change on the bus.
    Role {
        account: usize,
        role: String,
        node: usize,
    },
    /// Shuts a node down gracefully and starts a replacement.
    Restart {
        node: usize,
    },
    /// Advances the clock.
    Pass {
        seconds: u64,
    },
    /// Reads the log and compares it with what was acknowledged.
    Audit,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum MarkKind {
    /// Only its author deletes it, and can undo that.
    Own,
    /// Like `Own`, with a surrogate pair that may be cut.
    Pair,
    /// Anyone can delete it, without undo.
    Common,
}

/// How a surrogate pair is broken.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum PairBreak {
    /// Its first half is deleted.
    First,
    /// Its second half is deleted.
    Second,
    /// Text is inserted between the halves.
    Between,
}

impl Plan {
    /// Generates a plan with this many steps.
    pub fn generate(seed: u64, steps: u32) -> Self {
        let mut rng = StdRng::seed_from_u64(seed);
        let count = rng.random_range(3..=8);
        let mut people: Vec<Participant> =
            (0..count).map(|n| Participant { account: n % WRITERS, page: (n as u64 + seed).is_multiple_of(2) }).collect();
        if count > 3 && rng.random_bool(0.3) {
            people[count - 1].account = WRITERS;
        }
        let steps = (0..steps).map(|n| random_step(&mut rng, n, count)).collect();
        Self { seed, people, steps }
    }
}

fn random_step(rng: &mut StdRng, n: u32, people: usize) -> PlannedStep {
    let turns = [0, 0, 0, 1, 2, 5, 20][rng.random_range(0..7)];
    let (who, node) = (rng.random_range(0..people), rng.random_range(0..2));
    let step = match rng.random_range(0..1000) {
        0..420 => random_insert(rng, who, n),
        420..540 => Step::Remove { who, which: rng.random() },
        540..600 => Step::Erase { who, which: rng.random() },
        600..650 => {
            Step::Cut { who, which: rng.random(), part: [PairBreak::First, PairBreak::Second, PairBreak::Between][rng.random_range(0..3)] }
        }
        650..710 => Step::Undo { who },
        710..740 => Step::Redo { who },
        740..760 => Step::Move { who },
        760..810 => Step::Leave { who },
        810..890 => Step::Come { who, node },
        890..900 => Step::Lose { who },
        900..940 => Step::Save { who },
        940..960 => Step::Role { account: rng.random_range(0..WRITERS), role: ROLES[rng.random_range(0..ROLES.len())].into(), node },
        960..970 => Step::Restart { node },
        970..985 => Step::Pass { seconds: [1, 7, 35, 65, 400][rng.random_range(0..5)] },
        _ => Step::Audit,
    };
    PlannedStep { turns, step }
}

fn random_insert(rng: &mut StdRng, who: usize, mark: u32) -> Step {
    let kind = [MarkKind::Own, MarkKind::Own, MarkKind::Pair, MarkKind::Common][rng.random_range(0..4)];
    // Occasionally larger than a room's buffer for out-of-order updates.
    let filler = if rng.random_bool(0.01) { rng.random_range(100..20_000) } else { 0 };
    Step::Insert { who, mark, kind, at: rng.random(), filler }
}

#[test]
fn a_plan_is_deterministic_and_round_trips_through_json() {
    let plan = Plan::generate(7, 500);
    assert_eq!(plan, Plan::generate(7, 500));
    assert_ne!(plan.steps, Plan::generate(8, 500).steps);
    let written = serde_json::to_string_pretty(&plan).unwrap();
    assert_eq!(serde_json::from_str::<Plan>(&written).unwrap(), plan);
}
