//! The files of a design as one text. Their byte order marks and line ends are no part of it, and are kept when they are written.

use std::path::{Path, PathBuf};
use std::time::{Duration, UNIX_EPOCH};

use model::source::ImportedFile;
use model::text_edit::{line_at, match_last_line_end};
use serde::{Deserialize, Serialize};

use crate::{Error, Result, io};

mod borders;

#[derive(Clone, Serialize, Deserialize)]
pub struct LinkedFile {
    /// From the checkout's root.
    pub path: PathBuf,
    /// Whether the design has an empty line between this file and the next.
    pub has_gap: bool,
}

impl LinkedFile {
    pub fn new(path: PathBuf) -> Self {
        Self { path, has_gap: true }
    }
}

/// The text of one or more files, and where each starts.
#[derive(Clone, Serialize, Deserialize)]
pub struct JoinedText {
    pub text: String,
    /// Empty if the files are not known.
    starts: Vec<(PathBuf, usize)>,
}

impl JoinedText {
    pub fn whole(text: &str) -> Self {
        Self { text: text.into(), starts: Vec::new() }
    }

    pub fn join<'a>(files: impl IntoIterator<Item = (&'a LinkedFile, &'a str)>) -> Self {
        let (mut joined, mut files) = (Self::whole(""), files.into_iter().peekable());
        while let Some((file, text)) = files.next() {
            joined.starts.push((file.path.clone(), joined.text.len()));
            joined.text.push_str(text);
            if files.peek().is_some() {
                joined.text.extend((!text.is_empty() && !text.ends_with('\n')).then_some('\n'));
                joined.text.extend(file.has_gap.then_some('\n'));
            }
        }
        joined
    }

    /// Takes the files of an equal text, if this one's are not known.
    pub fn adopt_parts(&mut self, equal: Self) {
        if self.starts.is_empty() {
            self.starts = equal.starts;
        }
    }

    pub fn rename(&mut self, old: &Path, new: &Path) {
        for (path, _) in self.starts.iter_mut().filter(|(path, _)| path == old) {
            new.clone_into(path);
        }
    }

    /// Returns each file's path and text.
    pub fn parts(&self) -> impl Iterator<Item = (&Path, &str)> {
        let ends = self.starts.iter().skip(1).map(|(_, start)| self.text.len().min(*start)).chain([self.text.len()]);
        let parts =
            self.starts.iter().zip(ends).map(|((path, start), end)| (path.as_path(), self.text.get(*start..end).unwrap_or_default()));
        parts.chain(self.starts.is_empty().then_some((Path::new(""), self.text.as_str())))
    }
}

pub struct Files {
    /// The files joined in order.
    pub text: String,
    pieces: Vec<Piece>,
}

struct Piece {
    linked: LinkedFile,
    location: PathBuf,
    file: ImportedFile,
    /// Its first byte in the joined text.
    start: usize,
}

impl Files {
    /// The text ends as `base` does, because editors add and remove a last line end unasked.
    pub fn read(root: &Path, linked: &[LinkedFile], base: &str) -> Result<Self> {
        let mut pieces = Vec::new();
        for one in linked {
            let location = locate(root, &one.path)?;
            pieces.push(Piece { linked: one.clone(), file: io::read_text(&location)?, location, start: 0 });
        }
        let joined = JoinedText::join(pieces.iter().map(|piece| (&piece.linked, piece.file.text.as_str())));
        for (piece, (_, start)) in pieces.iter_mut().zip(joined.starts) {
            piece.start = start;
        }
        Ok(Self { text: match_last_line_end(joined.text, base), pieces })
    }

    pub fn joined(&self) -> JoinedText {
        JoinedText { text: self.text.clone(), starts: self.pieces.iter().map(|piece| (piece.linked.path.clone(), piece.start)).collect() }
    }

    /// Parts `text` into the files, and returns how to join them again.
    pub fn write(&self, text: &str) -> Result<Vec<LinkedFile>> {
        if text == self.text {
            return Ok(self.pieces.iter().map(|piece| piece.linked.clone()).collect());
        }
        for Piece { location, file, .. } in &self.pieces {
            if io::read_text(location)? != *file {
                return Err(Error::new(
                    "file",
                    format!("{} was saved during the pull. Nothing was changed. Pull again.", location.display()),
                ));
            }
        }
        let starts: Vec<usize> = self.pieces.iter().skip(1).map(|piece| piece.start).collect();
        let bounds = [vec![0], borders::find(&self.text, text, &starts), vec![text.len()]].concat();
        let mut linked = Vec::new();
        for (index, (piece, bounds)) in self.pieces.iter().zip(bounds.windows(2)).enumerate() {
            let own = &text[bounds[0]..bounds[1]];
            let has_gap = index < starts.len() && (own == "\n" || own.ends_with("\n\n"));
            let own = &own[..own.len() - usize::from(has_gap)];
            if own != piece.file.text {
                io::replace(&piece.location, piece.file.form.restore(own).as_bytes())?;
            }
            linked.push(LinkedFile { path: piece.linked.path.clone(), has_gap });
        }
        Ok(linked)
    }

    /// Returns when each file was created, if the file system tells. Windows gives a replaced file the time of its predecessor.
    pub fn creation_times(&self) -> Option<Vec<Duration>> {
        let created = |piece: &Piece| piece.location.metadata().ok()?.created().ok()?.duration_since(UNIX_EPOCH).ok();
        self.pieces.iter().map(|piece| created(piece).filter(|time| cfg!(unix) && !time.is_zero())).collect()
    }

    /// Returns the path that stands for all of them.
    pub fn first(&self) -> &Path {
        &self.pieces[0].linked.path
    }

