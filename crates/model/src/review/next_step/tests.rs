//! Tests of whose step is next, and of its words.

use super::*;
use crate::account::Person;
use crate::approval::{SubmittedVerdict, Uncounted, UncountedApproval, VerdictOutcome};
use crate::ids::AccountId;
use crate::review::Verdict::{self, Approve, Comment, RequestChanges};

const ADA: usize = 0;
const BO: usize = 1;
const CY: usize = 2;
const DI: usize = 3;

fn person(who: usize) -> Person {
    Person { id: Some(AccountId(uuid::Uuid::from_u128(who as u128))), name: ["Ada", "Bo", "Cy", "Di"][who].into(), via: None }
}

fn given(who: usize, verdict: Verdict, revision: i32) -> GivenVerdict {
    let submitted = SubmittedVerdict { by: person(who), verdict, revision, outcome: VerdictOutcome::Active };
    GivenVerdict { submitted, is_answered: false, can_review: true }
}

fn points(by: usize, count: usize) -> OpenPoints {
    OpenPoints {
        by: Some(person(by)),
        assignee: None,
        is_answered: false,
        is_blocking: false,
        has_own_answer: false,
        has_shared_answer: false,
        count,
    }
}

/// Ada has sent revision 1 to nobody.
fn sent() -> StepFacts {
    StepFacts {
        invited: 0,
        has_shared_answers: false,
        viewer: Viewer { account: person(ADA).id.unwrap(), may_edit: true, drafts: 0, has_answers: false },
        revision: 1,
        revision_floor: 1,
        authors: vec![person(ADA)],
        is_edited: false,
        is_outdated: false,
        conflicts: 0,
        obstacle: Some(Obstacle::Approval),
        verdicts: vec![],
        uncounted: vec![],
        points: vec![],
        awaited: vec![],
        more_awaited: 0,
        awaited_for: None,
        is_overdue: false,
        is_stuck: false,
        stand_ins: vec![],
    }
}

fn with_bo() -> StepFacts {
    StepFacts { awaited: vec![person(BO)], ..sent() }
}

fn reads(facts: &StepFacts, who: usize) -> String {
    let viewer = Viewer { account: person(who).id.unwrap(), may_edit: who != BO, ..facts.viewer };
    StepFacts { viewer, ..facts.clone() }.next_step().sentence
}

#[test]
fn an_author_is_told_what_the_proposal_needs_from_them() {
    for (facts, sentence) in [
        (StepFacts { revision: 0, ..sent() }, "Next: send it for review"),
        (sent(), "Next: ask a reviewer"),
        (with_bo(), "Waiting for Bo to review revision 1"),
        (StepFacts { awaited_for: Some("ops".into()), ..with_bo() }, "Waiting for Bo to review revision 1 for @ops"),
        (StepFacts { more_awaited: 5, ..with_bo() }, "Waiting for Bo and 5 others to review revision 1"),
        (StepFacts { conflicts: 2, is_outdated: true, ..with_bo() }, "Next: resolve 2 conflicts"),
        (StepFacts { is_outdated: true, ..with_bo() }, "Next: send revision 2"),
        (StepFacts { is_edited: true, obstacle: None, ..sent() }, "Next: send revision 2"),
        (StepFacts { is_edited: true, points: vec![points(BO, 2)], ..sent() }, "Next: answer 2 comments"),
        (
            StepFacts { is_edited: true, points: vec![OpenPoints { has_own_answer: true, ..points(BO, 2) }], ..sent() },
            "Next: send revision 2",
        ),
        (StepFacts { points: vec![points(ADA, 1)], ..with_bo() }, "Waiting for Bo to review revision 1"),
        (
            StepFacts { points: vec![OpenPoints { assignee: Some(person(BO)), ..points(CY, 1) }], ..with_bo() },
            "Waiting for Bo to answer 1 comment",
        ),
        (StepFacts { verdicts: vec![given(CY, RequestChanges, 1)], ..with_bo() }, "Next: make the requested changes"),
        (StepFacts { obstacle: Some(Obstacle::Check), ..with_bo() }, "Next: do the things that are left"),
        (StepFacts { obstacle: Some(Obstacle::Objection), ..sent() }, "Next: do the things that are left"),
        (StepFacts { obstacle: Some(Obstacle::CommentTime), ..sent() }, "Next: merge it after the time for comments"),
        (StepFacts { obstacle: None, points: vec![points(BO, 1)], ..sent() }, "Next: merge it"),
        (StepFacts { obstacle: None, ..with_bo() }, "Waiting for Bo to review revision 1"),
        (StepFacts { obstacle: None, is_overdue: true, ..with_bo() }, "Next: decide whether to merge without Bo"),
        (StepFacts { obstacle: None, is_stuck: true, ..with_bo() }, "Next: decide whether to merge without Bo"),
    ] {
        assert_eq!(reads(&facts, ADA), sentence, "{facts:?}");
    }
}

#[test]
fn answers_without_a_new_revision_pass_the_turn_to_whoever_requested_changes() {
    let objected = StepFacts { verdicts: vec![given(BO, RequestChanges, 1)], points: vec![points(BO, 2), points(CY, 1)], ..sent() };
    let all = |facts: &StepFacts| [ADA, BO, DI].map(|who| reads(facts, who));
    assert_eq!(
        all(&objected),
        ["Next: answer 3 comments", "Waiting for Ada to answer your 2 comments", "Waiting for Ada to answer 3 comments"]
    );
    let answered = StepFacts {
        verdicts: vec![GivenVerdict { is_answered: true, ..given(BO, RequestChanges, 1) }],
        points: vec![OpenPoints { is_answered: true, ..points(BO, 2) }],
        ..sent()
    };
    let waiting = "Waiting for Bo to review revision 1";
    assert_eq!(all(&answered), [waiting, "Next: review revision 1", waiting]);
    assert_eq!(reads(&StepFacts { is_edited: true, ..answered }, BO), "Next: check the answers");
}

