//! End-to-end tests of the REST API: the main workflow, lists, exact bytes, and every error with its stable code.

mod codes;
mod conflicts;
mod decisions;
mod fixture;
mod input;
mod lists;
mod problems;
mod story;
mod time_zones;
mod tokens;
