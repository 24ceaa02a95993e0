//! Tests of what all pages and `/rpc` share: headers, forms, the offline page and the API's description.

mod assets;
mod body_limits;
mod help;
mod offline;
mod openapi;
mod origins;
mod pages;
mod rpc;
mod security;
mod team_settings;
