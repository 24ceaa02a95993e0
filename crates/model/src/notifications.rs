//! Telling people: Home, its entries and e-mail.

pub mod home;
pub mod inbox;
pub mod mailing;
