//! The fields at the head of a text, however they are laid out: as front matter, as lines, in a table or under headings.

use render::front_matter;

use crate::ImportState;
use crate::markup::{is_blank, plain, with_plain_spaces, without_marker};
use crate::{notices, status};

mod head;
mod lines;
mod outline;
mod wrapped;

/// The likeliest key comes first.
const STATUSES: &str = "status|state|current status|current state|document status|decision status|proposal status|design status|\
                        adr status|rfc status|status of this document";
const OTHER_KEYS: &str =
    "date|created|last updated|author|authors|original author|original authors|owner|owners|deciders|superseded by|supersedes";
/// The server keeps no higher number, and the plan would count on from it.
const MAX_NUMBER: i32 = 999_999;

/// A text's fields and its title's heading. Keys are in lower case with spaces; values are Markdown.
#[derive(Default)]
pub struct Fields {
    all: Vec<(String, String)>,
    /// How many of them are in the front matter.
    in_front_matter: usize,
    pub heading: Option<String>,
    /// The words of each notice such as `**DRAFT**`, and its whole line.
    pub notices: Vec<(String, String)>,
    /// Statuses that may be those of something else, such as one deep in the text.
    pub asides: Vec<String>,
}

impl Fields {
    pub fn of_yaml(text: &str) -> Self {
        let mut fields = Self::default();
        fields.read_front_matter(&format!("---\n{}\n---\n", with_plain_spaces(text).trim_start_matches("---\n")));
        // Without a title, `stage: build` is some program's setting.
        if fields.get(&["title"]).is_none() {
            fields.all.retain(|(key, value)| key != "stage" || status::read(value).state.is_some());
            fields.in_front_matter = fields.all.len();
        }
        fields
    }

    pub fn of_markdown(text: &str) -> Self {
        let (mut fields, text) = (Self::default(), with_front_matter_first(&wrapped::join_successions(&with_plain_spaces(text))));
        let end = fields.read_front_matter(&text);
        fields.read_sections(&outline::sections(&text[end..]));
        if fields.get(&["draft"]).is_some_and(|value| status::is_among(&value.to_lowercase(), "true yes")) {
            fields.add_notice("Draft");
        }
        fields
    }

    /// Returns the first of these fields that has a value.
    pub fn get(&self, keys: &[&str]) -> Option<&str> {
        keys.iter().find_map(|key| values(&self.all, key).next())
    }

    /// Returns every status, with those of the front matter first.
    pub fn statuses(&self) -> impl Iterator<Item = &str> {
        let (matter, body) = self.all.split_at(self.in_front_matter);
        // A stage comes last, because beside a status it is a product's, such as "beta".
        let stage = values(&self.all, "stage");
        let own = move || [matter, body].into_iter().flat_map(|fields| STATUSES.split('|').flat_map(|key| values(fields, key)));
        // "Not implemented" says nothing about the decision.
        let is_built = move |value: &&str| own().next().is_none() && status::read(&plain(value)).state == Some(ImportState::Implemented);
        own().chain(values(&self.all, "implementation status").filter(is_built)).chain(stage)
    }

    /// Returns the word before "number" in a key such as `kep-number`, and the value.
    pub fn number(&self) -> Option<(&str, i32)> {
        let read = |value: &str| plain(value).parse().ok().filter(|number| *number <= MAX_NUMBER);
        self.all.iter().find_map(|(key, value)| Some((key.strip_suffix("number")?.trim(), read(value)?)))
    }

    /// Returns where it ends.
    fn read_front_matter(&mut self, text: &str) -> usize {
        let (matter, title) = (front_matter::scan(text), front_matter::value(text, "title"));
        self.add("title", &title.unwrap_or_default());
        for entry in &matter.entries {
            let lines = entry.value.iter().map(|line| &text[line.clone()]).filter(|line| !line.starts_with('#'));
            let items = lines.map(|line| front_matter::without_comment(without_marker(line)).trim_matches(['"', '\'', ' ']));
            self.add(&text[entry.key.clone()], &items.collect::<Vec<_>>().join("\n"));
        }
        self.in_front_matter = self.all.len();
        matter.end
    }

    fn add(&mut self, key: &str, value: &str) {
        self.all.push((normal(key), value.trim().to_owned()));
    }

    fn add_notice(&mut self, line: &str) {
        self.notices.extend(notices::in_line(line).map(|words| (words, line.to_owned())));
    }

    fn add_aside(&mut self, value: &str) {
        self.asides.extend(value.lines().next().filter(|line| status::read(&plain(line)).is_plain).map(str::to_owned));
    }
}

/// Front matter may stand under a licence's comment, or be written as code.
fn with_front_matter_first(mut text: &str) -> String {
    while let Some((_, rest)) = text.strip_prefix("<!--").and_then(|comment| comment.split_once("-->")) {
        text = rest.trim_start();
    }
    let mut fences = [("```\n", "```\n"), ("```yaml\n", "```\n"), ("<pre>\n", "</pre>\n")].into_iter();
    let code = fences.find_map(|(start, end)| text.strip_prefix(start)?.split_once(end));
    match code.filter(|(code, _)| code.to_lowercase().contains("title: ")) {
        Some((code, rest)) => format!("---\n{}\n---\n{rest}", code.lines().map(str::trim).collect::<Vec<_>>().join("\n")),
        None => text.to_owned(),
    }
}

fn values<'a>(fields: &'a [(String, String)], key: &str) -> impl Iterator<Item = &'a str> {
    // A status that is only an emoji, or is struck out, still says something.
    let is_sign = |value: &str| value.contains("~~") || value.contains(|sign: char| sign >= '\u{2300}');
    fields
        .iter()
        .filter(move |(own, value)| own == key && (!is_blank(&plain(value)) || (is_status(key) && is_sign(value))))
        .map(|(_, value)| value.as_str())
}

fn normal(key: &str) -> String {
    let key = key.to_lowercase().replace("(s)", "s");
    key.split(|letter: char| !letter.is_alphanumeric()).filter(|word| !word.is_empty()).collect::<Vec<_>>().join(" ")
}

fn is_status(key: &str) -> bool {
    let key = normal(key);
    STATUSES.split('|').any(|known| known == key)
}

fn is_field(key: &str) -> bool {
    let key = normal(key);
    STATUSES.split('|').chain(OTHER_KEYS.split('|')).any(|known| known == key)
}
