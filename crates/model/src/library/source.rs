//! Importing and exporting text files. Texts are stored with LF; export restores the file's line endings and byte order mark.

use std::borrow::Cow;

use serde::{Deserialize, Serialize};
use thiserror::Error;

pub mod note;

/// The maximum size of an imported file: ten times the longest design document that we know of.
pub const MAX_BYTES: usize = 5 * 1024 * 1024;

/// An imported file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ImportedFile {
    /// The text with LF line endings, and without a byte order mark or an export's [`note`].
    pub text: String,
    pub form: FileFormat,
}

/// A file's byte order mark and line endings, stored with the design and restored on export.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct FileFormat {
    /// Whether it started with a byte order mark.
    pub bom: bool,
    pub endings: LineEndings,
}

/// The line endings of a file, run-length encoded.
///
/// Serialised as `12l3c1r`: twelve LF, three CRLF, one CR. Even if the ending changes on every line, this is no larger than the file.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(into = "String", try_from = "String")]
pub struct LineEndings(Vec<(u32, LineEnding)>);

/// A line ending.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LineEnding {
    /// U+000A, which Quorum uses internally.
    Lf,
    /// U+000D U+000A.
    CrLf,
    /// A lone U+000D.
    Cr,
}

/// Why a file cannot be imported. Safe to show to the user.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum ImportError {
    /// Over [`MAX_BYTES`].
    #[error("The file is {} MB; the limit is {} MB. Split it into several designs.", megabytes(*.0), megabytes(MAX_BYTES))]
    TooLarge(usize),
    /// Starts with a UTF-16 byte order mark, or has UTF-16's pattern of zero bytes.
    #[error("The file is written in UTF-16. Save it as UTF-8 and import it again.")]
    Utf16,
    /// Invalid UTF-8 at this byte offset.
    #[error("The file is not UTF-8 text: byte {0} is not valid. It may be in Windows-1252. Save it as UTF-8 and import it again.")]
    NotUtf8(usize),
    /// Contains U+0000.
    #[error("Line {line}, column {column} contains the character U+0000, which is not allowed. Remove it and import the file again.")]
    Nul {
        /// Starts at 1.
        line: usize,
        /// In characters, starting at 1.
        column: usize,
    },
}

/// Formats a size with one decimal, rounded up so that a file just over the limit does not appear to equal it.
fn megabytes(bytes: usize) -> String {
    let tenths = (bytes * 10).div_ceil(1024 * 1024);
    if tenths.is_multiple_of(10) { format!("{}", tenths / 10) } else { format!("{}.{}", tenths / 10, tenths % 10) }
}

/// Validates a file and normalises it for storage.
pub fn parse(bytes: &[u8]) -> Result<ImportedFile, ImportError> {
    parse_with(bytes, note::remove)
}

/// Does the same for a part of a text, such as a quote. A [`note`] in it stays, because somebody may have pasted one into the text.
pub fn parse_passage(words: &str) -> Result<String, ImportError> {
    parse_with(words.as_bytes(), |words| Cow::Borrowed(words)).map(|file| file.text)
}

fn parse_with(bytes: &[u8], choose_text: fn(&str) -> Cow<'_, str>) -> Result<ImportedFile, ImportError> {
    if bytes.len() > MAX_BYTES {
        return Err(ImportError::TooLarge(bytes.len()));
    }
    let all = decode_utf8(bytes)?;
    let body = all.strip_prefix('\u{feff}').unwrap_or(all);
    let (text, endings) = to_lf(&choose_text(body));
    if let Some(offset) = text.find('\0') {
        return Err(nul_at(&text[..offset]));
    }
    Ok(ImportedFile { text, form: FileFormat { bom: body.len() < all.len(), endings } })
}

/// Decodes the bytes as UTF-8, or says what they seem to be instead.
pub fn decode_utf8(bytes: &[u8]) -> Result<&str, ImportError> {
    // A tool that misread the file as UTF-8 turns the byte order mark into two replacement characters.
    let marks: [&[u8]; 2] = [b"\xff\xfe", b"\xfe\xff"];
    let start = bytes.strip_prefix("\u{fffd}\u{fffd}".as_bytes()).unwrap_or(bytes);
    if marks.iter().any(|mark| bytes.starts_with(mark)) || matches!(start, [1..=255, 0, 1..=255, 0, ..] | [0, 1..=255, 0, 1..=255, ..]) {
        return Err(ImportError::Utf16);
    }
    std::str::from_utf8(bytes).map_err(|error| ImportError::NotUtf8(error.valid_up_to()))
}

/// Returns a warning if the text contains replacement characters, which another program left where it could not decode it.
pub fn encoding_warning(text: &str) -> Option<String> {
    let line = text[..text.find('\u{fffd}')?].matches('\n').count() + 1;
    Some(format!(
        "The text has damaged letters (\u{fffd}), the first in line {line}. A program may have read a file in Windows-1252 as UTF-8. \
         Save the original as UTF-8 and import that."
    ))
}

