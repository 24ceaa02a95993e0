//! Tests of every requirement in every state, and of the whole gate over random input.

use proptest::prelude::*;
use uuid::Uuid;

use super::*;
use crate::approval::VerdictOutcome;
use crate::ids::OwnerId;
use crate::incoming::outdated_approvers;
use crate::policy::ApprovalScope;
use crate::review::Verdict;
use crate::section::Section;

mod architecture;
mod behind;
mod comment_time;
mod needs;
mod owners;
mod practices;
mod uncounted;

fn person(number: u8) -> Person {
    let name = ["Ada", "Bo", "Cy", "Di"][usize::from(number)];
    Person { id: Some(AccountId(Uuid::from_u128(u128::from(number) + 1))), name: name.into(), via: None }
}

fn submitted(who: u8, verdict: Verdict, revision: i32) -> SubmittedVerdict {
    SubmittedVerdict { by: person(who), revision, verdict, outcome: VerdictOutcome::Active }
}

fn section(heading: &str, hash: &str) -> Section {
    let path = Some(heading).filter(|heading| !heading.is_empty()).map(Into::into).into_iter().collect();
    Section { path, occurrence: 0, order: 0, hash: hash.into(), aliases: vec![] }
}

fn snapshot(number: i32, content: &str) -> RevisionSnapshot {
    RevisionSnapshot { number, base: 3, title: "Ledger".into(), content_hash: content.into(), sections: vec![section("Storage", content)] }
}

/// Makes Bo the owner of the section that every revision changes.
fn owned() -> Vec<Owner> {
    vec![Owner {
        id: OwnerId(Uuid::nil()),
        heading: "Storage".into(),
        label: false,
        name: "Bo".into(),
        accounts: vec![person(1).id.unwrap()],
    }]
}

/// Returns facts that meet the gate: in review, two revisions, written by Ada, approved by Bo.
fn ready() -> GateFacts {
    GateFacts {
        after_operator_reset: Vec::new(),
        after_operator_link: Vec::new(),
        returned_by: Vec::new(),
        outsiders: None,
        conflicts: ConflictFacts::default(),
        comment_time: None,
        policy: Policy::default(),
        editorial: vec![],
        accepted: vec![],
        owners: vec![],
        dismissed: vec![],
        overrides: vec![],
        state: ProposalState::InReview,
        merged_version: None,
        revisions: vec![snapshot(1, "a"), snapshot(2, "b")],
        verdicts: vec![submitted(1, Verdict::Approve, 2)],
        authors: vec![person(0).id.unwrap()],
        awaited_reviewers: vec![person(1)],
        blocking: vec![],
        practices: None,
        architecture_errors: None,
        text_as_revised: true,
        base: 3,
        version: 3,
    }
}

fn find_requirement(facts: &GateFacts, name: RequirementName) -> Requirement {
    Gate::evaluate(facts).requirements.into_iter().find(|requirement| requirement.name == name).unwrap()
}

#[test]
fn incoming_changes_outdate_the_approvals_of_the_parts_they_touch() {
    let section = |name: &str, hash: &str| Section { path: vec![name.into()], occurrence: 0, order: 0, hash: hash.into(), aliases: vec![] };
    let revision = |number, base, hashes: [&str; 2]| RevisionSnapshot {
        sections: vec![section("Storage", hashes[0]), section("Network", hashes[1])],
        content_hash: hashes.concat(),
        base,
        ..snapshot(number, "")
    };
    let accepted = |version, hashes| {
        let RevisionSnapshot { title, sections, .. } = revision(0, 0, hashes);
        AcceptedSnapshot { version, title, sections }
    };
    // Both sections changed and Bo approved. Cy approved an earlier revision that already had the current Network section.
    let facts = |cover| GateFacts {
        policy: Policy { cover, ..Policy::default() },
        accepted: vec![accepted(3, ["old", "old"]), accepted(4, ["theirs", "old"])],
        revisions: vec![revision(1, 3, ["old", "ours"]), revision(2, 3, ["ours", "ours"])],
        verdicts: vec![submitted(2, Verdict::Approve, 1), submitted(1, Verdict::Approve, 2)],
        base: 4,
        version: 4,
        ..ready()
    };
    let merged = || revision(3, 4, ["both", "ours"]);
    assert_eq!(outdated_approvers(&facts(ApprovalScope::Whole), merged()), [person(1)]);
    assert_eq!(outdated_approvers(&facts(ApprovalScope::BySection), merged()), [person(1)]);
    assert_eq!(
        outdated_approvers(&facts(ApprovalScope::BySection), revision(3, 4, ["ours", "ours"])),
        [person(1)],
        "the same words would now overturn what was accepted"
    );
}

