//! The word-level diff: which tokens were deleted, inserted or formatted differently.

use std::ops::Range;

use super::addresses;
use super::addresses::AddressChange;
use super::tokens::{Key, Token};
use crate::changes::diff;
use crate::changes::diff::Hunk;
use crate::tree::InlineMark;

/// Blocks with more changes than this are unreadable word by word, so their old and new text are shown whole.
const MAX_CHANGES: usize = 2_000;

/// What happened to a token of the new text.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Fate {
    Kept,
    Inserted,
    /// The same word with other formatting or another address.
    Restyled,
}

/// What is written between two tokens of the new text.
pub enum Aside {
    /// How the formatting of the tokens before it changed: "now bold".
    Style(String),
    Addresses(AddressChange),
    /// The start of a change, with the old tokens that it deletes, if any.
    Change(Range<usize>),
}

pub struct WordDiff {
    /// One for each new token.
    pub fates: Vec<Fate>,
    /// Each with the index of the new token that follows it, in order.
    pub asides: Vec<(usize, Aside)>,
}

/// Whether the line ends of two texts are compared.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum LineEnds {
    /// As in one block, or in code, where they have a meaning.
    Compared,
    /// The blocks begin and end at other places than before.
    Reflowed,
}

impl LineEnds {
    fn ignore(self, token: &Token<'_>) -> bool {
        token.run.is_none() || (self == Self::Reflowed && matches!(token.key, Key::Text("\n") | Key::Break))
    }

    fn keys<'t>(self, tokens: &[Token<'t>]) -> Vec<Key<'t>> {
        let gap = Key::Text(if self == Self::Reflowed { " " } else { "\n" });
        tokens.iter().map(|token| if self.ignore(token) { gap } else { token.key }).collect()
    }
}

impl WordDiff {
    /// Returns `None` if there are too many changes.
    pub fn new(old: &[Token<'_>], new: &[Token<'_>], line_ends: LineEnds) -> Option<Self> {
        let hunks = coalesce(diff::lists(&line_ends.keys(old), &line_ends.keys(new)), new);
        let mut diff = Self { fates: vec![Fate::Kept; new.len()], asides: Vec::new() };
        let mut addresses = addresses::Finder::new(new);
        let mut at = (0, 0);
        for hunk in hunks.into_iter().chain([Hunk { old: old.len()..old.len(), new: new.len()..new.len() }]) {
            diff.compare_formatting(&old[at.0..hunk.old.start], &new[at.1..hunk.new.start], at.1, &mut addresses);
            at = (hunk.old.end, hunk.new.end);
            let (deleted, inserted) = (&old[hunk.old.clone()], &new[hunk.new.clone()]);
            if deleted.iter().chain(inserted).all(|token| line_ends.ignore(token)) {
                continue;
            }
            addresses.compare_replaced(deleted, hunk.new.clone());
            diff.fates[hunk.new.clone()].fill(Fate::Inserted);
            diff.asides.push((hunk.new.start, Aside::Change(hunk.old)));
        }
        diff.asides.extend(addresses.changes.into_iter().map(|(at, change)| (at, Aside::Addresses(change))));
        diff.asides.sort_by_key(|(at, aside)| (*at, matches!(aside, Aside::Change(_))));
        (diff.asides.iter().filter(|(_, aside)| matches!(aside, Aside::Change(_))).count() <= MAX_CHANGES).then_some(diff)
    }

    /// Returns the diff that deletes all old tokens and inserts all new ones.
    pub fn replacing(old: &[Token<'_>], new: &[Token<'_>]) -> Self {
        Self { fates: vec![Fate::Inserted; new.len()], asides: vec![(0, Aside::Change(0..old.len()))] }
    }

    /// Compares the formatting and the addresses of equal tokens, of which the first has the index `at` in the new text.
    fn compare_formatting<'t>(&mut self, old: &[Token<'t>], new: &[Token<'t>], mut at: usize, addresses: &mut addresses::Finder<'_, 't>) {
        let mut rest = (old, new);
        while let ([before, ..], [after, ..]) = rest {
            let length = rest.0.iter().zip(rest.1).take_while(|(old, new)| old.is_in_run_of(before) && new.is_in_run_of(after)).count();
            let range = at..at + length;
            let may_differ = before.marks() != after.marks() || matches!(after.key, Key::Picture(_));
            if may_differ && !rest.1[..length].iter().all(Token::is_blank) {
                let (readdressed, style) = (addresses.compare_kept(before, range.clone()), describe_style(before.marks(), after.marks()));
                if readdressed || !style.is_empty() {
                    self.restyle(range, style);
                }
            }
            (rest, at) = ((&rest.0[length..], &rest.1[length..]), at + length);
        }
    }

    fn restyle(&mut self, range: Range<usize>, style: String) {
        self.fates[range.clone()].fill(Fate::Restyled);
        // A phrase that is restyled as a whole is described once, although a line break or a changed word interrupts it.
        let earlier = self.asides.iter().rev().take(2).position(|(at, aside)| {
            matches!(aside, Aside::Style(same) if *same == style)
                && self.fates[*at..range.start].iter().filter(|&&fate| fate == Fate::Kept).nth(1).is_none()
        });
        match earlier {
            Some(back) => drop(self.asides.remove(self.asides.len() - 1 - back)),
            None => self.asides.push((range.start, Aside::Change(0..0))),
        }
        self.asides.push((range.end, Aside::Style(style)));
    }
}

/// Joins changes separated only by white space, so that a replaced phrase reads as one change.
fn coalesce(hunks: Vec<Hunk>, new: &[Token<'_>]) -> Vec<Hunk> {
    let mut joined: Vec<Hunk> = Vec::with_capacity(hunks.len());
    for hunk in hunks {
        match joined.last_mut() {
            Some(last) if new[last.new.end..hunk.new.start].iter().all(|token| token.is_blank() && token.run.is_some()) => {
                last.old.end = hunk.old.end;
                last.new.end = hunk.new.end;
            }
            _ => joined.push(hunk),
        }
    }
    joined
}

/// Returns "now bold, no longer italic"; empty if at most addresses differ.
fn describe_style(old: &[InlineMark], new: &[InlineMark]) -> String {
    let only = |these: &[InlineMark], others: &[InlineMark], prefix: &str| -> Vec<String> {
        these.iter().filter_map(|mark| style_name(mark).filter(|_| !others.contains(mark))).map(|name| format!("{prefix} {name}")).collect()
    };
    let changes = [only(new, old, "now"), only(old, new, "no longer")].concat();
    // An exponent of an exponent has the same marks as an exponent.
    let is_script = |mark: &&InlineMark| matches!(mark, InlineMark::Tag("sub" | "sup" | "small"));
    let is_renested = changes.is_empty() && !old.iter().filter(is_script).eq(new.iter().filter(is_script));
    if is_renested { "nested differently".into() } else { changes.join(", ") }
}

fn style_name(mark: &InlineMark) -> Option<&'static str> {
    Some(match mark {
        InlineMark::Emphasis => "italic",
        InlineMark::Strong => "bold",
        InlineMark::Strike => "struck out",
        InlineMark::Code => "code",
        InlineMark::Raw => "HTML",
        InlineMark::Comment => "an HTML comment",
        InlineMark::Tag("sub") => "subscript",
        InlineMark::Tag("sup") => "superscript",
        InlineMark::Tag("small") => "small",
        InlineMark::Tag("u") => "underlined",
        InlineMark::Tag(_) => "a key",
        InlineMark::Anchor(_) => "an anchor",
        InlineMark::Maths { .. } | InlineMark::Link { .. } | InlineMark::Image(_) => return None,
    })
}
