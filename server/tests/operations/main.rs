//! Tests of running Quorum: the real binary with its settings, backups and upgrades, and servers around it that misbehave.

#[path = "../common/mod.rs"]
mod common;

mod certificates;
mod support;
