//! What a text links to and refers to.

pub mod allowed;
pub mod autolink;
pub mod evidence;
pub mod glossary;
pub mod help;
pub mod mentions;
pub mod pull_request;
pub mod references;
pub mod targets;
