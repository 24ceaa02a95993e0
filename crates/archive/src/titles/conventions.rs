//! What only the whole archive tells about the titles of its files.

use std::collections::{HashMap, HashSet};

use crate::{Entry, names};

/// The folder in which Obsidian keeps a vault's settings.
pub const VAULT_SETTINGS: &str = ".obsidian";
const DASHES: [&str; 3] = [" - ", " – ", " — "];

pub struct Conventions<'a> {
    /// What most headings start with, such as a project's name before a dash.
    pub lead: Option<&'a str>,
    /// Whether most headings start with their file's number and only a space, as in "12 Logging".
    pub has_bare_labels: bool,
    /// The folders of Obsidian's vaults, each with its last slash.
    vaults: HashSet<&'a str>,
}

impl<'a> Conventions<'a> {
    /// Takes all files, and each design's number and heading.
    pub fn learn(entries: &'a [Entry], designs: &[(Option<i32>, &str)]) -> Self {
        let has_bare_label = |(number, heading): &&(Option<i32>, &str)| {
            names::in_title(heading)
                .is_some_and(|(found, is_marked)| !is_marked && found.prefix.is_empty() && Some(found.number) == *number)
        };
        let labelled = designs.iter().filter(has_bare_label).count();
        let vault =
            |entry: &'a Entry| folders(&entry.path).find(|folder| entry.path[folder.len()..].split('/').next() == Some(VAULT_SETTINGS));
        Self {
            lead: common_lead(entries.iter().filter_map(|entry| entry.facts.as_ref()?.titles[1].as_deref())),
            has_bare_labels: labelled >= 2 && labelled * 2 > designs.len(),
            vaults: entries.iter().filter_map(vault).collect(),
        }
    }

    pub fn is_in_vault(&self, path: &str) -> bool {
        folders(path).any(|folder| self.vaults.contains(folder))
    }
}

/// Returns the folders of a path from the root, which is empty, each with its last slash.
fn folders(path: &str) -> impl Iterator<Item = &str> {
    std::iter::once("").chain(path.match_indices('/').map(|(slash, _)| &path[..=slash]))
}

fn common_lead<'a>(headings: impl Iterator<Item = &'a str>) -> Option<&'a str> {
    let (mut counts, mut all) = (HashMap::new(), 0);
    for heading in headings {
        all += 1;
        if let Some(end) = DASHES.iter().filter_map(|dash| Some(heading.find(dash)? + dash.len())).min() {
            *counts.entry(&heading[..end]).or_insert(0) += 1;
        }
    }
    counts.into_iter().find(|(_, count)| *count >= 3 && count * 2 > all).map(|(lead, _)| lead)
}
