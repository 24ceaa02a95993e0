//! What differs between two texts, as ranges and edits. `compare` shows the differences, and `merge` combines them.

pub mod diff;
pub mod edit_words;
pub mod edits;
pub mod passages;
pub mod rewording;
pub mod text_map;
