//! Links the uses of glossary terms to their definitions, which the page shows next to the word.
//!
//! A glossary is recognised by its heading. In it, a list item of the form "term: meaning" or a table row defines the term it starts with,
//! and "Service level objective (SLO)" defines both forms. Each section links a term once.

use std::collections::HashSet;

use regex::Regex;

use crate::links::autolink;
use crate::tree::{Block, BlockAnchor, BlockKind, Inline, Run, TableRole};

/// The headings that mark a glossary, in lower case.
const GLOSSARY_HEADINGS: [&str; 8] =
    ["glossary", "terms", "terminology", "definitions", "terms and definitions", "vocabulary", "abbreviations", "acronyms"];

/// The separators between a term and its meaning.
const SEPARATORS: [&str; 4] = [": ", " – ", " — ", " - "];

/// Anything longer is a sentence, not a term.
const MAX_TERM_BYTES: usize = 60;

/// A longer list is a dictionary; the terms past this limit are ignored.
const MAX_TERMS: usize = 500;

/// Precedes a definition's number in its URL.
const ADDRESS: &str = "#t-";

/// Returns whether a URL points to a term's definition.
pub fn is_definition(address: &str) -> bool {
    address.starts_with(ADDRESS)
}

/// Links the uses of terms to their definitions.
pub fn link<'a>(source: &'a str, blocks: &mut [Block<'a>]) {
    let mut terms = Terms::default();
    let glossary = glossary(blocks);
    for (block, defines) in blocks.iter_mut().zip(&glossary) {
        if *defines {
            terms.define(block);
        }
    }
    let Some(pattern) = terms.pattern() else { return };
    let mut linked = HashSet::new();
    for (block, _) in blocks.iter_mut().zip(&glossary).filter(|(_, defines)| !**defines) {
        match block.kind {
            BlockKind::Heading(_) => linked.clear(),
            _ => terms.link(source, &pattern, &mut linked, block),
        }
    }
}

/// Returns for each block whether it is in a glossary, which runs from its heading to the next heading that is not deeper.
fn glossary(blocks: &[Block<'_>]) -> Vec<bool> {
    let mut under = None;
    let in_glossary = |block: &Block<'_>| {
        if let BlockKind::Heading(level) = block.kind
            && under.is_none_or(|above| level <= above)
        {
            let words = plain_text(&block.runs).to_lowercase();
            // Ignore a section number.
            let words = words.trim_start_matches(|c: char| !c.is_alphabetic()).trim();
            under = GLOSSARY_HEADINGS.contains(&words).then_some(level);
        }
        under.is_some()
    };
    blocks.iter().map(in_glossary).collect()
}

/// The terms and the numbers of their definitions, sorted longest first once all are known.
#[derive(Default)]
struct Terms {
    spellings: Vec<(String, usize)>,
    definitions: usize,
}

impl Terms {
    /// Collects the terms that a block defines and gives each definition an anchor.
    fn define(&mut self, block: &mut Block<'_>) {
        for entry in &mut block.blocks {
            let defined = match entry.kind {
                BlockKind::Item => entry.blocks.first().and_then(|first| term_of(&plain_text(&first.runs)).map(str::to_owned)),
                BlockKind::Row(TableRole::Data) if entry.blocks.len() > 1 => Some(plain_text(&entry.blocks[0].runs)),
                _ => None,
            };
            let forms = forms(defined.as_deref().unwrap_or_default());
            if forms.is_empty() || self.definitions == MAX_TERMS {
                continue;
            }
            self.definitions += 1;
            entry.anchor = BlockAnchor::Term(self.definitions);
            self.spellings.extend(forms.into_iter().map(|form| (form, self.definitions)));
        }
    }

    /// Builds a regex that matches any term, or `None` if there are no terms.
    fn pattern(&mut self) -> Option<Regex> {
        // When two terms share a prefix, the longer wins.
        self.spellings.sort_by_key(|(term, _)| std::cmp::Reverse(term.len()));
        let one = |(term, _): &(String, usize)| {
            let escaped = regex::escape(term);
            // "IT" must not match "it", but "ledger" may start a sentence.
            if is_abbreviation(term) { escaped } else { format!("(?i:{escaped})") }
        };
        let any: Vec<String> = self.spellings.iter().map(one).collect();
        // A glossary whose regex is too large to compile is ignored.
        (!any.is_empty()).then(|| Regex::new(&format!(r"\b(?:{})(?:e?s)?\b", any.join("|"))).ok()).flatten()
    }

    /// Returns the definition number for a match of the regex.
    fn definition(&self, found: &str) -> Option<usize> {
        let found = found.to_lowercase();
        let is = |term: &str| found.strip_prefix(&term.to_lowercase()).is_some_and(|ending| ["", "s", "es"].contains(&ending));
        self.spellings.iter().find(|(term, _)| is(term)).map(|&(_, definition)| definition)
    }

    /// Links the first use of each term that is not linked yet.
    fn link<'a>(&self, source: &'a str, pattern: &Regex, linked: &mut HashSet<usize>, block: &mut Block<'a>) {
        for block in &mut block.blocks {
            self.link(source, pattern, linked, block);
        }
        autolink::link_with(source, block, "", |text| {
            pattern.find_iter(text).find_map(|found| {
                let definition = self.definition(found.as_str()).filter(|&definition| linked.insert(definition))?;
                Some((found.range(), format!("{ADDRESS}{definition}")))
            })
        });
    }
}

/// Returns the text of runs without formatting.
fn plain_text(runs: &[Run<'_>]) -> String {
    let words = |run: &Run<'_>| match &run.content {
        Inline::Text(text) => text.displayed.clone().into_owned(),
        _ => " ".into(),
    };
    runs.iter().map(words).collect()
}

/// Returns the term of an entry: the text before the first separator.
fn term_of(entry: &str) -> Option<&str> {
    let at = SEPARATORS.iter().filter_map(|between| entry.find(between)).min()?;
    Some(&entry[..at])
}

/// Returns the spellings of a term; "Service level objective (SLO)" has two.
fn forms(defined: &str) -> Vec<String> {
    let (long, short) = defined.trim().strip_suffix(')').and_then(|both| both.rsplit_once(" (")).unwrap_or((defined, ""));
    let stands_alone = |form: &&str| {
        form.len() <= MAX_TERM_BYTES && form.starts_with(char::is_alphanumeric) && form.ends_with(char::is_alphanumeric) && form.len() > 1
    };
    [long.trim(), short.trim()].into_iter().filter(stands_alone).map(str::to_owned).collect()
}

/// Returns whether a term has a capital after the first letter of a word.
fn is_abbreviation(term: &str) -> bool {
    term.split_whitespace().any(|word| word.chars().skip(1).any(char::is_uppercase))
}
