//! All that the rail says to the script that positions its cards.
//! `MarginHandle` in `app/editor/src/base/contract/contract.ts` describes each call.

use wasm_bindgen::prelude::*;

/// Why the text should go to a thread's passage.
#[wasm_bindgen]
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Visit {
    Asked = "asked",
    Link = "link",
    List = "list",
    Opening = "opening",
}

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_namespace = ["window", "quorum", "margin"], js_name = takeOver)]
    pub fn take_over() -> Option<String>;

    #[wasm_bindgen(js_namespace = ["window", "quorum", "margin"])]
    pub fn mark(passages: &str);

    #[wasm_bindgen(js_namespace = ["window", "quorum", "margin"])]
    pub fn open(thread: Option<String>, draft_top: Option<i32>);

    #[wasm_bindgen(js_namespace = ["window", "quorum", "margin"])]
    pub fn arrange();

    #[wasm_bindgen(js_namespace = ["window", "quorum", "margin"])]
    pub fn level();

    #[wasm_bindgen(js_namespace = ["window", "quorum", "margin"], js_name = offerVerdict)]
    pub fn offer_verdict();

    #[wasm_bindgen(js_namespace = ["window", "quorum", "margin"])]
    pub fn visit(thread: &str, why: Visit);
}
