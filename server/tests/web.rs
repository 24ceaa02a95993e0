//! Tests of what all pages and `/rpc` share: headers, forms, the offline page and the API's description.

mod help;
mod offline;
mod openapi;
mod pages;
mod rpc;
mod security;
mod team_settings;
