//! Tests of the use cases behind the pages and the API, on a real database.

#[path = "../../../render/tests/render/edited_design.rs"]
mod edited_design;
mod outlet;
mod random;

mod discussion;
mod fixture;
mod library;
mod lost_role;
mod notifications;
mod operating;
mod pagination;
mod people;
mod review;
#[path = "../../../render/tests/render/whole_designs.rs"]
mod whole_designs;
mod writing;
