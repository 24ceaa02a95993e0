//! Tests of the use cases behind the pages and the API, on a real database.

mod discussion;
mod isolation;
mod library;
mod lost_role;
mod notifications;
mod operating;
mod pagination;
mod people;
mod review;
mod writing;
