//! Telling people: Home, its entries and e-mail.

pub mod events;
pub mod home;
pub mod inbox;
pub mod mailing;
pub mod outgoing_mail;
pub mod quotes;
pub mod reminders;
