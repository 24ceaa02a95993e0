//! Accounts, teams and who belongs to them.

pub mod access;
pub mod accounts;
pub mod groups;
pub mod invitations;
pub mod rules;
pub mod teams;
pub mod time_zones;
pub mod tokens;
