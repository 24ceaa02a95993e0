//! What approvals cover: a whole revision, or each part that differs from the accepted text.
//!
//! An approval covers a part only if the approved revision made exactly that change: from the same title or section of the accepted text,
//! to the same title or section, or to its removal.

use std::collections::{HashMap, HashSet};

use super::{RevisionSnapshot, SubmittedVerdict, is_current};
use crate::ids::AccountId;
use crate::policy::ApprovalScope;
use crate::review::Verdict;
use crate::section::Section;

/// The parts of an accepted version that approvals depend on.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AcceptedSnapshot {
    pub version: i32,
    pub title: String,
    pub sections: Vec<Section>,
}

/// The data needed to work out what approvals cover.
#[derive(Clone, Copy, Debug)]
pub struct CoverageInput<'a> {
    pub scope: ApprovalScope,
    /// The earlier revisions whose approvals may count, followed by the newest revision.
    pub revisions: &'a [RevisionSnapshot],
    /// The base versions of these revisions, and the version that a merge would replace. Excludes version 0, the empty text.
    pub accepted: &'a [AcceptedSnapshot],
    /// The version that a merge would replace.
    pub base: i32,
    /// The authors of the newest revision.
    pub authors: &'a [AccountId],
}

/// The part of a revision that an approval applies to.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum ChangeLocation<'a> {
    Whole,
    Title,
    /// A section, identified by its heading path and the number of earlier sections with the same path.
    Section(&'a [String], u32),
}

/// What a revision has at a `ChangeLocation`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum PartContent<'a> {
    /// The title's text, or the section's hash.
    Present(&'a str),
    /// The accepted text's section with this hash was removed.
    Removed(&'a str),
}

/// A part that needs approval, and the approvals that it has.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Coverage<'a> {
    pub location: ChangeLocation<'a>,
    /// The section's [`Section::aliases`] before and after the change.
    pub aliases: Vec<&'a str>,
    /// Whether the change removes a section of the accepted text.
    pub removed: bool,
    /// The approvals that cover it, as indexes into the list of all verdicts.
    pub by: Vec<usize>,
    /// The approvals of revisions in which this part was different.
    pub outdated: Vec<usize>,
}

/// An approval that counts.
struct Approval {
    /// Its index in the list of all verdicts.
    index: usize,
    revision: i32,
}

impl<'a> Coverage<'a> {
    /// `covers` says whether a revision made this change, or `None` if it did not have the part.
    fn new(location: ChangeLocation<'a>, removed: bool, approvals: &[Approval], covers: impl Fn(i32) -> Option<bool>) -> Self {
        let with = |answer: bool| approvals.iter().filter(|one| covers(one.revision) == Some(answer)).map(|one| one.index).collect();
        Self { location, aliases: Vec::new(), removed, by: with(true), outdated: with(false) }
    }
}

/// Returns every part of the newest revision that needs approval, in text order. Empty if there is no revision or it changes nothing.
pub fn compute_coverage<'a>(verdicts: &[SubmittedVerdict], input: CoverageInput<'a>) -> Vec<Coverage<'a>> {
    let counts = |index: &usize| {
        let SubmittedVerdict { by, verdict, .. } = &verdicts[*index];
        *verdict == Verdict::Approve && by.id.is_some_and(|account| !input.authors.contains(&account)) && is_current(verdicts, *index)
    };
    let approvals: Vec<Approval> =
        (0..verdicts.len()).filter(counts).map(|index| Approval { index, revision: verdicts[index].revision }).collect();
    cover(&approvals, input)
}

/// Returns whether an approval of the newest revision would cover everything. After a newer version was accepted, it may not.
pub fn shows_every_change(input: CoverageInput<'_>) -> bool {
    let approval = input.revisions.last().map(|newest| Approval { index: 0, revision: newest.number });
    cover(approval.as_slice(), input).iter().all(|part| !part.by.is_empty())
}

