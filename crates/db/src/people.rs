//! Accounts, teams and who belongs to them.

pub mod access;
pub mod accounts;
pub mod directory;
pub mod erasure;
pub mod groups;
pub mod holdings;
pub mod invitations;
pub mod rules;
pub mod samples;
pub mod team_life;
pub mod teams;
pub mod time_zones;
pub mod tokens;
