//! A team's designs, and the ways to find them.

pub mod design;
pub mod file;
pub mod help;
pub mod history;
pub mod import;
pub mod lifecycle;
pub mod map;
pub mod new_design;
pub mod team;
