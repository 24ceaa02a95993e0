//! Models from and to the formats of other tools.

pub mod compose;
pub mod mermaid;
pub mod sequence;
