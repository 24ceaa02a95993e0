//! The fields in a line or in a table's row.

use super::{Fields, is_field, is_status, normal};
use crate::markup::without_marker;
use crate::status::is_among;

impl Fields {
    pub(super) fn read_line(&mut self, line: &str, after: &[&str]) {
        if line.starts_with('|') || line.split_once('|').is_some_and(|(key, _)| is_field(key)) {
            return self.read_row(line, after);
        }
        for (key, value) in parts(without_marker(line)).into_iter().filter_map(pair) {
            let value = value.trim_start_matches(['*', '_', ':']).trim_end_matches('\\').trim().trim_matches('"');
            self.add(key, &if value.is_empty() { value_below(key, after) } else { value.into() });
        }
    }

    fn read_row(&mut self, row: &str, after: &[&str]) {
        let keys = cells(row);
        match after {
            [rule, first, more @ ..] if is_rule(rule) && has_columns(row) => {
                let last = more.iter().take_while(|row| row.starts_with('|')).last().or(first.contains(".md)").then_some(first));
                for (column, (key, value)) in keys.iter().zip(cells(first)).enumerate() {
                    match last {
                        // Several rows are a history, and rows with links may be a list of other designs.
                        Some(last) if is_status(key) => self.add_aside(cells(last).get(column).unwrap_or(&"")),
                        Some(_) if !is_field(key) => {}
                        _ => self.add(key, value),
                    }
                }
            }
            // The head of a table about other things may have a column "Title".
            [rule, rows @ ..] if is_rule(rule) && normal(keys[0]) == "title" && !rows.iter().any(|row| is_field(cells(row)[0])) => {}
            _ => keys.as_chunks().0.iter().for_each(|&[key, value]| self.add(key, value)),
        }
    }
}

/// Returns whether a row is the head of a table that has its keys side by side.
pub(super) fn has_columns(row: &str) -> bool {
    let keys = cells(row);
    keys.iter().filter(|key| is_field(key)).count() > 1 || keys.iter().skip(1).any(|key| is_status(key))
}

/// A table's first column says what its rows are about, so `Depends on | Status` has no field of this text.
pub(super) fn starts_other_table(row: &str, next: &str) -> bool {
    let is_own = |key: &str| {
        is_field(key) || normal(key).split_whitespace().all(|word| is_among(word, "title team version revision id number rfc adr"))
    };
    is_rule(next) && has_columns(row) && !is_own(cells(row)[0])
}

/// Splits a line such as `**Date** 2020-01-02 · **Status** Draft` before each key.
fn parts(line: &str) -> Vec<&str> {
    let mut breaks: Vec<_> = ["|", "·", "•", "<br>", "<br/>", "<br />"].iter().flat_map(|sign| line.match_indices(sign)).collect();
    breaks.sort_unstable();
    let (mut parts, mut start) = (Vec::new(), 0);
    for (at, sign) in breaks.into_iter().take(20) {
        let rest = line[at + sign.len()..].trim_start();
        if rest.is_empty() || pair(rest).is_some_and(|(key, _)| rest.starts_with("**") || is_field(key)) {
            parts.push(&line[start..at]);
            start = line.len() - rest.len();
        }
    }
    parts.push(&line[start..]);
    parts
}

fn pair(part: &str) -> Option<(&str, &str)> {
    let marks = [("**", "**"), ("__", "__"), ("<b>", "</b>"), ("<strong>", "</strong>"), ("*", "*"), ("_", "_")];
    let emphasised = marks.into_iter().filter_map(|(start, end)| part.strip_prefix(start)?.split_once(end));
    let dashed = [" - ", " – ", " — ", "\t"].into_iter().filter_map(|dash| part.split_once(dash));
    // Without a colon, only a well-known key tells a field from prose.
    let known = dashed.chain(emphasised).find(|(key, _)| is_field(key) || normal(key) == "title");
    known.or_else(|| part.split_once(" = ").into_iter().chain(part.split_once([':', '：'])).min_by_key(|(key, _)| key.len()))
}

/// Returns the items of the list under a key, or the line under a status's key.
fn value_below(key: &str, after: &[&str]) -> String {
    let own = after.iter().take_while(|line| {
        !line.contains(": ") && !line.contains(":**") && !pair(without_marker(line)).is_some_and(|(key, _)| is_field(key))
    });
    let items = own.enumerate().take_while(|(index, line)| without_marker(line).len() < line.len() || (*index == 0 && is_status(key)));
    items.map(|(_, line)| without_marker(line)).collect::<Vec<_>>().join("\n")
}

fn cells(row: &str) -> Vec<&str> {
    row.trim_matches('|').split('|').map(str::trim).collect()
}

fn is_rule(row: &str) -> bool {
    row.contains('-') && row.bytes().all(|byte| b"|-: ".contains(&byte))
}
