//! How passages came to be.

use api::why::answers::{PassageEvent, PassageItem};
use model::sentence::truncate_quote;
use render::strip_mentions;

use super::{paragraphs, person, quote, said, speaker};

/// A long passage or comment must not crowd out the others.
const MAX_QUOTED_CHARS: usize = 600;

pub fn passages(all: &[PassageItem]) -> String {
    paragraphs(all.iter().flat_map(passage), "No amendment, discussion or other proposal is about these words.")
}

fn passage(PassageItem { line, passage: words, history }: &PassageItem) -> Vec<String> {
    let place = line.map_or_else(|| "The whole text".into(), |line| format!("Line {line} of the accepted text"));
    let words = words.as_deref().filter(|words| !words.is_empty()).map(|words| format!("\n{}", quote(&cut(words))));
    [format!("## {place}{}", words.unwrap_or_default())].into_iter().chain(history.iter().map(event)).collect()
}

fn event(PassageEvent { kind, by, at, proposal, reason, before, after, outdated, ending, comments, .. }: &PassageEvent) -> String {
    let what = match kind.as_str() {
        "amended" => "Amended by",
        "proposed" => "A change that is still open, proposed by",
        "settled" => "Settled in review, raised by",
        "left_open" => "Left open at the merge, raised by",
        "open_question" => "An unanswered question, asked by",
        _ => "Asked by",
    };
    let note = if *outdated { ", about words that have changed since" } else { "" };
    let heading = format!("{what} {} in P-{proposal} on {}{note}", person(by), at.date());
    let lead = match ending {
        Some(ending) => said(&format!("{heading}. {}", ending.label), &ending.words),
        None => said(&heading, &cut(reason.as_deref().unwrap_or_default())),
    };
    let comments = comments.iter().map(|comment| said(&speaker(comment), &cut(&strip_mentions(&comment.body))));
    let sides = [('-', before), ('+', after)].into_iter().filter_map(|(sign, text)| Some((sign, text.as_deref()?)));
    let sides: Vec<String> = sides.filter(|(_, text)| !text.is_empty()).map(|(sign, text)| format!("{sign} {}", cut(text))).collect();
    let change = (!sides.is_empty()).then(|| said("What changed", &sides.join("\n")));
    paragraphs([lead].into_iter().chain(comments).chain(change), "")
}

fn cut(text: &str) -> String {
    truncate_quote(text, MAX_QUOTED_CHARS)
}
