//! Gives each file of an export a path of its own, also on file systems that ignore letter case and Unicode forms.

use std::collections::HashMap;

use model::file_path;
use unicode_normalization::UnicodeNormalization;

use super::MARK;
use super::discussion::is_in_discussion;
use super::record::escape;
use super::relink::{numbered, relink};
use crate::{ExportedAttachment, ExportedFile, attachment, hash};

const MISSING: &str = "quorum/missing-pictures.md";

/// The paths that an export has used so far.
#[derive(Default)]
pub struct Folder {
    /// By [`fold`]ed path.
    taken: HashMap<String, Occupant>,
    /// For each path that texts wanted, the paths that they got, in order.
    texts: HashMap<String, Vec<String>>,
    /// The path that the latest design wanted.
    latest: String,
}

enum Occupant {
    Folder,
    Text,
    /// Its URL, or an attachment's hash, and the spellings of the path that it was written to.
    Picture(String, Vec<String>),
}

impl Folder {
    /// Returns the files to write for a page of the export, in which each text is followed by its pictures.
    ///
    /// A file whose path is taken gets a numbered name, and its text then names it so. Texts share a picture that is the same.
    pub fn place(&mut self, page: &[ExportedFile]) -> Vec<ExportedFile> {
        page.chunk_by(|_, next| next.picture.is_some()).flat_map(|files| self.place_text(&files[0], &files[1..])).collect()
    }

    /// Returns the path and the bytes to write for an attachment, unless it is there already.
    pub fn place_attachment(&mut self, ExportedAttachment { path, content }: &ExportedAttachment) -> Option<(String, Vec<u8>)> {
        // Another text shows this picture, and that file is encoded anew.
        let is_shown = matches!(self.taken.get(&fold(path)), Some(Occupant::Picture(url, spellings)) if url.starts_with('/') && spellings.contains(path));
        let (bytes, identity) = (attachment::decode(content).filter(|_| !is_shown)?, hash(content));
        let path = self.free_path(if self.is_under_file(path) { file_path::name(path) } else { path }, Some(&identity));
        self.take(&path, Some(&identity)).then_some((path, bytes))
    }

    /// Returns the path and the text of a file that names the pictures which could not be written, if there are any.
    pub fn place_missing(&mut self, pictures: &[String]) -> Option<(String, String)> {
        let lines: String = pictures.iter().flat_map(|path| ["- ".into(), escape(path), "\n".into()]).collect();
        let path = self.free_path(MISSING, None);
        let text = format!("{MARK}\n# Missing pictures\n\nThese pictures were removed, or you may not see them.\n\n{lines}");
        (!pictures.is_empty() && self.take(&path, None)).then_some((path, text))
    }

    fn place_text(&mut self, file: &ExportedFile, pictures: &[ExportedFile]) -> Vec<ExportedFile> {
        let (wanted, mut text) = (&file.path, file.text.clone().unwrap_or_default());
        // Where a file has the name of its folder, only the top is left.
        let start = if self.is_under_file(wanted) { file_path::name(wanted) } else { wanted.as_str() };
        let path = self.free_path(start, None);
        self.take(&path, None);
        if !text.starts_with(MARK) {
            self.texts.entry(wanted.clone()).or_default().push(path.clone());
            self.latest.clone_from(wanted);
        } else if !is_in_discussion(wanted) {
            text = self.relink_texts(text);
        }
        let (mut files, mut renamed) = (Vec::new(), HashMap::new());
        for ExportedFile { path: own, picture, .. } in pictures {
            let (url, mut placed) = (picture.as_deref(), own.clone());
            if start != wanted || !self.is_free(own, url) {
                placed = self.free_path(&file_path::join(&path, file_path::name(own)), url);
                renamed.insert(own.as_str(), file_path::name(&placed).to_owned());
            }
            if self.take(&placed, url) {
                files.push(ExportedFile { path: placed, text: None, picture: picture.clone() });
            }
        }
        if !renamed.is_empty() {
            text = relink(&text, |key| renamed.get(file_path::join(wanted, key).as_str()).cloned());
        }
        files.insert(0, ExportedFile { path, text: Some(text), picture: None });
        files
    }

    /// Points the links of a decision, which follows its design, or of the index, which has them in order, at renamed designs.
    fn relink_texts(&self, mut text: String) -> String {
        let is_decision = text.contains("\n- Design: [");
        for (wanted, paths) in self.texts.iter().filter(|(wanted, paths)| paths.iter().any(|path| path != *wanted)) {
            let paths = if is_decision { &paths[paths.len() - usize::from(*wanted == self.latest)..] } else { &paths[..] };
            for root in ["](", "](../"] {
                let link = |path: &str| format!("{root}{})", file_path::encode(path));
                let (old, mut paths) = (link(wanted), paths.iter());
                let relinked = |part: &str| match (part.strip_suffix(&old), paths.next()) {
                    (Some(before), Some(path)) => [before, &link(path)].concat(),
                    _ => part.to_owned(),
                };
                text = text.split_inclusive(old.as_str()).map(relinked).collect();
            }
        }
        text
    }

    fn free_path(&self, wanted: &str, picture: Option<&str>) -> String {
        let (mut path, mut number) = (wanted.to_owned(), 1);
        while !self.is_free(&path, picture) {
            number += 1;
            path = numbered(wanted, number);
        }
        path
    }

    fn is_free(&self, path: &str, picture: Option<&str>) -> bool {
        let is_same = |occupant: &Occupant| matches!(occupant, Occupant::Picture(url, _) if Some(url.as_str()) == picture);
        !self.is_under_file(path) && self.taken.get(&fold(path)).is_none_or(is_same)
    }

    fn is_under_file(&self, path: &str) -> bool {
        folders(path).any(|folder| self.taken.get(&folder).is_some_and(|occupant| !matches!(occupant, Occupant::Folder)))
    }

    /// Takes a free path. Returns false if the picture has been written there already.
    fn take(&mut self, path: &str, picture: Option<&str>) -> bool {
        self.taken.extend(folders(path).map(|folder| (folder, Occupant::Folder)));
        let vacant = || picture.map_or(Occupant::Text, |url| Occupant::Picture(url.into(), Vec::new()));
        let Occupant::Picture(_, spellings) = self.taken.entry(fold(path)).or_insert_with(vacant) else { return true };
        let is_new = spellings.iter().all(|spelling| spelling != path);
        spellings.extend(is_new.then(|| path.to_owned()));
        is_new
    }
}

/// Returns one spelling for all that macOS or Windows take for the same path.
fn fold(path: &str) -> String {
    path.to_uppercase().to_lowercase().nfd().collect()
}

/// Returns the folded path of each folder that a path is in.
fn folders(path: &str) -> impl Iterator<Item = String> {
    path.match_indices('/').map(|(at, _)| fold(&path[..at]))
}
