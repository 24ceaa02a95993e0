//! Sending for review and submitting reviews: permissions, and when a review counts.

use api::designs::{GetDecision, RenameDesign};
use api::proposals::{CloseProposal, CompareSides, GetProposal, MergeProposal, SendForReview};
use api::reviews::{CarryApproval, DismissReview, GetGate, GetReviewBoard, SetSectionViewed, SubmitReview, WithdrawReview};
use model::account::Caller;
use model::approval::Uncounted;
use model::diff::DiffMode;
use model::error::AppError;
use model::gate::RequirementName;
use model::proposal::ProposalState;
use model::review::{CarriableApproval, ReviewStatus, Verdict};
use model::revision::ComparisonSide;
use model::thread::Kind;
use model::token::Scope;
use sqlx::PgPool;
use sqlx::types::Json;
use testkit::world::{SLUG, TEXT, World, conflict_code, create_member, invalid_field};

#[testkit::test]
async fn sending_freezes_text_title_state_and_sections(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    let row: (String, String, Vec<u8>, Json<Vec<model::section::Section>>, i64) =
        sqlx::query_as("select title, text, state, sections, seq from revisions where proposal = $1")
            .bind(proposal.0)
            .fetch_one(&world.db)
            .await
            .unwrap();
    assert_eq!((row.0.as_str(), row.1.as_str()), ("Ledger", TEXT));
    assert_eq!(rooms::lineage::text(&row.2).unwrap(), TEXT);
    assert_eq!(row.3.iter().map(|section| section.path.len()).max(), Some(2));
    assert_eq!(row.4, world.service.rooms().read(proposal).await.unwrap().seq);
    let page = world.service.call(&world.ada, GetProposal { team: SLUG.into(), design: 1, number: 1 }).await.unwrap();
    assert_eq!((page.state, page.revisions.len()), (ProposalState::InReview, 1));
}

#[testkit::test]
async fn sending_twice_without_a_change_returns_the_same_revision(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    assert_eq!(world.send(proposal).await, Ok(1));
    world.write(&world.ada, proposal, "# Ledger\n\nNew.\n").await;
    assert_eq!(world.send(proposal).await, Ok(2));
    assert_eq!(world.send(proposal).await, Ok(2));
}

#[testkit::test]
async fn a_new_title_creates_a_new_revision(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.approved_proposal().await;
    world.service.call(&world.ada, RenameDesign { team: SLUG.into(), number: 1, title: "General ledger".into() }).await.unwrap();
    assert_eq!(world.send(proposal).await, Ok(2));
    assert!(!world.unmet_requirements(proposal).await.is_empty(), "the approval was of the other title");
}

#[testkit::test]
async fn the_last_reviewed_revision_is_the_last_with_a_submitted_review(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    let seen =
        async |who: &Caller| world.service.call(who, GetProposal { team: SLUG.into(), design: 1, number: 1 }).await.unwrap().last_reviewed;
    assert_eq!(seen(&world.cy).await, None);
    world.start_thread(&world.cy, proposal, "twice", Kind::Nit).await;
    assert_eq!(seen(&world.cy).await, None, "one thread does not show that the rest was read");
    world.review(&world.cy, proposal, 1, Verdict::RequestChanges).await.unwrap();
    assert_eq!((seen(&world.cy).await, seen(&world.bo).await), (Some(1), None));
    world.write(&world.ada, proposal, "# Ledger\n\nNew.\n").await;
    world.send(proposal).await.unwrap();
    world.start_thread(&world.cy, proposal, "New", Kind::Nit).await;
    assert_eq!(seen(&world.cy).await, Some(1));
    world.review(&world.cy, proposal, 2, Verdict::Comment).await.unwrap();
    assert_eq!(seen(&world.cy).await, Some(2));
}

#[testkit::test]
async fn two_concurrent_sends_create_one_revision(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    let (one, other) = tokio::join!(world.send(proposal), world.service.call(&world.cy, SendForReview::new(proposal, vec![])));
    assert_eq!((one, other), (Ok(1), Ok(1)));
}

#[testkit::test]
async fn an_empty_text_cannot_be_sent(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    world.write(&world.ada, proposal, " \n").await;
    assert_eq!(invalid_field(world.send(proposal).await), "");
}

#[testkit::test]
async fn only_people_who_can_review_can_be_requested(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    for unable in [&world.vi, &world.eve] {
        let asked =
            world.service.call(&world.ada, SendForReview::new(proposal, vec![world.bo.account.into(), unable.account.into()])).await;
        assert_eq!(invalid_field(asked), "reviewers");
    }
    let page = world.service.call(&world.ada, GetProposal { team: SLUG.into(), design: 1, number: 1 }).await.unwrap();
    assert_eq!(page.state, ProposalState::Draft, "a refused request freezes nothing");
}

