//! Benchmarks of edits and comparisons: `cargo bench -p render --bench diff`.

use std::fmt::Write as _;
use std::hint::black_box;

use criterion::{Criterion, criterion_group, criterion_main};
use model::diff::DiffMode;

/// Returns a megabyte of the sample designs, and a copy with every n-th word changed.
fn texts(every: usize) -> (String, String) {
    let one: String = sample::designs().iter().map(|design| design.markdown).collect();
    let from = one.repeat(1_000_000 / one.len() + 1);
    let words =
        from.split(' ').enumerate().map(|(index, word)| if index % every == every - 1 { format!("{word}x") } else { word.to_owned() });
    let to = words.collect::<Vec<_>>().join(" ");
    (from, to)
}

/// Returns the megabyte of small blocks that the pages benchmark compares, and its copy with two changes in each section.
fn ledger() -> (String, String) {
    let mut from = String::from("# Ledger\n\n");
    for n in 1.. {
        if from.len() >= 1_000_000 {
            break;
        }
        let _ = write!(
            from,
            "## Section {n}\n\nThe ledger writes every entry **twice** and reads it *once*; see [the reason](https://example.org/{n}), \
             `code`, and note[^{n}].\n\n- one\n- two\n  - [x] three\n\n> [!NOTE]\n> Nothing is lost.\n\n| a | b |\n|---|---|\n| {n} | x |\n\n\
             ```rust\nfn book(amount: u64) -> u64 {{ amount * {n} }}\n```\n\n[^{n}]: Because.\n\n"
        );
    }
    let to = from.replace("ledger", "journal").replace("reason", "journal");
    (from, to)
}

fn benches(c: &mut Criterion) {
    let mut group = c.benchmark_group("1 MB");
    group.sample_size(10);
    for (name, every) in [("one word in 25 changed", 25), ("every word changed", 1)] {
        let (from, to) = texts(every);
        let edits = render::edits(&from, &to).len();
        group.bench_function(format!("edits, {name} ({edits} edits)"), |b| b.iter(|| render::edits(black_box(&from), black_box(&to))));
        for (how, view) in [("rendered", DiffMode::Rendered), ("source", DiffMode::Source)] {
            group.bench_function(format!("compare {how}, {name}"), |b| b.iter(|| render::compare(black_box(&from), black_box(&to), view)));
        }
    }
    let (from, to) = ledger();
    let first = || (render::compare(black_box(&from), black_box(&to), DiffMode::Rendered), render::ModelDifference::between(&from, &to));
    group.bench_function("first comparison of the pages benchmark", |b| b.iter(first));
    group.bench_function("text map of the pages benchmark", |b| b.iter(|| render::TextMap::between(black_box(&from), black_box(&to))));
    group.finish();
}

criterion_group!(diff_benches, benches);
criterion_main!(diff_benches);
