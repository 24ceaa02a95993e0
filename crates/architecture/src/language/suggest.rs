//! "Did you mean" suggestions for unknown words.

/// Longer words are not typed by hand, so they get no suggestion.
const MAX_WORD_CHARS: usize = 40;

/// Returns the closest known word, if at most a third of the letters differ, or only their case.
pub fn did_you_mean<'a>(word: &str, candidates: impl IntoIterator<Item = &'a str>) -> Option<&'a str> {
    closest(word, &mut candidates.into_iter())
}

/// Returns whether a name is so close to one of the others that it is probably a slip.
pub fn is_slip<'a>(name: &str, others: impl IntoIterator<Item = &'a str>) -> bool {
    did_you_mean(name, others).is_some()
}

/// Takes a `dyn` iterator so that it is compiled only once.
fn closest<'a>(word: &str, candidates: &mut dyn Iterator<Item = &'a str>) -> Option<&'a str> {
    let (typed, word): (&str, Vec<char>) = (word, word.chars().take(MAX_WORD_CHARS + 1).collect());
    if word.len() > MAX_WORD_CHARS {
        return None;
    }
    let allowed_distance = 1..=word.len() / 3;
    // The difference in length is a lower bound on the edit distance.
    let near = candidates.filter(|other| other.chars().count().abs_diff(word.len()) <= *allowed_distance.end());
    near.map(|other| (distance(&word, other), other))
        .filter(|(distance, other)| allowed_distance.contains(distance) || *distance > 0 && other.eq_ignore_ascii_case(typed))
        .min_by_key(|(distance, _)| *distance)
        .map(|(_, other)| other)
}

/// Returns the edit distance (V. Levenshtein, 1966).
fn distance(word: &[char], other: &str) -> usize {
    let mut row: Vec<usize> = (0..=word.len()).collect();
    for (place, character) in other.chars().enumerate() {
        let mut diagonal = std::mem::replace(&mut row[0], place + 1);
        for (index, own) in word.iter().enumerate() {
            let changed = diagonal + usize::from(*own != character);
            diagonal = row[index + 1];
            row[index + 1] = changed.min(diagonal + 1).min(row[index] + 1);
        }
    }
    row[word.len()]
}
