//! A team's designs, and the ways to find them.

mod access_requests;
pub mod architecture_clicks;
mod architectures;
mod comment_pictures;
pub mod corrections;
mod designs;
mod history_events;
mod import;
mod imported;
mod lifecycle;
mod listing;
mod map;
mod moved_references;
mod moves;
mod owned_sections;
mod owners;
pub mod ranking;
mod references;
mod removed_pictures;
pub mod search;
mod search_discussion;
mod sharing;
mod templates;
mod titles;
