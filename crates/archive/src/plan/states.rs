//! The state of a design, from all that its text and its place say, and whether that is a guess.

use crate::ImportState::{self, Accepted, Implemented, Proposed};
use crate::status::{self, Reading, has_ended};
use crate::{Facts, NO_STATUS, notices};

pub struct Verdict {
    pub state: ImportState,
    pub word: String,
    pub guess: Option<String>,
}

/// Something that names a state.
struct Clue {
    /// Such as `the folder “rejected”`.
    source: String,
    reading: Reading,
}

impl Clue {
    fn new(what: &str, words: &str) -> Self {
        Self { source: format!("{what} “{}”", model::sentence::truncate_quote(words, 80)), reading: status::read(words) }
    }

    fn state(&self) -> ImportState {
        self.reading.state.unwrap_or(Proposed)
    }

    fn contradicts(&self, state: ImportState) -> bool {
        // What is implemented or superseded was accepted first.
        self.state() != state && !(self.state() == Accepted && matches!(state, Implemented | ImportState::Superseded))
    }
}

pub fn decide(path: &str, stem: &str, facts: &Facts) -> Verdict {
    let guessed = |state, word: &str, why: &str| Verdict { state, word: word.into(), guess: Some(why.into()) };
    if facts.is_empty {
        return guessed(Proposed, "empty", "Guessed: the file is empty.");
    }
    let folder = notices::in_path(path, stem).map(|(name, words)| Clue { reading: status::read(&words), ..Clue::new("the folder", name) });
    let field = facts.status.iter().map(|status| Clue::new("the status", status));
    let mut clues: Vec<Clue> = field.chain(facts.notices.iter().map(|words| Clue::new("the words", words))).chain(folder).collect();
    // People mark the end of a design with a notice or a move, and leave its old status in place.
    let index = clues.iter().position(|clue| has_ended(clue.state())).unwrap_or(0);
    clues.extend(facts.other_statuses.iter().map(|words| Clue::new("the later words", words)));
    clues.extend(notices::in_name(stem).map(|word| Clue::new("its name's", word)));
    let Some(chosen @ Clue { source, reading }) = clues.get(index) else {
        return guessed(Proposed, NO_STATUS, "Guessed: it names no status.");
    };
    let is_field = index == 0 && facts.status.is_some();
    // It gets a word of its own, so that an answer for the unknown word does not accept a draft.
    let objection = clues.iter().find(|other| other.reading.state.is_some_and(|state| !matches!(state, Accepted | Implemented)));
    if let Some(other) = objection.filter(|_| reading.state.is_none()) {
        let word = format!("{} {}", reading.word, other.reading.word);
        return guessed(Proposed, &word, &format!("Guessed from {source} and {}.", other.source));
    }
    let guess = match clues.iter().find(|other| other.contradicts(chosen.state())) {
        _ if is_field && reading.state.is_none() => Some(format!("Guessed: {source} is not one that Quorum knows.")),
        Some(other) => Some(format!("Guessed from {source}, despite {}.", other.source)),
        None => (!is_field || !reading.is_plain).then(|| format!("Guessed from {source}.")),
    };
    Verdict { state: chosen.state(), word: reading.word.clone(), guess }
}
