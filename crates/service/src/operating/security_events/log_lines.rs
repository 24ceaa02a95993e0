//! Reads back the lines that [`super::write_line`] has written, as text or as JSON, behind whatever journald or Docker put before them.

use std::sync::LazyLock;

use model::ids::AccountId;
use regex::{Captures, Regex};
use serde::Deserialize;
use serde_json::{Map, Value};
use time::OffsetDateTime;

/// No `=` or quote stands before the target, so words that somebody typed cannot pass for an event.
static TEXT_LINE: LazyLock<Regex> = LazyLock::new(|| pattern(r#"^[^="]* INFO (?:\w+: ?)*security: (action=".*)"#));
static FIELD: LazyLock<Regex> = LazyLock::new(|| pattern(r#"(\w+)=(?:"((?:[^"\\]|\\.)*)"|(\S*))"#));
/// Text fields are written as Rust writes strings, such as `\"` and `\u{301}`.
static ESCAPE: LazyLock<Regex> = LazyLock::new(|| pattern(r"\\u\{(\w+)\}|\\(.)"));

#[derive(Clone, Debug, PartialEq, Eq, Hash, Deserialize)]
pub struct LoggedEvent {
    #[serde(with = "time::serde::rfc3339")]
    pub at: OffsetDateTime,
    pub action: String,
    pub actor: Option<AccountId>,
    pub subject_email: Option<String>,
    pub detail: String,
}

/// Returns the event of a line, if it is a change that must be repeated after a restore.
pub fn parse_change(line: &str) -> Option<LoggedEvent> {
    if !line.contains("repeat") {
        return None;
    }
    let fields = text_fields(line).or_else(|| json_fields(line))?;
    let is_change = fields.get("repeat").is_some_and(|repeat| *repeat == true || repeat == "true");
    serde_json::from_value(fields.into()).ok().filter(|_| is_change)
}

fn json_fields(line: &str) -> Option<Map<String, Value>> {
    let start = line.find(['{', '=', '"'])?;
    let fields: Map<String, Value> = serde_json::from_str(&line[start..]).ok()?;
    (fields.get("target")? == "security").then_some(fields)
}

fn text_fields(line: &str) -> Option<Map<String, Value>> {
    let mut fields = Map::new();
    for field in FIELD.captures_iter(TEXT_LINE.captures(line)?.get(1)?.as_str()) {
        let value = field.get(2).map_or_else(|| field[3].to_owned(), |quoted| ESCAPE.replace_all(quoted.as_str(), unescape).into_owned());
        // The fields of the request follow those of the event.
        fields.entry(&field[1]).or_insert(value.into());
    }
    Some(fields)
}

fn unescape(escape: &Captures<'_>) -> String {
    let Some(code) = escape.get(1) else { return escape[2].to_owned() };
    u32::from_str_radix(code.as_str(), 16).ok().and_then(char::from_u32).filter(|letter| !letter.is_control()).map_or_default(String::from)
}

fn pattern(source: &str) -> Regex {
    Regex::new(source).expect("the pattern is valid")
}
