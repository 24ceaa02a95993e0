//! Running an instance: its operator, settings, backups and records.

pub mod instance;
pub mod job_retry;
pub mod numbering;
pub mod recovery;
