//! A design's discussion and its revisions as files, in a folder of their own.
//!
//! Names and titles are escaped, and all other words of people are quoted. A line that is not quoted is therefore always Quorum's.

use std::fmt::Write as _;

use model::account::Person;
use model::file_path;
use model::picture::PictureMap;
use time::{OffsetDateTime, UtcOffset};

use super::record::escape;
use super::relink::relink;
use super::{FOLDER, MARK, quote};

pub fn discussion_path(design: i32) -> String {
    format!("quorum/{design:04}/discussion.md")
}

pub fn revision_path(design: i32, proposal: i32, revision: i32) -> String {
    format!("quorum/{design:04}/{}", revision_address(proposal, revision))
}

fn revision_address(proposal: i32, revision: i32) -> String {
    format!("P-{proposal}/revision-{revision}.md")
}

/// Returns whether a path is in the folder of a design's discussion.
pub(super) fn is_in_discussion(path: &str) -> bool {
    path.strip_prefix("quorum/").is_some_and(|rest| rest.contains('/'))
}

/// Returns a revision's file and its pictures. Their paths started at the design's own file, so they get new ones beside the revision.
pub fn revision(text: &str, pictures: &PictureMap) -> (String, PictureMap) {
    let new_key = |url: &str| format!("{FOLDER}{}", file_path::name(url));
    let text = if pictures.is_empty() { text.to_owned() } else { relink(text, |key| Some(new_key(&pictures.get(key)?.url))) };
    let local = pictures.iter().filter(|(key, _)| !file_path::is_remote(key));
    (format!("{MARK}\n\n{text}"), local.map(|(_, picture)| (new_key(&picture.url), picture.clone())).collect())
}

/// Writes a discussion's file from top to bottom.
pub struct Discussion(String);

impl Discussion {
    pub fn new(design: i32, title: &str) -> Self {
        Self(format!("{MARK}\n# Discussion of D-{design}: {}\n", escape(title)))
    }

    pub fn heading(&mut self, level: usize, words: &str) {
        let _ = writeln!(self.0, "\n{} {}", "#".repeat(level), escape(words));
    }

    pub fn sentence(&mut self, words: &str) {
        let _ = writeln!(self.0, "\n{}", escape(words));
    }

    /// Says who did or said something, as in "**Mira** · Won’t do · 2027-01-09 14:05 UTC". The label may be empty.
    pub fn speaker(&mut self, by: &Person, label: &str, at: OffsetDateTime) {
        let (at, label) = (at.to_offset(UtcOffset::UTC), if label.is_empty() { String::new() } else { format!(" · {}", escape(label)) });
        let _ = writeln!(self.0, "\n**{}**{label} · {} {:02}:{:02} UTC", escape(&by.signature()), at.date(), at.hour(), at.minute());
    }

    /// Writes a sentence that ends in a name, which is bold so that it cannot pass for more of the sentence.
    pub fn statement(&mut self, start: &str, person: &Person) {
        let _ = writeln!(self.0, "\n{} **{}**.", escape(start), escape(&person.signature()));
    }

    /// Quotes somebody's Markdown, unless it is empty.
    pub fn words(&mut self, markdown: &str) {
        if !markdown.trim().is_empty() {
            let _ = write!(self.0, "\n{}", quote::words(markdown));
        }
    }

    pub fn edit(&mut self, original: &str, replacement: &str) {
        let _ = write!(self.0, "\n{}", quote::edit(original, replacement));
    }

    pub fn link_revision(&mut self, proposal: i32, revision: i32, title: &str) {
        let _ = writeln!(self.0, "\n[Revision {revision}: {}]({})", escape(title), revision_address(proposal, revision));
    }

    pub fn finish(self) -> String {
        self.0
    }
}
