//! Values for tests, also those of other crates.

use time::OffsetDateTime;
use uuid::Uuid;

use crate::account::Person;
use crate::ids::{DesignId, ProposalId};
use crate::proposal::{ProposalPage, ProposalState};
use crate::revision::RevisionSummary;
use crate::role::Role;

/// Builds a proposal's page for an author with the given role.
pub fn page(state: ProposalState, role: Role) -> ProposalPage {
    ProposalPage {
        id: ProposalId(Uuid::nil()),
        number: 2,
        restricted: false,
        title: String::new(),
        why: String::new(),
        state,
        by: Person { id: None, name: "Di".into(), via: None },
        design: DesignId(Uuid::nil()),
        design_number: 1,
        design_title: String::new(),
        title_follows: false,
        pull_requests: Vec::new(),
        retired: None,
        version: 1,
        first_version: Some(1),
        revision_floor: 1,
        base: 1,
        held_by: None,
        close_reason: None,
        closed_as: None,
        merged_version: None,
        archived: false,
        imported: false,
        credit: None,
        role,
        wrote: true,
        took_over: false,
        asked: false,
        asked_to_look: false,
        mergeable: false,
        ready: false,
        edited: false,
        changes_requested: false,
        last_reviewed: None,
        verdict: None,
        revisions: Vec::new(),
        open_threads: 0,
        conflicts: 0,
        resolved_after: 0,
        next: None,
        left_out: None,
        moved_edits: None,
        rest: None,
        awaited: Vec::new(),
        byline: crate::next_step::Byline::default(),
        look_from: None,
    }
}

/// A change to an accepted design, with this many revisions.
pub fn in_review(revisions: i32) -> ProposalPage {
    let page = page(ProposalState::InReview, Role::Editor);
    let revision = |number| RevisionSummary { number, title: String::new(), by: page.by.clone(), at: OffsetDateTime::UNIX_EPOCH, base: 1 };
    ProposalPage { revisions: (1..=revisions).rev().map(revision).collect(), ..page.clone() }
}
