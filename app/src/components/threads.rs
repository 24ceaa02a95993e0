//! Comment threads: their cards and the rail that shows them.

pub mod card;
mod conflicts;
pub mod margin;
pub mod outbox;
pub mod suggested_edit;
