//! What a decision keeps of the objections, and what later becomes of that.

use api::proposals::{GetProposal, MergeProposal, MergeRevisionOnly};
use api::reviews::{DismissReview, OverrideRequirement, SubmitReview};
use api::standing::{GetStanding, RetireRisk};
use api::team_life::MoveDesign;
use api::threads::DismissThread;
use model::account::Caller;
use model::decision::Disagreement;
use model::gate::RequirementName::NoChangesRequested;
use model::ids::{ProposalId, ThreadId};
use model::role::Role;
use model::thread::{Kind, Outcome};
use sqlx::PgPool;
use testkit::world::{SLUG, TEXT, World, conflict_code, create_member, invalid_field};

use super::{WORDS, assert_forbidden, declined, merge_and_list, recorded, review, threads};

async fn disagree(world: &World, proposal: ProposalId) -> ThreadId {
    let thread = declined(world, proposal).await;
    world.answer(&world.bo, thread, Outcome::Disagree, WORDS).await.unwrap();
    thread
}

#[testkit::test]
async fn overruled_objections_say_who_overruled_them(db: PgPool) {
    let world = &World::new(db).await;
    let (service, di, proposal) = (&world.service, &world.di, world.approved_proposal().await);
    let (fay, gus) =
        (create_member(&world.db, world.team, "Fay", "editor").await, create_member(&world.db, world.team, "Gus", "editor").await);
    let object = async |who: &Caller, summary: &str| {
        service.call(who, SubmitReview { summary: summary.into(), ..review(proposal, "request_changes", "") }).await.unwrap()
    };
    for (who, summary) in [(&fay, "Too **dear**."), (&gus, "Too soon.")] {
        service.call(di, DismissReview { review: object(who, summary).await, reason: "It is paid for.".into() }).await.unwrap();
    }
    service.call(&gus, review(proposal, "approve", "")).await.unwrap();
    object(&world.cy, "Too slow.").await;
    service
        .call(di, OverrideRequirement { proposal, revision: 1, requirement: NoChangesRequested, reason: "We ship.".into() })
        .await
        .unwrap();
    let thread = world.start_thread(&world.bo, proposal, "twice", Kind::Blocking).await;
    service.call(di, DismissThread { thread, revision: 1, reason: "Bo is away.".into() }).await.unwrap();
    let expected = [
        "Fay objected, and Di overruled it. Too dear. (Di’s reason: It is paid for.)",
        "Cy objected, and Di overruled it. Too slow. (Di’s reason: We ship.)",
        "Bo objected, and Di overruled it. Why? (Di’s reason: Bo is away.)",
    ];
    assert_eq!(merge_and_list(world, MergeProposal::new(proposal, 1)).await, expected);
}

#[testkit::test]
async fn an_editor_retires_one_and_the_hash_covers_it_all_the_same(db: PgPool) {
    let world = &World::new(db).await;
    let (service, proposal) = (&world.service, world.approved_proposal().await);
    disagree(world, proposal).await;
    merge_and_list(world, MergeProposal::new(proposal, 1)).await;
    let risk = recorded(world).await[0].id;
    let retire = |reason: &str| RetireRisk { team: SLUG.into(), number: 1, risk, reason: reason.into() };
    assert_forbidden(&service.call(&world.bo, retire("Mine.")).await);
    assert_eq!(invalid_field(service.call(&world.ada, retire(" ")).await), "reason");
    service.call(&world.ada, retire("It lasted.")).await.unwrap();
    assert_eq!(conflict_code(service.call(&world.di, retire("Again.")).await), "retired");
    let retired = recorded(world).await.remove(0).retired.unwrap();
    assert_eq!((retired.by.name.as_str(), retired.reason.as_str()), ("Ada", "It lasted."));

    service.run_due_jobs().await.unwrap();
    assert_eq!(service.audit_verify(Some(SLUG), None).await.unwrap()[0].error, None);
    sqlx::query("update decisions set disagreements = null").execute(&world.db).await.unwrap();
    assert!(service.audit_verify(Some(SLUG), None).await.unwrap()[0].error.is_some());
}

#[testkit::test]
async fn only_one_about_the_later_edits_goes_with_them(db: PgPool) {
    let world = &World::new(db).await;
    let (service, proposal) = (&world.service, world.approved_proposal().await);
    let on_revision = world.start_thread(&world.bo, proposal, "twice", Kind::Question).await;
    world.write(&world.ada, proposal, &format!("{}\nA cache helps.\n", TEXT.replace("twice", "thrice"))).await;
    world.answer(&world.ada, on_revision, Outcome::Done, "").await.unwrap();
    let on_later = world.start_thread(&world.bo, proposal, "A cache", Kind::Question).await;
    for thread in [on_revision, on_later] {
        world.answer(&world.ada, thread, Outcome::WontDo, "No more.").await.unwrap();
        world.answer(&world.bo, thread, Outcome::Disagree, WORDS).await.unwrap();
    }
    let number = service.call(&world.ada, MergeRevisionOnly::new(proposal, 1)).await.unwrap().rest.unwrap();
    assert_eq!(recorded(world).await.iter().map(|one| one.thread).collect::<Vec<_>>(), [Some(on_revision)]);
    let rest = service.call(&world.ada, GetProposal { team: SLUG.into(), design: 1, number }).await.unwrap().id;
    assert_eq!(threads(world, rest).await.iter().map(|one| (one.id, one.disagreement().is_some())).collect::<Vec<_>>(), [(on_later, true)]);
}

#[testkit::test]
async fn it_moves_with_its_design_to_another_team(db: PgPool) {
    let world = &World::new(db).await;
    let (service, proposal) = (&world.service, world.approved_proposal().await);
    disagree(world, proposal).await;
    let kept = merge_and_list(world, MergeProposal::new(proposal, 1)).await;
    service.ensure_member("elsewhere", &world.di.email, Role::Admin).await.unwrap();
    service.call(&world.di, MoveDesign { team: SLUG.into(), number: 1, to: "elsewhere".into() }).await.unwrap();
    let moved = service.call(&world.di, GetStanding { team: "elsewhere".into(), number: 1 }).await.unwrap().disagreements;
    assert_eq!((moved.iter().map(Disagreement::sentence).collect::<Vec<_>>(), moved[0].thread), (kept, None));
}
