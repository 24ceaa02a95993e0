//! Reports of moved text. To Yjs a move is a deletion and a copy, so the mover's page says which characters became which.
//!
//! A room checks a report against the text, passes it on, and moves the anchors of comments. It stores no report.

mod anchors;
mod letters;
mod report;

pub use anchors::CheckedMove;
pub use letters::Letters;
pub use report::Report;