#[testkit::test]
async fn a_verdict_is_current_until_its_reviewer_gives_another(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    world.review(&world.bo, proposal, 1, Verdict::RequestChanges).await.unwrap();
    world.review(&world.bo, proposal, 1, Verdict::Comment).await.unwrap();
    world.review(&world.bo, proposal, 1, Verdict::Approve).await.unwrap();
    let board = world.service.call(&world.vi, GetReviewBoard { proposal }).await.unwrap();
    let told: Vec<_> = board.reviews.iter().map(|review| (review.verdict, review.standing.clone())).collect();
    assert_eq!(
        told,
        [
            (Verdict::Approve, ReviewStatus::Stands),
            (Verdict::Comment, ReviewStatus::Stands),
            (Verdict::RequestChanges, ReviewStatus::Replaced),
        ]
    );
    assert_eq!(board.reviewers[0].verdict, Some((Verdict::Approve, 1)));
    assert_eq!(board.reviewers[0].why, "Asked by Ada");
}

#[testkit::test]
async fn only_its_reviewer_can_carry_an_approval_over_an_editorial_revision(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.approved_proposal().await;
    let reword = async |to: &str, editorial: bool| {
        world.write(&world.ada, proposal, &TEXT.replace("holds", to)).await;
        world
            .service
            .call(
                &world.ada,
                SendForReview { proposal, reviewers: vec![], due: None, editorial, note: String::new(), sections: vec![], answers: None },
            )
            .await
            .unwrap()
    };
    let offered = async |who: &Caller| world.service.call(who, GetReviewBoard { proposal }).await.unwrap().carriable;
    let carry = async |who: &Caller, revision: i32| world.service.call(who, CarryApproval { proposal, revision }).await;

    assert_eq!(reword("loses", false).await, 2);
    assert_eq!((offered(&world.bo).await, conflict_code(carry(&world.bo, 2).await)), (None, "nothing-to-carry".into()));
    world.review(&world.bo, proposal, 2, Verdict::Approve).await.unwrap();

    assert_eq!(reword("has lost", true).await, 3);
    assert_eq!(world.unmet_requirements(proposal).await, [RequirementName::Approved], "nobody's approval is carried without them");
    assert_eq!(offered(&world.bo).await, Some(CarriableApproval { from: 2, to: 3, says: "Ada".into() }));
    assert_eq!((offered(&world.ada).await, offered(&world.cy).await), (None, None));
    for (who, revision) in [(&world.ada, 3), (&world.cy, 3), (&world.bo, 2)] {
        assert_eq!(conflict_code(carry(who, revision).await), "nothing-to-carry", "{} {revision}", who.name);
    }
    carry(&world.bo, 3).await.unwrap();
    let newest = world.service.call(&world.bo, GetReviewBoard { proposal }).await.unwrap().reviews.remove(0);
    assert_eq!((newest.verdict, newest.revision, newest.carried_from), (Verdict::Approve, 3, Some(2)));
    assert_eq!((offered(&world.bo).await, world.your_turn(&world.bo).await), (None, vec![]));

    world.service.call(&world.ada, MergeProposal::new(proposal, 3)).await.unwrap();
    let votes = world.service.call(&world.vi, GetDecision { team: SLUG.into(), number: 1, version: 1 }).await.unwrap().votes;
    assert_eq!(
        votes.iter().map(|vote| (vote.carried_from, vote.counted)).collect::<Vec<_>>(),
        [(None, false), (None, false), (Some(2), true)]
    );
}

#[testkit::test]
async fn a_viewed_mark_is_personal_and_lasts_until_its_section_changes(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    let sections = async |who: &Caller, to: i32| {
        let compared = world
            .service
            .call(
                who,
                CompareSides { proposal, from: ComparisonSide::Accepted, to: ComparisonSide::Revision(to), view: DiffMode::Rendered },
            )
            .await
            .unwrap();
        compared.sections.into_iter().map(|section| (section.heading, section.viewed, section.wording)).collect::<Vec<_>>()
    };
    let viewed = async |who: &Caller, to: i32| sections(who, to).await.iter().map(|(_, viewed, _)| *viewed).collect::<Vec<_>>();
    for (_, _, wording) in sections(&world.vi, 1).await {
        for _ in 0..2 {
            world.service.call(&world.vi, SetSectionViewed { proposal, wording: wording.clone(), viewed: true }).await.unwrap();
        }
    }
    assert_eq!((viewed(&world.vi, 1).await, viewed(&world.bo, 1).await), (vec![true, true], vec![false, false]));
    world.write(&world.ada, proposal, &TEXT.replace("One table", "Two tables")).await;
    assert_eq!(world.send(proposal).await, Ok(2));
    assert_eq!(viewed(&world.vi, 2).await, [true, false], "only Storage reads otherwise");
    let first = &sections(&world.vi, 2).await[0].2;
    world.service.call(&world.vi, SetSectionViewed { proposal, wording: first.into(), viewed: false }).await.unwrap();
    assert_eq!(viewed(&world.vi, 2).await, [false, false]);
}

