//! The commands for a whole archive: `import`, `export` and `sync`.

use crate::name::slug;

pub mod export;
mod fetch;
mod formats;
pub mod git;
pub mod history;
pub mod import;
mod log;
mod past;
mod phrases;
mod preview;
mod progress;
mod recognise;
mod remarks;
mod send;
mod source;
pub mod sync;
mod writers;
mod zips;

fn team(text: &str) -> Result<String, &'static str> {
    slug(text).ok_or("use the slug from the team's URL")
}
