//! The editor's architecture analysis: a separate wasm module that runs in a worker (`worker.js`).
//!
//! Each function takes the whole text and returns JSON. Offsets are UTF-16 code units, as in JavaScript.

use architecture::completion::{Completion, completions};
use architecture::format::format;
use architecture::occurrences::name_occurrences;
use serde::Serialize;
use wasm_bindgen::prelude::wasm_bindgen;

pub use edit::Change;
pub use preview::Preview;
use utf16::Utf16Index;

mod edit;
mod preview;
mod utf16;

/// The words that can replace the text from `from` to the caret.
#[derive(Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Menu {
    from: usize,
    options: Vec<Completion>,
}

/// One occurrence of a component's name.
#[derive(Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Mention<'a> {
    name: &'a str,
    from: usize,
    /// Whether this occurrence is the declaration.
    declares: bool,
}

/// Returns the diagram, parse errors and findings as a [`Preview`]. `at` is the caret's offset.
#[wasm_bindgen]
pub fn show(markdown: &str, at: usize) -> String {
    json(&Preview::new(markdown, at))
}

/// Returns the completions for the word that ends at `at` as a [`Menu`], or null.
#[wasm_bindgen]
pub fn complete(markdown: &str, at: usize) -> String {
    let units = Utf16Index::new(markdown);
    let found = completions(markdown, units.to_byte(at));
    json(&found.map(|(from, options)| Menu { from: units.to_utf16(from), options }))
}

/// Returns a [`Mention`] for every occurrence of a component's name, in text order.
#[wasm_bindgen]
pub fn names(markdown: &str) -> String {
    let units = Utf16Index::new(markdown);
    let names = name_occurrences(markdown).into_iter().map(|one| Mention {
        name: one.name,
        from: units.to_utf16(one.span.from),
        declares: one.declares,
    });
    json(&names.collect::<Vec<_>>())
}

/// Returns the text with its architecture blocks formatted, as a JSON string.
#[wasm_bindgen]
pub fn tidy(markdown: &str) -> String {
    json(&format(markdown))
}

/// Returns the [`Change`] that answers or accepts a finding, or null if the text no longer has it.
#[wasm_bindgen]
pub fn edit(markdown: &str, key: &str, words: &str, is_reason: bool) -> String {
    json(&edit::change(markdown, key, words, is_reason))
}

fn json<T: Serialize>(answer: &T) -> String {
    // Serialising strings, numbers and lists cannot fail.
    serde_json::to_string(answer).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;

    fn read(answer: &str) -> Value {
        serde_json::from_str(answer).expect("JSON")
    }

    #[test]
    fn offsets_are_in_utf16_units() {
        let text = "🦀\n```architecture\nservice ü \"🦀\"\nservice web\nweb -> ü\n```\n";
        let at = |needle: &str| text[..text.find(needle).expect(needle)].encode_utf16().count();
        let names = read(&names(text));
        assert_eq!(names[0], json!({ "name": "ü", "from": at("ü"), "declares": true }));
        assert_eq!(names[2], json!({ "name": "web", "from": at("web ->"), "declares": false }));
        let completion = read(&complete(&text.replace("-> ü", "-> w"), at("-> ü") + 4));
        assert_eq!(completion, json!({ "from": at("-> ü") + 3, "options": [{ "word": "web", "about": "web, service" }] }));
        assert_eq!(complete(text, 0), "null");
    }

    #[test]
    fn an_answer_is_written_and_its_question_is_gone() {
        let text = "🦀\n```architecture\nexternal orders\nflow \"Buy\" app -> shop -> orders\n```\n";
        let shown = read(&show(text, 0));
        let question = shown["marks"].as_array().unwrap().iter().find(|mark| mark["answers"] != json!([])).unwrap();
        let (key, words) = (question["key"].as_str().unwrap(), question["answers"][0][1].as_str().unwrap());
        let change = read(&edit(text, key, words, false));
        let at = |end: &str| Utf16Index::new(text).to_byte(usize::try_from(change[end].as_u64().unwrap()).unwrap());
        let answered = [&text[..at("from")], change["insert"].as_str().unwrap(), &text[at("to")..]].concat();
        assert!(answered.contains(words) && architecture::parse::parse_model(&answered).problems.is_empty(), "{answered}");
        assert_eq!(edit(&answered, key, words, false), "null");
    }

    #[test]
    fn formatting_returns_the_text() {
        assert_eq!(read(&tidy("```architecture\nservice   a\n")), json!("```architecture\nservice a\n"));
    }
}
