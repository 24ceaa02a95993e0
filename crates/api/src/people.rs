//! Accounts, teams and who belongs to them.

pub mod accounts;
pub mod credentials;
pub mod groups;
pub mod hand_over;
pub mod invitations;
pub mod rules;
pub mod samples;
pub mod team_life;
pub mod teams;
pub mod time_zones;
pub mod tokens;
