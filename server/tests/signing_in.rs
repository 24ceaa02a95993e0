//! The ways to sign in, and sessions.

mod address_disputes;
mod company_accounts;
mod company_sessions;
mod company_sign_in;
mod company_userinfo;
mod credentials;
mod limits;
mod linked_passwords;
mod mailboxes;
mod passkeys;
mod password_links;
mod password_sessions;
pub mod provider;
mod provider_change;
pub mod provider_cli;
pub mod provider_quirks;
mod second_factor;
mod sessions;
mod upgrade;
