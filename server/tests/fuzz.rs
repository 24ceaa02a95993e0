//! A short, repeatable run of the fuzz checks on their seed inputs and on mutated copies. `make fuzz` runs the full search.

use std::panic::{AssertUnwindSafe, catch_unwind};
use std::path::{Path, PathBuf};
use std::process::Command;

use fuzz_checks::{architecture, archive, diagrams, frames, markdown, merge, observed, presence, sequence, sockets, updates};
use rand::rngs::StdRng;
use rand::seq::IndexedRandom;
use rand::{RngExt, SeedableRng};

/// Writes the seed inputs. Each test has a folder of its own, because tests run at the same time.
fn write_seeds(target: &str) -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("fuzz-{target}"));
    let script = concat!(env!("CARGO_MANIFEST_DIR"), "/../fuzz/seeds.mjs");
    let made = Command::new("node").arg(script).arg(&folder).output().expect("node runs");
    assert!(made.status.success(), "{script} failed: {}", String::from_utf8_lossy(&made.stderr));
    folder
}

/// Checks the seed inputs and `mutations` mutated copies.
fn run(target: &str, mutations: usize, check: fn(&[u8])) {
    let corpus = write_seeds(target);
    let mut files: Vec<_> = std::fs::read_dir(corpus.join(target)).unwrap().map(|file| file.unwrap().path()).collect();
    files.sort();
    let inputs: Vec<Vec<u8>> = files.iter().map(|file| std::fs::read(file).unwrap()).collect();
    let mut rng = StdRng::seed_from_u64(1);
    let others: Vec<Vec<u8>> = (0..mutations).map(|_| mutate(&inputs, &mut rng)).collect();
    for input in inputs.iter().chain(&others) {
        if catch_unwind(AssertUnwindSafe(|| check(input))).is_err() {
            let file = corpus.join(format!("{target}-failed"));
            std::fs::write(&file, input).unwrap();
            panic!("{target} fails with {}", file.display());
        }
    }
}

/// Returns a seed input with a few bytes changed, removed, repeated or replaced from another input.
fn mutate(inputs: &[Vec<u8>], rng: &mut StdRng) -> Vec<u8> {
    let mut input = inputs.choose(rng).unwrap().clone();
    for _ in 0..rng.random_range(1..=4) {
        let from = rng.random_range(0..=input.len());
        let to = (from + rng.random_range(0..16)).min(input.len());
        match rng.random_range(0..4) {
            0 => input[from..to].iter_mut().for_each(|byte| *byte = rng.random()),
            1 => drop(input.drain(from..to)),
            2 => input.extend_from_within(from..to),
            _ => {
                let other = inputs.choose(rng).unwrap();
                let start = rng.random_range(0..=other.len());
                input.splice(from..to, other[start..].iter().take(32).copied());
            }
        }
    }
    input
}

#[test]
fn untrusted_architectures_are_parsed_drawn_and_formatted() {
    run("architecture", 300, architecture::check);
}

#[test]
fn socket_messages_round_trip() {
    run("frames", 5_000, frames::check);
}

#[test]
fn untrusted_markdown_renders_and_compares_safely() {
    run("markdown", 300, markdown::check);
}

#[test]
fn untrusted_presence_is_forwarded_in_a_valid_form() {
    run("presence", 5_000, presence::check);
}

#[test]
fn socket_bytes_parse_the_same_in_any_chunk_size() {
    run("sockets", 5_000, sockets::check);
}

#[test]
fn untrusted_updates_leave_a_document_that_reloads_from_its_log() {
    run("updates", 2_000, updates::check);
}

#[test]
fn any_files_give_a_plan_that_can_be_imported() {
    run("archive", 100, archive::check);
}

#[test]
fn a_merge_of_any_texts_loses_and_makes_up_no_word() {
    run("merge", 300, merge::check);
}

#[test]
fn any_sequence_diagram_gives_a_block_that_fits_its_text() {
    run("sequence", 300, sequence::check);
}

#[test]
fn any_observed_calls_give_a_block_that_has_them_all() {
    run("observed", 300, observed::check);
}

#[test]
fn every_part_of_any_diagram_leads_to_its_source() {
    run("diagrams", 300, diagrams::check);
}
