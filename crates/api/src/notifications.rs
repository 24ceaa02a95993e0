//! Telling people: Home, its entries and e-mail.

pub mod feed;
pub mod home;
pub mod inboxes;
