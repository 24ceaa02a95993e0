//! Which files are designs, going by their names and places.

use model::file_path::{self, FileKind, folder, name};

use super::Files;
use crate::names::{dated, numbered, stem};
use crate::{Entry, Facts};

/// The text of a numbered folder, in the order in which they are looked for.
const MAIN_TEXTS: [&str; 6] = ["readme", "index", "design", "spec", "proposal", "rfc"];
const INDEXES: [&str; 6] = ["readme", "index", "_index", "summary", "toc", "_sidebar"];
const PROJECT_FILES: [&str; 9] =
    ["contributing", "changelog", "license", "licence", "code_of_conduct", "security", "agents", "claude", "maintainers"];

pub enum Role<'a> {
    /// With the name of the file or folder that has its number, and what its side file says.
    Design {
        stem: &'a str,
        side: Option<&'a Facts>,
    },
    /// With the path of the design that it belongs to.
    Other {
        why: &'static str,
        parent: Option<&'a str>,
    },
    Unusable(String),
}

/// Returns the role of each text, side file and unreadable file, in the order of their paths.
pub fn assign<'a>(files: &Files<'a>) -> Vec<(&'a Entry, Role<'a>)> {
    let mut roles: Vec<(&Entry, Role<'_>)> = files.all.values().filter_map(|entry| Some((*entry, role(files, entry)?))).collect();
    let is_marked = |(entry, role): &(&Entry, Role<'_>)| match (role, &entry.facts) {
        (Role::Design { stem, side }, Some(facts)) => {
            Some(numbered(stem).is_some() || dated(stem).is_some() || side.is_some() || facts.number.is_some() || facts.status.is_some())
        }
        _ => None,
    };
    let marks: Vec<Option<bool>> = roles.iter().map(is_marked).collect();
    let count = |mark: bool| marks.iter().filter(|own| **own == Some(mark)).count();
    if count(true) > 2 * count(false) {
        for ((_, role), _) in roles.iter_mut().zip(&marks).filter(|(_, mark)| **mark == Some(false)) {
            *role = Role::Other { why: "Unlike the designs, it has neither a number nor a status.", parent: None };
        }
    }
    roles
}

fn role<'a>(files: &Files<'a>, entry: &'a Entry) -> Option<Role<'a>> {
    let (path, other) = (entry.path.as_str(), |why, parent| Some(Role::Other { why, parent }));
    if let Some(problem) = &entry.problem {
        return Some(Role::Unusable(problem.clone()));
    }
    let (facts, owner) = (entry.facts.as_ref()?, owner(files, path));
    let (own, lower) = (stem(name(path)), stem(name(path)).to_lowercase());
    if FileKind::of(path) == FileKind::Yaml {
        let parent = owner.filter(|_| file_path::is_safe(path) && facts.status.is_some())?;
        return other("It is a side file.", Some(parent));
    }
    if !name(path).contains('.') && numbered(own).is_none() {
        return None;
    }
    match owner {
        _ if facts.text_hash.is_empty() => Some(Role::Unusable(facts.warnings.concat())),
        _ if !file_path::is_safe(path) => Some(Role::Unusable("It is in a hidden folder, or its path is not allowed.".into())),
        _ if facts.is_generated => Some(Role::Unusable("An export wrote it, as an index or a decision.".into())),
        _ if is_template(path) => other("It is a template.", None),
        Some(owner) if owner == path => {
            let beside =
                files.below(folder(path)).filter(|side| folder(&side.path) == folder(path) && FileKind::of(&side.path) == FileKind::Yaml);
            let side = beside.filter_map(|side| side.facts.as_ref()).find(|side| side.status.is_some());
            Some(Role::Design { stem: name(folder(path)), side })
        }
        Some(owner) => other("It is an appendix.", Some(owner)),
        None if INDEXES.contains(&lower.as_str()) => other("It is an index.", None),
        None if PROJECT_FILES.contains(&lower.as_str()) && !own.contains(char::is_lowercase) => other("It is about the repository.", None),
        None => Some(Role::Design { stem: own, side: None }),
    }
}

pub fn is_template(path: &str) -> bool {
    let is_one = |part: &str| {
        let lower = stem(part).to_lowercase();
        let words: Vec<&str> = lower.split(['-', '_', '.', ' ']).filter(|word| !word.is_empty()).collect();
        let is_kind = |word: &&str| {
            matches!(*word, "adr" | "rfc" | "kep" | "design" | "doc" | "proposal" | "decision" | "record" | "template" | "templates")
        };
        let is_unnumbered = numbered(stem(part)).is_some_and(|numbered| numbered.number == 0) || words.iter().all(is_kind);
        matches!(words.first(), Some(&("nnnn" | "xxxx" | "nnn" | "xxx"))) || (lower.contains("template") && is_unnumbered)
    };
    path.split('/').any(is_one)
}

/// Returns the design whose folder a file is in: the main text of a numbered folder, or the text beside it with its name.
fn owner<'a>(files: &Files<'a>, path: &str) -> Option<&'a str> {
    let is_text = |entry: &&Entry| entry.facts.is_some() && FileKind::of(&entry.path) == FileKind::Markdown;
    let is_year = |name: &str| name.parse().is_ok_and(|year: i32| (1990..2100).contains(&year));
    let has_number = |name: &str| numbered(name).is_some() || dated(name).is_some();
    let folders = path.match_indices('/').map(|(slash, _)| &path[..slash]);
    folders.filter(|own| has_number(name(own)) && !is_year(name(own))).find_map(|own| {
        if let Some(beside) = files.all.get(format!("{own}.md").as_str()) {
            return Some(beside.path.as_str());
        }
        let mut texts = Vec::new();
        for text in files.below(own).filter(is_text) {
            // Such a folder is a chapter that holds designs.
            if text.path[own.len() + 1..].split('/').any(|part| has_number(stem(part)) && stem(part) != name(own)) {
                return None;
            }
            texts.extend((folder(&text.path) == own).then_some(text.path.as_str()));
        }
        let named = |wanted: &str| texts.iter().find(|text| stem(name(text)).eq_ignore_ascii_case(wanted));
        MAIN_TEXTS.into_iter().chain([name(own)]).find_map(named).or(texts.first().filter(|_| texts.len() == 1)).copied()
    })
}
