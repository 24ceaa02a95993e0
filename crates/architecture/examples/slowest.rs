//! A fuzzer that searches for the 5 KB text that takes longest to analyse and draw, and stops at any panic:
//! `cargo run --release -p architecture --example slowest -- SECONDS FOLDER`.
//!
//! It keeps the slowest texts of several families and mutates them line by line (after T. Petsios and others, 2017). The
//! slowest of each family is written to the folder. It fails if one takes longer than the limit even at its best of five runs.

use std::process::ExitCode;
use std::time::{Duration, Instant};

use architecture::analysis::Analysis;
use architecture::diagram::{DiagramOptions, svg_with};
use architecture::parse::parse_model;

const MAX_BYTES: usize = 5 * 1024;
const LIMIT: Duration = Duration::from_millis(200);
const NAMES: &[u8] = b"abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789";

/// The lines that each family is made of. `C`, `Z` and `F` stand for a component, a zone and a flow, and `N` for a number.
const FAMILIES: [&[&str]; 8] = [
    &["C->any of(C C C)", "C->any of(C C C C C C C C)", "flow\"F\"C", "service C availability 50"],
    &["C->C,C,C,C,C,C,C,C,C,C,C,C", "C~>C,C,C", "flow\"F\"C->C->C", "C->C,C,C retries N timeout 1s"],
    &["zone Z in Z availability 9", "service C in Z Z Z Z needs N", "C->C,C,C,C", "flow\"F\"C", "database C shares Z Z"],
    &["service C replicas N needs N shards N in Z Z availability 50", "C->C failover", "C->C,C", "flow\"F\"C"],
    &["C->C,C,C for F F F", "C->any of(C C) takeover 1m", "flow\"F\"C->C~>C,C,C->C", "queue C on C", "database C from C C"],
    &["client C", "C->C,C,C,C writes", "cache C", "external C", "flow\"F\"C->C slo 99", "queue C delivery at-least-once", "C~>C,C,C"],
    &["service CCCCCCCCCCCC", "CCCCCCCCCCCC->C", "service C in Z Z Z Z Z Z Z Z Z Z Z Z Z Z Z Z Z Z Z Z shards N", "C C C", "C->C C"],
    &["service CC", "CC->CC", "C->CC,CC,CC,CC", "CC->any of(C C)", "flow\"F\"CC"],
];

struct Random(u64);

impl Random {
    fn below(&mut self, limit: usize) -> usize {
        self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        usize::try_from(self.0 >> 33).unwrap_or(0) % limit.max(1)
    }

    fn line(&mut self, family: usize) -> String {
        let family = FAMILIES[if self.below(8) == 0 { self.below(FAMILIES.len()) } else { family }];
        let fill = |letter: char, random: &mut Self| match letter {
            'C' | 'F' => char::from(NAMES[random.below(NAMES.len())]).to_string(),
            'Z' => char::from(NAMES[random.below(50)]).to_string(),
            'N' => ["1", "2", "3", "7", "40", "999", "4000000000"][random.below(7)].to_owned(),
            other => other.to_string(),
        };
        family[self.below(family.len())].chars().map(|letter| fill(letter, self)).collect()
    }

    fn start(&mut self, family: usize) -> Vec<String> {
        let zones: Vec<String> = NAMES[..50].iter().map(|name| char::from(*name).to_string()).collect();
        let mut lines: Vec<String> = (0..100).map(|_| self.line(family)).collect();
        lines.push(format!("zone {} availability 90", zones.join(" ")));
        lines.extend(NAMES.iter().map(|name| format!("service {}", char::from(*name))));
        lines
    }

    fn mutate(&mut self, family: usize, lines: &mut Vec<String>) {
        let at = self.below(lines.len());
        match self.below(5) {
            0 if lines.len() > 1 => _ = lines.remove(at),
            1 => lines[at] = self.line(family),
            2 => {
                let (other, cut) = (self.line(family), self.below(lines[at].len() + 1));
                let rest = &other[self.below(other.len())..];
                lines[at].insert_str(cut, rest);
            }
            _ => lines.insert(at, self.line(family)),
        }
    }
}

fn text(lines: &[String]) -> String {
    let mut text = format!("```architecture\n{}", lines.join("\n"));
    text.truncate(MAX_BYTES);
    text
}

fn time(text: &str) -> Duration {
    let start = Instant::now();
    let model = parse_model(text).model;
    let analysis = Analysis::new(&model);
    std::hint::black_box(svg_with(
        &model,
        DiagramOptions { findings: &analysis.findings.iter().collect::<Vec<_>>(), ..DiagramOptions::default() },
    ));
    start.elapsed()
}

fn main() -> std::io::Result<ExitCode> {
    let mut arguments = std::env::args().skip(1);
    let seconds = arguments.next().and_then(|seconds| seconds.parse().ok()).unwrap_or(60);
    let folder = arguments.next().unwrap_or_else(|| "target/slowest".into());
    std::fs::create_dir_all(&folder)?;
    let (begun, mut random, mut tried) = (Instant::now(), Random(seconds), 0_usize);
    let mut slowest: Vec<(Duration, Vec<String>)> = (0..FAMILIES.len()).map(|family| (Duration::ZERO, random.start(family))).collect();
    while begun.elapsed().as_secs() < seconds {
        let family = tried % FAMILIES.len();
        let (record, lines) = &mut slowest[family];
        let mut changed = lines.clone();
        (0..=random.below(6)).for_each(|_| random.mutate(family, &mut changed));
        let candidate = text(&changed);
        let took = std::panic::catch_unwind(|| time(&candidate)).map_err(|_| std::io::Error::other(candidate.clone()))?;
        // Both are timed again in turn, because the machine's speed drifts.
        if took > record.mul_f32(0.9) {
            let (new, old) = (took.min(time(&candidate)), time(&text(lines)).min(time(&text(lines))));
            *record = old;
            if new >= old {
                std::fs::write(format!("{folder}/{family}.md"), &candidate)?;
                (*record, *lines) = (new, changed);
            }
        }
        tried += 1;
    }
    let times: Vec<Duration> = slowest.iter().filter_map(|(_, lines)| (0..5).map(|_| time(&text(lines))).min()).collect();
    println!("{tried} texts in {seconds} s; the slowest of each family: {times:.1?}");
    Ok(if times.iter().all(|time| *time < LIMIT) { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}