#[testkit::test]
async fn a_summary_is_rendered_safely(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    let summary = "**Good**, but <script>alert(1)</script><img src=x onerror=alert(1)>";
    world
        .service
        .call(&world.bo, SubmitReview { summary: summary.into(), ..SubmitReview::new(proposal, 1, Verdict::Comment) })
        .await
        .unwrap();
    let review = world.service.call(&world.bo, GetReviewBoard { proposal }).await.unwrap().reviews.remove(0);
    assert_eq!(review.summary, summary);
    assert!(review.summary_html.contains("<strong>Good</strong>"), "{}", review.summary_html);
    assert!(!review.summary_html.contains("<script") && !review.summary_html.contains("<img"), "{}", review.summary_html);
}

#[testkit::test]
async fn a_summary_over_the_limit_or_with_a_nul_is_refused(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    for summary in ["x".repeat(20_001), "a\0b".into()] {
        let answer = world
            .service
            .call(&world.bo, SubmitReview { summary: summary.clone(), ..SubmitReview::new(proposal, 1, Verdict::Comment) })
            .await;
        assert_eq!(invalid_field(answer), "summary");
    }
}

#[testkit::test]
async fn a_draft_or_a_missing_revision_cannot_be_reviewed(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    assert_eq!(invalid_field(world.review(&world.bo, proposal, 1, Verdict::Approve).await), "revision");
    world.send(proposal).await.unwrap();
    for revision in [0, 2, -1] {
        let answer = world.review(&world.bo, proposal, revision, Verdict::Approve).await;
        assert!(matches!(answer, Err(AppError::NotFound(_))), "{answer:?}");
    }
}

#[testkit::test]
async fn an_older_revision_can_be_reviewed_and_keeps_its_verdict(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    world.write(&world.ada, proposal, "# Ledger\n\nNew.\n").await;
    world.send(proposal).await.unwrap();
    world.review(&world.bo, proposal, 1, Verdict::Approve).await.unwrap();
    let board = world.service.call(&world.bo, GetReviewBoard { proposal }).await.unwrap();
    assert_eq!((board.reviews[0].revision, &board.reviews[0].standing), (1, &ReviewStatus::Stands));
    assert!(!board.gate.is_met());
}

#[testkit::test]
async fn a_person_can_withdraw_only_their_own_review(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    let review = world.review(&world.bo, proposal, 1, Verdict::RequestChanges).await.unwrap();
    let refused = world.service.call(&world.di, WithdrawReview { review }).await;
    assert!(matches!(refused, Err(AppError::Forbidden(_))), "{refused:?}");
    world.service.call(&world.bo, WithdrawReview { review }).await.unwrap();
    assert_eq!(conflict_code(world.service.call(&world.bo, WithdrawReview { review }).await), "not-standing");
    let board = world.service.call(&world.bo, GetReviewBoard { proposal }).await.unwrap();
    assert_eq!((&board.reviews[0].standing, board.reviewers[0].verdict), (&ReviewStatus::Withdrawn, None));
}

#[testkit::test]
async fn an_admin_dismisses_a_review_with_a_recorded_reason(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    let review = world.review(&world.bo, proposal, 1, Verdict::RequestChanges).await.unwrap();
    assert_eq!(invalid_field(world.service.call(&world.di, DismissReview { review, reason: " ".into() }).await), "reason");
    world.service.call(&world.di, DismissReview { review, reason: "On leave until May.".into() }).await.unwrap();
    let board = world.service.call(&world.vi, GetReviewBoard { proposal }).await.unwrap();
    let ReviewStatus::Dismissed { by, reason } = &board.reviews[0].standing else { panic!("{:?}", board.reviews[0]) };
    assert_eq!((by.name.as_str(), reason.as_str()), ("Di", "On leave until May."));
    assert_eq!(conflict_code(world.service.call(&world.di, DismissReview { review, reason: "Again.".into() }).await), "not-standing");
}

