//! `quorum backup` and `quorum restore`: what is written comes back, and what is damaged is refused.

mod access;
mod closed;
mod damage;
mod drill;
mod files;
mod fixture;
mod lost;
mod noticing;
mod pictures;
mod round_trip;
mod schema;
