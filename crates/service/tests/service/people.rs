//! Accounts, teams and who belongs to them.

mod account_limits;
mod erasure;
mod former_members;
mod groups;
mod hand_over;
mod identifiers;
mod one_member;
mod passwords;
mod pasted_addresses;
mod picker;
mod team_life;
mod time_zones;
