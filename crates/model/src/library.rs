//! A team's designs, and the ways to find them.

pub mod architecture;
pub mod architecture_edit;
pub mod design;
pub mod file_path;
pub mod label;
pub mod lifecycle;
pub mod listing;
pub mod map;
pub mod name_list;
pub mod origin;
pub mod owner;
pub mod picture;
pub mod policy;
pub mod references;
pub mod search;
pub mod sharing;
pub mod source;
pub mod standing;
pub mod template;
