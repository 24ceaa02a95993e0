//! A text as its phrases of three words.

use std::collections::HashSet;

use archive::descent::{Phrase, phrases};

use crate::cli::files::JoinedText;

/// So many phrases of a passage are no coincidence, however long the passage is.
const CERTAIN: usize = 8;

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

/// Returns whether most of `part` is taken from `whole`.
pub fn is_excerpt(part: &str, whole: &str) -> bool {
    let own = phrases(part);
    Wording::of(&JoinedText::whole(whole)).count(&own) * 3 > own.len() * 2
}
