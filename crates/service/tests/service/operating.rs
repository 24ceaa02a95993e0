//! Running an instance: its operator, settings, backups and records.

mod audit;
mod audit_chain;
mod blocking;
mod lost_changes;
mod restored;
mod sample_team;
mod skipped_numbers;
mod upgrade;
mod upgrade_access;
mod upgrade_imports;
mod upgrade_search;
mod upgrade_values;
