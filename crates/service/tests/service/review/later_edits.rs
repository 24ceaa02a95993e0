//! Merging a revision without the later edits, and what the new proposal takes along.

use api::archives::{MoveFile, UpdateFromFile};
use api::designs::RenameDesign;
use api::pictures::{ListPictures, ReplacePicture};
use api::proposals::{GetMergeChoices, GetProposal, MergeProposal, MergeRevisionOnly, RestoreRevision};
use api::suggestions::AcceptSuggestion;
use api::threads::StartThread;
use model::account::Caller;
use model::decision::{Fate, ThreadOutcome};
use model::gate::RequirementName;
use model::ids::{AccountId, ProposalId};
use model::proposal::ProposalPage;
use model::review::Verdict;
use model::thread::{Kind, NewThread, ThreadTarget};
use serde_json::json;
use sqlx::PgPool;
use testkit::world::{SLUG, TEXT, World, invalid_field};

use crate::lost_role::picture;

async fn page(world: &World, number: i32) -> ProposalPage {
    world.service.call(&world.vi, GetProposal { team: SLUG.into(), design: 1, number }).await.unwrap()
}

/// Merges revision 1, and returns the new proposal.
async fn merge_without(world: &World, who: &Caller, proposal: ProposalId) -> ProposalPage {
    page(world, world.service.call(who, MergeRevisionOnly::new(proposal, 1)).await.unwrap().rest.unwrap()).await
}

async fn approve_and_merge(world: &World, proposal: ProposalId) {
    world.send(proposal).await.unwrap();
    world.review(&world.bo, proposal, 1, Verdict::Approve).await.unwrap();
    world.service.call(&world.ada, MergeProposal::new(proposal, 1)).await.unwrap();
}

async fn authors(world: &World, proposal: ProposalId) -> Vec<AccountId> {
    db::authors::list_responsible(&world.db, proposal, i64::MAX).await.unwrap()
}

/// Sends a commit of D-1's file by this author, with Ada's token.
async fn commit(world: &World, words: &str, email: &str) {
    let authors = json!([{ "name": "Somebody", "email": email }]);
    let file = json!({ "team": SLUG, "number": 1, "text": TEXT.replace("twice", words), "fingerprint": words, "authors": authors });
    world.service.call(&world.ada, serde_json::from_value::<UpdateFromFile>(file).unwrap()).await.unwrap();
}

/// Returns a proposal with a commit of Cy's, whose revision 1 Bo has approved.
async fn approved_commit(world: &World) -> ProposalId {
    sqlx::query("update accounts set email_confirmed_at = now()").execute(&world.db).await.unwrap();
    approve_and_merge(world, world.draft_proposal().await).await;
    world.service.call(&world.ada, MoveFile { team: SLUG.into(), number: 1, path: "ledger.md".into() }).await.unwrap();
    commit(world, "three times", &world.cy.email).await;
    let proposal = page(world, 2).await.id;
    world.send(proposal).await.unwrap();
    world.review(&world.bo, proposal, 1, Verdict::Approve).await.unwrap();
    proposal
}

#[testkit::test]
async fn an_author_of_commits_before_and_after_the_revision_cannot_approve_the_rest(db: PgPool) {
    let world = &World::new(db).await;
    let proposal = approved_commit(world).await;
    commit(world, "never", &world.cy.email).await;
    let rest = merge_without(world, &world.ada, proposal).await.id;
    world.send(rest).await.unwrap();
    let _ = world.review(&world.cy, rest, 1, Verdict::Approve).await;
    assert!(authors(world, rest).await.contains(&world.cy.account));
    assert_eq!(world.unmet_requirements(rest).await, [RequirementName::Approved]);
}

#[testkit::test]
async fn unknown_writers_of_later_edits_stay_unknown_in_the_rest(db: PgPool) {
    let world = &World::new(db).await;
    let proposal = approved_commit(world).await;
    commit(world, "never", "stranger@example.com").await;
    db::returned_edits::insert(&world.db, proposal, world.write(&world.di, proposal, "Sent back.").await, &[]).await.unwrap();
    let rest = merge_without(world, &world.ada, proposal).await.id;
    let senders = db::returned_edits::list_senders(&world.db, rest).await.unwrap();
    let senders: Vec<_> = senders.into_iter().map(|sender| (sender.person.id, sender.outsiders)).collect();
    assert_eq!(senders, [(Some(world.di.account), None), (None, Some(vec!["Somebody".into()]))]);
    assert!(!authors(world, rest).await.contains(&world.cy.account), "Cy wrote only in the revision");
    world.send(rest).await.unwrap();
    world.review(&world.bo, rest, 1, Verdict::Approve).await.unwrap();
    assert_eq!(world.unmet_requirements(rest).await.len(), 1);
}

