//! Keeps the front matter whole: at the start of the text, and with each line under the key that its writer put it under.

use std::collections::HashMap;
use std::ops::Range;

use model::conflict::ConflictKind;

use super::entries::{Entry, Scope, comparable};
use super::nesting::find_parents;
use super::rows::{self, Row};
use super::units::Unit;
use super::{BASE, MINE, THEIRS, Texts, winner};

/// Puts new front matter before all else that was inserted at the start. If both sides added some, its keys share one pair of fences.
pub fn gather(texts: Texts<'_>, rows: &mut Vec<Row>) {
    let [base, mine, theirs] = [BASE, MINE, THEIRS].map(|text| rows::index(texts, rows, text)[1..=count(texts[text])].to_vec());
    if !base.is_empty() || mine.iter().chain(&theirs).any(|row| rows[*row].units[BASE].is_some()) {
        return;
    }
    let mut order = [&theirs[..], &mine[..]].concat();
    if let ([my_start, .., my_end], [their_start, .., their_end]) = (&mine[..], &theirs[..]) {
        rows::join(rows, *their_start, *my_start);
        rows::join(rows, *my_end, *their_end);
    }
    order.insert(0, 0);
    let first: Vec<Row> = order.into_iter().map(|row| std::mem::take(&mut rows[row])).collect();
    rows.splice(0..0, first);
    rows.retain(|row| row.units != [None; 3]);
}

