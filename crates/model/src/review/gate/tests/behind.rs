//! Tests of a revision that was sent before the newest accepted version, while the text stayed the same.

use super::RequirementName::{Approved, BaseCurrent};
use super::*;

/// Bo approved revision 2, which changes Storage from "old" to "b". Then version 4 was accepted with this Storage.
fn after_version(cover: ApprovalScope, storage: &str) -> GateFacts {
    let accepted = |version, hash| AcceptedSnapshot { version, title: "Ledger".into(), sections: vec![section("Storage", hash)] };
    let policy = Policy { cover, ..Policy::default() };
    GateFacts { policy, accepted: vec![accepted(3, "old"), accepted(4, storage)], base: 4, version: 4, ..ready() }
}

fn unmet(facts: &GateFacts) -> Vec<RequirementName> {
    Gate::evaluate(facts).requirements.iter().filter(|one| !one.passes()).map(|one| one.name).collect()
}

#[test]
fn any_version_outdates_the_approval_of_a_whole_revision() {
    for storage in ["old", "b", "theirs"] {
        let facts = after_version(ApprovalScope::Whole, storage);
        assert_eq!((unmet(&facts), facts.is_revision_behind()), (vec![Approved, BaseCurrent], true));
        assert_met(facts.clone(), Approved, false, "Bo approved revision 2, but the accepted text has changed since.");
        let needs = Gate::evaluate(&facts).needs(&facts, person(0).id.unwrap(), true);
        assert_eq!(needs[0], (BaseCurrent, "Send a new revision".into()));
    }
}

#[test]
fn by_section_an_approval_lasts_while_its_revision_shows_the_difference() {
    for (storage, expected) in [("old", vec![]), ("b", vec![]), ("theirs", vec![Approved, BaseCurrent])] {
        assert_eq!(unmet(&after_version(ApprovalScope::BySection, storage)), expected, "{storage}");
    }
}

#[test]
fn neither_an_override_nor_a_carried_approval_passes_it() {
    for cover in [ApprovalScope::Whole, ApprovalScope::BySection] {
        let by_admin = Override { by: person(3), reason: "Urgent.".into(), at: OffsetDateTime::UNIX_EPOCH };
        let facts = GateFacts {
            overrides: vec![(Approved, by_admin)],
            editorial: vec![EditorialRevision { number: 2, previous: 1, by: person(0) }],
            verdicts: vec![submitted(1, Verdict::Approve, 1)],
            ..after_version(cover, "theirs")
        };
        assert_eq!((unmet(&facts), facts.carry_forward_source(person(1).id.unwrap())), (vec![BaseCurrent], None));
    }
}

#[test]
fn a_revision_that_was_merged_like_this_keeps_its_approval() {
    let merged = GateFacts { state: ProposalState::Merged, merged_version: Some(5), ..after_version(ApprovalScope::Whole, "theirs") };
    assert_met(merged, Approved, true, "Bo approved revision 2.");
}
