//! Running an instance: what its operator sees and does, and its records.

pub mod audit;
pub(crate) mod idempotency;
pub(crate) mod operations;
pub(crate) mod operator;
pub(crate) mod operator_acts;
mod recovery;
pub(crate) mod sample;
pub(crate) mod security_events;
