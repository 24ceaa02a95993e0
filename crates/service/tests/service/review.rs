//! Revisions, reviews and the decision.

mod blocking;
mod co_authors;
mod code_host_addresses;
mod comment_time;
mod decision_log;
mod decisions;
mod disagreements;
mod gate;
mod gates_in_lists;
mod later_edits;
mod later_fixes;
mod machines;
mod merge;
mod merge_races;
mod next_steps;
mod notes;
mod outcomes;
mod outlines;
mod practices;
mod requests;
mod reviews;
mod revisions;
mod send_advice;
mod standing;
mod tasks;
