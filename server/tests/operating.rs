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
mod log_filter;
mod operator;
mod outside;
mod providers;
mod proxies;
mod proxy_warning;
mod schema;
mod settings;
mod settings_syntax;
mod store;
pub mod support;
mod systemd;
mod terminal;
mod time_zones;
mod upgrades;
