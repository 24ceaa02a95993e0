//! Checks of what people type.

pub mod authorization;
pub mod markdown_fields;
pub mod text_fields;
