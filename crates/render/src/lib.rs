//! Markdown rendering, sections, diffs, search snippets and architecture pages.
//! Pure, and server-only because a parser would add 60 to 95 KB to the browser's download.
//!
//! Rendering or comparing a 1 MB text takes up to about 100 ms of CPU, so the service does both through `run_cpu`.
//!
//! A text is read ([`parse`]) into a [`tree`], which is written and sanitised ([`html`]). A diff aligns two trees ([`compare`]).

use std::collections::BTreeSet;

use model::diff::Comparison;
pub use model::diff::DiffMode;
use model::picture::PictureMap;
use model::section::{Heading, Section};

use self::changes::{diff, edits};
use self::drawings::diagrams;
use self::hidden::unseen;
use self::html::sanitise;
use self::html::write::{self, Purpose};
use self::links::{glossary, references};
use self::structure::{outline, sections, title, words};

mod changes;
mod compare;
mod drawings;
mod extracts;
mod hidden;
mod html;
mod links;
mod merge;
mod parse;
mod sentences;
mod structure;
mod threads;
mod tree;
mod utf16;

pub use changes::diff::{Hunk, likeness, unified_diff};
pub use changes::edit_words::EditWords;
pub use changes::passages;
pub use changes::rewording::{ChangedWords, Rewording, WordChange, sentence_ranges};
pub use changes::text_map::TextMap;
pub use compare::excerpt::{Excerpt, ListedChange};
pub use drawings::diagrams::model_picture::draw_unchanged_model;
pub use drawings::diagrams::{Diagrams, mermaid_parts, mermaid_sources};
pub use drawings::model_difference::ModelDifference;
pub use drawings::{architectures, decision_chart};
pub use extracts::first_sentence::first_sentence;
pub use extracts::lines::{Line, LineKind, plain_lines};
pub use extracts::plain::strip_markup;
pub use extracts::tasks::{Task, open_tasks};
pub use extracts::{csv, rich_text, search};
pub use hidden::invisible::{InvisibleRun, invisible_runs};
pub use html::escape;
pub use links::evidence;
pub use links::help::HelpPictures;
pub use links::mentions::link_mentions;
pub use links::pull_request::named_designs;
pub use links::references::References;
pub use links::targets::Targets;
pub use merge::{MergedText, TextConflict};
pub use model::references::strip_mentions;
pub use parse::front_matter;
pub use parse::prompt::without_prompts;
pub use sentences::split_sentences;
pub use structure::content_hash::content_hash;
pub use structure::outline::OutlineSection;
pub use structure::slugs::slug;
pub use structure::title::is_slug;

/// A rendered text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Html {
    /// Sanitised; text runs carry `data-s` (UTF-16 offset in the source), blocks `data-b` (`start-end`).
    pub html: String,
    /// The outline.
    pub headings: Vec<Heading>,
    /// Word count, excluding code blocks and front matter.
    pub words: u32,
}

/// A section and its content.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SectionText<'a> {
    /// Identity and hash.
    pub section: Section,
    /// The heading without markup; empty for section 0.
    pub heading: String,
    /// The source, including the heading line.
    pub text: &'a str,
    /// The hashes of the link and footnote definitions that it uses, and of what encloses or continues it.
    pub definitions: Vec<[u8; 32]>,
}

/// Renders a document's Markdown as HTML with source offsets.
///
/// A run's text equals the source at its `data-s`. Where it does not (entities, line breaks inside code), the run also has `data-e` and
/// maps to that range as a whole.
pub fn document(markdown: &str) -> Html {
    document_with_links(markdown, &Targets::default())
}

/// Like [`document`], and links design references to their designs and glossary terms to their definitions.
pub fn document_with_links(markdown: &str, targets: &Targets) -> Html {
    write_document(markdown, tree::build_with_links(markdown, targets), Purpose::Reading)
}

