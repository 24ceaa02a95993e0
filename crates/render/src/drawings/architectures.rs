//! Describes the architectures in texts: one text's page, findings and summary, and a team's map.

pub mod findings;
mod lists;
pub mod map;
pub mod page;
mod page_state;
mod selected;
mod simulation;
pub mod summary;
mod tour;