#[testkit::test]
async fn an_expired_review_stays_on_record_and_does_not_block(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    world.review(&world.bo, proposal, 1, Verdict::RequestChanges).await.unwrap();
    sqlx::query("update reviews set lapsed_at = now()").execute(&world.db).await.unwrap();
    let board = world.service.call(&world.ada, GetReviewBoard { proposal }).await.unwrap();
    assert_eq!(board.reviews[0].standing, ReviewStatus::Lapsed);
    assert!(board.gate.requirements[2].passes());
}

#[testkit::test]
async fn an_authors_approval_is_shown_and_does_not_count(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    world.review(&world.ada, proposal, 1, Verdict::Approve).await.unwrap();
    let board = world.service.call(&world.ada, GetReviewBoard { proposal }).await.unwrap();
    assert_eq!(board.reviews[0].uncounted, Some(Uncounted::Author));
    assert!(!board.gate.requirements[1].passes());
}

#[testkit::test]
async fn a_closed_proposal_accepts_no_reviews(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    let review = world.review(&world.bo, proposal, 1, Verdict::RequestChanges).await.unwrap();
    world.service.call(&world.ada, CloseProposal::new(proposal, "Overtaken.")).await.unwrap();
    assert_eq!(conflict_code(world.review(&world.bo, proposal, 1, Verdict::Approve).await), "not-open");
    assert_eq!(conflict_code(world.service.call(&world.bo, WithdrawReview { review }).await), "not-open");
    assert_eq!(conflict_code(world.send(proposal).await), "not-open");
    assert_eq!(world.service.call(&world.bo, GetReviewBoard { proposal }).await.unwrap().reviews.len(), 1);
}

/// Outsiders get 404, insufficient roles 403, and everyone else 200.
#[testkit::test]
async fn every_use_case_checks_the_role(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    let status = |answer: Result<(), AppError>| answer.map_or_else(|error| error.status(), |()| 200);
    let table: [(&Caller, [u16; 4]); 6] = [
        // (who, [board and gate, submit, dismiss, send])
        (&world.eve, [404, 404, 404, 404]),
        (&world.vi, [200, 403, 403, 403]),
        (&world.bo, [200, 200, 403, 403]),
        (&world.cy, [200, 200, 403, 200]),
        (&world.ada, [200, 200, 403, 200]),
        (&world.di, [200, 200, 200, 200]),
    ];
    for (who, [read, submit, dismiss, send]) in table {
        let service = &world.service;
        let review = world.review(&world.bo, proposal, 1, Verdict::Approve).await.unwrap();
        let name = &who.name;
        assert_eq!(status(service.call(who, GetReviewBoard { proposal }).await.map(drop)), read, "board for {name}");
        assert_eq!(status(service.call(who, GetGate { proposal }).await.map(drop)), read, "gate for {name}");
        assert_eq!(status(service.call(who, DismissReview { review, reason: "Why not.".into() }).await), dismiss, "dismiss by {name}");
        assert_eq!(status(world.review(who, proposal, 1, Verdict::Comment).await.map(drop)), submit, "submit by {name}");
        assert_eq!(status(service.call(who, SendForReview::new(proposal, vec![])).await.map(drop)), send, "send by {name}");
    }
}

#[testkit::test]
async fn a_read_only_token_cannot_review_and_another_teams_token_sees_nothing(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    let reading = Caller { token: Some(testkit::world::used_token(world.team, Scope::Read)), ..world.bo.clone() };
    assert!(world.service.call(&reading, GetGate { proposal }).await.is_ok());
    let refused = world.review(&reading, proposal, 1, Verdict::Approve).await;
    assert!(matches!(refused, Err(AppError::Forbidden(_))), "{refused:?}");
    let elsewhere = model::ids::TeamId(platform::clock::fresh_id());
    let bound = Caller { token: Some(testkit::world::used_token(elsewhere, Scope::Write)), ..world.bo.clone() };
    assert!(matches!(world.service.call(&bound, GetGate { proposal }).await, Err(AppError::NotFound(_))));
}

#[testkit::test]
async fn a_former_or_suspended_member_has_no_access(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    let review = world.review(&world.bo, proposal, 1, Verdict::Approve).await.unwrap();
    sqlx::query("delete from members where account = $1").bind(world.bo.account.0).execute(&world.db).await.unwrap();
    assert!(matches!(world.service.call(&world.bo, WithdrawReview { review }).await, Err(AppError::NotFound(_))));
    let suspended = create_member(&world.db, world.team, "Sam", "admin").await;
    sqlx::query("update accounts set suspended_at = now() where id = $1").bind(suspended.account.0).execute(&world.db).await.unwrap();
    assert!(matches!(world.review(&suspended, proposal, 1, Verdict::Approve).await, Err(AppError::NotFound(_))));
}
