//! Reads the words of a pull request from a file.

use std::path::Path;

use serde_json::{Value, json};

use crate::io::read_text;
use crate::{Error, Result};

pub(super) fn read(file: &Path) -> Result<Value> {
    parse(&read_text(file)?.text).map_err(|reason| Error::reading(file, reason))
}

/// What is no pull request is an error, because it would name no design and pass.
fn parse(text: &str) -> std::result::Result<Value, &'static str> {
    let text = text.trim();
    if text.is_empty() {
        return Err("it is empty.");
    }
    if !text.starts_with('{') {
        let (title, body) = text.split_once('\n').unwrap_or((text, ""));
        return Ok(json!({ "title": title, "body": body }));
    }
    let whole: Value = serde_json::from_str(text).map_err(|_| "it starts like JSON, but is not valid.")?;
    if whole.get("merge_group").is_some() {
        return Err("a merge group’s event names no pull request. Check each pull request in the group, as deploy/gate/github.yml does.");
    }
    let pull = whole.get("pull_request").or(whole.get("texts")).unwrap_or(&whole);
    let (title, body) = (&pull["title"], pull.get("body").unwrap_or(&pull["description"]));
    let branch = ["/branch", "/head/ref", "/headRefName", "/source_branch"].into_iter().find_map(|path| pull.pointer(path));
    if !(title.is_string() || body.is_string() || branch.is_some()) {
        return Err("it has no title, body or branch of a pull request.");
    }
    Ok(json!({ "title": title, "body": body, "branch": branch }))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn json_an_event_and_a_text_are_read() {
        let expected = json!({ "title": "A", "body": null, "branch": "c" });
        assert_eq!(parse(r#"{"title": "A", "branch": "c"}"#).unwrap(), expected);
        assert_eq!(parse(r#"{"pull_request": {"title": "A", "body": null, "head": {"ref": "c"}}}"#).unwrap(), expected);
        assert_eq!(parse("A\nb\n").unwrap(), json!({ "title": "A", "body": "b" }));
    }

    #[test]
    fn what_is_no_pull_request_is_refused() {
        for text in ["\n", r#"{"title": "A"#, r#"{"ref": "refs/heads/main"}"#] {
            assert!(parse(text).is_err(), "{text}");
        }
        assert!(parse(r#"{"merge_group": {}}"#).unwrap_err().contains("each pull request in the group"));
    }
}