#[track_caller]
fn assert_met(facts: GateFacts, name: RequirementName, met: bool, why: &str) {
    assert_state(&facts, name, if met { RequirementStatus::Met } else { RequirementStatus::Unmet }, why);
}

#[track_caller]
fn assert_state(facts: &GateFacts, name: RequirementName, state: RequirementStatus, why: &str) {
    let requirement = find_requirement(facts, name);
    assert_eq!((requirement.state, requirement.why.as_str()), (state, why));
    assert_eq!(requirement.who.is_empty(), requirement.passes(), "{}", requirement.who);
}

#[test]
fn a_gate_with_everything_met_allows_the_merge() {
    let gate = Gate::evaluate(&ready());
    assert!(gate.is_met(), "{}", gate.unmet_reasons());
    assert_eq!(gate.unmet_reasons(), "");
    assert_eq!(gate.requirements.len(), RequirementName::ALL.len());
}

#[test]
fn the_in_review_requirement_describes_the_proposals_state() {
    use RequirementName::InReview as Name;
    assert_met(ready(), Name, true, "Revision 2 is in review.");
    for (state, why) in [
        (ProposalState::Draft, "It has not been sent for review."),
        (ProposalState::Merged, "It is already merged."),
        (ProposalState::Closed, "It is closed."),
    ] {
        assert_met(GateFacts { state, ..ready() }, Name, false, why);
    }
}

#[test]
fn the_approval_requirement_names_approvers_or_says_why_none_count() {
    use RequirementName::Approved as Name;
    assert_met(ready(), Name, true, "Bo approved revision 2.");
    let both = vec![submitted(1, Verdict::Approve, 2), submitted(2, Verdict::Approve, 2)];
    assert_met(GateFacts { verdicts: both, ..ready() }, Name, true, "Bo and Cy approved revision 2.");
    let back = vec![snapshot(1, "a"), snapshot(2, "b"), snapshot(3, "a")];
    let first = vec![submitted(1, Verdict::Approve, 1)];
    let why = "Bo approved revision 1, which is identical to revision 3.";
    assert_met(GateFacts { revisions: back, verdicts: first.clone(), ..ready() }, Name, true, why);
    let why = "Bo approved revision 1, but it has changed since. Revision 2 is not approved yet.";
    assert_met(GateFacts { verdicts: first, ..ready() }, Name, false, why);
    let own = vec![submitted(0, Verdict::Approve, 2)];
    let why = "Only Ada approved it, and an author's approval does not count.";
    assert_met(GateFacts { verdicts: own, ..ready() }, Name, false, why);
    assert_met(GateFacts { verdicts: vec![], ..ready() }, Name, false, "Nobody has approved revision 2 yet.");
    assert_met(GateFacts { revisions: vec![], ..ready() }, Name, false, "There is no revision to approve yet.");
}

#[test]
fn the_approval_requirement_names_the_requested_reviewers() {
    let who = |requested: Vec<Person>| {
        find_requirement(&GateFacts { verdicts: vec![], awaited_reviewers: requested, ..ready() }, RequirementName::Approved).who
    };
    let others = "Anyone else who has not written in this text can also approve it.";
    assert_eq!(who(vec![person(1)]), format!("Bo was asked to review. {others}"));
    assert_eq!(who(vec![person(1), person(2)]), format!("Bo and Cy were asked to review. {others}"));
    assert_eq!(who(vec![person(0)]), "Anyone who may comment and has not written in this text can approve it.");
}

