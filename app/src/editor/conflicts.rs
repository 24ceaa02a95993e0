//! Writing a conflict's passage anew. `app/editor/src/editor/plain-fields/passage/conflict.ts` types the words as the editor would.

use js_sys::Promise;
use model::conflict::{ConflictSource, TypedEdit};
use model::error::Result;
use wasm_bindgen::prelude::*;

use super::await_text;
use crate::backend;

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_namespace = ["window", "quorum"], js_name = conflictWords)]
    fn find_conflict_words(source: &str) -> Promise;

    #[wasm_bindgen(js_namespace = ["window", "quorum"], js_name = rewordConflict)]
    fn begin_reword_conflict(source: &str, typed: &str) -> Promise;
}

/// Returns the passage's visible words, which are empty if it is only markup.
pub async fn conflict_words(source: &ConflictSource) -> Result<String> {
    await_text(find_conflict_words(&serde_json::to_string(source).unwrap_or_default())).await
}

/// Returns the edit that gives the passage other words, and the passage's own Markdown after that edit.
pub async fn reword_conflict(source: &ConflictSource, typed: &str) -> Result<(TypedEdit, String)> {
    let json = await_text(begin_reword_conflict(&serde_json::to_string(source).unwrap_or_default(), typed)).await?;
    backend::decode(json.as_bytes())
}
