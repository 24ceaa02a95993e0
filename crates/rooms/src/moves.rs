//! Reports of moved text. To Yjs a move is a deletion and a copy, so the mover's page says which characters became which. Undo does the same
//! for the text that it writes again.
//!
//! A room checks a report against the text, passes it on, moves the anchors of comments, and stores it once its edit is committed.

mod anchors;
mod letters;
mod origins;
mod proof;
mod recent;
mod report;

pub use anchors::CheckedMove;
pub use letters::Letters;
pub use origins::{Origin, Origins};
pub use proof::proven_runs;
pub use recent::RecentReports;
pub use report::Report;
