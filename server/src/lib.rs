//! Quorum's server, which stores and shares what people write.
//!
//! `web` has the endpoints, `service` the use cases, `db` all SQL, `rooms` the live documents, `render` Markdown to HTML, `pictures` the
//! sanitising of uploaded images, `oidc` the client of OpenID providers, `bus` the hints to open pages, and `model` the types that `db` and `rooms` share.
//!
//! Dependencies point one way: web → service → { db, render, pictures, oidc, rooms → { db, bus, render } }, and any of them may use `model`.

pub mod authorities;
pub mod backup;
pub mod bus;
pub mod cli;
pub mod clock;
pub mod compose;
pub mod config;
pub mod db;
pub mod fold;
pub mod mail;
pub mod model;
pub mod oidc;
pub mod pictures;
pub mod render;
pub mod rooms;
pub mod sample;
pub mod service;
pub mod templates;
pub mod web;

/// The embedded schema migrations, applied by `quorum migrate` and on every start.
pub static MIGRATIONS: sqlx::migrate::Migrator = sqlx::migrate!("../migrations");
