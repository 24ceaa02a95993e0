//! Names what a suggestion does to a table, for people who do not read its pipes and dashes.

/// A change of rows or columns. The cells are separated by dots, and rows by line breaks.
#[derive(Debug, PartialEq)]
pub struct TableChange {
    pub name: String,
    pub removed: String,
    pub added: String,
}

/// Names an edit of one whole cell of a delimiter row.
pub fn alignment_change(old: &str, new: &str) -> Option<&'static str> {
    let [old, new] = [old, new].map(|text| text.trim_matches([' ', '|']));
    let is_cell = |text: &str| text.len() >= 3 && !text.contains('|') && is_rule(text);
    let colons = |text: &str| (text.starts_with(':'), text.ends_with(':'));
    (is_cell(old) && is_cell(new) && colons(old) != colons(new)).then(|| match colons(new) {
        (true, true) => "Centre a column",
        (false, true) => "Align a column right",
        _ => "Align a column left",
    })
}

/// Takes each edit's removed and added text. Returns `None` unless all of them are cells of whole rows or columns.
pub fn table_change(edits: &[(&str, &str)]) -> Option<TableChange> {
    let sides = || edits.iter().flat_map(|(old, new)| [*old, *new]).filter(|text| !text.is_empty());
    let rule = edits.iter().find(|(old, new)| is_rule(&format!("{old}|{new}")));
    let has_pipes = edits.len() > 1 && edits.iter().all(|(old, new)| old.contains('|') || new.contains('|'));
    let is_columns = rule.is_some() && has_pipes && !sides().any(|text| text.contains('\n'));
    if !is_columns && (sides().next().is_none() || !sides().all(is_rows)) {
        return None;
    }
    let (unit, sign, counted) = if is_columns { ("column", '|', std::slice::from_ref(rule?)) } else { ("row", '\n', edits) };
    let (before, after) = counted.iter().fold((0, 0), |(a, b), (old, new)| (a + old.matches(sign).count(), b + new.matches(sign).count()));
    let separator = if is_columns { " · " } else { "\n" };
    let (removed, added) = (words(edits.iter().map(|edit| edit.0), separator), words(edits.iter().map(|edit| edit.1), separator));
    let is_moved = grid(edits.iter().map(|edit| edit.0), is_columns) == grid(edits.iter().map(|edit| edit.1), is_columns);
    let verb = if after > before { "Add" } else { "Remove" };
    let name = match before.abs_diff(after) {
        0 if is_moved => format!("Move a {unit}"),
        0 => format!("Change the {unit}s"),
        _ if !is_columns && sides().flat_map(str::lines).any(is_rule_line) && before.min(after) == 0 => format!("{verb} a table"),
        1 => format!("{verb} a {unit}"),
        _ => format!("{verb} {unit}s"),
    };
    Some(TableChange { name, removed, added })
}

/// Whether a text is a part of a delimiter row.
fn is_rule(text: &str) -> bool {
    text.contains('-') && text.split('|').all(|cell| cell.trim().trim_matches(':').chars().all(|sign| sign == '-'))
}

/// A row of lone dashes is more often data.
fn is_rule_line(line: &str) -> bool {
    line.contains("--") && is_rule(line)
}

fn is_rows(text: &str) -> bool {
    text.contains('\n')
        && text.matches('|').count() > 1
        && text.lines().map(str::trim_end).all(|line| line.is_empty() || line.ends_with('|'))
}

/// The cells of each line, with the empty ones, because a value in another place is a change and not a move.
fn grid<'a>(texts: impl Iterator<Item = &'a str>, is_columns: bool) -> Vec<Vec<&'a str>> {
    let lines = texts.flat_map(str::lines).filter(|line| !is_rule_line(line));
    let lines = lines.map(|line| line.strip_prefix('|').unwrap_or(line).trim_end());
    // An edit of rows may end with the next row's first pipe, which is no cell.
    let lines = lines.filter(|line| is_columns || !line.is_empty());
    lines.map(|line| line.strip_suffix('|').unwrap_or(line).split('|').map(str::trim).collect()).collect()
}

fn words<'a>(texts: impl Iterator<Item = &'a str>, separator: &str) -> String {
    let cells = |line: &str| {
        // A line break cannot occur in a line, so it stands in for an escaped pipe.
        let line = line.replace("\\|", "\n");
        line.split('|').map(str::trim).filter(|cell| !cell.is_empty()).collect::<Vec<_>>().join(" · ").replace('\n', "|")
    };
    let lines = texts.flat_map(str::lines).filter(|line| !is_rule_line(line)).map(cells);
    lines.filter(|line| !line.is_empty()).collect::<Vec<_>>().join(separator)
}

#[cfg(test)]
mod tests {
    use super::{alignment_change, table_change};

    #[test]
    fn an_alignment_is_named() {
        assert_eq!(alignment_change(" --- |", " --: |"), Some("Align a column right"));
        assert_eq!(alignment_change("---", "----"), None);
        assert_eq!(alignment_change("-", ":"), None);
    }

    #[test]
    fn only_whole_rows_and_columns_are_named() {
        let named =
            |edits: &[(&str, &str)]| table_change(edits).map(|change| format!("{}: {} > {}", change.name, change.removed, change.added));
        for (edits, expected) in [
            (&[("| a | b \\| c |\n", "")][..], Some("Remove a row: a · b | c > ")),
            (&[("", "\n| a |  |\n| b | - |")], Some("Add rows:  > a\nb · -")),
            (&[(" a | b |\n|", ""), ("", " a | b |\n|")], Some("Move a row: a · b > a · b")),
            (&[("| a |  | b |\n", ""), ("", "\n| a |  | b |")], Some("Move a row: a · b > a · b")),
            (&[("| a | b |  |\n", ""), ("", "| a |  | b |\n")], Some("Change the rows: a · b > a · b")),
            (&[("", "Age |"), ("", "--- |"), ("", "30 |"), ("", " |")], Some("Add a column:  > Age · 30")),
            (&[(" a |", ""), ("", " a |"), (": | ---", "- | --:")], Some("Move a column: a > a")),
            (&[("", "\n\n| a |\n| --- |\n| b |")], Some("Add a table:  > a\nb")),
            (&[("-", ":")], None),
            (&[("a", "a | b")], None),
            (&[("", "| a | b |\n\nAnd words.")], None),
            (&[("a", "b"), ("", "--- |")], None),
        ] {
            assert_eq!(named(edits).as_deref(), expected, "{edits:?}");
        }
    }
}
