//! Tests of which approvals are said not to count, and why.

use super::{person, ready, section, snapshot, submitted};
use crate::approval::{IneligibleReason, RevisionSnapshot, SubmittedVerdict, Uncounted, VerdictOutcome};
use crate::conflict::ConflictFacts;
use crate::gate::GateFacts;
use crate::policy::{ApprovalScope, Policy};
use crate::review::Verdict::{Approve, RequestChanges};

fn reasons(facts: &GateFacts) -> Vec<Uncounted> {
    facts.uncounted_approvals().iter().map(|one| one.why).collect()
}

fn with(verdicts: Vec<SubmittedVerdict>) -> GateFacts {
    GateFacts { verdicts, ..ready() }
}

fn with_outcome(outcome: VerdictOutcome) -> GateFacts {
    with(vec![SubmittedVerdict { outcome, ..submitted(1, Approve, 2) }])
}

#[test]
fn each_approval_that_the_gate_leaves_out_has_its_reason() {
    let token = IneligibleReason::Token;
    for (facts, why) in [
        (GateFacts { authors: vec![person(1).id.unwrap()], ..ready() }, Uncounted::Author),
        (with_outcome(VerdictOutcome::Ineligible(token)), Uncounted::Ineligible(token)),
        (with(vec![submitted(1, Approve, 1)]), Uncounted::TextChanged),
        (GateFacts { base: 4, version: 4, ..ready() }, Uncounted::AcceptedTextChanged),
        (GateFacts { conflicts: ConflictFacts { open: 1, resolved_after: 0 }, ..ready() }, Uncounted::AcceptedTextChanged),
    ] {
        assert_eq!(reasons(&facts), [why]);
        assert!(facts.coverage().iter().all(|part| part.by.is_empty()), "{why:?}");
    }
}

#[test]
fn an_approval_that_counts_or_has_ended_needs_no_reason() {
    for facts in [
        ready(),
        GateFacts { revisions: vec![snapshot(1, "b"), snapshot(2, "b")], ..with(vec![submitted(1, Approve, 1)]) },
        with(vec![submitted(1, Approve, 1), submitted(1, Approve, 2)]),
        with(vec![submitted(0, Approve, 2), submitted(0, RequestChanges, 2)]),
        with_outcome(VerdictOutcome::Withdrawn),
    ] {
        assert_eq!(reasons(&facts), []);
    }
}

#[test]
fn by_section_an_approval_of_an_earlier_revision_counts_in_part() {
    let revision =
        |number, hash| RevisionSnapshot { sections: vec![section("Storage", "same"), section("Rollout", hash)], ..snapshot(number, hash) };
    let facts = GateFacts {
        policy: Policy { cover: ApprovalScope::BySection, ..Policy::default() },
        revisions: vec![revision(1, "a"), revision(2, "b")],
        ..with(vec![submitted(1, Approve, 1)])
    };
    assert_eq!(reasons(&facts), [Uncounted::SectionsChanged]);
}
