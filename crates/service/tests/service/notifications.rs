//! Telling people: Home, its entries and e-mail.

mod chat_addresses;
mod hints;
mod home;
mod inbox;
mod pending_reviewers;
