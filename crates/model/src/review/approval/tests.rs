//! Tests of the verdict rules, by example and over random histories.

use proptest::prelude::*;
use uuid::Uuid;

use super::*;
use crate::policy::ApprovalScope;

mod carry_forward;
mod sections;

fn account(number: u8) -> AccountId {
    AccountId(Uuid::from_u128(u128::from(number)))
}

fn submitted(who: u8, verdict: Verdict, revision: i32) -> SubmittedVerdict {
    SubmittedVerdict {
        by: Person { id: Some(account(who)), name: format!("P{who}"), via: None },
        revision,
        verdict,
        outcome: VerdictOutcome::Active,
    }
}

fn snapshot(number: i32, content: u8) -> RevisionSnapshot {
    let section = Section { path: vec![], occurrence: 0, order: 0, hash: format!("section {content}"), aliases: vec![] };
    RevisionSnapshot { number, base: 0, title: "Ledger".into(), content_hash: format!("content {content}"), sections: vec![section] }
}

fn counted(verdicts: &[SubmittedVerdict], contents: &[u8], authors: &[u8]) -> Vec<String> {
    let revisions: Vec<RevisionSnapshot> = (1..).zip(contents).map(|(number, content)| snapshot(number, *content)).collect();
    let authors: Vec<AccountId> = authors.iter().copied().map(account).collect();
    let input = CoverageInput { scope: ApprovalScope::Whole, revisions: &revisions, accepted: &[], base: 0, authors: &authors };
    compute_coverage(verdicts, input).iter().flat_map(|covered| &covered.by).map(|&index| verdicts[index].by.name.clone()).collect()
}

use Verdict::{Approve, Comment, RequestChanges};

#[test]
fn a_later_verdict_replaces_an_earlier_one_of_the_same_person() {
    // (earlier, later, whether the earlier verdict is replaced)
    for (earlier, later, ended) in [
        ((Comment, 1), (Approve, 1), false),
        ((Comment, 1), (RequestChanges, 2), false),
        ((Approve, 1), (Comment, 1), false),
        ((Approve, 1), (Comment, 2), false),
        ((RequestChanges, 1), (Comment, 2), false),
        ((Approve, 1), (Approve, 1), true),
        ((Approve, 1), (Approve, 2), true),
        ((Approve, 2), (Approve, 1), false),
        ((Approve, 1), (RequestChanges, 1), true),
        ((Approve, 1), (RequestChanges, 2), true),
        ((Approve, 2), (RequestChanges, 1), true),
        ((RequestChanges, 1), (Approve, 1), true),
        ((RequestChanges, 1), (Approve, 2), true),
        ((RequestChanges, 2), (Approve, 1), false),
        ((RequestChanges, 1), (RequestChanges, 2), true),
    ] {
        let same = [submitted(1, earlier.0, earlier.1), submitted(1, later.0, later.1)];
        assert_eq!(is_replaced(&same, 0), ended, "{earlier:?} then {later:?}");
        let other = [submitted(1, earlier.0, earlier.1), submitted(2, later.0, later.1)];
        assert!(!is_replaced(&other, 0), "somebody else's {later:?} ends no {earlier:?}");
    }
}

#[test]
fn only_an_active_verdict_is_current() {
    for (outcome, expected) in [
        (VerdictOutcome::Active, true),
        (VerdictOutcome::Withdrawn, false),
        (VerdictOutcome::Dismissed, false),
        (VerdictOutcome::ReviewerLeft, false),
    ] {
        for verdict in Verdict::ALL {
            let verdicts = [SubmittedVerdict { outcome, ..submitted(1, verdict, 1) }];
            assert_eq!(is_current(&verdicts, 0), expected, "{verdict:?} {outcome:?}");
            assert_eq!(current_verdicts(&verdicts).count() == 1, expected && verdict != Comment);
        }
    }
}

#[test]
fn a_deleted_accounts_verdict_is_not_current_and_does_not_count() {
    let nobody = SubmittedVerdict { by: Person { id: None, name: "former member".into(), via: None }, ..submitted(1, Approve, 1) };
    assert!(!is_current(std::slice::from_ref(&nobody), 0));
    assert!(counted(&[nobody], &[7], &[]).is_empty());
}

