//! Turns the Markdown that Notion, Obsidian and Outline write into the Markdown that Quorum and GitHub read. Code is left alone.

mod callouts;
mod links;
mod remarks;

use std::ops::Range;

use model::file_path::{self, FileKind};
use pulldown_cmark::{Event, Options, Parser, Tag};

pub use self::links::Paths;
use crate::names;

/// A file in git is not rewritten, because a sync would then take the two texts for different ones.
pub const NOT_CONVERTED: &str = "It has callouts or links of Notion, Obsidian or Outline, which will show as they are typed. \
                                 To convert them, import a zip of the folder instead of the checkout.";

pub struct Converted {
    pub text: String,
    /// Whether anything was converted, apart from leaving out remarks.
    pub has_foreign_markup: bool,
    /// What was converted, and what could not be.
    pub warnings: Vec<String>,
}

/// Returns `None` for a text that has nothing to convert. `paths` are those of the whole archive.
pub fn convert(path: &str, original: &str, paths: &Paths) -> Option<Converted> {
    let is_notions = names::split_notion_id(names::stem(file_path::name(path))).is_some();
    let is_marked = is_notions || ["[[", ":::", "<aside>", "[!", "\n\\", "notion.", "%%"].iter().any(|sign| original.contains(sign));
    if !is_marked || FileKind::of(path) != FileKind::Markdown {
        return None;
    }
    let (byte_order_mark, plain) = normalise(original);
    let remarks = remarks::find(&plain);
    // Remarks go first, so that nothing in them is linked, uploaded or quoted in a warning.
    let shown = byte_order_mark.to_owned() + &remarks::remove(&plain, &remarks);
    let mut text = callouts::convert(&shown);
    if is_notions {
        text = with_listed_properties(&text);
    }
    let (text, mut warnings) = links::convert(path, &text, paths);
    let has_foreign_markup = text != shown;
    if has_foreign_markup {
        warnings.insert(0, "Its callouts, properties or links between pages were converted to standard Markdown.".into());
    }
    warnings.extend(remarks::warning(&plain, &remarks));
    let text = if has_foreign_markup || !remarks.is_empty() { text } else { original.into() };
    (!warnings.is_empty()).then_some(Converted { text, has_foreign_markup, warnings })
}

/// Returns the remarks that Obsidian hides in a Markdown file, each with its marks.
pub fn hidden_remarks(original: &str) -> Vec<String> {
    let (_, plain) = normalise(original);
    remarks::find(&plain).into_iter().map(|remark| plain[remark].to_owned()).collect()
}

/// Returns a file's byte order mark, if it has one, and the rest with LF line endings.
fn normalise(original: &str) -> (&str, String) {
    let rest = original.trim_start_matches('\u{feff}');
    (&original[..original.len() - rest.len()], rest.replace("\r\n", "\n"))
}

/// Notion writes a page's properties as the lines of one paragraph under the title.
fn with_listed_properties(text: &str) -> String {
    let mut blocks: Vec<String> = text.splitn(3, "\n\n").map(str::to_owned).collect();
    let is_property = |line: &str| line.starts_with(char::is_alphanumeric) && line.split_once(": ").is_some_and(|(key, _)| key.len() <= 60);
    if let [title, properties, ..] = &mut blocks[..]
        && title.trim_start_matches('\u{feff}').starts_with("# ")
        && properties.lines().count() > 1
        && properties.lines().all(is_property)
    {
        *properties = properties.split_inclusive('\n').flat_map(|line| ["- ", line]).collect();
    }
    blocks.join("\n\n")
}

/// Returns each of a text's events with its bytes.
fn parse(text: &str) -> impl Iterator<Item = (Event<'_>, Range<usize>)> {
    Parser::new_ext(text, Options::ENABLE_TABLES | Options::ENABLE_MATH | Options::ENABLE_YAML_STYLE_METADATA_BLOCKS).into_offset_iter()
}

/// The bytes of a text's code, formulas and front matter.
struct Verbatim(Vec<Range<usize>>);

impl Verbatim {
    fn of(text: &str) -> Self {
        let found = parse(text).filter(|(event, _)| {
            matches!(
                event,
                Event::Code(_) | Event::InlineMath(_) | Event::DisplayMath(_) | Event::Start(Tag::CodeBlock(_) | Tag::MetadataBlock(_))
            )
        });
        Self(found.map(|(_, bytes)| bytes).collect())
    }

    fn contains(&self, at: usize) -> bool {
        self.0.get(self.0.partition_point(|bytes| bytes.end <= at)).is_some_and(|bytes| bytes.contains(&at))
    }
}
