//! Accounts, teams and who belongs to them.

pub mod account_limits;
pub(crate) mod accounts;
pub(crate) mod credentials;
pub(crate) mod erasure;
pub(crate) mod groups;
pub(crate) mod hand_over;
pub(crate) mod picker;
pub(crate) mod rules;
pub(crate) mod samples;
pub(crate) mod teams;
pub(crate) mod tokens;