#[test]
fn a_replaced_verdict_does_not_come_back_when_its_successor_is_withdrawn() {
    let verdicts = [submitted(1, RequestChanges, 1), SubmittedVerdict { outcome: VerdictOutcome::Withdrawn, ..submitted(1, Approve, 1) }];
    assert_eq!(current_verdicts(&verdicts).count(), 0);
}

#[test]
fn a_request_for_changes_outlives_new_revisions() {
    let verdicts = [submitted(1, RequestChanges, 1), submitted(2, Approve, 3)];
    assert_eq!(current_verdicts(&verdicts).filter(|verdicts| verdicts.verdict == RequestChanges).count(), 1);
    assert_eq!(current_verdict_of(&verdicts, account(1)), Some((RequestChanges, 1)));
}

#[test]
fn an_approval_counts_only_for_what_the_reviewer_saw() {
    // (contents of revisions 1.., approved revision, counts)
    for (contents, on, counts) in [
        (&[1][..], 1, true),
        (&[1, 2], 1, false),
        (&[1, 2], 2, true),
        (&[1, 2, 1], 1, true),
        (&[1, 2, 1], 2, false),
        (&[1, 2], 3, false),
        (&[], 1, false),
    ] {
        assert_eq!(!counted(&[submitted(1, Approve, on)], contents, &[]).is_empty(), counts, "{contents:?} approved {on}");
    }
}

#[test]
fn the_same_text_under_other_section_hashes_is_not_the_same() {
    let mut later = snapshot(2, 1);
    later.sections[0].hash.push('x');
    assert!(!snapshot(1, 1).has_same_content(&later));
    assert!(snapshot(1, 1).has_same_content(&snapshot(2, 1)));
    assert!(later.has_same_content(&later.clone()));
}

#[test]
fn an_authors_approval_does_not_count() {
    assert_eq!(counted(&[submitted(1, Approve, 1), submitted(2, Approve, 1)], &[1], &[1]), ["P2"]);
}

/// Something that can happen to a proposal.
#[derive(Clone, Debug)]
enum TestStep {
    Write(u8),
    Send(u8),
    Say(u8, Verdict, usize),
    Lose(usize, VerdictOutcome),
}

fn event() -> impl Strategy<Value = TestStep> {
    let verdict = prop::sample::select(Verdict::ALL.to_vec());
    let outcome = prop::sample::select(vec![VerdictOutcome::Withdrawn, VerdictOutcome::Dismissed, VerdictOutcome::ReviewerLeft]);
    prop_oneof![
        (0..4_u8).prop_map(TestStep::Write),
        (0..3_u8).prop_map(TestStep::Send),
        (0..4_u8, verdict, any::<usize>()).prop_map(|(who, verdict, on)| TestStep::Say(who, verdict, on)),
        (any::<usize>(), outcome).prop_map(|(which, outcome)| TestStep::Lose(which, outcome)),
    ]
}

/// Replays a history and returns the revisions' contents, the verdicts and the authors.
fn play(events: &[TestStep]) -> (Vec<u8>, Vec<SubmittedVerdict>, Vec<u8>) {
    let (mut contents, mut verdicts, mut authors): (Vec<u8>, Vec<SubmittedVerdict>, Vec<u8>) = Default::default();
    for event in events {
        match event {
            TestStep::Write(who) => authors.push(*who),
            TestStep::Send(content) => contents.push(*content),
            TestStep::Say(who, verdict, on) if !contents.is_empty() => {
                verdicts.push(submitted(*who, *verdict, i32::try_from(on % contents.len()).unwrap() + 1));
            }
            TestStep::Lose(which, outcome) if !verdicts.is_empty() => {
                let index = which % verdicts.len();
                verdicts[index].outcome = *outcome;
            }
            TestStep::Say(..) | TestStep::Lose(..) => {}
        }
    }
    (contents, verdicts, authors)
}

