//! Tests of the short lines that say what a merge still needs.

use super::*;

/// Returns the lines as one of the people reads them. Ada is the author.
fn needs(facts: &GateFacts, who: u8) -> Vec<String> {
    Gate::evaluate(facts).needs(facts, person(who).id.unwrap(), who == 0).into_iter().map(|(_, line)| line).collect()
}

fn security() -> Vec<Owner> {
    owned().into_iter().map(|owner| Owner { name: "@security".into(), accounts: vec![person(3).id.unwrap()], ..owner }).collect()
}

#[test]
fn a_first_review_needs_approvals() {
    assert!(needs(&ready(), 1).is_empty());
    assert_eq!(needs(&GateFacts { verdicts: vec![], owners: security(), ..ready() }, 1), ["One approval", "Approval by @security"]);
    assert_eq!(needs(&GateFacts { policy: Policy { approvals: 3, ..Policy::default() }, ..ready() }, 1), ["2 more approvals"]);
    assert_eq!(
        needs(&GateFacts { state: ProposalState::Draft, revisions: vec![], verdicts: vec![], ..ready() }, 0),
        ["Send it for review"]
    );
}

#[test]
fn after_a_request_for_changes_each_person_reads_their_own_part() {
    let verdicts = vec![submitted(1, Verdict::RequestChanges, 1)];
    let facts = GateFacts { verdicts, owners: security(), blocking: vec![(person(1), 1)], ..ready() };
    assert_eq!(needs(&facts, 1), ["Your approval", "Approval by @security"]);
    let edited = GateFacts { text_as_revised: false, ..facts };
    assert_eq!(needs(&edited, 0), ["Send your edits", "Approval by Bo", "Approval by @security"]);
}

#[test]
fn blocking_comments_have_a_row_of_their_own_unless_their_starters_request_for_changes_has_one() {
    let verdicts = vec![submitted(1, Verdict::RequestChanges, 2)];
    let facts = GateFacts { verdicts, blocking: vec![(person(1), 2), (person(2), 1)], ..ready() };
    let left = Gate::evaluate(&facts).things_left(&facts, person(0).id.unwrap(), true);
    assert_eq!(
        left.iter().map(|need| format!("{}: {}", need.words, need.detail)).collect::<Vec<_>>(),
        ["Approval by Bo: They requested changes, with 2 blocking comments.", "1 blocking comment: Started by Cy."]
    );
    assert_eq!(needs(&facts, 2), ["Approval by Bo", "Your blocking comment"]);
    let approved = GateFacts { blocking: facts.blocking, ..ready() };
    assert_eq!(needs(&approved, 0), ["3 blocking comments"]);
}

#[test]
fn an_owner_who_requested_changes_is_listed_once() {
    let facts = GateFacts { verdicts: vec![submitted(1, Verdict::RequestChanges, 2)], owners: owned(), ..ready() };
    assert_eq!(needs(&facts, 2), ["Approval by Bo"]);
}

#[test]
fn each_thing_says_in_one_line_why_it_is_needed() {
    let details = |facts: &GateFacts, who: u8| -> Vec<String> {
        Gate::evaluate(facts).things_left(facts, person(who).id.unwrap(), who == 0).into_iter().map(|need| need.detail).collect()
    };
    let first = GateFacts { verdicts: vec![], owners: security(), ..ready() };
    assert_eq!(details(&first, 1), ["From anyone who has not written in it.", "They own “Storage”."]);
    let written_by_owner = GateFacts { authors: vec![person(3).id.unwrap()], ..first };
    assert_eq!(details(&written_by_owner, 1)[1], "They own “Storage”, but cannot approve this.");
    let verdicts = vec![submitted(1, Verdict::RequestChanges, 1)];
    let second = GateFacts { verdicts, blocking: vec![(person(2), 1)], text_as_revised: false, ..ready() };
    assert_eq!(
        details(&second, 1),
        ["The text or title has changed since revision 2.", "You requested changes on revision 1.", "Started by Cy."]
    );
    assert_eq!(details(&second, 2)[1..], ["They requested changes on revision 1.", "Resolve what has been answered."]);
}
