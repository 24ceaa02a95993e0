//! The ways to sign in, and sessions.

pub mod provider;
pub mod sign_in;
