//! What a request for review says: its note, each reviewer's sections and the due date, and what the page makes of them.

use api::designs::GetHistory;
use api::proposals::{AddReviewers, GetProposal, SendForReview};
use api::reviews::GetReviewBoard;
use api::timelines::GetTimeline;
use model::account::Caller;
use model::ids::ProposalId;
use model::request::{Party, ReadingList};
use model::review::{ReviewBoard, Verdict};
use model::thread::Kind;
use sqlx::PgPool;
use testkit::world::{SLUG, TEXT, World, conflict_code, invalid_field};
use time::macros::date;

fn request(proposal: ProposalId, reviewers: Vec<Party>) -> SendForReview {
    SendForReview::new(proposal, reviewers)
}

async fn board(world: &World, who: &Caller, proposal: ProposalId) -> ReviewBoard {
    world.service.call(who, GetReviewBoard { proposal }).await.unwrap()
}

#[testkit::test]
async fn a_note_stays_with_its_revision_until_someone_replaces_it(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    let send = async |who, note: &str| world.service.call(who, SendForReview { note: note.into(), ..request(proposal, vec![]) }).await;
    assert_eq!(invalid_field(send(&world.ada, &"x".repeat(20_001)).await), "note");
    for (who, note, by, shown) in [
        (&world.ada, "Is it *safe*, @Di?", "Ada", "<em>safe</em>"),
        (&world.cy, " ", "Ada", "safe"),
        (&world.cy, "Is it fast?", "Cy", "fast"),
    ] {
        assert_eq!(send(who, note).await, Ok(1));
        let request = board(&world, &world.bo, proposal).await.request.unwrap();
        assert!(request.by.name == by && request.html.contains(shown), "{request:?}");
    }
    assert_eq!(world.your_turn(&world.di).await, ["Ada mentioned you: “Is it safe, @Di?”"]);
}

#[testkit::test]
async fn a_notes_design_holds_its_pictures(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    world.service.add_picture(&world.ada, SLUG, crate::lost_role::picture(), service::Fidelity::Visual).await.unwrap();
    let hash: String = sqlx::query_scalar("select encode(hash, 'hex') from pictures").fetch_one(&world.db).await.unwrap();
    world
        .service
        .call(&world.ada, SendForReview { note: format!("![](/pictures/{hash}.png)"), ..request(proposal, vec![]) })
        .await
        .unwrap();
    assert_eq!(sqlx::query_scalar::<_, i64>("select count(*) from picture_holders").fetch_one(&world.db).await.unwrap(), 1);
}

#[testkit::test]
async fn sections_reach_the_members_of_a_group_without_asking_them_by_name(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    let group = Party::Group(world.create_group("security", &["bo@example.org", "cy@example.org"]).await);
    let list = |who, path: &[&str]| ReadingList { who, sections: vec![path.iter().map(|heading| (*heading).into()).collect()] };
    let sections = vec![list(group, &["Ledger"]), list(world.cy.account.into(), &["Ledger", "Storage"])];
    world.service.call(&world.ada, SendForReview { sections, ..request(proposal, vec![group]) }).await.unwrap();
    world.write(&world.ada, proposal, &TEXT.replace("# Ledger", "# Books")).await;
    let asked = async |who| board(&world, who, proposal).await.request.map(|request| (request.sections, request.minutes)).unwrap();
    assert_eq!(asked(&world.bo).await.0[0].0, "Ledger");
    world.service.call(&world.ada, request(proposal, vec![])).await.unwrap();
    let (sections, minutes) = asked(&world.cy).await;
    assert_eq!((sections.len(), sections[0].0.as_str(), minutes), (1, "Storage", 1));
    assert_eq!(asked(&world.di).await, (vec![], 0));
    world.review(&world.bo, proposal, 2, Verdict::Approve).await.unwrap();
    assert!(board(&world, &world.ada, proposal).await.reviewers.iter().all(|one| !one.awaited && one.sections.len() == 1));
    let broken = SendForReview { sections: vec![list(group, &["\0"])], ..request(proposal, vec![]) };
    assert_eq!(invalid_field(world.service.call(&world.ada, broken).await), "sections");

    world.write(&world.ada, proposal, "<h1>Books</h1>\n\n## Cache\n\n### Storage\n\n## Ledger\n\n### Storage {#ours}\n").await;
    world.service.call(&world.ada, request(proposal, vec![])).await.unwrap();
    assert_eq!(asked(&world.cy).await.0, [("Storage".to_owned(), "s-ours".to_owned())], "under a new heading, and beside a namesake");
}

