//! Running an instance: its operator, settings, backups and records.

pub mod operator;
pub mod remove_sample;
pub mod set_up;
