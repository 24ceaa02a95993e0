//! Running an instance: its operator, settings, backups and records.

pub mod operator;
