//! The JSON that the pages and the browser's TypeScript hand each other. `make/typescript` generates the TypeScript's side.

pub mod diagrams;
pub mod events;
pub mod marks;
pub mod meeting;
pub mod options;
