//! A team's designs, and the ways to find them.

pub mod access_requests;
pub mod attachments;
pub mod backlinks;
pub mod designs;
pub mod edited;
pub mod exports;
pub mod history;
pub mod imports;
pub mod kept_files;
pub mod labels;
pub mod looks;
pub mod maps;
pub mod moves;
pub mod owners;
pub mod participants;
pub mod pictures;
pub mod policies;
pub mod ranking;
pub mod readers;
pub mod sources;
pub mod templates;
pub mod versions;
