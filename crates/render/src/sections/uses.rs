//! A single pass that finds a text's headings and where it uses link and footnote definitions.
//!
//! Changing a definition changes the meaning of the sections that use it, so it must make their approvals stale.

use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::ops::Range;

use pulldown_cmark::{CodeBlockKind, Event, LinkType, Tag, TagEnd};
use sha2::{Digest, Sha256};

use crate::markdown::{Events, heading_name, plain_text};

/// A SHA-256 hash.
pub type Hash = [u8; 32];

/// The result of scanning a text.
pub struct Scan {
    /// Headings, in order.
    pub headings: Vec<ScannedHeading>,
    /// The offset of each use and the hash of its definition, in order.
    uses: Vec<(usize, Hash)>,
    /// A hash of all `architecture` blocks. Any section may depend on any of them, so it is part of every section's hash.
    pub architecture: Hash,
}

pub struct ScannedHeading {
    /// 1 to 6.
    pub level: u8,
    pub text: String,
    /// The explicit anchor.
    pub id: Option<String>,
    /// The start of its line.
    pub start: usize,
    /// The start of what stands under it.
    pub end: usize,
}

/// A reference to a definition elsewhere in the text.
enum Use {
    /// A link or image, by the range of its definition.
    Link(Range<usize>),
    /// A footnote, by its label.
    Note(String),
}

/// Collects a scan from the parser's events, which a tree can be built from at the same time.
#[derive(Default)]
pub struct Scanner {
    /// The heading that is being read.
    heading: Option<ScannedHeading>,
    headings: Vec<ScannedHeading>,
    uses: Vec<(usize, Use)>,
    /// The outermost footnotes in order, so that each byte is read once however deeply they nest.
    notes: Vec<Range<usize>>,
    /// For each label, the outermost footnotes that contain its definitions.
    labels: BTreeMap<String, BTreeSet<usize>>,
    architecture: Vec<Range<usize>>,
}

pub fn scan(text: &str) -> Scan {
    let (mut scanner, mut events) = (Scanner::default(), Events::new(text));
    while let Some((event, span)) = events.next() {
        scanner.observe(text, &events, &event, &span);
    }
    scanner.finish(text)
}

impl Scanner {
    pub fn observe(&mut self, text: &str, events: &Events<'_>, event: &Event<'_>, span: &Range<usize>) {
        match event {
            Event::Start(Tag::Heading { level, id, .. }) => {
                let (id, start) = (id.as_deref().map(str::to_owned), line_start(text, span.start));
                self.heading = Some(ScannedHeading { level: *level as u8, text: String::new(), id, start, end: span.end });
            }
            Event::End(TagEnd::Heading(_)) => self.headings.extend(self.heading.take().map(ScannedHeading::finished)),
            Event::Start(Tag::Link { link_type, id, .. } | Tag::Image { link_type, id, .. }) if is_reference(*link_type) => {
                self.uses.extend(events.definition(id).map(|definition| (span.start, Use::Link(definition))));
            }
            Event::FootnoteReference(label) => self.uses.push((span.start, Use::Note(label.to_lowercase()))),
            Event::Start(Tag::FootnoteDefinition(label)) => {
                if self.notes.last().is_none_or(|outer| outer.end <= span.start) {
                    self.notes.push(span.clone());
                }
                self.labels.entry(label.to_lowercase()).or_default().insert(self.notes.len() - 1);
            }
            Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(info))) if info.split_whitespace().next() == Some("architecture") => {
                self.architecture.push(span.clone());
            }
            _ => {}
        }
        if let (Some(heading), Some(words)) = (&mut self.heading, plain_text(event)) {
            heading.text.push_str(words);
        }
    }

    pub fn finish(mut self, text: &str) -> Scan {
        self.uses.sort_by_key(|&(at, _)| at);
        let uses = Definitions::new(text, &self).resolve(&self.uses);
        Scan { uses, architecture: digest(text, &self.architecture), headings: self.headings }
    }
}

impl Scan {
    /// Returns the distinct hashes of the definitions that a range of the text uses.
    pub fn used_in(&self, span: &Range<usize>) -> BTreeSet<Hash> {
        let first = self.uses.partition_point(|&(at, _)| at < span.start);
        self.uses[first..].iter().take_while(|&&(at, _)| at < span.end).map(|&(_, hash)| hash).collect()
    }
}

impl ScannedHeading {
    fn finished(self) -> Self {
        Self { text: heading_name(&self.text), ..self }
    }
}

/// The hashes of the definitions, each computed once however many sections use it.
#[derive(Default)]
struct Definitions {
    links: HashMap<usize, Hash>,
    notes: HashMap<String, Hash>,
}

impl Definitions {
    fn new(text: &str, seen: &Scanner) -> Self {
        let mut links = HashMap::new();
        for (_, used) in &seen.uses {
            if let Use::Link(definition) = used {
                links.entry(definition.start).or_insert_with(|| digest(text, std::slice::from_ref(definition)));
            }
        }
        let all = digest(text, &seen.notes);
        let hashes: Vec<Hash> = seen.notes.iter().map(|range| hash_footnote(text, range, &seen.uses, &links, all)).collect();
        let notes =
            seen.labels.iter().map(|(label, places)| (label.clone(), combine_hashes(places.iter().map(|&range| hashes[range])))).collect();
        Self { links, notes }
    }

    fn resolve(&self, uses: &[(usize, Use)]) -> Vec<(usize, Hash)> {
        let hash = |used: &Use| match used {
            Use::Link(definition) => self.links.get(&definition.start).copied(),
            Use::Note(label) => self.notes.get(label).copied(),
        };
        uses.iter().filter_map(|(at, used)| Some((*at, hash(used)?))).collect()
    }
}

/// Hashes a footnote's bytes and the links it uses. A footnote that refers to another is assumed to use all footnotes.
fn hash_footnote(text: &str, range: &Range<usize>, uses: &[(usize, Use)], links: &HashMap<usize, Hash>, all: Hash) -> Hash {
    let mut hasher = Sha256::new_with_prefix(digest(text, std::slice::from_ref(range)));
    let first = uses.partition_point(|&(at, _)| at < range.start);
    for (_, used) in uses[first..].iter().take_while(|&&(at, _)| at < range.end) {
        hasher.update(match used {
            Use::Link(definition) => links.get(&definition.start).copied().unwrap_or_default(),
            Use::Note(_) => all,
        });
    }
    hasher.finalize().into()
}

/// Combines the hashes of a label's footnotes. There is rarely more than one.
fn combine_hashes(mut hashes: impl ExactSizeIterator<Item = Hash>) -> Hash {
    match hashes.len() {
        1 => hashes.next().unwrap_or_default(),
        _ => hashes.fold(Sha256::new(), Sha256::chain_update).finalize().into(),
    }
}

/// Computes SHA-256 over ranges of a text, each prefixed with its length.
fn digest(text: &str, places: &[Range<usize>]) -> Hash {
    let mut hasher = Sha256::new();
    for range in places {
        hasher.update((range.len() as u64).to_be_bytes());
        hasher.update(&text.as_bytes()[range.clone()]);
    }
    hasher.finalize().into()
}

/// Returns whether a link refers to a definition by label.
fn is_reference(link: LinkType) -> bool {
    matches!(link, LinkType::Reference | LinkType::Collapsed | LinkType::Shortcut)
}

/// Returns the start of the line. A heading in a quotation or list starts after their markers, but its section starts before them.
fn line_start(text: &str, at: usize) -> usize {
    text[..at].rfind('\n').map_or(0, |newline| newline + 1)
}
