//! The permission matrix: every kind of caller at every endpoint. `table.rs` says who may do what, and each kind of endpoint has a file of
//! rows. A route, `/rpc` address, REST operation or socket message without a row fails the tests.
//!
//! These tests check whether access is granted, and that a request commits once (`commits.rs`). The service tests check what it does.

mod commits;
mod continue_as;
mod coverage;
mod data;
mod events;
mod fixture;
mod functions;
mod guests;
mod ids;
mod matrix;
mod mcp;
mod messages;
mod other_routes;
mod outsiders;
mod pages;
mod rest;
mod restricted;
mod role_changes;
mod sockets;
mod table;