#[test]
fn the_approval_requirement_names_approvals_that_can_be_carried_forward() {
    let editorial = vec![EditorialRevision { number: 2, previous: 1, by: person(0) }];
    let given = vec![submitted(1, Verdict::Approve, 1), submitted(0, Verdict::Approve, 1)];
    let who = |editorial| find_requirement(&GateFacts { verdicts: given.clone(), editorial, ..ready() }, RequirementName::Approved).who;
    let anybody = "Anyone who may comment and has not written in this text can approve it.";
    assert_eq!(who(editorial), format!("Only the wording has changed, so Bo can carry their approval forward. {anybody}"));
    assert_eq!(who(vec![]), "Bo was asked to review. Anyone else who has not written in this text can also approve it.");
}

#[test]
fn a_request_for_changes_on_any_revision_blocks_the_merge() {
    use RequirementName::NoChangesRequested as Name;
    assert_met(ready(), Name, true, "There are no open requests for changes.");
    let one = vec![submitted(2, Verdict::RequestChanges, 1)];
    assert_met(GateFacts { verdicts: one.clone(), ..ready() }, Name, false, "Cy requested changes on revision 1.");
    let two = [one.clone(), vec![submitted(3, Verdict::RequestChanges, 2)]].concat();
    assert_met(GateFacts { verdicts: two, ..ready() }, Name, false, "Cy and Di requested changes on several revisions.");
    for outcome in [VerdictOutcome::Withdrawn, VerdictOutcome::Dismissed, VerdictOutcome::ReviewerLeft] {
        let gone = vec![SubmittedVerdict { outcome, ..one[0].clone() }];
        assert_met(GateFacts { verdicts: gone, ..ready() }, Name, true, "There are no open requests for changes.");
    }
}

#[test]
fn a_policy_can_require_more_approvals() {
    use RequirementName::Approved as Name;
    let two = || GateFacts { policy: Policy { approvals: 2, ..Policy::default() }, ..ready() };
    let (bo, cy) = (submitted(1, Verdict::Approve, 2), submitted(2, Verdict::Approve, 2));
    assert_met(two(), Name, false, "Bo approved revision 2. 1 more approval is needed.");
    assert_met(
        GateFacts { verdicts: vec![bo.clone(), bo.clone()], ..two() },
        Name,
        false,
        "Bo approved revision 2. 1 more approval is needed.",
    );
    assert_met(GateFacts { verdicts: vec![bo.clone(), cy], ..two() }, Name, true, "Bo and Cy approved revision 2.");
    assert_met(GateFacts { verdicts: vec![], ..two() }, Name, false, "Nobody has approved revision 2 yet. 2 approvals are needed.");
    let late = submitted(2, Verdict::Approve, 1);
    let why = "Bo approved revision 2. 1 more approval is needed. Cy approved revision 1, before it changed.";
    assert_met(GateFacts { verdicts: vec![late.clone(), bo], ..two() }, Name, false, why);
    let why = "Cy approved revision 1, but it has changed since. Revision 2 is not approved yet. 2 approvals are needed.";
    assert_met(GateFacts { verdicts: vec![late], ..two() }, Name, false, why);
    let anyone = "Anyone who may comment and has not written in this text can approve it.";
    assert_eq!(find_requirement(&two(), Name).who, anyone, "Bo has already approved");
}

