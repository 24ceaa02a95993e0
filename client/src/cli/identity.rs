//! Which design a file is. `push`, `pull`, `import` and `sync` all ask here.
//!
//! The server knows the names that a design's files have had, and git knows those of a file. Where they meet, the text must agree too,
//! because many files are called `plan.md`. Where they do not, a design that has lost its file is still found by its text.
//!
//! A repository is known by its first commit, so that files of the same name in different repositories are told apart.

use std::collections::{BTreeSet, HashMap, HashSet};

use archive::{ExchangedText, ExchangedTexts, Inventory, StoredDesign};
use model::file_path;

use self::evidence::{Certainty, Evidence, Likeness};
pub use self::link::{find_link, require_link};
pub use self::trail::Trail;
use crate::Result;
use crate::api::{Api, DesignRef, query};

mod evidence;
pub mod link;
pub mod site;
mod trail;

/// A name or a title that more designs share is no clue, and each design costs a request.
const MAX_SUSPECTS: usize = 20;
/// Each further path slows the reading of git's history.
const MAX_WATCHED: usize = 200;

pub enum Identity {
    Design(Found),
    /// Only the user can tell whether it is the design with this number.
    Doubtful(i32),
    /// It has or had the path of a design that the token cannot read.
    Hidden,
    /// It was left out or unlinked, or its design was deleted.
    Skipped,
    New,
}

#[derive(Clone)]
pub struct Found {
    pub number: i32,
    /// The name by which it was found, with several paths if files are joined. Empty if the design has no file.
    pub paths: Vec<String>,
    /// The file's position among those paths.
    pub part: usize,
    /// Whether that name is the design's own path, to which `sync` writes.
    is_own: bool,
}

#[derive(PartialEq, Eq, Hash)]
enum Clue {
    Path(String),
    /// This and the following lead only to designs that have no file here.
    Name(String),
    Title(String),
    Gone,
}

pub struct Finder<'a> {
    api: &'a Api,
    team: &'a str,
    trail: &'a Trail<'a>,
    suspects: HashMap<Clue, Vec<Found>>,
    hidden: HashSet<String>,
    skipped: HashSet<String>,
    texts: HashMap<i32, Vec<ExchangedText>>,
}

impl<'a> Finder<'a> {
    /// `has` tells whether a path is here.
    pub fn new(api: &'a Api, team: &'a str, inventory: &Inventory, trail: &'a Trail<'a>, has: impl Fn(&str) -> bool) -> Self {
        let mut suspects: HashMap<Clue, Vec<Found>> = HashMap::new();
        for design in &inventory.designs {
            let (mut add, title) =
                (|clue, found| suspects.entry(clue).or_default().push(found), || Clue::Title(design.title.to_lowercase()));
            let is_lost = !names(design, trail.repository).flatten().any(|path| has(path));
            for (index, paths) in names(design, trail.repository).enumerate() {
                let own = design.source.as_ref().filter(|_| index == 0);
                for (part, path) in paths.iter().enumerate() {
                    let is_gone = !has(path) && trail.had(path);
                    let is_foreign = !is_gone && own.is_some_and(|source| source.commit.is_some());
                    let mut clues = vec![Clue::Path(path.clone())];
                    clues.extend((is_gone && (is_lost || paths.len() > 1)).then_some(Clue::Gone));
                    if is_lost && !is_foreign && paths.len() == 1 {
                        clues.extend([Clue::Name(file_path::name(path).into()), title()]);
                    }
                    for clue in clues {
                        add(clue, Found { number: design.number, paths: paths.to_vec(), part, is_own: own.is_some() });
                    }
                }
            }
            // An earlier release kept no name of a pushed file.
            if design.source.is_none() && design.ties.names.is_empty() && !design.ties.unlinked {
                add(title(), Found { number: design.number, paths: Vec::new(), part: 0, is_own: false });
            }
        }
        suspects.retain(|clue, found| matches!(clue, Clue::Path(_)) || found.len() <= MAX_SUSPECTS);
        let [hidden, skipped] = [&inventory.hidden, &inventory.skipped].map(|hashes| hashes.iter().cloned().collect());
        Self { api, team, trail, suspects, hidden, skipped, texts: HashMap::new() }
    }

