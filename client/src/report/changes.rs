//! A unified diff for reading: each change under its heading, and long lines cut down to the words that differ.

use std::collections::BTreeMap;

use api::proposals::answers::ProposalDetails;
use model::sentence::truncate_quote;

use super::quote;

/// About a line on each side of the changed words, which is enough to find and to quote them.
const CONTEXT_CHARS: usize = 80;

/// A line of the diff, after its sign: `-`, `+` or a space.
type Row<'a> = (char, &'a str);

/// Neighbouring changed lines.
struct Change<'a> {
    /// In the new text, from 1.
    line: usize,
    rows: Vec<Row<'a>>,
}

/// `text` is the newer side.
pub fn all(proposal: &ProposalDetails, (from, to): (&str, &str), (diff, text): (&str, &str)) -> String {
    let [added, removed] = ['+', '-'].map(|sign| diff.lines().filter(|line| line.starts_with(sign)).count());
    let summary = if diff.is_empty() {
        format!("Nothing changes from {} to {}.", side(from), side(to))
    } else if from == "v0" || from == "accepted" && proposal.number == 1 {
        format!("It is a new design, so all {added} lines are new.")
    } else {
        format!("From {} (-) to {} (+). Lines added: {added}. Lines removed: {removed}.", side(from), side(to))
    };
    super::paragraphs([super::proposal(proposal), summary].into_iter().chain(describe(diff, text)), "")
}

fn side(word: &str) -> String {
    match (word, word.strip_prefix('v')) {
        ("live", _) => "the latest text".into(),
        ("accepted" | "suggested", _) => format!("the {word} text"),
        (_, Some(version)) => format!("version {version}"),
        _ if word.parse::<u32>().is_ok() => format!("revision {word}"),
        _ => word.into(),
    }
}

/// Returns each change under its heading.
fn describe(diff: &str, text: &str) -> Vec<String> {
    let (mut headings, mut first_line) = (BTreeMap::new(), 1);
    for section in render::sections(text) {
        headings.insert(first_line, truncate_quote(&section.heading, CONTEXT_CHARS));
        first_line += section.text.matches('\n').count();
    }
    let mut changes = Vec::new();
    for Change { line, rows } in parse(diff) {
        // Removed lines stood before this line, which may begin the next section.
        let within = if rows.iter().any(|row| row.0 == '+') { line } else { line.saturating_sub(1) };
        let heading = headings.range(..=within).next_back().map(|(_, heading)| heading).filter(|heading| !heading.is_empty());
        let heading = heading.map_or_default(|heading| format!(", in “{heading}”"));
        changes.push(format!("## Line {line}{heading}\n{}", quote(&shorten(&rows).join("\n"))));
    }
    let pictures = diff.lines().filter_map(|line| line.strip_prefix("Binary files ")?.strip_suffix(" differ"));
    // The path is named twice, with " and " between.
    let paths = pictures.filter_map(|both| both.get(..both.len().saturating_sub(" and ".len()) / 2));
    changes.extend(paths.map(|path| format!("## A replaced picture\n{}", quote(path))));
    changes
}

/// A change keeps the unchanged line on each side, unless a blank line parts them. Blank lines between changed lines end no change.
fn parse(diff: &str) -> Vec<Change<'_>> {
    let (mut changes, mut open, mut unchanged, mut line) = (Vec::new(), None::<Change<'_>>, Vec::<Row<'_>>::new(), 1_usize);
    let is_filled = |row: &&Row<'_>| !row.1.trim().is_empty();
    for row in diff.lines() {
        match row.split_at_checked(1) {
            Some(("@", header)) => {
                changes.extend(open.take());
                unchanged.clear();
                line = header.split_once('+').and_then(|(_, new)| new.split([',', ' ']).next()?.parse().ok()).unwrap_or(1).max(1);
            }
            Some((" ", words)) => {
                if let Some(mut change) = open.take_if(|_| !words.trim().is_empty()) {
                    change.rows.extend(unchanged.is_empty().then_some((' ', words)));
                    changes.push(change);
                }
                unchanged.push((' ', words));
                line += 1;
            }
            Some((sign @ ("-" | "+"), words)) => {
                let before: Vec<Row<'_>> = match open {
                    Some(_) => unchanged.clone(),
                    None => unchanged.last().filter(is_filled).copied().into_iter().collect(),
                };
                let change = open.get_or_insert(Change { line, rows: Vec::new() });
                change.rows.extend(before.into_iter().chain([(if sign == "+" { '+' } else { '-' }, words)]));
                unchanged.clear();
                line += usize::from(sign == "+");
            }
            _ => {}
        }
    }
    changes.extend(open);
    changes
}

