//! The answers that stay drafts when a token sends or merges a proposal, because a token publishes no drafts.

use crate::account::Person;
use crate::sentence::list_names;

/// What the token did.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Occasion {
    Send,
    Merge,
}

/// Tells a token that answers are waiting, without quoting them, because drafts are private.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UnsentAnswers {
    pub count: usize,
    /// The proposal's page.
    pub url: String,
    /// Says how many there are, who can send them, and where.
    pub message: String,
}

impl UnsentAnswers {
    /// Takes the writer of each answer.
    pub fn new(writers: &[Person], occasion: Occasion, url: String) -> Self {
        let count = writers.len();
        let (answers, them) = if count == 1 { ("1 answer is".to_owned(), "it") } else { (format!("{count} answers are"), "them") };
        let (consequence, verb) = match occasion {
            Occasion::Send => (format!("Reviewers cannot see {them} yet."), "send"),
            Occasion::Merge => (format!("The decision was recorded without {them}."), "still post"),
        };
        let who = list_names(writers);
        let message = format!(
            "{answers} waiting to be sent, because a token publishes no drafts. {consequence} {who} can {verb} {them} in the browser: {url}"
        );
        Self { count, url, message }
    }
}
