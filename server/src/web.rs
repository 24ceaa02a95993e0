//! The HTTP entry points: pages, `/rpc`, REST, sockets and assets. They hold no rules; they identify the caller and call
//! `service`.

pub mod assets;
pub mod body;
pub mod closed;
mod company_sign_in;
pub mod continue_as;
mod cookies;
pub mod credential;
pub mod error;
pub mod events;
pub mod export;
pub mod health;
pub mod help;
pub mod hooks;
pub mod mcp;
pub mod metrics;
pub mod offline;
pub mod operations;
pub mod pages;
pub mod pictures;
pub mod plain;
pub mod proxy_warning;
pub mod request_context;
pub mod rest;
pub mod router;
pub mod rpc;
pub mod security;
pub mod session;
pub mod shared;
pub mod sockets;
pub mod state;
pub mod sync;
pub mod trace;
pub mod turns;
pub mod unsubscribe;
pub mod upgrade;
mod writes;
