//! After a restore from a backup, a merge waits until an admin has named who wrote the text that browsers sent back.

use api::proposals::{GetProposal, MergeProposal, RestoreRevision};
use api::reviews::{GetReviewBoard, NameAuthors, OverrideRequirement, SubmitReview};
use model::account::Caller;
use model::gate::RequirementName::{Approved, AuthorsKnown, TextAsRevised};
use model::ids::ProposalId;
use model::review::{ReturnedText, Verdict};
use platform::clock::Clock;
use rooms::{lineage, wire};
use serde_json::json;
use sqlx::PgPool;
use testkit::outlet::room_channel;
use testkit::world::{SLUG, TEXT, World, conflict_code, invalid_field, read, service};

/// Returns a server that has started on a restored database.
async fn restored(world: World) -> World {
    world.service.rooms().shutdown().await;
    sqlx::query("update instance set restored_at = now()").execute(&world.db).await.unwrap();
    World { service: service(&world.db, Clock::system()), ..world }
}

/// Connects a browser that has more text than the server, and waits until that is saved.
async fn send_back(world: &World, who: &Caller, proposal: ProposalId, more: &str) {
    let now = world.service.rooms().read(proposal).await.unwrap();
    let update = lineage::advance(&now.state, &format!("{}{more}", now.text), lineage::random_client()).unwrap().update;
    let (connection, mut receiver) = room_channel();
    let peer = world.service.rooms().connect(proposal, who, true, connection).await.unwrap();
    assert!(peer.send(wire::step2(&update)).await);
    while receiver.next().await.expect("the connection stays") != wire::committed(1) {}
}

async fn returned(world: &World, who: &Caller, proposal: ProposalId) -> Option<ReturnedText> {
    world.service.call(who, GetReviewBoard { proposal }).await.unwrap().returned
}

/// Ada's browser has sent back text, which is in revision 1, and Cy has approved it.
async fn approved_with_unknown_authors(db: PgPool) -> (World, ProposalId, i64) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    let world = restored(world).await;
    send_back(&world, &world.ada, proposal, "\nLost.\n").await;
    world.send(proposal).await.unwrap();
    world.review(&world.cy, proposal, 1, Verdict::Approve).await.unwrap();
    let seq = returned(&world, &world.di, proposal).await.unwrap().seq;
    (world, proposal, seq)
}

#[testkit::test]
async fn a_merge_waits_until_an_admin_has_named_the_authors(db: PgPool) {
    let (world, proposal, seq) = approved_with_unknown_authors(db).await;
    assert_eq!(world.unmet_requirements(proposal).await, [AuthorsKnown]);
    assert_eq!(conflict_code(world.service.call(&world.ada, MergeProposal::new(proposal, 1)).await), "gate-not-met");
    assert_eq!(
        invalid_field(
            world
                .service
                .call(&world.di, OverrideRequirement { proposal, revision: 1, requirement: AuthorsKnown, reason: "Urgent.".into() })
                .await
        ),
        "requirement"
    );
    assert_eq!(returned(&world, &world.ada, proposal).await, None, "only admins get the form");
    assert_eq!(returned(&world, &world.di, proposal).await.unwrap().senders, ["ada@example.org"]);

    world.service.call(&world.di, NameAuthors { proposal, seq, emails: vec!["ada@example.org".into()] }).await.unwrap();
    assert_eq!(
        conflict_code(world.service.call(&world.di, NameAuthors { proposal, seq, emails: vec!["cy@example.org".into()] }).await),
        "authors-known"
    );
    world.service.call(&world.ada, MergeProposal::new(proposal, 1)).await.unwrap();
}

#[testkit::test]
async fn the_approval_of_a_named_author_does_not_count_and_the_naming_is_on_record(db: PgPool) {
    let (world, proposal, seq) = approved_with_unknown_authors(db).await;
    // Cy's own first edit is later than the revision.
    world.write(&world.cy, proposal, TEXT).await;
    world.service.call(&world.ada, RestoreRevision { proposal, revision: 1 }).await.unwrap();
    let naming = json!({ "proposal": proposal, "seq": seq, "emails": "CY@example.org, ada@example.org\ncy@example.org" });
    world.service.call(&world.di, read::<NameAuthors>(naming).unwrap()).await.unwrap();
    assert_eq!(world.unmet_requirements(proposal).await, [Approved]);
    assert!(world.service.call(&world.cy, GetProposal { team: SLUG.into(), design: 1, number: 1 }).await.unwrap().wrote);
    let names: serde_json::Value =
        sqlx::query_scalar("select detail->'names' from history where verb = 'named_authors'").fetch_one(&world.db).await.unwrap();
    assert_eq!(names, serde_json::json!(["Ada", "Cy"]));
    let audited = "select count(*) from audit where audit::text like '%named_authors%'";
    assert_eq!(sqlx::query_scalar::<_, i64>(audited).fetch_one(&world.db).await.unwrap(), 1);
}

#[testkit::test]
async fn text_that_comes_back_while_the_form_is_open_is_asked_about_again(db: PgPool) {
    let (world, proposal, seq) = approved_with_unknown_authors(db).await;
    send_back(&world, &world.cy, proposal, "Later.\n").await;
    world.service.call(&world.di, NameAuthors { proposal, seq, emails: vec!["ada@example.org".into()] }).await.unwrap();
    assert_eq!(world.unmet_requirements(proposal).await, [AuthorsKnown, TextAsRevised]);
    assert_eq!(returned(&world, &world.di, proposal).await.unwrap().senders, ["cy@example.org"]);
}

#[testkit::test]
async fn only_members_can_be_named_and_at_least_one_must_be(db: PgPool) {
    let (world, proposal, seq) = approved_with_unknown_authors(db).await;
    for emails in ["", " , ", "\0", "ada@example.org, eve@example.org", &"ada@example.org,".repeat(101)] {
        let naming: NameAuthors = read(json!({ "proposal": proposal, "seq": seq, "emails": emails })).unwrap();
        assert_eq!(invalid_field(world.service.call(&world.di, naming).await), "emails");
    }
    assert_eq!(world.unmet_requirements(proposal).await, [AuthorsKnown]);
}

#[testkit::test]
async fn a_page_that_shows_a_lost_revision_cannot_review_the_one_that_took_its_number(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    let sent = world.service.call(&world.bo, GetProposal { team: SLUG.into(), design: 1, number: 1 }).await.unwrap().revisions[0]
        .at
        .unix_timestamp();
    let review = |revision, sent| SubmitReview {
        proposal,
        revision,
        verdict: Verdict::Approve,
        summary: String::new(),
        sent: Some(sent),
        resolve_own: false,
        disagreement: String::new(),
        as_point: false,
    };
    world.service.call(&world.bo, review(1, sent)).await.unwrap();
    for (revision, sent) in [(1, sent - 60), (2, sent)] {
        assert_eq!(conflict_code(world.service.call(&world.bo, review(revision, sent)).await), "revision-lost");
    }
}
