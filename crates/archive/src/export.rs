//! A design as files that GitHub shows whole.

use std::collections::BTreeMap;
use std::ops::Range;

use model::file_path::{self, FileKind};
use model::picture::{PictureMap, PictureName};

mod discussion;
mod folder;
mod note;
mod quote;
mod record;
pub(crate) mod relink;

pub use discussion::{Discussion, discussion_path, revision, revision_path};
pub use folder::Folder;
pub use note::with_note;
pub use record::{IndexLine, decision, decision_path, index};
pub use relink::separate_pictures;

/// The first line of an index, a decision, a discussion or a revision, by which an import knows that it is no design.
pub const MARK: &str = "<!-- Written by quorum export -->";
/// The folder beside a text that has its uploaded pictures.
const FOLDER: &str = "pictures/";
const MAX_SLUG_CHARS: usize = 60;

/// Returns the path of a design that came from no file.
pub fn default_path(number: i32, title: &str) -> String {
    let lower: String = title.to_lowercase().chars().take(MAX_SLUG_CHARS).collect();
    let words: Vec<&str> = lower.split(|letter: char| !letter.is_alphanumeric()).filter(|word| !word.is_empty()).collect();
    format!("designs/{number:04}-{}.md", if words.is_empty() { "design".into() } else { words.join("-") })
}

/// Returns a text with relative addresses for its uploaded pictures, and the URL of each picture by its path.
///
/// A picture on another host stays there, and one whose path would leave the export is left out.
pub fn as_file(path: &str, text: &str, pictures: &PictureMap) -> (String, BTreeMap<String, String>) {
    let uploaded: Vec<Range<usize>> = addresses(text, "/").collect();
    let own = uploaded.iter().map(|address| (&text[address.start + 1..address.end], &text[address.clone()]));
    let mapped = pictures.iter().filter(|(key, _)| !file_path::is_remote(key)).map(|(key, picture)| (key.as_str(), picture.url.as_str()));
    let all = own.chain(mapped).map(|(key, url)| (file_path::join(path, key), url.to_owned()));
    let files = all.filter(|(path, _)| file_path::is_safe(path) && FileKind::of(path) == FileKind::Picture).collect();
    (splice(text, uploaded.iter().map(|address| address.start..address.start + 1), ""), files)
}

/// Returns the URL of each uploaded picture that a text names directly.
pub fn uploaded_pictures(text: &str) -> impl Iterator<Item = &str> {
    addresses(text, "/").map(|address| &text[address])
}

/// Undoes [`as_file`] for the addresses that `is_uploaded` accepts.
pub fn as_stored(text: &str, is_uploaded: impl Fn(&str) -> bool) -> String {
    splice(text, addresses(text, "").filter(|address| is_uploaded(&text[address.clone()])).map(|address| address.start..address.start), "/")
}

/// Returns the range of each address that is `root`, [`FOLDER`] and a picture's name.
fn addresses<'a>(text: &'a str, root: &'a str) -> impl Iterator<Item = Range<usize>> + 'a {
    text.match_indices(FOLDER).filter_map(move |(at, _)| {
        let (before, rest) = (text[..at].strip_suffix(root)?, &text[at + FOLDER.len()..]);
        let name = &rest[..rest.bytes().take_while(|byte| byte.is_ascii_alphanumeric() || b"-.".contains(byte)).count()];
        let is_whole = before.ends_with(['(', '<', '"', '\'', '=', ' ', '\n']) && name.parse::<PictureName>().is_ok();
        is_whole.then_some(before.len()..at + FOLDER.len() + name.len())
    })
}

fn splice(text: &str, places: impl Iterator<Item = Range<usize>>, with: &str) -> String {
    let (mut out, mut at) = (String::with_capacity(text.len()), 0);
    for place in places {
        out.extend([&text[at..place.start], with]);
        at = place.end;
    }
    out + &text[at..]
}