/// Where lines were replaced one for one, each pair loses the far ends that both share.
fn shorten(rows: &[Row<'_>]) -> Vec<String> {
    let mut lines = Vec::new();
    for block in rows.chunk_by(|one, next| (one.0 == ' ') == (next.0 == ' ')) {
        let (old, new): (Vec<Row<'_>>, Vec<Row<'_>>) = block.iter().partition(|row| row.0 == '-');
        if old.len() == new.len() {
            let (old, new): (Vec<_>, Vec<_>) = old.iter().zip(&new).map(|(old, new)| narrow(old.1, new.1)).unzip();
            lines.extend(old.iter().map(|words| signed('-', words)).chain(new.iter().map(|words| signed('+', words))));
        } else {
            lines.extend(block.iter().map(|(sign, words)| signed(*sign, words)));
        }
    }
    lines
}

fn signed(sign: char, words: &str) -> String {
    match words.char_indices().nth(2 * CONTEXT_CHARS) {
        Some((end, _)) if sign == ' ' => format!("  {}…", &words[..end]),
        _ => format!("{sign} {words}"),
    }
}

fn narrow(old: &str, new: &str) -> (String, String) {
    let start = spare_bytes(old.chars(), new.chars());
    let same = old.chars().zip(new.chars()).take_while(|(one, other)| one == other).map(|(one, _)| one.len_utf8()).sum::<usize>();
    let end = spare_bytes(old[same..].chars().rev(), new[same..].chars().rev());
    let dots = |cut: usize| if cut > 0 { "…" } else { "" };
    let cut = |line: &str| format!("{}{}{}", dots(start), &line[start..line.len() - end], dots(end));
    (cut(old), cut(new))
}

/// Returns how many of the bytes that two lines begin with can go. The cut is after a space, if one is near.
fn spare_bytes(old: impl Iterator<Item = char>, new: impl Iterator<Item = char>) -> usize {
    let same: Vec<char> = old.zip(new).take_while(|(one, other)| one == other).map(|(one, _)| one).collect();
    let spare = &same[..same.len().saturating_sub(CONTEXT_CHARS)];
    let word = spare.iter().rev().take(CONTEXT_CHARS / 2).position(|character| *character == ' ');
    let word = word.unwrap_or(if spare.len() < CONTEXT_CHARS / 2 { spare.len() } else { 0 });
    spare[..spare.len() - word].iter().map(|character| character.len_utf8()).sum()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn changes_stand_under_their_headings() {
        let (far, near) = ("far ".repeat(50), "far ".repeat(20));
        for (old, new, expected) in [
            (
                "# A\n\nOne.\n\n## B\n\nTwo.\n".into(),
                "# A\n\nOne.\n\n## B\n\nThree.\n".into(),
                "## Line 7, in “B”\n> - Two.\n> + Three.".into(),
            ),
            ("# A\n\n- x\n- y\n# B\n".into(), "# A\n\n- x\n# B\n".into(), "## Line 4, in “A”\n>   - x\n> - - y\n>   # B".into()),
            ("a\n\nb\n".into(), "c\n\nd\n".into(), "## Line 1\n> - a\n> + c\n>   \n> - b\n> + d".into()),
            (format!("{far}3 {far}"), format!("{far}7 {far}"), format!("## Line 1\n> - …{near}3 {}…\n> + …{near}7 {0}…", near.trim_end())),
            ("日".repeat(300), "日".repeat(301), format!("## Line 1\n> - …{}\n> + …{}", "日".repeat(80), "日".repeat(81))),
        ] {
            let (old, new, expected): (String, String, String) = (old, new, expected);
            assert_eq!(describe(&render::unified_diff(&old, &new), &new).join("\n"), expected);
        }
    }
}
