//! The ways to sign in, and sessions.

pub mod auth;
pub mod confirm_identity;
mod first_passkey;
pub mod forgot_password;
pub mod passkey;
pub mod reset;
pub mod sign_in;
pub mod sign_up;
