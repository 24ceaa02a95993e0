//! Benchmarks of parsing, analysing and drawing architectures: `cargo bench -p architecture`.

use std::hint::black_box;

use architecture::analysis::Analysis;
use architecture::diagram::{DiagramOptions, svg_with};
use architecture::parse::parse_model;
use criterion::{Criterion, criterion_group, criterion_main};

/// Generates a design in which each component depends on up to `needs` components declared shortly after it.
fn design(components: usize, needs: usize, flows: usize) -> String {
    let mut lines = vec!["```architecture\nsystem Large\n  slo 99.9% owner @team\nzone a b c".to_owned()];
    for one in 0..components {
        lines.push(format!("service c{one} \"Component {one}\" axum replicas {} in a b c availability 99.9% metrics latency", 3 + one % 4));
        // Coprime steps spread the dependencies evenly, and the last components depend on the first ones without waiting.
        for step in [1, 7, 18, 31, 47].into_iter().take(needs) {
            let (to, arrow) = ((one + step) % components, if one + step < components { "->" } else { "~>" });
            let to = if step == 31 { format!("any of (c{to} c{})", (to + 1) % components) } else { format!("c{to}") };
            let fallback = if step == 18 { " fallback patience" } else { "" };
            lines.push(format!("c{one} {arrow} {to} https timeout 2s retries 1{fallback}"));
        }
    }
    lines.extend((0..flows).map(|flow| format!("flow \"{flow}\" c{flow} -> c{}", flow + 1)));
    lines.join("\n")
}

fn benches(c: &mut Criterion) {
    for (components, needs, flows) in [(100, 2, 10), (500, 4, 10), (2_000, 5, 10), (2_000, 5, 100)] {
        let text = design(components, needs, flows);
        let model = parse_model(&text).model;
        let analysis = Analysis::new(&model);
        assert!(model.dependencies.len() == components * needs && !analysis.findings.iter().any(|finding| finding.rule.id == "F002"));
        let mut group = c.benchmark_group(format!("{components} components, {} dependencies, {flows} flows", components * needs));
        group.sample_size(20);
        group.bench_function("read and analyse", |b| b.iter(|| Analysis::new(&parse_model(black_box(&text)).model)));
        let options = DiagramOptions { findings: &analysis.findings.iter().collect::<Vec<_>>(), ..DiagramOptions::default() };
        group.bench_function("lay out and draw", |b| b.iter(|| svg_with(black_box(&model), options)));
        group.finish();
    }
}

criterion_group!(model_benches, benches);
criterion_main!(model_benches);
