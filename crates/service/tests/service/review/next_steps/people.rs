//! People come before the gate, and those who took part hear how it ended.

use api::designs::{GetDecision, ListActiveDesigns};
use api::proposals::{AddReviewers, CloseProposal, MergeProposal};
use api::reviews::DismissReview;
use model::home::Section;
use model::next_step::{MainAction, STUCK_AFTER, Step};
use model::policy::Policy;
use model::review::Verdict;
use model::status::Status;
use model::thread::Kind;
use platform::clock::Clock;
use sqlx::PgPool;
use testkit::world::{SLUG, World, service, set_policy};
use time::Duration;

use super::Scene;

#[testkit::test]
async fn an_awaited_review_comes_before_the_gate_and_a_merge_without_it_is_recorded(db: PgPool) {
    let mut scene = Scene::new(World::new(db).await).await;
    let (world, proposal) = (scene.world.clone(), scene.proposal);
    let World { ada, bo, cy, service, .. } = &world;
    world.send(proposal).await.unwrap();
    service.call(ada, AddReviewers { proposal, reviewers: vec![cy.account.into()] }).await.unwrap();
    world.review(bo, proposal, 1, Verdict::Approve).await.unwrap();

    let (page, row) = (scene.page(ada).await, scene.row(ada).await);
    assert_eq!((page.status(), page.own_step(), page.second_action(ada.account, false)), (Status::Ready, None, Some(MainAction::Merge)));
    assert_eq!(
        (page.byline.facts, page.byline.waiting.unwrap()),
        (vec!["By Ada".into(), "Approved by Bo".into()], "Waiting for Cy".into())
    );
    assert_eq!((row.section, row.status, row.stage.label()), (Section::Waiting, Status::Ready, "In review"));

    scene.world = world.at(service.clock().now() + STUCK_AFTER + Duration::MINUTE);
    let row = scene.row(ada).await;
    assert_eq!(row.section, Section::NeedsYou);
    assert!(row.sentence.ends_with("Next: decide whether to merge without Cy"), "{}", row.sentence);
    assert_eq!(scene.page(ada).await.own_step(), Some(Step::Merge));

    service.call(ada, MergeProposal::new(proposal, 1)).await.unwrap();
    for (version, awaited) in [(1, &[][..]), (2, &["Cy"])] {
        let decision = service.call(bo, GetDecision { team: SLUG.into(), number: scene.design, version }).await.unwrap();
        assert_eq!(decision.awaited.iter().map(|person| person.name.as_str()).collect::<Vec<_>>(), awaited);
    }
    let verify = async || service.audit_verify(Some(SLUG), None).await.unwrap().remove(0).error;
    assert_eq!(verify().await, None);
    let forget = "set session_replication_role = replica; update decisions set awaited = null; reset session_replication_role";
    sqlx::raw_sql(forget).execute(&world.db).await.unwrap();
    assert!(verify().await.is_some());
}

#[testkit::test]
async fn a_dismissed_reviewer_is_told_and_a_commenter_hears_of_the_end(db: PgPool) {
    let scene = Scene::new(World::new(db).await).await;
    let (world @ World { ada, bo, cy, di, service, .. }, proposal) = (&scene.world, scene.proposal);
    world.send(proposal).await.unwrap();
    world.start_thread(cy, proposal, "once", Kind::Nit).await;
    let review = world.review(bo, proposal, 1, Verdict::RequestChanges).await.unwrap();
    service.call(di, DismissReview { review, reason: "Bo is away.".into() }).await.unwrap();
    let sentence = scene.row(bo).await.sentence;
    assert!(sentence.contains("Di dismissed your review of revision 1: “Bo is away.”"), "{sentence}");

    service.call(ada, CloseProposal::new(proposal, "Not needed.")).await.unwrap();
    for who in [bo, cy] {
        let row = scene.row(who).await;
        assert_eq!((row.section, row.status), (Section::Decided, Status::Closed), "{}", who.name);
    }
}

#[testkit::test]
async fn a_list_says_ready_as_soon_as_the_time_for_comments_ends(db: PgPool) {
    let world = World::new(db).await;
    let policy = Policy { comment_days: Some(1), ..Policy::default() };
    world.service.call(&world.di, set_policy(SLUG, policy)).await.unwrap();
    let proposal = world.approved_proposal().await;
    let gate = world.service.call(&world.vi, api::reviews::GetReviewBoard { proposal }).await.unwrap().gate;
    let end = gate.requirements.iter().find_map(|one| one.until).unwrap();
    let now = std::sync::Arc::new(std::sync::Mutex::new(end));
    let read = now.clone();
    let service = service(&world.db, Clock::from_fn(move || *read.lock().unwrap()));
    for (at, status) in [(end - Duration::SECOND, Status::InReview), (end + Duration::SECOND, Status::Ready)] {
        *now.lock().unwrap() = at;
        let listed = service.call(&world.vi, ListActiveDesigns { team: SLUG.into() }).await.unwrap();
        assert_eq!(listed[0].current.as_ref().unwrap().status, status);
    }
}
