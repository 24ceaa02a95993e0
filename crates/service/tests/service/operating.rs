//! Running an instance: its operator, settings, backups and records.

mod audit;
mod restored;
mod sample_team;
mod upgrade;
