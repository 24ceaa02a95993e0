//! Connections to other services, and what is sent to them.

pub mod integration;
pub mod pull_request;
