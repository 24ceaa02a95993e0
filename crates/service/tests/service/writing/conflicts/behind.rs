//! A revision that was sent before the newest accepted version.

use model::gate::RequirementName::{BaseCurrent, TextAsRevised};

use super::*;

async fn set_cover(world: &World, cover: ApprovalScope) {
    world.service.call(&world.di, set_policy(SLUG, Policy { cover, ..Policy::default() })).await.unwrap();
}

#[testkit::test]
async fn an_unchanged_text_is_sent_again_and_reviewed_from_the_new_version(db: PgPool) {
    let world = World::new(db).await;
    accept(&world, TEXT).await;
    let shared = TEXT.replace("One table", "A journal");
    let proposal = propose(&world, &world.ada, 1, &shared.replace("30", "60")).await;
    approve(&world, proposal).await;
    merge_text(&world, &shared).await;
    set_cover(&world, ApprovalScope::BySection).await;
    assert_eq!(world.unmet_requirements(proposal).await, [], "revision 1 showed the one difference that is left");
    set_cover(&world, ApprovalScope::Whole).await;
    world.review(&world.di, proposal, 1, Verdict::Approve).await.unwrap();
    assert_eq!(world.unmet_requirements(proposal).await, [Approved, BaseCurrent]);
    assert_eq!(conflict_code(world.service.call(&world.di, MergeProposal::new(proposal, 1)).await), "gate-not-met");

    let wording_only =
        SendForReview { proposal, reviewers: vec![], due: None, editorial: true, note: String::new(), sections: vec![], answers: None };
    assert_eq!(world.service.call(&world.ada, wording_only).await, Ok(2));
    assert_eq!(world.service.call(&world.bo, GetReviewBoard { proposal }).await.unwrap().carriable, None);
    let page = world.service.call(&world.bo, GetProposal { team: SLUG.into(), design: 1, number: 2 }).await.unwrap();
    let comparing = CompareSides { proposal, from: ComparisonSide::Accepted, to: ComparisonSide::Revision(2), view: DiffMode::default() };
    assert_eq!((page.last_reviewed, world.service.call(&world.bo, comparing).await.unwrap().old), (None, Some(ComparisonSide::Version(2))));
    merge(&world, proposal).await;
}

#[testkit::test]
async fn going_back_to_the_revision_does_not_undo_a_version_even_with_an_override(db: PgPool) {
    let world = World::new(db).await;
    accept(&world, TEXT).await;
    let proposal = propose(&world, &world.ada, 1, &TEXT.replace("30", "60")).await;
    let revision = world.send(proposal).await.unwrap();
    let urgent = OverrideRequirement { proposal, revision, requirement: Approved, reason: "Urgent.".into() };
    world.service.call(&world.di, urgent).await.unwrap();
    merge_text(&world, &TEXT.replace("One table", "A journal")).await;
    assert_eq!(world.unmet_requirements(proposal).await, [TextAsRevised]);
    assert_eq!(conflict_code(world.service.call(&world.di, MergeRevisionOnly::new(proposal, revision)).await), "gate-not-met");
    world.service.call(&world.ada, RestoreText { proposal, text: ComparisonSide::Revision(revision) }).await.unwrap();
    for cover in [ApprovalScope::BySection, ApprovalScope::Whole] {
        set_cover(&world, cover).await;
        assert_eq!(world.unmet_requirements(proposal).await, [BaseCurrent], "{cover:?}");
    }
}