#[test]
fn approval_by_section_names_the_unapproved_sections() {
    use RequirementName::Approved as Name;
    let revision = |number, sections: &[(&str, &str)]| RevisionSnapshot {
        sections: sections.iter().map(|(heading, hash)| section(heading, hash)).collect(),
        ..snapshot(number, &number.to_string())
    };
    let accepted = AcceptedSnapshot {
        version: 3,
        title: "Ledger".into(),
        sections: vec![section("", "a"), section("Storage", "a"), section("Old", "a")],
    };
    let facts = |approvals, given: &[(u8, i32)], newest: &[(&str, &str)]| GateFacts {
        policy: Policy { approvals, cover: ApprovalScope::BySection, ..Policy::default() },
        revisions: vec![revision(1, &[("", "a"), ("Storage", "b"), ("Old", "a")]), revision(2, newest)],
        accepted: vec![accepted.clone()],
        verdicts: given.iter().map(|(who, on)| submitted(*who, Verdict::Approve, *on)).collect(),
        ..ready()
    };
    let more = [("", "a"), ("Storage", "b"), ("Old", "b")];
    assert_met(facts(1, &[], &more), Name, false, "Nobody has approved revision 2 yet.");
    assert_met(facts(1, &[(1, 1)], &more), Name, false, "In revision 2, “Old” still needs approval. Bo approved an earlier revision.");
    assert_met(facts(1, &[(1, 1), (2, 2)], &more), Name, true, "Bo and Cy approved all changes in revision 2.");
    assert_met(facts(1, &[(2, 2)], &more), Name, true, "Cy approved revision 2.");
    let all = "In revision 2, “Storage” and “Old” still need approval. 2 approvals are needed.";
    assert_met(facts(2, &[(2, 2)], &more), Name, false, all);
    let gone = "In revision 2, the opening text and the removal of “Old” still need approval. Bo approved an earlier revision.";
    assert_met(facts(1, &[(1, 1)], &[("", "b"), ("Storage", "b")]), Name, false, gone);
    let nothing = facts(1, &[], &[("", "a"), ("Storage", "a"), ("Old", "a")]);
    assert_state(&nothing, Name, RequirementStatus::NotApplicable, "Revision 2 is the same as the accepted text.");
}

#[test]
fn a_requirement_that_the_policy_turns_off_is_reported_but_does_not_block() {
    let policy = Policy { changes_block: false, threads_block: false, ..Policy::default() };
    let given = vec![submitted(1, Verdict::Approve, 2), submitted(2, Verdict::RequestChanges, 2)];
    let facts = GateFacts { policy, verdicts: given, blocking: vec![(person(3), 1)], ..ready() };
    let changes = "Cy requested changes on revision 2. Under the current rules, this does not block the merge.";
    assert_state(&facts, RequirementName::NoChangesRequested, RequirementStatus::NotApplicable, changes);
    let blocking = "A blocking comment started by Di is open. Under the current rules, this does not block the merge.";
    assert_state(&facts, RequirementName::NoBlockingThread, RequirementStatus::NotApplicable, blocking);
    assert!(Gate::evaluate(&facts).is_met());
}

#[test]
fn only_matters_of_opinion_can_be_overridden() {
    let admin_override = Override { by: person(3), reason: "On leave.".into(), at: OffsetDateTime::UNIX_EPOCH };
    let nothing = GateFacts {
        state: ProposalState::Draft,
        verdicts: vec![submitted(2, Verdict::RequestChanges, 2)],
        blocking: vec![(person(1), 1)],
        owners: owned(),
        practices: Some(vec![practices::question_status("Tried?", &[])]),
        architecture_errors: Some(vec!["No backup (F104, ledger)".into()]),
        text_as_revised: false,
        version: 4,
        ..ready()
    };
    let all = RequirementName::ALL.len();
    for name in RequirementName::ALL {
        assert_eq!(find_requirement(&nothing, name).state, RequirementStatus::Unmet);
        let facts = GateFacts { overrides: vec![(name, admin_override.clone())], ..nothing.clone() };
        let (before, after) = (find_requirement(&nothing, name), find_requirement(&facts, name));
        assert_eq!(
            (after.state == RequirementStatus::Overridden, after.overridden.is_some()),
            (name.can_be_overridden(), name.can_be_overridden()),
            "{name:?}"
        );
        assert_eq!(before.why, after.why, "an override keeps the reason");
        assert_eq!(
            Gate::evaluate(&facts).requirements.iter().filter(|requirement| !requirement.passes()).count(),
            if name.can_be_overridden() { all - 1 } else { all }
        );
        assert_eq!(name.as_str().parse(), Ok(name));
    }
    let not_needed = GateFacts { overrides: vec![(RequirementName::Approved, admin_override.clone())], ..ready() };
    let requirement = find_requirement(&not_needed, RequirementName::Approved);
    assert_eq!((requirement.state, requirement.overridden), (RequirementStatus::Met, Some(admin_override)));
}