fn cover<'a>(approvals: &[Approval], input: CoverageInput<'a>) -> Vec<Coverage<'a>> {
    let Some(newest) = input.revisions.last() else { return Vec::new() };
    match input.scope {
        ApprovalScope::Whole => {
            let is_same = |seen: &RevisionSnapshot| seen.base == input.base && seen.has_same_content(newest);
            let covers = |revision: i32| Some(input.revisions.iter().any(|seen| seen.number == revision && is_same(seen)));
            vec![Coverage::new(ChangeLocation::Whole, false, approvals, covers)]
        }
        ApprovalScope::BySection => section_coverage(approvals, newest, input),
    }
}

fn section_coverage<'a>(approvals: &[Approval], newest: &'a RevisionSnapshot, input: CoverageInput<'a>) -> Vec<Coverage<'a>> {
    let accepted = |version: i32| input.accepted.iter().find(|accepted| accepted.version == version);
    let parts_of = |version: i32| -> HashMap<ChangeLocation<'_>, PartContent<'_>> {
        accepted(version).into_iter().flat_map(|accepted| locate_parts(&accepted.title, &accepted.sections)).collect()
    };
    let replaced = parts_of(input.base);
    // Computed once per revision, because many approvals share a few revisions.
    let seen: HashMap<i32, [HashMap<ChangeLocation<'_>, PartContent<'_>>; 2]> = input
        .revisions
        .iter()
        .map(|revision| {
            (revision.number, [parts_of(revision.base), visible_parts(revision, accepted(revision.base)).into_iter().collect()])
        })
        .collect();
    let mut aliases: HashMap<ChangeLocation<'_>, Vec<&str>> = HashMap::new();
    let sections = newest.sections.iter().chain(accepted(input.base).into_iter().flat_map(|accepted| &accepted.sections));
    for section in sections.filter(|section| !section.aliases.is_empty()) {
        aliases.entry(section_location(section)).or_default().extend(section.aliases.iter().map(String::as_str));
    }
    let changed =
        visible_parts(newest, accepted(input.base)).into_iter().filter(|(location, content)| replaced.get(location) != Some(content));
    changed
        .map(|(location, content)| {
            // Whether an approved revision made this change; `None` if it did not have the part at all.
            let is_same_change = |revision: i32| {
                let [before, after] = seen.get(&revision)?;
                Some(*after.get(&location)? == content && before.get(&location) == replaced.get(&location))
            };
            let coverage = Coverage::new(location, matches!(content, PartContent::Removed(_)), approvals, is_same_change);
            Coverage { aliases: aliases.remove(&location).unwrap_or_default(), ..coverage }
        })
        .collect()
}

/// Pairs the title and each section with its location.
fn locate_parts<'a>(title: &'a str, sections: &'a [Section]) -> impl Iterator<Item = (ChangeLocation<'a>, PartContent<'a>)> {
    let sections = sections.iter().map(|section| (section_location(section), PartContent::Present(&section.hash)));
    std::iter::once((ChangeLocation::Title, PartContent::Present(title))).chain(sections)
}

fn section_location(section: &Section) -> ChangeLocation<'_> {
    ChangeLocation::Section(&section.path, section.occurrence)
}

/// Returns what a revision's reviewers saw: its content, and the sections that it removes from the accepted text.
fn visible_parts<'a>(revision: &'a RevisionSnapshot, accepted: Option<&'a AcceptedSnapshot>) -> Vec<(ChangeLocation<'a>, PartContent<'a>)> {
    let mut shown: Vec<_> = locate_parts(&revision.title, &revision.sections).collect();
    let kept: HashSet<ChangeLocation<'_>> = revision.sections.iter().map(section_location).collect();
    let before = accepted.into_iter().flat_map(|accepted| &accepted.sections);
    shown.extend(
        before
            .filter(|section| !kept.contains(&section_location(section)))
            .map(|section| (section_location(section), PartContent::Removed(&section.hash))),
    );
    shown
}