#[testkit::test]
async fn a_reviewer_is_added_without_sending_the_edits(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    let add = async || world.service.call(&world.ada, AddReviewers { proposal, reviewers: vec![world.cy.account.into()] }).await;
    assert_eq!(conflict_code(add().await), "not-in-review");
    world.send(proposal).await.unwrap();
    world.write(&world.ada, proposal, &TEXT.replace("twice", "once")).await;
    add().await.unwrap();
    assert_eq!(world.your_turn(&world.cy).await, ["Ada asked you to review revision 1"]);
    let needs: Vec<String> = board(&world, &world.ada, proposal).await.needs.into_iter().map(|(_, line)| line).collect();
    assert_eq!(needs, ["Send your edits", "One approval"]);
}

#[testkit::test]
async fn a_new_revision_keeps_the_due_date_unless_it_was_met_and_has_passed(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    let dated = SendForReview { due: Some(date!(2099 - 01 - 31)), ..request(proposal, vec![world.bo.account.into()]) };
    world.service.call(&world.ada, dated).await.unwrap();
    let revise = async |word| {
        world.write(&world.ada, proposal, &TEXT.replace("twice", word)).await;
        world.send(proposal).await.unwrap();
        board(&world, &world.bo, proposal).await
    };
    let ReviewBoard { due, next_days, reviewers, .. } = revise("once").await;
    assert_eq!((due.unwrap().date.as_str(), next_days.len()), ("2099-01-31", 5));
    assert_eq!(reviewers[0].why, "Asked by Ada; due 31 January 2099");
    world.review(&world.bo, proposal, 2, Verdict::RequestChanges).await.unwrap();
    assert_eq!(revise("often").await.due.unwrap().date, "2099-01-31");

    let later = world.at(date!(2099 - 02 - 03).midnight().assume_utc());
    let revise_later = async |word| {
        later.write(&world.ada, proposal, &TEXT.replace("twice", word)).await;
        later.send(proposal).await.unwrap();
        board(&later, &world.bo, proposal).await.due.map(|due| due.date)
    };
    assert_eq!(revise_later("rarely").await.as_deref(), Some("2099-01-31"), "Bo still owes a review");
    later.review(&world.bo, proposal, 4, Verdict::RequestChanges).await.unwrap();
    assert_eq!(revise_later("never").await, None);
}

#[testkit::test]
async fn the_page_and_the_histories_know_the_reviews_and_later_edits(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    let page = async || world.service.call(&world.bo, GetProposal { team: SLUG.into(), design: 1, number: 1 }).await.unwrap();
    world.start_thread(&world.bo, proposal, "twice", Kind::Nit).await;
    assert_eq!((page().await.last_reviewed, page().await.edited), (None, false));
    world.review(&world.bo, proposal, 1, Verdict::RequestChanges).await.unwrap();
    world.write(&world.ada, proposal, &TEXT.replace("twice", "once")).await;
    let edited = page().await;
    assert_eq!((edited.changes_requested, edited.edited, edited.ready, edited.last_reviewed), (true, true, false, Some(1)));
    world.write(&world.ada, proposal, TEXT).await;
    world.review(&world.bo, proposal, 1, Verdict::Approve).await.unwrap();
    let approved = page().await;
    assert_eq!((approved.ready, approved.mergeable, approved.edited, approved.verdict), (true, false, false, Some((Verdict::Approve, 1))));

    let timeline = world.service.call(&world.vi, GetTimeline { proposal, after: None }).await.unwrap().items;
    let history = world.service.call(&world.vi, GetHistory { team: SLUG.into(), number: 1, after: None }).await.unwrap().items;
    for what in ["approved revision 1", "requested changes on revision 1"] {
        assert!(timeline.iter().any(|entry| entry.what == what) && history.iter().any(|entry| entry.what == what), "{what}");
    }
}
