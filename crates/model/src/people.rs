//! Accounts, teams and who belongs to them.

pub mod account;
pub mod erasure;
pub mod group;
pub mod hand_over;
pub mod picker;
pub mod role;
pub mod rule;
pub mod sample;
pub mod team;
pub mod team_life;
pub mod theme;
pub mod token;
