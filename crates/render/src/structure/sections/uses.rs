//! A single pass that finds where a text uses link and footnote definitions, and pictures by path.
//!
//! Changing a definition or a picture changes the meaning of the sections that use it, so it must make their approvals stale.

use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::ops::Range;

use model::file_path::picture_key;
use model::picture::PictureMap;
use pulldown_cmark::{CodeBlockKind, Event, LinkType, Tag, TagEnd};
use sha2::{Digest, Sha256};

use super::context::{Context, ScannedHeading};
use crate::links::targets::Targets;
use crate::parse::markdown::Events;
use crate::parse::raw::{self, Piece};
use crate::tree::{self, Block};

/// A SHA-256 hash.
pub type Hash = [u8; 32];

/// The result of scanning a text.
pub struct Scan {
    /// Headings, in order.
    pub headings: Vec<ScannedHeading>,
    /// The offset of each use and the hash of its definition, in order. A section also uses its [`Context`].
    uses: Vec<(usize, Hash)>,
    /// A hash of all `architecture` blocks. Any section may depend on any of them, so it is part of every section's hash.
    pub architecture: Hash,
}

/// A reference to a definition elsewhere in the text.
enum Use {
    /// A link or image, by the range of its definition.
    Link(Range<usize>),
    /// A footnote, by its label.
    Note(String),
    /// A picture, by its key.
    Picture(String),
}

/// Collects a scan from the parser's events, which a tree can be built from at the same time.
#[derive(Default)]
pub struct Scanner {
    uses: Vec<(usize, Use)>,
    /// The outermost footnotes in order, so that each byte is read once however deeply they nest.
    notes: Vec<Range<usize>>,
    /// For each label, the outermost footnotes that contain its definitions.
    labels: BTreeMap<String, BTreeSet<usize>>,
    architecture: Vec<Range<usize>>,
    /// The lines of the HTML block that is being read.
    html: String,
    picture_places: Vec<(String, Range<usize>)>,
}

pub fn scan(text: &str, pictures: &PictureMap) -> Scan {
    let (mut scanner, targets) = (Scanner::default(), Targets::default());
    let tree = tree::build_observed(text, &targets, |events, event, span| scanner.observe(events, event, span));
    scanner.finish(text, &tree.blocks, pictures)
}

/// Returns the keys of the pictures that a text names by a path, or by an address on another host.
pub fn picture_keys(text: &str) -> BTreeSet<String> {
    Scanner::read(text).uses.into_iter().filter_map(|(_, used)| if let Use::Picture(key) = used { Some(key) } else { None }).collect()
}

/// Returns the key and the source of each such picture, in order. The definition of a picture by reference follows as a second place.
pub fn picture_places(text: &str) -> Vec<(String, Range<usize>)> {
    Scanner::read(text).picture_places
}

impl Scanner {
    fn read(text: &str) -> Self {
        let (mut scanner, mut events) = (Self::default(), Events::new(text));
        while let Some((event, span)) = events.next() {
            scanner.observe(&events, &event, &span);
        }
        scanner
    }

    fn observe_pictures(&mut self, events: &Events<'_>, event: &Event<'_>, span: &Range<usize>) {
        let in_html = |html: &str| -> Vec<String> {
            let tags = raw::pieces(html).into_iter().filter_map(|(_, piece)| if let Piece::Tag(tag) = piece { Some(tag) } else { None });
            tags.filter_map(|tag| picture_key(tag.picture()?)).collect()
        };
        let keys = match event {
            Event::Start(Tag::Image { dest_url, .. }) => picture_key(dest_url).into_iter().collect(),
            Event::InlineHtml(html) => in_html(html),
            Event::End(TagEnd::HtmlBlock) => in_html(&std::mem::take(&mut self.html)),
            Event::Html(line) => return self.html.push_str(line),
            _ => return,
        };
        let definition = match event {
            Event::Start(Tag::Image { link_type, id, .. }) if is_reference(*link_type) => events.definition(id),
            _ => None,
        };
        for key in keys {
            self.picture_places.extend([Some(span), definition.as_ref()].into_iter().flatten().map(|place| (key.clone(), place.clone())));
            self.uses.push((span.start, Use::Picture(key)));
        }
    }