/// Renders an accepted design: like [`document_with_links`], with the diagram of its architecture and, as on GitHub, no HTML comments.
pub fn document_with_diagram(markdown: &str, targets: &Targets) -> Html {
    let mut tree = tree::build_with_links(markdown, targets);
    tree::remove_comments(&mut tree.blocks);
    with_diagram(write_document(markdown, tree, Purpose::Reading), markdown)
}

/// Like [`document_with_diagram`], but hides nothing from a reviewer.
///
/// HTML comments are shown, and folded to one row if they are long. `<details>` are open. Source that renders to nothing gets a row.
pub fn document_for_review(markdown: &str, targets: &Targets) -> Html {
    with_diagram(write_document(markdown, unseen::with_all(unseen::parse(markdown, targets, |_, _, _| {})), Purpose::Review), markdown)
}

fn write_document<'a>(markdown: &'a str, mut tree: tree::Tree<'a>, purpose: Purpose) -> Html {
    glossary::link(markdown, &mut tree.blocks);
    let options = write::Options { units: Some(utf16::Utf16Offsets::new(markdown)), headings: write::HeadingStyle::Linked, purpose };
    Html { html: sanitise::clean(write::blocks(&tree.blocks, &options)), words: words::count(&tree.blocks), headings: tree.headings }
}

fn with_diagram(plain: Html, markdown: &str) -> Html {
    Html { html: diagrams::model_picture::insert_diagram(plain.html, markdown), ..plain }
}

/// Renders a comment or summary as HTML, without heading ids or offsets.
pub fn comment(markdown: &str) -> String {
    comment_with_links(markdown, &Targets::default())
}

/// Like [`comment`], and links design references to their designs.
pub fn comment_with_links(markdown: &str, targets: &Targets) -> String {
    let tree = tree::build_with_links(markdown, targets);
    sanitise::clean(write::blocks(
        &tree.blocks,
        &write::Options { units: None, headings: write::HeadingStyle::Bold, purpose: Purpose::Reading },
    ))
}

/// Returns the sections of a text in order; never empty.
pub fn sections(markdown: &str) -> Vec<SectionText<'_>> {
    sections::split(markdown, &PictureMap::new())
}

/// Like [`sections`], with each picture that a section names by a path in its hash.
pub fn sections_with_pictures<'a>(markdown: &'a str, pictures: &PictureMap) -> Vec<SectionText<'a>> {
    sections::split(markdown, pictures)
}

/// Returns the keys that a [`PictureMap`] needs for all of a text's pictures.
pub fn picture_keys(markdown: &str) -> BTreeSet<String> {
    sections::picture_keys(markdown)
}

/// Returns the bytes where a text first shows the picture with this key.
pub fn find_picture(markdown: &str, key: &str) -> Option<std::ops::Range<usize>> {
    sections::picture_places(markdown).into_iter().find_map(|(found, place)| (found == key).then_some(place))
}

/// Like [`sections`], with each heading's `id` in the rendered text. The text before the first heading has none.
pub fn sections_with_anchors(markdown: &str) -> Vec<(SectionText<'_>, Option<String>)> {
    sections::with_anchors(markdown)
}

/// Returns every section of `new` in order, each with how it changed since `old`.
pub fn outline(old: Option<&str>, new: &str) -> Vec<OutlineSection> {
    outline_with_pictures(old, new, &Targets::default())
}

/// Like [`outline`], and a section with a replaced picture has changed.
pub fn outline_with_pictures(old: Option<&str>, new: &str, targets: &Targets) -> Vec<OutlineSection> {
    outline::of(old, new, targets)
}

/// Returns the heading above a byte offset and its `id`, or `None` before the first heading.
pub fn heading_at(markdown: &str, at: usize) -> Option<(String, String)> {
    sections::heading_at(markdown, at)
}

/// Returns the front matter's `title`, or else the first heading that can serve as a title.
pub fn proposed_title(markdown: &str) -> Option<String> {
    title::proposed(markdown)
}

/// Returns the words of the text's first heading, or `None` if that heading is not of level 1.
pub fn title_heading(markdown: &str) -> Option<String> {
    title::heading(markdown)
}

