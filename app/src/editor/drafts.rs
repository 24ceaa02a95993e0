//! The stored drafts of fields. `app/editor/src/sync/offline/field-drafts.ts` decides where each is kept.

use js_sys::Promise;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;

#[wasm_bindgen]
extern "C" {
    /// Stores a field's draft on the device. An empty text deletes it.
    #[wasm_bindgen(js_namespace = ["window", "quorum"], js_name = keepField)]
    pub fn keep_field(field: &str, text: &str);

    /// Does the same in the team that `path` names.
    #[wasm_bindgen(js_namespace = ["window", "quorum"], js_name = keepField)]
    pub fn keep_field_at(field: &str, text: &str, path: Option<String>);

    /// Changes a draft of the page at `path`, which may have been left, and keeps it where it is stored.
    #[wasm_bindgen(js_namespace = ["window", "quorum"], js_name = replaceField)]
    pub fn replace_field(field: &str, text: &str, path: Option<String>);

    #[wasm_bindgen(js_namespace = ["window", "quorum"], js_name = keptFields)]
    fn find_kept_fields(prefix: &str, path: Option<String>) -> Promise;

    #[wasm_bindgen(js_namespace = ["window", "quorum"], js_name = keptFieldNames)]
    fn find_kept_field_names(path: Option<String>) -> Promise;

    #[wasm_bindgen(js_namespace = ["window", "quorum"], js_name = keptField)]
    fn find_kept_field(field: &str, path: Option<String>) -> Promise;
}

/// Returns a field's stored draft, in the team that `path` or else the browser's address names.
pub async fn load_field_draft(field: &str, path: Option<String>) -> Option<String> {
    JsFuture::from(find_kept_field(field, path)).await.ok()?.as_string()
}

/// Does the same for every field whose name starts with `prefix`.
pub async fn load_field_drafts(prefix: &str, path: Option<String>) -> Vec<String> {
    await_texts(find_kept_fields(prefix, path)).await
}

/// Returns the names of the fields that may have a stored draft.
pub async fn list_field_drafts(path: Option<String>) -> Vec<String> {
    await_texts(find_kept_field_names(path)).await
}

async fn await_texts(promise: Promise) -> Vec<String> {
    let Ok(texts) = JsFuture::from(promise).await else { return Vec::new() };
    js_sys::Array::from(&texts).iter().filter_map(|text| text.as_string()).collect()
}
