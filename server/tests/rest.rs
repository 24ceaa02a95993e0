//! End-to-end tests of the REST API: the main workflow, lists, exact bytes, and every error with its stable code.

mod agents;
mod archives;
mod checkouts;
mod client;
mod codes;
mod conflicts;
mod decisions;
mod exports;
mod feed;
mod fixture;
mod hooks;
mod input;
mod invisible;
mod laptop;
mod lists;
mod memory;
mod pictures;
mod problems;
mod story;
mod sync;
mod templates;
mod texts;
mod time_zones;
mod tokens;
mod tools;
mod words;
