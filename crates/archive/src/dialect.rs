//! Turns the Markdown that Notion, Obsidian and Outline write into the Markdown that Quorum and GitHub read. Code is left alone.

mod callouts;
mod highlights;
mod links;
mod outline;
mod remarks;
mod toggles;

use std::collections::HashSet;
use std::ops::Range;

use model::file_path::{self, FileKind};
use pulldown_cmark::{Event, MetadataBlockKind, Options, Parser, Tag};

pub use self::links::Paths;
use crate::names;

/// A file in git is not rewritten, because a sync would then take the two texts for different ones.
pub const NOT_CONVERTED: &str = "It has markup of Notion, Obsidian or Outline, which will show as it is typed. \
                                 To convert it, import a zip of the folder instead of the checkout.";
/// A text without any of these is not worth parsing.
const SIGNS: [&str; 11] = ["[[", ":::", "<aside>", "[!", "\n\\", "notion.", "%%", "==", "+++", "mermaidjs", "\\n"];

pub struct Converted {
    pub text: String,
    /// Whether anything was converted, apart from leaving out remarks.
    pub has_foreign_markup: bool,
    /// What was converted, and what could not be.
    pub warnings: Vec<String>,
}

/// Returns `None` for a text that has nothing to convert. `paths` are those of the whole archive.
pub fn convert(path: &str, original: &str, paths: &Paths) -> Option<Converted> {
    let name = names::stem(file_path::name(path));
    let is_notions = names::split_notion_id(name).is_some();
    if !(is_notions || SIGNS.iter().any(|sign| original.contains(sign))) || FileKind::of(path) != FileKind::Markdown {
        return None;
    }
    let (byte_order_mark, plain) = normalise(original);
    let remarks = remarks::find(&plain);
    // Remarks go first, so that nothing in them is linked, uploaded or quoted in a warning.
    let shown = remarks::remove(&plain, &remarks);
    let (text, breaks) = outline::convert(name, &shown);
    let mut text = highlights::convert(&callouts::convert(&text));
    if is_notions {
        text = with_listed_properties(&text);
    }
    let (text, mut warnings) = links::convert(path, &text, paths);
    let has_foreign_markup = text != shown;
    if has_foreign_markup {
        warnings.insert(0, "The markup of Notion, Obsidian or Outline was converted to standard Markdown.".into());
    }
    warnings.extend(breaks.into_iter().chain(remarks::warning(&plain, &remarks)));
    let text = if has_foreign_markup || !remarks.is_empty() { byte_order_mark.to_owned() + &text } else { original.into() };
    (!warnings.is_empty()).then_some(Converted { text, has_foreign_markup, warnings })
}

/// A remark that Obsidian hides and Quorum would show.
pub struct Remark {
    /// Where it starts in the text, once that has LF line endings and no byte order mark.
    pub byte: usize,
    pub line: usize,
}

/// Returns the first remark in a Markdown text that none of the `known` texts has. Those are only loaded if there is a remark.
pub fn find_new_remark(text: &str, known: impl FnOnce() -> Vec<String>) -> Option<Remark> {
    let (_, plain) = normalise(text);
    let own = Some(remarks::find(&plain)).filter(|own| !own.is_empty())?;
    let known: Vec<String> = known().iter().map(|text| normalise(text).1).collect();
    let published: HashSet<&str> = known.iter().flat_map(|text| remarks::find(text).into_iter().map(move |remark| &text[remark])).collect();
    let byte = own.into_iter().find(|remark| !published.contains(&plain[remark.clone()]))?.start;
    Some(Remark { byte, line: plain[..byte].matches('\n').count() + 1 })
}

/// Returns a file's byte order mark, if it has one, and the rest with LF line endings.
fn normalise(original: &str) -> (&str, String) {
    let rest = original.trim_start_matches('\u{feff}');
    (&original[..original.len() - rest.len()], rest.replace("\r\n", "\n").replace('\r', "\n"))
}

/// Notion writes a page's properties as the lines of one paragraph under the title.
fn with_listed_properties(text: &str) -> String {
    let mut blocks: Vec<String> = text.splitn(3, "\n\n").map(str::to_owned).collect();
    let is_property = |line: &str| line.starts_with(char::is_alphanumeric) && line.split_once(": ").is_some_and(|(key, _)| key.len() <= 60);
    if let [title, properties, ..] = &mut blocks[..]
        && title.starts_with("# ")
        && properties.lines().count() > 1
        && properties.lines().all(is_property)
    {
        *properties = properties.split_inclusive('\n').flat_map(|line| ["- ", line]).collect();
    }
    blocks.join("\n\n")
}

/// Returns each of a text's events with its bytes.
fn parse(text: &str) -> impl Iterator<Item = (Event<'_>, Range<usize>)> {
    // The parser's own option would take any lines between two rules for front matter.
    let start = render::front_matter::scan(text).end;
    let matter = (start > 0).then_some((Event::Start(Tag::MetadataBlock(MetadataBlockKind::YamlStyle)), 0..start));
    let body = Parser::new_ext(&text[start..], Options::ENABLE_TABLES | Options::ENABLE_MATH).into_offset_iter();
    matter.into_iter().chain(body.map(move |(event, bytes)| (event, start + bytes.start..start + bytes.end)))
}

/// Returns where a sign stands among a text's words, and so not in code, a formula, a tag or the address of a link.
fn find_in_prose(text: &str, sign: &str) -> Vec<usize> {
    let verbatim = Verbatim::of(text);
    let words = parse(text).filter(|(event, bytes)| matches!(event, Event::Text(_)) && !verbatim.contains(bytes.start));
    words.flat_map(|(_, bytes)| text[bytes.clone()].match_indices(sign).map(move |(at, _)| bytes.start + at)).collect()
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
