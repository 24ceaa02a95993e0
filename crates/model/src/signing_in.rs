//! The ways to sign in, and sessions.

pub mod link_list;
pub mod provider;
pub mod sign_in;
