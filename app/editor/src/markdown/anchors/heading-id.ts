/** Matches an explicit anchor such as `{#context}` at the end of a heading, as `crates/render/src/parse/heading_id.rs` does. */
export const HEADING_ID = / \{#[^\s{}`]+\}[ \t]*$/;