#[testkit::test]
async fn a_writer_whose_rows_were_compacted_or_who_has_lost_their_role_is_an_author_of_the_rest(db: PgPool) {
    let world = &World::new(db).await;
    let proposal = world.draft_proposal().await;
    // Both deletions have the same pseudo-client, so only the log tells of the second.
    world.write(&world.cy, proposal, &TEXT.replace(" twice", "")).await;
    world.send(proposal).await.unwrap();
    world.review(&world.bo, proposal, 1, Verdict::Approve).await.unwrap();
    world.write(&world.cy, proposal, &TEXT.replace(" twice", "").replace(" the", "")).await;
    let live = world.service.rooms().read(proposal).await.unwrap();
    let snapshot = db::log::Snapshot::new(live.seq, live.state, rooms::log::text_hash(&live.text));
    db::log::insert_snapshot(&world.db, proposal, &snapshot, world.service.clock().now()).await.unwrap();
    db::log::delete_compacted(&mut world.db.acquire().await.unwrap(), proposal, live.seq).await.unwrap();
    sqlx::query("update members set role = 'commenter' where account = $1").bind(world.cy.account.0).execute(&world.db).await.unwrap();
    let rest = merge_without(world, &world.ada, proposal).await.id;
    assert_eq!((authors(world, rest).await, world.text(rest).await), (vec![world.cy.account], live.text));
}

#[testkit::test]
async fn neither_a_refused_merge_nor_a_merge_touches_the_live_text(db: PgPool) {
    let world = &World::new(db).await;
    let (proposal, later) = (world.approved_proposal().await, format!("{TEXT}\nLater.\n"));
    let thread = world.start_thread(&world.bo, proposal, "twice", Kind::Question).await;
    let seq = world.write(&world.cy, proposal, &later).await;
    let past = ThreadOutcome {
        thread,
        fate: Fate::FollowUp,
        words: String::new(),
        person: Some(world.cy.account),
        due: Some("2020-01-01".into()),
    };
    let refused = MergeRevisionOnly { outcomes: vec![past], ..MergeRevisionOnly::new(proposal, 1) };
    assert_eq!(invalid_field(world.service.call(&world.ada, refused).await), "outcomes");
    let rest = merge_without(world, &world.ada, proposal).await;

    assert_eq!(rooms::log::text_at_head(&mut world.db.acquire().await.unwrap(), proposal).await.unwrap(), (later.clone(), seq));
    let restores = sqlx::query_scalar::<_, i64>("select count(*) from history where verb = 'put_back'").fetch_one(&world.db);
    assert_eq!((restores.await.unwrap(), authors(world, rest.id).await), (0, vec![world.cy.account]));
    let newest = world.service.call(&world.vi, api::timelines::GetTimeline { proposal, after: None }).await.unwrap().items.remove(0);
    assert_eq!(
        (newest.what.as_str(), newest.text),
        ("wrote this, with edits that the merge left out", Some(model::revision::ComparisonSide::At(seq)))
    );
    // The merged proposal reads as its revision, also in a process that opens it later.
    let restarted = world.at(world.service.clock().now());
    assert_eq!([world.text(proposal).await, restarted.text(proposal).await, world.text(rest.id).await], [TEXT, TEXT, &later]);
}

#[testkit::test]
async fn a_replaced_picture_moves_with_its_author_and_whoever_merges_keeps_their_approval(db: PgPool) {
    let world = &World::new(db).await;
    let proposal = world.draft_proposal().await;
    world.write(&world.ada, proposal, &format!("{TEXT}\n![Flow](flow.png)\n")).await;
    world.send(proposal).await.unwrap();
    world.review(&world.di, proposal, 1, Verdict::Approve).await.unwrap();
    let url = format!("/pictures/{}", world.service.add_picture(&world.cy, SLUG, picture(), service::Fidelity::Visual).await.unwrap());
    let replace =
        ReplacePicture { team: SLUG.into(), number: 1, proposal: Some(proposal), address: "flow.png".into(), picture: url.clone() };
    world.service.call(&world.cy, replace).await.unwrap();
    let rest = merge_without(world, &world.di, proposal).await.id;
    let pictures =
        async |proposal| world.service.call(&world.vi, ListPictures { proposal }).await.unwrap().pictures.into_values().collect::<Vec<_>>();
    assert_eq!((pictures(proposal).await, pictures(rest).await), (vec![], vec![url]));
    assert_eq!(authors(world, rest).await, [world.cy.account]);
    assert!(!authors(world, proposal).await.contains(&world.di.account));
}

