//! Parses what somebody has typed into words and phrases. Pure.

use std::ops::Range;

use render::search::words::is_unspaced;

use super::{english, tokens};

/// Each word costs lookups, and each word or phrase is one bit of a `u32`.
const MAX_WORDS: usize = 24;

/// The rest of a longer query is ignored.
const MAX_BYTES: usize = 1_000;

const QUOTATION_MARKS: [char; 8] = ['"', '“', '”', '„', '«', '»', '「', '」'];

#[derive(Clone, Default)]
pub(super) struct Query {
    pub words: Vec<Word>,
    pub phrases: Vec<Phrase>,
    /// Whether it was too long, so that its last words are left out.
    pub is_cut: bool,
}

#[derive(Clone)]
pub(super) struct Word {
    /// Where it was typed. For a pair of letters, that is their whole run.
    pub typed: Range<usize>,
    pub folded: String,
    pub stem: String,
    pub prefix: Prefix,
    /// The stems that it also matches as a prefix, besides those that begin with it.
    pub completions: Vec<String>,
    pub is_quoted: bool,
}

/// How a word matches longer words.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Prefix {
    Never,
    /// A first letter, which nearly every text would match.
    InTitles,
    /// So short that it is more likely the start of a word than a whole one.
    Unfinished,
    /// The whole word counts for more.
    Also,
}

#[derive(Clone)]
pub(super) struct Phrase {
    /// See [`tokens::split_for_phrases`].
    pub folded: Vec<String>,
    /// The index of each of its words that is looked up, with the neighbours that its posting must have.
    pub members: Vec<(usize, i32)>,
    /// True in quotation marks. Words that only belong together, as in `RFC 2394`, rank higher where they stand together.
    pub is_required: bool,
}

struct Token {
    /// Where it was typed.
    range: Range<usize>,
    folded: String,
    stem: String,
    is_question_word: bool,
}

impl Query {
    pub fn parse(typed: &str) -> Self {
        let mut query = Self { is_cut: typed.len() > MAX_BYTES, ..Self::default() };
        let typed = &typed[..typed.floor_char_boundary(MAX_BYTES)];
        let groups = group(typed);
        let has_subject = groups.iter().any(|(tokens, is_quoted)| *is_quoted || tokens.iter().any(|token| !token.is_question_word));
        // Phrases first, so that a long query cannot crowd them out.
        for (tokens, _) in groups.iter().filter(|(_, is_quoted)| *is_quoted) {
            query.add(typed, tokens, true, tokens.iter().any(|token| !token.is_question_word));
        }
        for (tokens, _) in groups.iter().filter(|(_, is_quoted)| !is_quoted) {
            query.add(typed, tokens, false, has_subject);
        }
        query
    }

    fn add(&mut self, typed: &str, group: &[Token], is_quoted: bool, skips_question_words: bool) {
        let (Some(first), Some(last)) = (group.first(), group.last()) else { return };
        let (whole, mut members) = (first.range.start..last.range.end, Vec::new());
        for (place, token) in group.iter().enumerate().filter(|(_, token)| !(skips_question_words && token.is_question_word)) {
            let known = self.words.iter().position(|word| word.stem == token.stem);
            if known.is_none() && self.words.len() < MAX_WORDS {
                self.words.push(Word::new(typed, token, &whole, is_quoted));
            } else if known.is_none() {
                self.is_cut = true;
            }
            // A lone letter without spaces is indexed as the start of a pair, so no posting is its own.
            if !is_lone_letter(&token.folded) {
                members.extend(self.words.iter().position(|word| word.stem == token.stem).map(|word| (word, neighbours(group, place))));
            }
        }
        if (is_quoted || (group.len() > 1 && !members.is_empty())) && self.phrases.len() < MAX_WORDS {
            let phrase = &typed[whole];
            let folded: Vec<String> = tokens::split_for_phrases(phrase).map(|part| tokens::normalise(&phrase[part])).collect();
            // `D-7` alone asks for that design and those that cite it, not for every 7.
            let is_reference = phrase == typed.trim() && matches!(&folded[..], [letter, number] if letter == "d" && is_number(number));
            self.phrases.push(Phrase { folded, members, is_required: is_quoted || is_reference });
        }
    }
}

