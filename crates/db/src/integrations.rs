//! Connections to other services, and what is sent to them.

pub mod channel_news;
pub mod connections;
pub mod deliveries;
pub mod direct_messages;
pub mod leases;
pub mod pull_requests;
pub mod readings;
