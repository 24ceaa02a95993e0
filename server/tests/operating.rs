//! Tests of running Quorum: the real binary with its settings, backups and upgrades, and servers around it that misbehave.

mod access_events;
mod authorities;
mod backup;
mod bus;
pub mod certificates;
mod check;
mod cli;
mod database;
mod database_tls;
mod event_search;
mod formats;
mod operator;
mod outside;
mod providers;
mod proxies;
mod schema;
mod settings;
mod store;
pub mod support;
mod upgrades;
