//! Running an instance: its schema, backups, jobs and records.

pub mod audit;
pub mod backup;
pub mod changes;
pub mod check;
pub mod connection;
pub mod idempotency_keys;
pub mod instance;
pub mod jobs;
pub mod recovery;
pub mod restores;
pub mod schema;
pub mod security_events;