    /// Returns such as `docs/ledger.md:14` for each of these bytes of `other`, a text that may differ from the files'.
    pub fn locate(&self, other: &str, bytes: &[usize]) -> Vec<String> {
        let describe = |byte: usize| {
            let piece = self.pieces.iter().rfind(|piece| piece.start <= byte).unwrap_or(&self.pieces[0]);
            format!("{}:{}", piece.linked.path.display(), line_at(&self.text[piece.start..], byte - piece.start))
        };
        carry(other, &self.text, bytes).into_iter().map(describe).collect()
    }
}

/// Returns where the lines that have these bytes of `from` start in `to`. A changed line keeps its position among the changed ones.
fn carry(from: &str, to: &str, bytes: &[usize]) -> Vec<usize> {
    let hunks = render::changed_lines(from, to);
    let carry_one = |byte: &usize| {
        let start = from.as_bytes()[..from.len().min(*byte)].iter().rposition(|byte| *byte == b'\n').map_or(0, |end| end + 1);
        match hunks.iter().rfind(|hunk| hunk.old.start <= start) {
            Some(hunk) if start < hunk.old.end => {
                let lines = from[hunk.old.start..start].matches('\n').count();
                hunk.new.start + to[hunk.new.clone()].split_inclusive('\n').take(lines).map(str::len).sum::<usize>()
            }
            Some(hunk) => hunk.new.end + start - hunk.old.end,
            None => start,
        }
    };
    bytes.iter().map(carry_one).collect()
}

/// Returns where a linked file is. A checkout can come from anybody, so the path may lead neither out of it nor into `.git`.
pub fn locate(root: &Path, path: &Path) -> Result<PathBuf> {
    let location = resolve(&root.join(path))?;
    // The file systems of macOS and Windows ignore case.
    let is_ours = |path: &Path| path.iter().all(|part| !part.eq_ignore_ascii_case(".git"));
    if !location.strip_prefix(root).is_ok_and(is_ours) {
        return Err(Error::usage(format!("{} is outside the checkout at {}.", path.display(), root.display())));
    }
    Ok(location)
}

/// Returns an absolute path without links. Its end need not exist yet.
pub fn resolve(path: &Path) -> Result<PathBuf> {
    let absolute = std::path::absolute(path).map_err(|error| Error::reading(path, error))?;
    match (absolute.canonicalize(), absolute.parent().zip(absolute.file_name())) {
        (Ok(real), _) => Ok(real),
        (Err(_), Some((folder, name))) => Ok(resolve(folder)?.join(name)),
        (Err(error), None) => Err(Error::reading(path, error)),
    }
}

#[cfg(test)]
mod tests {
    use std::fs;

    use proptest::prelude::*;
    use tempfile::TempDir;

    use super::*;

    fn folder(texts: &[&str]) -> (TempDir, PathBuf, Vec<LinkedFile>) {
        let folder = TempDir::new().unwrap();
        let root = folder.path().canonicalize().unwrap();
        let linked: Vec<_> = (0..texts.len()).map(|index| LinkedFile::new(format!("{index}.md").into())).collect();
        for (file, text) in linked.iter().zip(texts) {
            fs::write(root.join(&file.path), text).unwrap();
        }
        (folder, root, linked)
    }

    #[test]
    fn each_change_goes_to_its_own_file_in_that_files_format() {
        let (_folder, root, linked) = folder(&["\u{feff}# Spec\r\n\r\nOne.", "# Plan\n\nTwo.\n"]);
        let files = Files::read(&root, &linked, "").unwrap();
        assert_eq!(files.text, "# Spec\n\nOne.\n\n# Plan\n\nTwo.\n");
        assert_eq!(files.locate("Above.\n# Spec\n\nOne.\n\n# Plan\n\nTwo!\n", &[16, 30]), ["0.md:3", "1.md:3"]);
        files.write("# Spec\n\nOne.\n\nMore.\n\n# Plan\n\nThree.\n").unwrap();
        assert_eq!(fs::read_to_string(root.join("0.md")).unwrap(), "\u{feff}# Spec\r\n\r\nOne.\r\n\r\nMore.\r\n");
        assert_eq!(fs::read_to_string(root.join("1.md")).unwrap(), "# Plan\n\nThree.\n");
    }

    #[test]
    fn a_file_that_was_saved_meanwhile_is_not_overwritten() {
        let (_folder, root, linked) = folder(&["One.\n"]);
        let files = Files::read(&root, &linked, "").unwrap();
        fs::write(root.join("0.md"), "Newer.\n").unwrap();
        assert!(files.write("Two.\n").is_err());
        assert_eq!(fs::read_to_string(root.join("0.md")).unwrap(), "Newer.\n");
    }

    #[test]
    fn a_link_cannot_lead_out_of_the_checkout() {
        let (_folder, root, _) = folder(&["secret"]);
        let inner = root.join("inner");
        fs::create_dir_all(inner.join(".git")).unwrap();
        fs::write(inner.join(".git/config"), "secret").unwrap();
        for path in ["../0.md".into(), root.join("0.md"), ".git/config".into()] {
            assert!(Files::read(&inner, &[LinkedFile::new(path)], "").is_err_and(|error| error.detail.contains("outside")));
        }
    }

    proptest! {
        #[test]
        fn whatever_is_written_is_read_back(texts in prop::collection::vec("[aé\n]{0,8}", 1..4), new in "[aé\n]{0,20}") {
            let (_folder, root, linked) = folder(&texts.iter().map(String::as_str).collect::<Vec<_>>());
            let linked = Files::read(&root, &linked, "").unwrap().write(&new).unwrap();
            prop_assert_eq!(Files::read(&root, &linked, &new).unwrap().text, new);
        }
    }
}