    pub async fn find(&mut self, path: &str, title: &str, text: &str) -> Result<Identity> {
        let (names, is_tracked) = (self.trail.names(path), self.trail.is_tracked(path));
        let [is_hidden, is_skipped] =
            [&self.hidden, &self.skipped].map(|hashes| names.iter().any(|name| hashes.contains(&archive::hash(name))));
        let guesses = [Clue::Name(file_path::name(path).into()), Clue::Title(title.to_lowercase()), Clue::Gone];
        let clues = names.iter().cloned().map(Clue::Path).chain(guesses.into_iter().filter(|_| !is_skipped));
        let suspects: Vec<Found> = clues.filter_map(|clue| self.suspects.get(&clue)).flatten().cloned().collect();
        let mut judged = Vec::new();
        for found in suspects.into_iter().filter(|found| is_tracked || !found.paths.is_empty()) {
            let old = found.paths.get(found.part).map_or("", String::as_str);
            let shares_name = names.contains(old);
            let own = [vec![text.to_owned()], if shares_name { self.trail.texts(&[path.into()]).concat() } else { Vec::new() }].concat();
            let evidence = Evidence {
                likeness: Likeness::best(&own, self.texts(found.number).await?, found.paths.len() > 1),
                shares_name,
                is_linked: shares_name
                    && self.trail.linked.get(old) == Some(&found.number)
                    && self.trail.heir(old).is_none_or(|new| new == path),
                is_tracked,
                is_missed: self.trail.had(old) || (found.is_own && file_path::name(old) == file_path::name(path)),
            };
            judged.push(((evidence.certainty(), evidence.is_linked, shares_name, evidence.likeness, found.number), found));
        }
        // Of one design's names, the newest comes first.
        Ok(match judged.into_iter().rev().max_by_key(|(rank, _)| *rank) {
            Some(((Certainty::Sure, ..), found)) => Identity::Design(found),
            // A hidden text cannot be compared, so the path alone counts, even if git does not have the file.
            _ if is_hidden => Identity::Hidden,
            _ if is_skipped => Identity::Skipped,
            Some(((Certainty::Likely, ..), found)) => Identity::Doubtful(found.number),
            _ => Identity::New,
        })
    }

    pub async fn texts(&mut self, design: i32) -> Result<&[ExchangedText]> {
        if !self.texts.contains_key(&design) {
            let texts = load_texts(self.api, &DesignRef { team: self.team.into(), design }).await?;
            self.texts.insert(design, texts);
        }
        Ok(&self.texts[&design])
    }
}

pub async fn load_inventory(api: &Api, team: &str, repository: Option<&str>) -> Result<Inventory> {
    api.get(&format!("/teams/{team}/archive?{}", query(&[("repository", repository)]))).await
}

/// Returns the texts that a design's files may descend from, oldest first, and at least one.
pub async fn load_texts(api: &Api, place: &DesignRef) -> Result<Vec<ExchangedText>> {
    let texts: ExchangedTexts = api.get(&format!("{}/exchanges", place.path())).await?;
    if !texts.items.is_empty() {
        return Ok(texts.items);
    }
    let (text, proposal) = api.find_text(place, None).await?;
    let (proposal, number) = proposal.map(|proposal| (proposal.id, proposal.number)).unzip();
    Ok(vec![ExchangedText { text, proposal, number, ..ExchangedText::default() }])
}

/// Returns a design's own path, and then its other names in a repository.
pub fn names<'a>(design: &'a StoredDesign, repository: Option<&'a str>) -> impl Iterator<Item = &'a [String]> {
    let others = design.ties.names.iter().filter(move |name| name.may_be_in(repository)).map(|name| name.paths.as_slice());
    design.source.iter().map(|source| std::slice::from_ref(&source.path)).chain(others)
}

/// Returns the paths of designs that are not here, and whose fate git should be asked about.
pub fn missing_paths(inventory: &Inventory, repository: Option<&str>, has: impl Fn(&str) -> bool) -> BTreeSet<String> {
    let paths = inventory.designs.iter().rev().flat_map(|design| names(design, repository).flatten());
    paths.filter(|path| !has(path) && file_path::is_safe(path)).take(MAX_WATCHED).cloned().collect()
}