impl Word {
    fn new(typed: &str, token: &Token, group: &Range<usize>, is_quoted: bool) -> Self {
        let (folded, is_last) = (token.folded.clone(), token.range.end == typed.len());
        let is_pair = folded.starts_with(is_unspaced);
        let prefix = match folded.chars().count() {
            _ if is_lone_letter(&folded) => Prefix::Unfinished,
            _ if is_quoted || is_pair => Prefix::Never,
            _ if is_number(&folded) && !is_last => Prefix::Never,
            1 if is_last => Prefix::InTitles,
            2 | 3 if is_last && !is_number(&folded) => Prefix::Unfinished,
            1 | 2 if !is_last => Prefix::Never,
            _ => Prefix::Also,
        };
        let completions = if prefix == Prefix::Also { english::stems_of_completions(&folded) } else { Vec::new() };
        let typed = if is_pair { group.clone() } else { token.range.clone() };
        Self { typed, folded, stem: token.stem.clone(), prefix, completions, is_quoted }
    }
}

pub(super) fn is_number(word: &str) -> bool {
    word.starts_with(|digit: char| digit.is_ascii_digit())
}

fn is_lone_letter(word: &str) -> bool {
    word.starts_with(is_unspaced) && word.chars().nth(1).is_none()
}

/// Returns the bits for the tokens on either side of one. Where a run without spaces ends, a text's run may go on.
fn neighbours(group: &[Token], place: usize) -> i32 {
    let follows = |one: &Token, next: &Token| {
        next.range.start < one.range.end || !(one.folded.starts_with(is_unspaced) || next.folded.starts_with(is_unspaced))
    };
    let before = place.checked_sub(1).map(|before| &group[before]).filter(|before| follows(before, &group[place]));
    let after = group.get(place + 1).filter(|after| follows(&group[place], after));
    before.map_or(0, |token| tokens::before(&token.stem)) | after.map_or(0, |token| tokens::after(&token.stem))
}

/// Groups the tokens that belong together, each group with whether it is in quotation marks. An unclosed mark quotes nothing.
fn group(typed: &str) -> Vec<(Vec<Token>, bool)> {
    let marks: Vec<usize> = typed.match_indices(QUOTATION_MARKS).map(|(at, _)| at).collect();
    let quotation = |token: &Token| marks.as_chunks().0.iter().position(|&[open, close]| (open..close).contains(&token.range.start));
    let mut groups: Vec<(Vec<Token>, bool)> = Vec::new();
    for range in tokens::split(typed) {
        let (word, previous) = (&typed[range.clone()], groups.last().and_then(|(tokens, _)| tokens.last()));
        let folded = tokens::normalise(word);
        // The last letter of a run is in its last pair already.
        if folded.is_empty() || previous.is_some_and(|previous| previous.range.end == range.end) {
            continue;
        }
        let is_question_word = english::is_question_word(&folded) && !is_name(typed, &range);
        let token = Token { range, is_question_word, stem: english::stem(&folded), folded };
        let is_quoted = quotation(&token).is_some();
        let joins =
            previous.is_some_and(|previous| quotation(previous) == quotation(&token) && (is_quoted || is_joined(typed, previous, &token)));
        match groups.last_mut() {
            Some((tokens, _)) if joins => tokens.push(token),
            _ => groups.push((vec![token], is_quoted)),
        }
    }
    groups
}

/// “IT”, “US” and “C” are names, unless everything is in capitals. The D of “D-12” is none.
fn is_name(typed: &str, word: &Range<usize>) -> bool {
    let (word, rest) = (&typed[word.clone()], &typed[word.end..]);
    let is_short_capitals = word.len() <= 2 && word.chars().all(char::is_uppercase) && !matches!(word, "A" | "I");
    is_short_capitals && !rest.starts_with('-') && typed.contains(char::is_lowercase)
}

/// Words belong together if no space parts them, and so do a name and its number.
fn is_joined(typed: &str, one: &Token, next: &Token) -> bool {
    let gap = typed.get(one.range.end..next.range.start).unwrap_or_default();
    let is_numbered = !one.is_question_word && is_number(&next.folded) && matches!(gap, " " | " #");
    is_numbered || !gap.contains(|sign: char| sign.is_whitespace() || "'’、。，".contains(sign))
}
