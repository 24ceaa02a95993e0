//! What a text consists of: its title, its sections and their anchors, its length and its hash.

pub mod content_hash;
pub mod outline;
pub mod sections;
pub mod slugs;
pub mod title;
pub mod words;
