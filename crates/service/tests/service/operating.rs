//! Running an instance: its operator, settings, backups and records.

mod audit;
mod audit_chain;
mod blocking;
mod restored;
mod sample_team;
mod upgrade;
