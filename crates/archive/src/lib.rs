//! Archives of design documents. Pure: the command line runs it on a folder, and the server for the page.
//!
//! [`describe`] reads one file, and [`plan`] decides from all of them what an import does.

pub use api::archives::*;
use data_encoding::HEXLOWER;
use sha2::{Digest, Sha256};

pub mod attachment;
mod authors;
pub mod correction;
pub mod dates;
pub mod decode;
pub mod descent;
pub mod dialect;
pub mod export;
mod facts;
mod fields;
mod markup;
mod names;
mod notices;
mod plan;
mod status;
mod successor;
pub mod template;
mod titles;
pub mod web_file;

pub use facts::{describe, describe_converted};
pub use plan::{find_pictures, is_template, link_files, plan, withhold_attachments};
pub use successor::find_successor;
pub use titles::CUT_TITLE;

/// The status word of a file that names no status.
pub const NO_STATUS: &str = "none";

/// An archive with more files is refused.
pub const MAX_ENTRIES: usize = 50_000;
/// And so is one whose texts and pictures are larger.
pub const MAX_UNPACKED_BYTES: u64 = 2 << 30;

/// Returns SHA-256 in hex.
pub fn hash(bytes: impl AsRef<[u8]>) -> String {
    HEXLOWER.encode(&Sha256::digest(bytes))
}

/// Identifies a text together with the files of its pictures, each given by its key and hash.
pub fn fingerprint<'a>(text_hash: &str, pictures: impl IntoIterator<Item = (&'a String, &'a PictureFile)>) -> String {
    hash(pictures.into_iter().fold(text_hash.to_owned(), |all, (key, file)| all + "\0" + key + "\0" + &file.hash))
}
