//! The pages, by feature; `routes.rs` maps URLs to them.

pub mod frame;
pub mod integrations;
pub mod library;
pub mod links;
pub mod not_found;
pub mod notifications;
pub mod operating;
pub mod params;
pub mod people;
pub mod review;
pub mod signing_in;
pub mod writing;
