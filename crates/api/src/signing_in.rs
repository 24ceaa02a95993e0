//! The ways to sign in, and sessions.

pub mod identities;
pub mod sign_ins;
