//! Accounts, teams and who belongs to them.

mod erasure;
mod former_members;
mod groups;
mod hand_over;
mod team_life;
mod time_zones;
