//! A minimal wasm module that parses and analyses an architecture. `end2end/bench/architecture.mjs` times it.

use architecture::analysis::Analysis;
use architecture::parse::parse_model;
use wasm_bindgen::prelude::wasm_bindgen;

/// Returns the number of findings.
#[wasm_bindgen]
pub fn analyse(markdown: &str) -> usize {
    Analysis::new(&parse_model(markdown).model).findings.len()
}