/// Renders the diff between two texts.
pub fn compare(from: &str, to: &str, view: DiffMode) -> Comparison {
    compare_with_links(from, to, view, &Targets::default())
}

/// Renders the diff for a page that also shows the new text, so it repeats none of that text's ids.
pub fn compare_without_ids(from: &str, to: &str, targets: &Targets) -> String {
    compare::beside_text(from, to, targets)
}

/// Like [`compare`], and links design references to their designs.
pub fn compare_with_links(from: &str, to: &str, view: DiffMode, targets: &Targets) -> Comparison {
    compare::texts(from, to, view, targets)
}

/// Returns the designs, people and groups that a text refers to.
pub fn references(markdown: &str) -> References {
    references::extract(markdown)
}

/// Renders the diff between two versions of a comment.
pub fn compare_comments(from: &str, to: &str, targets: &Targets) -> String {
    compare::comments(from, to, targets)
}

/// Renders the small diff of each commented passage, given its UTF-16 range in `old` and its range in `new`. Either may be empty.
///
/// If there is one passage and it is all of `old`, then `old` counts as its quote: what surrounds it in `new` is not marked as inserted.
pub fn excerpts(old: &str, new: &str, ranges: &[RangePair], targets: &Targets) -> Vec<Excerpt> {
    compare::excerpt::of(old, new, &to_bytes(old, new, ranges), targets)
}

/// A passage's UTF-16 ranges in an old and a new text.
pub type RangePair = ((u32, u32), (u32, u32));

/// The most changes of one passage that its excerpt shows.
pub const MAX_EXCERPT_LINES: usize = 6;

/// Lists the changes between two texts in order, each with those of the passages in `ranges` whose excerpts show it.
///
/// For each set of ranges in `apart`, the changed words that it touches are not in one change with words that it does not touch.
pub fn list_changes(old: &str, new: &str, ranges: &[RangePair], apart: &[Vec<RangePair>], targets: &Targets) -> Vec<ListedChange> {
    compare::excerpt::list(old, new, &to_bytes(old, new, ranges), apart, targets)
}

fn to_bytes(old: &str, new: &str, ranges: &[RangePair]) -> Vec<Hunk> {
    let (before, after) = (utf16::Utf16Offsets::new(old), utf16::Utf16Offsets::new(new));
    ranges.iter().map(|&(old, new)| Hunk { old: before.byte_range(old), new: after.byte_range(new) }).collect()
}

/// A replacement: deletes `delete` UTF-16 units at `at` and inserts `insert` there. Positions refer to the text before any edit.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Splice {
    /// UTF-16 offset in the old text.
    pub at: u32,
    /// UTF-16 units removed.
    pub delete: u32,
    pub insert: String,
}

/// Returns the word-level edits that turn one text into the other, in ascending order. Never splits a character or surrogate pair.
pub fn edits(from: &str, to: &str) -> Vec<Splice> {
    edits::between(from, to)
}

/// Like [`edits`], but leaves the characters in place that a changed word keeps at its start and end.
pub fn narrow_edits(from: &str, to: &str) -> Vec<Splice> {
    edits::narrow(from, to)
}

/// Returns the line diff of two texts as byte ranges of whole lines.
pub fn changed_lines(from: &str, to: &str) -> Vec<Hunk> {
    diff::lines(from, to)
}

/// Merges the changes from `base` to `theirs` into `mine`. In a conflict the text keeps `mine`.
pub fn merge_texts(base: &str, mine: &str, theirs: &str) -> MergedText {
    merge::merge([base, mine, theirs], [&PictureMap::new(); 2])
}

/// Like [`merge_texts`], with the pictures that `mine` and `theirs` have replaced. One that the other side no longer shows is a conflict.
pub fn merge_texts_with_pictures(base: &str, mine: &str, theirs: &str, replaced: [&PictureMap; 2]) -> MergedText {
    merge::merge([base, mine, theirs], replaced)
}
