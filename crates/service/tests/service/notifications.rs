//! Telling people: Home, its entries and e-mail.

mod home;
mod inbox;
mod pending_reviewers;
