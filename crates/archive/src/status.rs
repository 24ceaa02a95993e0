//! The state that a status means.

use crate::ImportState::{self, Accepted, Deferred, Implemented, Proposed, Rejected, Superseded, Withdrawn};
use crate::dates;

/// For each state, the words that decide wherever they stand, and those that only do as the first word.
const WORDS: [(ImportState, &str, &str); 7] = [
    (
        Proposed,
        "draft proposed review pending provisional",
        "open new wip tbd idea discussion progress proposal prediscussion predraft ideation rfc returned",
    ),
    (Accepted, "accepted approved implementable", "active adopted agreed decided final merged published amended current living"),
    (Implemented, "implemented", "done complete completed shipped released deployed committed live"),
    (Superseded, "superseded superceded replaced deprecated obsolete", "obsoleted outdated moved renamed retired"),
    (Withdrawn, "withdrawn abandoned cancelled canceled reverted revoked", "closed dropped retracted discontinued"),
    (Rejected, "rejected declined", "refused denied"),
    (Deferred, "deferred postponed", "hold paused parked dormant stalled stagnant inactive"),
];
/// These are proposals, whatever their first word means alone.
const UNDECIDED: [&str; 7] =
    ["active review", "active discussion", "final comment", "final review", "final draft", "last call", "work in progress"];
/// Teams mean different things by these.
const VAGUE: &str = "active open progress published current committed complete completed done live closed moved renamed inactive";
/// These say what a design does to another, and are one slip from a state.
const RELATIONS: &str = "supersedes supercedes replaces obsoletes deprecates";
const CONDITIONS: &str = "if once unless until when no false but";
const NEGATIONS: &str = "not never no t be awaiting needs";
/// A state after one of these takes the place of the one before.
const TURNS: &str = "later then now since and but subsequently";
/// What names a state even outside a field: as a folder, or as a line of its own.
const LABELS: &str = "draft|proposed|provisional|pending|wip|work in progress|in progress|in review|under review|under discussion|accepted|\
                      approved|adopted|implemented|completed|done|superseded|superceded|deprecated|obsolete|retired|withdrawn|abandoned|\
                      cancelled|canceled|retracted|rejected|declined|deferred|postponed|on hold|inactive";

/// What a status says.
pub struct Reading {
    pub state: Option<ImportState>,
    /// The word that decided, or the first few of an unknown status. The same word always has the same state.
    pub word: String,
    /// Whether it leaves no doubt.
    pub is_plain: bool,
}

/// A word that names a state.
#[derive(Clone, Copy)]
struct Mention {
    index: usize,
    state: ImportState,
    known: &'static str,
}

/// Reads a status. It forgives emoji, case and a slip of the finger.
pub fn read(status: &str) -> Reading {
    let phrase = phrase(&status.replace("->", " then ").replace('→', " then "));
    if let Some(start) = UNDECIDED.into_iter().find(|start| phrase.starts_with(start)) {
        return Reading { state: Some(Proposed), word: start.into(), is_plain: phrase == start || start == "active review" };
    }
    let words: Vec<&str> = phrase.split_whitespace().filter(|word| !is_among(word, "in on under is was")).take(50).collect();
    let mut mentions: Vec<Mention> = (0..words.len()).filter_map(|index| mention(&words, index)).collect();
    let follows = |mention: &&Mention| mention.state != Proposed && words[..mention.index].last().is_some_and(|word| is_among(word, TURNS));
    // A template lists the states to choose from.
    let is_choice = mentions.len() > 2 && status.contains(['|', '/']);
    // What follows "superseded by" is another design's title.
    if let Some(last) = mentions.iter().position(|mention| mention.state == Superseded && words.get(mention.index + 1) == Some(&"by")) {
        mentions.truncate(last + 1);
    }
    let Some(&Mention { index, state, known }) = mentions.iter().rfind(follows).or(mentions.first()).filter(|_| !is_choice) else {
        let telling = phrase.find(" not ").filter(|_| phrase.starts_with("this ")).map_or(&*phrase, |at| &phrase[at..]);
        let word = if telling.is_empty() { status } else { telling }.split_whitespace().take(3).collect::<Vec<_>>().join(" ");
        return Reading { state: None, word, is_plain: false };
    };
    let is_partial = words.iter().take(index + 2).any(|word| is_among(word, "part parts partly partial partially"));
    if is_partial && (matches!(state, Superseded | Implemented) || mentions[0].state == Accepted) {
        return Reading { state: Some(Accepted), word: format!("partly {known}"), is_plain: false };
    }
    let own = if state == Superseded { index + 1 } else { words.len() };
    let is_contested = mentions.iter().any(|other| other.index < own && other.state != state && other.known != "review");
    let is_hedged = status.contains('?') || words[..own].iter().any(|word| is_among(word, CONDITIONS));
    // Who accepted it and when leaves no doubt, unlike "subject to".
    let is_detail = |next: &&str| is_among(next, "by at") || next.ends_with("day") || dates::month(next).is_some();
    let is_qualified = state == Accepted && !words.get(index + 1).is_none_or(is_detail);
    let is_plain = !is_qualified && words[0] == known && !is_among(known, VAGUE) && !is_contested && !is_hedged;
    Reading { state: Some(state), word: known.into(), is_plain }
}

fn mention(words: &[&str], index: usize) -> Option<Mention> {
    let word = Some(words[index]).filter(|word| !is_among(word, RELATIONS))?;
    let all = WORDS.iter().flat_map(|(state, anywhere, first)| {
        anywhere.split(' ').chain(first.split(' ').filter(move |_| index == 0)).map(move |known| Mention { index, state: *state, known })
    });
    // "Unapproved" is two slips from "approved", and "preview" is one from "review".
    let alike = all.filter(|mention| word.starts_with(&mention.known[..1]) && word.len().abs_diff(mention.known.len()) <= 2);
    let slips = alike.map(|mention| (strsim::osa_distance(word, mention.known), mention));
    let (_, found) = slips.filter(|(slips, mention)| *slips <= mention.known.len() / 5).min_by_key(|(slips, _)| *slips)?;
    let mut clause = words[..index].iter().rev().take_while(|word| !is_among(word, "but later then"));
    let is_taken_back = matches!(words[index + 1..], ["against" | "call" | "approval", ..] | ["not", "to", ..] | ["not", "yet"] | ["no"]);
    (found.state == Proposed || !(is_taken_back || clause.any(|word| is_among(word, NEGATIONS)))).then_some(found)
}

/// Returns whether some words name a state and nothing else, apart from signs and digits.
pub fn is_label(words: &str) -> bool {
    let phrase = phrase(words);
    LABELS.split('|').any(|label| label == phrase)
}

/// Returns whether a design in this state is neither in effect nor on its way there.
pub fn has_ended(state: ImportState) -> bool {
    matches!(state, Superseded | Withdrawn | Rejected | Deferred)
}

/// Returns the words of a text in lower case, with one space between them and no signs or digits.
pub fn phrase(text: &str) -> String {
    text.to_lowercase().split(|letter: char| !letter.is_alphabetic()).filter(|word| !word.is_empty()).collect::<Vec<_>>().join(" ")
}

/// Returns whether a list with spaces between its words has this one.
pub fn is_among(word: &str, list: &str) -> bool {
    list.split(' ').any(|own| own == word)
}
