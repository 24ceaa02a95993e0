//! Running an instance: its operator, settings, backups and records.

pub mod instance;
pub mod numbering;
pub mod recovery;
pub mod retry;