/// Returns the keys at every level, and the items of lists that are one line. `row_of` has the row of each unit.
pub fn entries(units: &[Unit<'_>], row_of: &[usize]) -> Vec<Entry> {
    let lines = find_lines(units);
    let mut ends: Vec<usize> = (1..=count(units) + 1).collect();
    for (line, parent) in lines.iter().rev().filter_map(|(line, parent)| Some((*line, (*parent)?))) {
        ends[parent] = ends[parent].max(ends[line]);
    }
    // What stands under a key with a value, such as `|`, is text.
    let mut holds_text = vec![false; ends.len()];
    let mut entries = Vec::new();
    for (line, parent) in lines {
        let (is_text, key) = (parent.is_some_and(|parent| holds_text[parent]), split(&units[line]));
        holds_text[line] = is_text || key.as_ref().is_some_and(|(_, value)| !value.is_empty());
        let item = (is_item(&units[line]) && ends[line] == line + 1).then(|| (units[line].key.trim_start().to_owned(), ""));
        if let Some((name, value)) = key.or(item).filter(|_| !is_text) {
            let scope = Scope::Keys(parent.map(|parent| row_of[parent]));
            entries.push(Entry { scope, name, value: unquoted(value).to_owned(), units: line..ends[line] });
        }
    }
    entries
}

/// Makes the front matter one conflict if a line would stand under another key, or under one that the other side has changed.
pub fn judge(texts: Texts<'_>, rows: &mut [Row]) {
    let is_inside = |row: &Row| [MINE, THEIRS].into_iter().any(|side| row.unit(texts, side).is_some_and(|unit| unit.is_front_matter));
    let Some(last) = rows.iter().rposition(is_inside) else { return };
    let parents = [BASE, MINE, THEIRS].map(|text| -> HashMap<usize, Option<usize>> {
        let row_of = rows::index(texts, rows, text);
        find_lines(texts[text]).into_iter().map(|(line, parent)| (row_of[line], parent.map(|parent| row_of[parent]))).collect()
    });
    let writer = |row: usize| if rows[row].is_changed_by(texts, MINE) { MINE } else { THEIRS };
    let lines: Vec<usize> = (1..=last).filter(|row| rows[*row].survives() && parents[writer(*row)].contains_key(row)).collect();
    let found = find_parents(lines.iter().map(|row| (rows[*row].unit(texts, writer(*row)).map_or(0, |unit| unit.depth), true)));
    let is_misplaced = |(row, found): (&usize, Option<usize>)| {
        let (wanted, found) = (parents.each_ref().map(|parents| parents.get(row).copied()), found.map(|position| lines[position]));
        let changes_under = |side: usize, other: usize, key: &Row| {
            let [own, others] = [side, other].map(|text| key.unit(texts, text).filter(|unit| !is_item(unit)).map(|unit| &unit.key));
            rows[*row].is_changed_by(texts, side) && key.is_changed_by(texts, other) && own.is_some() && own != others
        };
        !(rows[*row].is_bound || rows[*row].is_named)
            && (winner(wanted[BASE], wanted[MINE], wanted[THEIRS]).is_none_or(|side| wanted[side] != Some(found))
                || found.is_some_and(|key| changes_under(MINE, THEIRS, &rows[key]) || changes_under(THEIRS, MINE, &rows[key])))
    };
    // Fences without a key between them are two rules.
    let is_emptied = lines.is_empty() && count(texts[MINE]) > 0 && count(texts[THEIRS]) > 0;
    if is_emptied || lines.iter().zip(found).any(is_misplaced) {
        rows::bind(rows, vec![(1..last + 1, ConflictKind::Edit)]);
    }
}

/// Returns the rows from each key that a side edited to the last line that the side changed under that key, without the last row.
/// The key's value can have moved to those lines, or come from them.
pub fn find_edited(texts: Texts<'_>, rows: &[Row]) -> Vec<Range<usize>> {
    let mut spans = Vec::new();
    for (side, text) in [(MINE, BASE), (MINE, MINE), (THEIRS, BASE), (THEIRS, THEIRS)] {
        let (row_of, lines) = (rows::index(texts, rows, text), find_lines(texts[text]));
        let differs = |row: &Row| row.units[side].is_none() || row.is_changed_by(texts, side);
        let mut last_changed: HashMap<usize, usize> = HashMap::new();
        for (line, parent) in lines.into_iter().rev() {
            let (row, below) = (row_of[line], last_changed.remove(&line));
            let is_edited = rows[row].units[BASE].is_some() && rows[row].is_changed_by(texts, side);
            spans.extend(below.filter(|_| is_edited).map(|last| row.min(last)..row.max(last)));
            if let Some((parent, last)) = parent.zip(below.or(differs(&rows[row]).then_some(row))) {
                last_changed.entry(parent).or_insert(last);
            }
        }
    }
    spans
}

/// Returns whether the lines under a key have replaced its old value, and none of them is an item with that value.
pub fn drops(entry: &[Unit<'_>], old: &str) -> bool {
    let [key, lines @ ..] = entry else { return false };
    let is_replaced = key.is_front_matter && !old.is_empty() && split(key).is_some_and(|(_, value)| value.is_empty());
    is_replaced && !lines.iter().filter_map(|line| line.body.trim().strip_prefix('-')).any(|item| unquoted(item.trim()) == old)
}

/// Returns the number of units in the front matter, which follow the edge.
fn count(units: &[Unit<'_>]) -> usize {
    units[1..].partition_point(|unit| unit.is_front_matter)
}

/// Returns the lines between the fences without comments, each with the line that it stands under.
fn find_lines(units: &[Unit<'_>]) -> Vec<(usize, Option<usize>)> {
    let lines: Vec<usize> = (2..count(units)).filter(|line| !units[*line].key.trim_start().starts_with('#')).collect();
    let parents = find_parents(lines.iter().map(|line| (units[*line].depth, true)));
    lines.iter().zip(parents).map(|(line, parent)| (*line, parent.map(|position| lines[position]))).collect()
}

fn is_item(unit: &Unit<'_>) -> bool {
    unit.body.split_whitespace().next() == Some("-")
}

/// Returns the name and the value of a line `name: value`.
fn split<'a>(unit: &Unit<'a>) -> Option<(String, &'a str)> {
    let line = (!is_item(unit)).then_some(unit.body.trim())?;
    let quoted = ['"', '\''].into_iter().find_map(|quote| Some(line.strip_prefix(quote)?.find(quote)? + 2)).unwrap_or(0);
    let is_separator = |at: &usize| *at >= quoted && line[at + 1..].chars().next().is_none_or(char::is_whitespace);
    let colon = line.match_indices(':').map(|(at, _)| at).find(is_separator)?;
    let value = line[colon + 1..].trim_start();
    Some((comparable(unquoted(line[..colon].trim_end())), if value.starts_with('#') { "" } else { value }))
}

fn unquoted(text: &str) -> &str {
    ['"', '\''].into_iter().find_map(|quote| text.strip_prefix(quote)?.strip_suffix(quote)).unwrap_or(text)
}