    pub fn observe(&mut self, events: &Events<'_>, event: &Event<'_>, span: &Range<usize>) {
        self.observe_pictures(events, event, span);
        match event {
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
    }

    /// A picture that the map lacks adds nothing, so a text without such pictures has the hashes that it always had.
    pub fn finish(mut self, text: &str, blocks: &[Block<'_>], pictures: &PictureMap) -> Scan {
        self.uses.sort_by_key(|&(at, _)| at);
        let uses = Definitions::new(text, &self, pictures).resolve(&self.uses);
        let Context { headings, mut parts, continuations, .. } = Context::of(text, blocks);
        let mut scan = Scan { uses, architecture: digest(text, &self.architecture), headings };
        for (start, span) in continuations {
            parts.extend(scan.used_in(&span).into_iter().map(|hash| (start, hash)));
        }
        scan.uses.extend(parts);
        scan.uses.sort_by_key(|&(at, _)| at);
        scan
    }
}

impl Scan {
    /// Returns the distinct hashes of the definitions that a range of the text uses.
    pub fn used_in(&self, span: &Range<usize>) -> BTreeSet<Hash> {
        let first = self.uses.partition_point(|&(at, _)| at < span.start);
        self.uses[first..].iter().take_while(|&&(at, _)| at < span.end).map(|&(_, hash)| hash).collect()
    }
}

/// The hashes of the definitions, each computed once however many sections use it.
#[derive(Default)]
struct Definitions {
    links: HashMap<usize, Hash>,
    notes: HashMap<String, Hash>,
    pictures: HashMap<String, Hash>,
}

impl Definitions {
    fn new(text: &str, seen: &Scanner, pictures: &PictureMap) -> Self {
        let mut links = HashMap::new();
        for (_, used) in &seen.uses {
            if let Use::Link(definition) = used {
                links.entry(definition.start).or_insert_with(|| digest(text, std::slice::from_ref(definition)));
            }
        }
        let hash_picture = |key: &str, url: &str| Sha256::new_with_prefix(key).chain_update([0]).chain_update(url).finalize().into();
        let pictures = pictures.iter().map(|(key, picture)| (key.clone(), hash_picture(key, &picture.url))).collect();
        let mut known = Self { links, notes: HashMap::new(), pictures };
        let in_notes = seen.notes.iter().flat_map(|range| uses_in(&seen.uses, range)).filter_map(|used| known.picture(used));
        let all = combine_hashes(std::iter::once(digest(text, &seen.notes)).chain(in_notes).collect::<Vec<_>>().into_iter());
        let hashes: Vec<Hash> = seen.notes.iter().map(|range| known.hash_footnote(text, range, &seen.uses, all)).collect();
        known.notes =
            seen.labels.iter().map(|(label, places)| (label.clone(), combine_hashes(places.iter().map(|&range| hashes[range])))).collect();
        known
    }

    fn picture(&self, used: &Use) -> Option<Hash> {
        if let Use::Picture(key) = used { self.pictures.get(key).copied() } else { None }
    }

    /// Hashes a footnote's bytes and the links and pictures it uses. A footnote that refers to another is assumed to use all footnotes.
    fn hash_footnote(&self, text: &str, range: &Range<usize>, uses: &[(usize, Use)], all: Hash) -> Hash {
        let meant = uses_in(uses, range).filter_map(|used| match used {
            Use::Link(definition) => Some(self.links.get(&definition.start).copied().unwrap_or_default()),
            Use::Note(_) => Some(all),
            Use::Picture(_) => self.picture(used),
        });
        meant.fold(Sha256::new_with_prefix(digest(text, std::slice::from_ref(range))), Sha256::chain_update).finalize().into()
    }

    fn resolve(&self, uses: &[(usize, Use)]) -> Vec<(usize, Hash)> {
        let hash = |used: &Use| match used {
            Use::Link(definition) => self.links.get(&definition.start).copied(),
            Use::Note(label) => self.notes.get(label).copied(),
            Use::Picture(_) => self.picture(used),
        };
        uses.iter().filter_map(|(at, used)| Some((*at, hash(used)?))).collect()
    }
}

fn uses_in<'u>(uses: &'u [(usize, Use)], range: &Range<usize>) -> impl Iterator<Item = &'u Use> + use<'u> {
    let (first, end) = (uses.partition_point(|&(at, _)| at < range.start), range.end);
    uses[first..].iter().take_while(move |&&(at, _)| at < end).map(|(_, used)| used)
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
