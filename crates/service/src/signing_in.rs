//! The ways to sign in, and sessions.

pub(crate) mod challenges;
pub(crate) mod client;
pub(crate) mod company_sign_in;
pub(crate) mod disputes;
pub(crate) mod identities;
pub(crate) mod passkey_hosts;
pub(crate) mod passkeys;
pub(crate) mod password_reset;
pub mod passwords;
pub(crate) mod providers;
pub(crate) mod rate_limits;
mod second_factor;
pub(crate) mod sessions;
pub(crate) mod sign_ins;