async fn rename(world: &World, title: &str) {
    world.service.call(&world.ada, RenameDesign { team: SLUG.into(), number: 1, title: title.into() }).await.unwrap();
}

async fn title(world: &World) -> String {
    sqlx::query_scalar("select title from designs").fetch_one(&world.db).await.unwrap()
}

#[testkit::test]
async fn a_later_title_moves_to_the_rest_and_comes_back_with_its_merge(db: PgPool) {
    let world = &World::new(db).await;
    let proposal = world.approved_proposal().await;
    rename(world, "Books").await;
    let rest = merge_without(world, &world.ada, proposal).await;
    assert_eq!([title(world).await, rest.title], ["Ledger", "Books"]);
    world.write(&world.ada, rest.id, &TEXT.replace("twice", "once")).await;
    world.send(rest.id).await.unwrap();
    world.review(&world.bo, rest.id, 1, Verdict::Approve).await.unwrap();
    assert_eq!(world.service.call(&world.ada, MergeRevisionOnly::new(rest.id, 1)).await.unwrap().rest, None);
    assert_eq!(title(world).await, "Books");
}

#[testkit::test]
async fn an_accepted_design_keeps_a_new_title_when_an_amendment_is_merged(db: PgPool) {
    let world = &World::new(db).await;
    let proposal = approved_commit(world).await;
    rename(world, "Books").await;
    assert_eq!(world.service.call(&world.ada, MergeRevisionOnly::new(proposal, 1)).await.unwrap().rest, None);
    assert_eq!(title(world).await, "Books");
}

#[testkit::test]
async fn restoring_the_revision_after_a_rename_lets_it_merge(db: PgPool) {
    let world = &World::new(db).await;
    let proposal = world.approved_proposal().await;
    rename(world, "Books").await;
    world.service.call(&world.ada, RestoreRevision { proposal, revision: 1 }).await.unwrap();
    world.service.call(&world.ada, MergeProposal::new(proposal, 1)).await.unwrap();
    assert_eq!(title(world).await, "Ledger");
}

#[testkit::test]
async fn comments_on_later_edits_move_with_them_and_drafts_stay_drafts(db: PgPool) {
    let world = &World::new(db).await;
    let (proposal, later) = (world.approved_proposal().await, format!("{TEXT}\nHolidays do not count.\n").replace("One", "One wide"));
    let on_revision = world.start_thread(&world.bo, proposal, "One table", Kind::Question).await;
    let seq = world.write(&world.cy, proposal, &later).await;
    let on_old_words = world.start_thread(&world.bo, proposal, "Every payment", Kind::Question).await;
    let moved = [
        world.start_thread(&world.bo, proposal, "Holidays", Kind::Question).await,
        world.start_thread(&world.bo, proposal, "One wide table", Kind::Nit).await,
    ];
    let from = u32::try_from(later.find("do not").unwrap()).unwrap();
    let (place, quote) = (ThreadTarget::Offsets { seq, from, to: from + 6 }, "do not".into());
    let thread = NewThread { proposal, place, quote, kind: Kind::Question, body: "Private.".into(), draft: true };
    let draft = world.service.call(&world.di, StartThread { id: None, thread }).await.unwrap();
    let suggestion = world.suggest(proposal, "count", "matter").await;

    let choices = world.service.call(&world.ada, GetMergeChoices { proposal }).await.unwrap();
    assert_eq!(choices.points.iter().map(|point| point.outcome.thread).collect::<Vec<_>>(), [on_revision, on_old_words]);
    let rest = merge_without(world, &world.ada, proposal).await.id;
    let risks: i32 = sqlx::query_scalar("select jsonb_array_length(risks) from decisions").fetch_one(&world.db).await.unwrap();
    let mut rows = db::threads::list_by_proposal(&world.db, rest, 10).await.unwrap();
    rows.extend(db::drafts::list(&world.db, rest, world.di.account).await.unwrap().0);
    let ids: Vec<_> = rows.iter().map(|row| (row.id, row.draft)).collect();
    assert_eq!((risks, ids), (2, vec![(suggestion, false), (moved[1], false), (moved[0], false), (draft, true)]));
    let (live, places) = world.service.rooms().resolve(rest, rows.iter().filter_map(|row| row.range.clone()).collect()).await.unwrap();
    let quotes: Vec<&str> = places.into_iter().flatten().map(|(from, to)| &live.text[from as usize..to as usize]).collect();
    assert_eq!(quotes, ["count", "One wide table", "Holidays", "do not"]);
    world.service.call(&world.cy, AcceptSuggestion { thread: suggestion, edition: 1 }).await.unwrap();
    assert_eq!(world.text(rest).await, later.replace("count", "matter"));
}