#[test]
fn blocking_threads_are_counted_and_their_starters_named() {
    use RequirementName::NoBlockingThread as Name;
    assert_met(ready(), Name, true, "No blocking comment is open.");
    assert_met(GateFacts { blocking: vec![(person(1), 1)], ..ready() }, Name, false, "A blocking comment started by Bo is open.");
    let three = vec![(person(1), 2), (person(2), 1)];
    assert_met(GateFacts { blocking: three, ..ready() }, Name, false, "3 blocking comments are open, started by Bo and Cy.");
}

#[test]
fn the_text_must_match_the_newest_revision() {
    use RequirementName::TextAsRevised as Name;
    assert_met(ready(), Name, true, "The text matches revision 2.");
    assert_met(GateFacts { text_as_revised: false, ..ready() }, Name, false, "The text or the title has changed since revision 2.");
    assert_met(GateFacts { revisions: vec![], ..ready() }, Name, false, "There is no revision to compare the text with.");
}

#[test]
fn the_base_must_be_the_designs_newest_version() {
    use RequirementName::BaseCurrent as Name;
    assert_met(ready(), Name, true, "It is based on the latest accepted text.");
    assert_met(GateFacts { base: 0, version: 0, ..ready() }, Name, true, "The design has no accepted text yet.");
    assert_met(
        GateFacts { version: 4, ..ready() },
        Name,
        false,
        "Amendment v4 was merged in the meantime and is not in this proposal yet.",
    );
    assert_met(GateFacts { version: 4, merged_version: Some(4), ..ready() }, Name, true, "It was merged as amendment v4.");
}

/// Returns a person's last verdict that is not a comment.
fn last_verdict(given: &[SubmittedVerdict], who: u8) -> Option<&SubmittedVerdict> {
    given.iter().rfind(|given| given.by == person(who) && given.verdict != Verdict::Comment)
}

proptest! {
    /// Compares each requirement with a one-line statement of its rule.
    #[test]
    fn each_requirement_is_met_exactly_when_its_rule_says_so(
        state in prop::sample::select(ProposalState::ALL.to_vec()),
        // Verdicts are on revision 1, then on revision 2. The tests of `approval` cover going back to an older revision.
        verdicts in prop::collection::vec((0..4_u8, prop::sample::select(Verdict::ALL.to_vec())), 0..8),
        sent_again in 0..8_usize,
        blocking in 0..2_usize,
        text_as_revised: bool,
        version in 3..5_i32,
        writers in prop::collection::vec(0..4_u8, 0..3),
    ) {
        let given: Vec<SubmittedVerdict> = verdicts.into_iter().enumerate()
            .map(|(index, (who, verdict))| submitted(who, verdict, if index < sent_again { 1 } else { 2 }))
            .collect();
        let authors = writers.iter().map(|who| person(*who).id.unwrap()).collect();
        let blocking = vec![(person(1), 1); blocking];
        let facts = GateFacts { state, verdicts: given.clone(), authors, blocking: blocking.clone(), owners: owned(), text_as_revised, version, ..ready() };
        let approves = |who: u8| {
            last_verdict(&given, who).is_some_and(|given| given.verdict == Verdict::Approve && given.revision == 2) && !writers.contains(&who)
        };
        let demands = |who: u8| last_verdict(&given, who).is_some_and(|given| given.verdict == Verdict::RequestChanges);
        let gate = Gate::evaluate(&facts);
        let met: Vec<bool> = gate.requirements.iter().map(Requirement::passes).collect();
        let expected = [
            state == ProposalState::InReview,
            (0..4).any(approves),
            approves(1),
            !(0..4).any(demands),
            blocking.is_empty(),
            true,
            text_as_revised,
            version == facts.base,
            true,
        ];
        prop_assert_eq!(met, expected);
        prop_assert_eq!(gate.is_met(), expected.iter().all(|met| *met));
        prop_assert_eq!(gate.unmet_reasons().is_empty(), gate.is_met());
        for requirement in &gate.requirements {
            prop_assert_eq!(requirement.passes(), requirement.who.is_empty());
            prop_assert!(requirement.why.ends_with('.'));
        }
    }
}
