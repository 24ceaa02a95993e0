//! A text as its phrases of three words. Formatters, line ends and moved paragraphs leave nearly all of them as they are.

use std::collections::HashSet;
use std::hash::{BuildHasher, BuildHasherDefault, DefaultHasher};

use crate::cli::files::JoinedText;

/// The hash of three words in a row.
pub type Phrase = u64;

/// So many phrases of a passage are no coincidence, however long the passage is.
const CERTAIN: usize = 8;

/// From here on come the scripts of East Asia, which put no spaces between words.
const FIRST_IDEOGRAPH: char = '\u{2e80}';

pub struct Wording {
    /// Each file's phrases in order.
    pub parts: Vec<Vec<Phrase>>,
    all: HashSet<Phrase>,
}

impl Wording {
    pub fn of(files: &JoinedText) -> Self {
        let parts: Vec<Vec<Phrase>> = files.parts().map(|(_, text)| phrases(text)).collect();
        Self { all: parts.iter().flatten().copied().collect(), parts }
    }

    pub fn has(&self, phrase: Phrase) -> bool {
        self.all.contains(&phrase)
    }

    pub fn count(&self, phrases: &[Phrase]) -> usize {
        phrases.iter().filter(|phrase| self.has(**phrase)).count()
    }

    /// Returns whether this text has a passage, even an edited one.
    pub fn shows(&self, passage: &[Phrase]) -> bool {
        self.count(passage) >= passage.len().div_ceil(4).min(CERTAIN)
    }

    /// Returns whether more than scraps of another text are in this one.
    pub fn keeps(&self, other: &[Phrase]) -> bool {
        self.count(other) * 5 >= other.len()
    }
}

/// Returns the runs of phrases that are not known.
pub fn passages(parts: &[Vec<Phrase>], is_known: impl Fn(Phrase) -> bool) -> Vec<&[Phrase]> {
    parts.iter().flat_map(|part| part.split(|phrase| is_known(*phrase))).filter(|run| !run.is_empty()).collect()
}

/// Returns whether `new` keeps more than scraps of `old`.
pub fn is_related(old: &str, new: &str) -> bool {
    Wording::of(&JoinedText::whole(new)).keeps(&phrases(old))
}

fn phrases(text: &str) -> Vec<Phrase> {
    let runs = text.split(|character: char| !character.is_alphanumeric());
    let words = runs.flat_map(|run| run.split_inclusive(|character: char| character >= FIRST_IDEOGRAPH));
    // The padding puts the first and the last word into three phrases, like every other.
    let padded: Vec<&str> = ["", ""].into_iter().chain(words).chain(["", ""]).collect();
    padded.windows(3).map(|phrase| BuildHasherDefault::<DefaultHasher>::default().hash_one(phrase)).collect()
}
