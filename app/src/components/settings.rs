//! The parts of every page of settings: the frame, groups and rows that save themselves.

pub mod controls;
pub mod form;
pub mod item;
pub mod layout;
pub mod saver;
pub mod section;
