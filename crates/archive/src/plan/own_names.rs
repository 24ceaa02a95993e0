//! What a folder calls its designs, such as `PAY-6` for `0006-queue.md`.

use std::collections::{BTreeSet, HashMap};

use model::references::name_key;

use crate::Facts;
use crate::names::{self, Numbered};

/// By folder, the letters that its texts put before their numbers.
pub struct OwnNames<'a>(HashMap<&'a str, &'a str>);

impl<'a> OwnNames<'a> {
    /// Takes each design's path, the name of its file or folder, and its facts.
    pub fn learn(designs: &[(&'a str, &'a str, &'a Facts)]) -> Self {
        let mut folders: HashMap<&str, Vec<(&str, &Facts)>> = HashMap::new();
        for (path, stem, facts) in designs {
            folders.entry(folder(path, stem)).or_default().push((stem, facts));
        }
        Self(folders.into_iter().filter_map(|(folder, designs)| Some((folder, common_prefix(&designs)?))).collect())
    }

    /// Returns the number that a text writes after its folder's letters.
    pub fn number(&self, path: &str, stem: &str, facts: &Facts) -> Option<i32> {
        let prefix = self.0.get(folder(path, stem))?;
        written(facts).find(|(found, _)| found.prefix == *prefix).map(|(found, _)| found.number)
    }

    /// Returns the name that a text gives to its own number, or else the one that its folder would.
    pub fn name(&self, path: &str, stem: &str, facts: &Facts, number: i32) -> Option<String> {
        // "EC2: Sizes" is the subject of `0002-ec2-sizes`.
        let is_subject = |prefix: &str| stem.to_uppercase().contains(&format!("{prefix}{number}"));
        let is_label = |found: &Numbered<'_>, is_marked: bool| names::is_series(found.prefix) || (is_marked && !is_subject(found.prefix));
        let own = written(facts).find(|(found, is_marked)| found.number == number && is_label(found, *is_marked));
        let learnt = || Some(format!("{}-{number}", self.0.get(folder(path, stem))?)).filter(|name| name_key(name).is_some());
        own.and_then(|(found, _)| found.name).or_else(learnt)
    }
}

/// Returns the only letters that two texts put before their files' numbers, or that most texts start with.
fn common_prefix<'a>(designs: &[(&str, &'a Facts)]) -> Option<&'a str> {
    // For each prefix, the numbers that the files' names confirm, and those of files without a number.
    let mut uses: HashMap<&str, [BTreeSet<i32>; 2]> = HashMap::new();
    for (stem, facts) in designs {
        let own = names::numbered(stem).map(|found| found.number);
        for (found, _) in written(facts).filter(|(found, _)| own.is_none_or(|own| own == found.number)) {
            uses.entry(found.prefix).or_default()[usize::from(own.is_none())].insert(found.number);
        }
    }
    uses.retain(|_, [confirmed, others]| confirmed.len() >= 2 || (others.len() >= 3 && others.len() * 2 > designs.len()));
    uses.keys().next().copied().filter(|_| uses.len() == 1)
}

/// Returns the names in a text's header, and whether each is marked as a label.
fn written(facts: &Facts) -> impl Iterator<Item = (Numbered<'_>, bool)> {
    let in_field = facts.name.as_deref().and_then(names::split).map(|found| (found, true));
    let in_titles = facts.titles[..2].iter().flatten().filter_map(|title| names::in_title(title));
    in_field.into_iter().chain(in_titles).filter(|(found, _)| found.name.is_some() && found.number > 0)
}

/// Returns the folder that holds a design's file, or its own folder.
fn folder<'p>(path: &'p str, stem: &str) -> &'p str {
    path.rfind(&format!("/{stem}")).map_or("", |end| &path[..end])
}