#[test]
fn others_wait_for_the_reviewers_until_the_authors_hold_it_up() {
    let objected = || StepFacts { verdicts: vec![given(CY, RequestChanges, 1)], ..with_bo() };
    for (facts, sentence) in [
        (StepFacts { is_edited: true, ..with_bo() }, "Waiting for Bo to review revision 1"),
        (StepFacts { is_outdated: true, ..with_bo() }, "Waiting for Ada to send revision 2"),
        (objected(), "Waiting for Ada to make the requested changes"),
        (StepFacts { is_overdue: true, ..objected() }, "Waiting for Bo to review revision 1"),
    ] {
        assert_eq!(reads(&facts, DI), sentence, "{facts:?}");
    }
}

#[test]
fn without_an_author_the_step_is_the_owners_or_the_admins_or_else_any_editors() {
    let owned = StepFacts { authors: vec![], stand_ins: vec![person(DI)], ..sent() };
    assert_eq!([reads(&owned, DI), reads(&owned, CY)], ["Next: ask a reviewer", "Waiting for Di to ask a reviewer"]);
    let orphan = StepFacts { authors: vec![], ..sent() };
    assert_eq!([reads(&orphan, CY), reads(&orphan, BO)], ["Next: ask a reviewer", "Waiting for an editor to ask a reviewer"]);
}

#[test]
fn unsent_drafts_are_their_writers_step() {
    let drafted = StepFacts { viewer: Viewer { drafts: 2, has_answers: true, ..sent().viewer }, ..with_bo() };
    assert_eq!(
        [reads(&drafted, ADA), reads(&drafted, CY)],
        ["Next: send your answers", "Next: finish your review, because 2 comments are not sent"]
    );
}

#[test]
fn reviews_are_summed_up_with_the_bad_news_first() {
    let sum = |revision, verdicts, points| StepFacts { revision, verdicts, points, ..sent() }.sum_up_reviews();
    assert_eq!(sum(2, vec![given(BO, Approve, 1)], vec![]), None);
    for (found, expected) in [
        (sum(1, vec![given(BO, RequestChanges, 1), given(BO, Comment, 1), given(BO, Approve, 1)], vec![]), "Bo approved revision 1"),
        (
            sum(1, vec![given(CY, Approve, 1), given(DI, Comment, 1), given(BO, RequestChanges, 1)], vec![points(DI, 1)]),
            "Bo requested changes on revision 1, Di commented, Cy approved (1 open comment)",
        ),
        (
            sum(
                1,
                vec![given(BO, RequestChanges, 1), given(CY, RequestChanges, 1)],
                vec![points(BO, 7), OpenPoints { is_blocking: true, ..points(CY, 3) }],
            ),
            "Bo and Cy requested changes on revision 1 (10 open comments, 3 blocking)",
        ),
        (
            sum(2, vec![given(BO, RequestChanges, 1), given(CY, Approve, 2)], vec![]),
            "Bo requested changes on revision 1, Cy approved revision 2",
        ),
    ] {
        assert_eq!(found.as_deref(), Some(expected));
    }
}

#[test]
fn an_approval_that_does_not_count_is_named_with_its_reason_and_never_among_those_that_do() {
    let facts = |revision, why| StepFacts {
        revision: 2,
        verdicts: vec![given(BO, Approve, 2), given(CY, Approve, revision)],
        uncounted: vec![UncountedApproval { index: 1, by: person(CY).id.unwrap(), revision, why }],
        ..sent()
    };
    let (by_author, said) = (facts(2, Uncounted::Author), "Cy’s approval does not count: it is by an author");
    assert_eq!(by_author.byline().facts, ["By Ada", "Approved by Bo", said]);
    assert_eq!(by_author.sum_up_reviews().unwrap(), format!("Bo approved revision 2, {said}"));
    assert_eq!(by_author.say_verdicts().unwrap(), format!("Bo approves. {said}."));
    assert_eq!(facts(1, Uncounted::TextChanged).byline().facts, ["By Ada", "Approved by Bo"]);
}

#[test]
fn the_author_nudges_an_overdue_reviewer_who_nudges_nobody() {
    let nudged = |facts: &StepFacts, who: usize| {
        let viewer = Viewer { account: person(who).id.unwrap(), ..facts.viewer };
        StepFacts { viewer, ..facts.clone() }.turn_to_nudge().map(|turn| turn.people)
    };
    let overdue = || StepFacts { is_overdue: true, authors: vec![person(ADA), person(DI)], ..with_bo() };
    for facts in [
        overdue(),
        StepFacts { obstacle: None, ..overdue() },
        StepFacts { points: vec![points(CY, 1)], ..overdue() },
        StepFacts { is_outdated: true, ..overdue() },
        StepFacts { awaited: vec![person(BO), person(CY)], ..overdue() },
    ] {
        assert_eq!([nudged(&facts, ADA), nudged(&facts, BO)], [Some(facts.awaited.clone()), None], "{facts:?}");
    }
}