/// A reference implementation: returns a person's current verdicts by applying each verdict in order.
fn expected_current(verdicts: &[SubmittedVerdict], who: u8) -> Vec<&SubmittedVerdict> {
    let mut words: Vec<&SubmittedVerdict> = Vec::new();
    for word in verdicts.iter().filter(|verdicts| verdicts.by.id == Some(account(who)) && verdicts.verdict != Comment) {
        words.retain(|earlier| word.verdict == Approve && earlier.revision > word.revision);
        words.push(word);
    }
    words.retain(|word| word.outcome == VerdictOutcome::Active);
    words
}

proptest! {
    #[test]
    fn no_approval_ever_counts_for_unseen_text_nor_an_authors(events in prop::collection::vec(event(), 0..40)) {
        let (contents, verdicts, authors) = play(&events);
        let counting = counted(&verdicts, &contents, &authors);
        for name in &counting {
            let who: u8 = name[1..].parse().unwrap();
            prop_assert!(!authors.contains(&who));
            let newest = contents.last().unwrap();
            let saw = |verdicts: &SubmittedVerdict| contents[usize::try_from(verdicts.revision).unwrap() - 1] == *newest;
            let approved = verdicts.iter().any(|verdicts| {
                verdicts.by.id == Some(account(who)) && verdicts.verdict == Approve && verdicts.outcome == VerdictOutcome::Active && saw(verdicts)
            });
            prop_assert!(approved, "{name} counted without having approved what is newest");
        }
    }

    #[test]
    fn a_reviewer_counts_if_their_current_approval_covers_the_newest_revision(events in prop::collection::vec(event(), 0..40)) {
        let (contents, verdicts, authors) = play(&events);
        let mut counting = counted(&verdicts, &contents, &authors);
        counting.sort_unstable();
        counting.dedup();
        let newest = contents.last();
        let covering = |who: u8| expected_current(&verdicts, who).into_iter().any(|verdicts| {
            verdicts.verdict == Approve && Some(&contents[usize::try_from(verdicts.revision).unwrap() - 1]) == newest
        });
        let expected: Vec<String> = (0..4).filter(|who| !authors.contains(who) && covering(*who)).map(|who| format!("P{who}")).collect();
        prop_assert_eq!(counting, expected);
    }

    #[test]
    fn current_verdicts_match_the_reference_implementation(events in prop::collection::vec(event(), 0..40)) {
        let (_, verdicts, _) = play(&events);
        let mut expected: Vec<&SubmittedVerdict> = (0..4).flat_map(|who| expected_current(&verdicts, who)).collect();
        let mut found: Vec<&SubmittedVerdict> = current_verdicts(&verdicts).collect();
        for list in [&mut expected, &mut found] {
            list.sort_by_key(|verdicts| std::ptr::from_ref(*verdicts));
        }
        prop_assert_eq!(found, expected);
    }

    #[test]
    fn no_one_both_requests_changes_on_the_newest_revision_and_approves_it(events in prop::collection::vec(event(), 0..40)) {
        let (contents, verdicts, authors) = play(&events);
        let last = i32::try_from(contents.len()).unwrap();
        for name in counted(&verdicts, &contents, &authors) {
            let who = account(name[1..].parse().unwrap());
            let demands = current_verdicts(&verdicts).any(|verdicts| {
                verdicts.by.id == Some(who) && verdicts.verdict == RequestChanges && verdicts.revision == last
            });
            prop_assert!(!demands || contents[..contents.len() - 1].contains(contents.last().unwrap()));
        }
    }

    #[test]
    fn new_content_makes_every_approval_stale(events in prop::collection::vec(event(), 0..40)) {
        let (mut contents, verdicts, authors) = play(&events);
        contents.push(200);
        prop_assert!(counted(&verdicts, &contents, &authors).is_empty());
    }

    #[test]
    fn a_request_for_changes_ends_only_by_a_later_verdict_or_a_recorded_outcome(events in prop::collection::vec(event(), 0..40)) {
        let (_, verdicts, _) = play(&events);
        for (index, demand) in verdicts.iter().enumerate().filter(|(_, verdicts)| verdicts.verdict == RequestChanges) {
            let answered = verdicts[index + 1..].iter().any(|later| later.by == demand.by && later.verdict != Comment);
            prop_assert!(is_current(&verdicts, index) || demand.outcome != VerdictOutcome::Active || answered);
        }
    }
}