/// Returns the error for a U+0000 that follows `before`.
fn nul_at(before: &str) -> ImportError {
    let line_start = before.rfind('\n').map_or(0, |newline| newline + 1);
    ImportError::Nul { line: before.matches('\n').count() + 1, column: before[line_start..].chars().count() + 1 }
}

/// Converts all line endings to LF and returns the original endings too.
fn to_lf(body: &str) -> (String, LineEndings) {
    let mut text = String::with_capacity(body.len());
    let mut endings = LineEndings::default();
    let mut rest = body;
    while let Some(end) = rest.find(['\r', '\n']) {
        let (line, tail) = rest.split_at(end);
        text.push_str(line);
        text.push('\n');
        let (ending, length) = match tail.as_bytes() {
            [b'\n', ..] => (LineEnding::Lf, 1),
            [b'\r', b'\n', ..] => (LineEnding::CrLf, 2),
            _ => (LineEnding::Cr, 1),
        };
        endings.push(ending);
        rest = &tail[length..];
    }
    text.push_str(rest);
    (text, endings)
}

impl FileFormat {
    /// Returns whether exporting "as imported" gives the same bytes as exporting with LF.
    pub fn is_plain(&self) -> bool {
        !self.bom && self.endings.0.iter().all(|&(_, ending)| ending == LineEnding::Lf)
    }

    /// Returns `text` in the imported file's format. An unchanged text gives the original file byte for byte.
    ///
    /// If lines were added or removed, the endings cannot be matched to lines, so every line gets the file's most frequent ending.
    pub fn restore(&self, text: &str) -> String {
        let mut out = String::with_capacity(text.len() + text.len() / 16);
        if self.bom {
            out.push('\u{feff}');
        }
        let lines = text.matches('\n').count();
        let common = self.endings.most_frequent();
        let mut exact = self.endings.iter().filter(|_| self.endings.len() == lines);
        for piece in text.split_inclusive('\n') {
            match piece.strip_suffix('\n') {
                Some(line) => {
                    out.push_str(line);
                    let ending = exact.next().unwrap_or(common);
                    // LF directly after CR would be read as one line ending instead of two.
                    let joined = line.is_empty() && ending == LineEnding::Lf && out.ends_with('\r');
                    out.push_str(if joined { LineEnding::Cr } else { ending }.as_str());
                }
                None => out.push_str(piece),
            }
        }
        out
    }
}

impl LineEndings {
    fn push(&mut self, ending: LineEnding) {
        match self.0.last_mut() {
            Some((count, last)) if *last == ending => *count += 1,
            _ => self.0.push((1, ending)),
        }
    }

    /// Returns the number of line endings.
    fn len(&self) -> usize {
        self.0.iter().map(|&(count, _)| count as usize).sum()
    }

    fn iter(&self) -> impl Iterator<Item = LineEnding> {
        self.0.iter().flat_map(|&(count, ending)| std::iter::repeat_n(ending, count as usize))
    }

    fn most_frequent(&self) -> LineEnding {
        let count = |wanted| self.0.iter().filter(|&&(_, ending)| ending == wanted).map(|&(count, _)| u64::from(count)).sum::<u64>();
        // On a tie the last entry, LF, wins.
        [LineEnding::Cr, LineEnding::CrLf, LineEnding::Lf].into_iter().max_by_key(|&ending| count(ending)).unwrap_or(LineEnding::Lf)
    }
}

impl LineEnding {
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Lf => "\n",
            Self::CrLf => "\r\n",
            Self::Cr => "\r",
        }
    }
}

impl From<LineEndings> for String {
    fn from(endings: LineEndings) -> Self {
        use std::fmt::Write as _;
        let mut word = Self::new();
        for (count, ending) in endings.0 {
            let letter = match ending {
                LineEnding::Lf => 'l',
                LineEnding::CrLf => 'c',
                LineEnding::Cr => 'r',
            };
            // Writing to a String cannot fail.
            let _ = write!(word, "{count}{letter}");
        }
        word
    }
}

impl TryFrom<String> for LineEndings {
    type Error = String;

    fn try_from(word: String) -> Result<Self, String> {
        let damaged = || format!("“{word}” is not a valid list of line endings");
        let mut runs = Vec::new();
        let mut rest = word.as_str();
        while let Some(offset) = rest.find(|c: char| !c.is_ascii_digit()) {
            let ending = match rest.as_bytes()[offset] {
                b'l' => LineEnding::Lf,
                b'c' => LineEnding::CrLf,
                b'r' => LineEnding::Cr,
                _ => return Err(damaged()),
            };
            runs.push((rest[..offset].parse().map_err(|_| damaged())?, ending));
            rest = &rest[offset + 1..];
        }
        if rest.is_empty() { Ok(Self(runs)) } else { Err(damaged()) }
    }
}

#[cfg(test)]
mod tests;
