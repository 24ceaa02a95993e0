//! The checks that the merge of a random case must pass.

use std::collections::{BTreeMap, BTreeSet};

use super::{Case, KEYS, LABELS, ROWS};

/// The kind of a word's line: how it starts, whether it fits the first line of its block, and whether it is fenced.
type Line = (Option<char>, bool, bool);

impl Case {
    /// Checks the merged text, and the text after taking their side of every conflict.
    pub fn check(&self, merged: &str, with_theirs: &str, conflicts: usize) {
        let story = format!("{}\nwith theirs:\n{with_theirs}", self.story(merged));
        if let Some(expected) = &self.expected {
            assert!(conflicts == 0 && merged == expected, "{conflicts} conflicts, or not the edits of both\n{story}");
        }
        let (base, mine, theirs) = (trace(&self.base), trace(&self.mine), trace(&self.theirs));
        let typed: BTreeSet<&str> = words(&self.mine).chain(words(&self.theirs)).collect();
        for (text, own) in [(merged, &mine), (with_theirs, &theirs)] {
            let found = trace(text);
            assert_eq!(words(text).find(|word| !typed.contains(word)), None, "nobody typed this\n{story}");
            assert_eq!(traceable(text).count(), found.len(), "a word is doubled\n{story}");
            for word in own.keys().filter(|word| !base.contains_key(*word) || (mine.contains_key(*word) && theirs.contains_key(*word))) {
                assert!(found.contains_key(word), "{word} is lost\n{story}");
            }
            for (word, line) in &found {
                assert!(own.contains_key(word) || !base.contains_key(word), "{word} was deleted, and is back\n{story}");
                assert!([&mine, &theirs].iter().any(|side| side.get(word) == Some(line)), "{word} is in another kind of block\n{story}");
            }
            self.check_meaning(text);
        }
        if conflicts == 0 {
            self.check_order(merged);
        }
    }

    /// Checks that no name is given twice, and that each word has the key, column and definition that it has in one of the sides.
    pub fn check_meaning(&self, text: &str) {
        let starts = KEYS.map(|key| format!("{key}:")).into_iter().chain(LABELS.map(|label| format!("[{label}]:")));
        for start in starts {
            assert!(text.matches(&start).count() <= 1, "{start:?} is there twice\n{}", self.story(text));
        }
        for (block, name) in text.split("\n\n").flat_map(|block| ROWS.map(|name| (block, name))) {
            let count = table(block).iter().filter(|row| row[0].trim() == name).count();
            assert!(count <= 1, "{name} has two rows\n{}", self.story(text));
        }
        let known = &meanings(&self.mine) | &meanings(&self.theirs);
        assert_eq!(meanings(text).difference(&known).next(), None, "nobody meant this\n{}", self.story(text));
    }

    /// Checks that two words of a block have changed places exactly if one side had them do so.
    fn check_order(&self, merged: &str) {
        let places =
            [self.mine.as_str(), self.theirs.as_str(), merged].map(|text| traceable(text).zip(0..).collect::<BTreeMap<_, usize>>());
        for block in self.base.split("\n\n") {
            let kept: Vec<&str> = traceable(block).filter(|word| places.iter().all(|places| places.contains_key(word))).collect();
            for (one, later) in kept.iter().enumerate().flat_map(|(at, one)| kept[at + 1..].iter().map(move |later| (one, later))) {
                let [mine, theirs, both] = places.each_ref().map(|places| places[later] < places[one]);
                assert_eq!(both, mine || theirs, "the order of {one} and {later}\n{}", self.story(merged));
            }
        }
    }

    fn story(&self, merged: &str) -> String {
        format!("base:\n{}\nmine:\n{}\ntheirs:\n{}\nmerged:\n{merged}", self.base, self.mine, self.theirs)
    }
}

/// Invisible characters are part of a word.
fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|letter: char| letter.is_ascii() && !letter.is_alphanumeric()).filter(|word| word.starts_with(char::is_alphabetic))
}

fn traceable(text: &str) -> impl Iterator<Item = &str> {
    words(text).filter(|word| word.contains(|letter: char| letter.is_ascii_digit()))
}

fn trace(text: &str) -> BTreeMap<&str, Line> {
    let start =
        |line: &str| line.trim_start_matches(|letter: char| letter.is_ascii_digit()).chars().next().filter(|start| !start.is_alphabetic());
    let (mut found, mut is_fenced) = (BTreeMap::new(), false);
    for block in text.split("\n\n") {
        let first = block.lines().next().unwrap_or_default();
        let has_delimiter = block.lines().nth(1).is_some_and(|line| line.starts_with("|-"));
        for line in block.lines() {
            is_fenced ^= line == "```";
            let fits = start(line) == start(first)
                && line.matches('|').count() == first.matches('|').count()
                && has_delimiter == line.starts_with('|');
            found.extend(traceable(line).map(|word| (word, (start(line), fits, is_fenced))));
        }
    }
    found
}

/// Returns the cells of a block's rows, if it is a table.
fn table(block: &str) -> Vec<Vec<&str>> {
    if block.starts_with("<table>") {
        block.split("<tr>").skip(1).map(|row| row.split("<td>").skip(1).filter_map(|cell| cell.split('<').next()).collect()).collect()
    } else {
        block.lines().filter(|line| line.starts_with("| ")).map(|line| line.trim_matches('|').split('|').collect()).collect()
    }
}

/// Returns words with what gives them their meaning: the key or the heading above them, or the definition that they cite.
fn meanings(text: &str) -> BTreeSet<(&str, Option<&str>)> {
    let mut found = BTreeSet::new();
    let front_matter = text.strip_prefix("---\n").and_then(|rest| rest.split("\n---").next()).unwrap_or_default();
    let mut key = None;
    for line in front_matter.lines() {
        key = line.split_once(':').map(|(name, _)| name).or(key);
        found.extend(traceable(line).map(|word| (word, key)));
    }
    for rows in text.split("\n\n").map(table) {
        for (column, cell) in rows.iter().flat_map(|row| row.iter().enumerate()) {
            found.extend(traceable(cell).map(|word| (word, rows[0].get(column).and_then(|heading| words(heading).next()))));
        }
    }
    for label in LABELS.map(|label| format!("[{label}]")) {
        let definition = text.split_once(&format!("{label}: ")).and_then(|(_, rest)| words(rest).next());
        let citing = text.split_whitespace().filter(|word| word.contains(&label) && !word.starts_with(&label));
        found.extend(citing.flat_map(traceable).map(|word| (word, definition)));
    }
    found
}
