//! A comment's picture is as private as its comment.

use api::pictures::{ListTeamPictures, PictureDetails};
use api::readers::SetRestricted;
use api::threads::{AnswerPoint, DiscardDraft, PublishDraft, StartThread};
use model::account::Caller;
use model::ids::{ProposalId, ThreadId};
use model::picture::PictureName;
use model::review::Verdict;
use model::thread::{Kind, NewThread, Outcome, ThreadTarget};
use model::token::Scope;
use rooms::{ServerEdit, TextChange};
use service::Fidelity;
use sqlx::PgPool;
use testkit::world::{SLUG, TEXT, World, used_token};

const FILE: &[u8] = br#"<svg xmlns="http://www.w3.org/2000/svg" width="8" height="8"/>"#;
const EVERYONE: &str = "Ada Bo Cy Di Vi";

async fn upload(world: &World, who: &Caller) -> PictureName {
    world.service.add_comment_picture(who, SLUG, FILE.to_vec()).await.unwrap()
}

fn markdown(picture: &PictureName) -> String {
    format!("![Picture]({})", picture.url())
}

async fn comment(world: &World, who: &Caller, proposal: ProposalId, picture: &PictureName, draft: bool) -> ThreadId {
    let thread =
        NewThread { proposal, place: ThreadTarget::Whole, quote: String::new(), kind: Kind::Question, body: markdown(picture), draft };
    world.service.call(who, StartThread { id: None, thread }).await.unwrap()
}

async fn viewers(world: &World, picture: &PictureName) -> String {
    let mut names = Vec::new();
    for who in [&world.ada, &world.bo, &world.cy, &world.di, &world.vi, &world.eve] {
        if world.service.get_picture(who, &picture.to_string()).await.is_ok() {
            names.push(who.name.as_str());
        }
    }
    names.join(" ")
}

/// Returns the proposals of a restricted design of Ada's and of an open one.
async fn secret_and_open(world: &World) -> (ProposalId, ProposalId) {
    let both = (world.draft_proposal().await, world.sent_proposal().await);
    world.service.call(&world.ada, SetRestricted { team: SLUG.into(), number: 1, restricted: true }).await.unwrap();
    both
}

/// Returns the uploader that the admin's list names.
async fn listed_uploader(world: &World) -> Option<String> {
    let mut usage = world.service.call(&world.di, ListTeamPictures { team: SLUG.into(), after: None }).await.unwrap();
    usage.pictures.items.remove(0).details.map(|PictureDetails { by, .. }| by)
}

#[testkit::test]
async fn only_its_writer_sees_a_picture_until_its_comment_is_sent(db: PgPool) {
    let world = &World::new(db).await;
    let (proposal, picture) = (world.sent_proposal().await, &upload(world, &world.bo).await);
    assert_eq!(viewers(world, picture).await, "Bo");
    comment(world, &world.bo, proposal, picture, true).await;
    comment(world, &world.cy, proposal, picture, false).await;
    assert_eq!(viewers(world, picture).await, "Bo", "Cy had only the address");
    assert_eq!(listed_uploader(world).await, None);
    world.review(&world.bo, proposal, 1, Verdict::Approve).await.unwrap();
    assert_eq!(viewers(world, picture).await, EVERYONE);
    assert_eq!(listed_uploader(world).await.as_deref(), Some("Bo"));
}

#[testkit::test]
async fn the_other_authors_see_the_picture_of_a_shared_answer(db: PgPool) {
    let world = &World::new(db).await;
    let proposal = world.draft_proposal().await;
    world.write(&world.di, proposal, &format!("{TEXT}\nMore.\n")).await;
    world.send(proposal).await.unwrap();
    let thread = world.start_thread(&world.bo, proposal, "twice", Kind::Question).await;
    let picture = &upload(world, &world.di).await;
    let answer = |shared| AnswerPoint { shared, ..AnswerPoint::new(thread, Outcome::Done, markdown(picture)) };
    world.service.call(&world.di, answer(false)).await.unwrap();
    world.service.call(&world.ada, answer(true)).await.unwrap();
    assert_eq!(viewers(world, picture).await, "Di", "Ada had only the address");
    let draft = world.service.call(&world.di, answer(true)).await.unwrap();
    assert_eq!(viewers(world, picture).await, "Ada Di");
    let token = Caller { token: Some(used_token(world.team, Scope::Write)), ..world.ada.clone() };
    assert!(world.service.get_picture(&token, &picture.to_string()).await.is_err());
    world.service.call(&world.di, DiscardDraft { thread: ThreadId(draft.0) }).await.unwrap();
    assert_eq!(viewers(world, picture).await, "Di");
}

#[testkit::test]
async fn a_picture_stays_in_a_restricted_design_until_its_writer_sends_it_in_an_open_one(db: PgPool) {
    let world = &World::new(db).await;
    let (secret, open) = secret_and_open(world).await;
    let picture = &upload(world, &world.ada).await;
    let thread = comment(world, &world.ada, open, picture, true).await;
    comment(world, &world.ada, secret, picture, false).await;
    assert_eq!(viewers(world, picture).await, "Ada");
    world.service.call(&world.ada, PublishDraft { thread }).await.unwrap();
    assert_eq!(viewers(world, picture).await, EVERYONE);
}

#[testkit::test]
async fn a_file_that_is_uploaded_for_two_comments_shows_in_both_although_the_restricted_one_is_first(db: PgPool) {
    let world = &World::new(db).await;
    let (secret, open) = secret_and_open(world).await;
    upload(world, &world.ada).await;
    let picture = &upload(world, &world.ada).await;
    // Showing it again in the same design uses no second upload.
    for _ in 0..2 {
        comment(world, &world.ada, secret, picture, false).await;
    }
    comment(world, &world.cy, open, picture, false).await;
    assert_eq!(viewers(world, picture).await, "Ada", "Cy had only the address");
    comment(world, &world.ada, open, picture, false).await;
    assert_eq!(viewers(world, picture).await, EVERYONE);
}

#[testkit::test]
async fn an_upload_for_a_restricted_text_leaves_the_upload_for_an_open_comment(db: PgPool) {
    let world = &World::new(db).await;
    let (secret, open) = secret_and_open(world).await;
    let picture = &upload(world, &world.ada).await;
    world.service.add_picture(&world.ada, SLUG, FILE.to_vec(), Fidelity::Visual).await.unwrap();
    world.write(&world.ada, secret, &markdown(picture)).await;
    assert_eq!(viewers(world, picture).await, "Ada");
    comment(world, &world.ada, open, picture, false).await;
    assert_eq!(viewers(world, picture).await, EVERYONE);
}

#[testkit::test]
async fn a_text_shows_the_picture_of_a_draft_comment_once_its_uploader_writes_it_there(db: PgPool) {
    let world = &World::new(db).await;
    let (proposal, picture) = (world.sent_proposal().await, &upload(world, &world.ada).await);
    comment(world, &world.ada, proposal, picture, true).await;
    let (text, other) = (format!("{TEXT}\n{}\n", markdown(picture)), PictureName { hash: [0; 32], ..picture.clone() });
    world.write(&world.di, proposal, &text).await;
    world.write(&world.ada, proposal, &format!("{text}\nMore.\n")).await;
    world.send(proposal).await.unwrap();
    assert_eq!(viewers(world, picture).await, "Ada", "Di had only the address, and Ada wrote other words");

    // Only the hash differs between these two texts.
    world.write(&world.di, proposal, &text.replace(&picture.url(), &other.url())).await;
    world.write(&world.ada, proposal, &text).await;
    assert_eq!(viewers(world, picture).await, EVERYONE);
}

#[testkit::test]
async fn a_revision_shows_the_picture_whose_address_its_only_author_typed_in_pieces(db: PgPool) {
    let world = &World::new(db).await;
    let (proposal, picture) = (world.draft_proposal().await, &upload(world, &world.ada).await);
    let text = format!("{TEXT}\n{}\n", markdown(picture));
    let (start, end) = text.split_at(text.find("/pictures/").unwrap() + 40);
    world.write(&world.ada, proposal, start).await;
    let rest = render::Splice { at: u32::try_from(start.len()).unwrap(), delete: 0, insert: end.into() };
    let update = rooms::lineage::edit(&world.service.rooms().read(proposal).await.unwrap().state, &[rest], 7).unwrap();
    let edit = ServerEdit { account: Some(world.ada.account), cause: None, change: TextChange::Update(update) };
    world.service.rooms().edit(proposal, edit).await.unwrap();
    assert_eq!(viewers(world, picture).await, "Ada");
    world.send(proposal).await.unwrap();
    assert_eq!(viewers(world, picture).await, EVERYONE);
}

#[testkit::test]
async fn a_comment_with_the_same_file_tells_nothing_of_an_unsent_one(db: PgPool) {
    let world = &World::new(db).await;
    let (proposal, picture) = (world.sent_proposal().await, &upload(world, &world.bo).await);
    upload(world, &world.di).await;
    assert_eq!(viewers(world, picture).await, "Bo Di");
    assert_eq!(listed_uploader(world).await, None);
    comment(world, &world.di, proposal, picture, false).await;
    assert_eq!(listed_uploader(world).await.as_deref(), Some("Di"));
}

#[testkit::test]
async fn a_file_that_is_also_uploaded_for_a_text_is_the_teams(db: PgPool) {
    let world = &World::new(db).await;
    let picture = &upload(world, &world.bo).await;
    world.service.add_picture(&world.ada, SLUG, FILE.to_vec(), Fidelity::Visual).await.unwrap();
    upload(world, &world.cy).await;
    assert_eq!(viewers(world, picture).await, EVERYONE);
    assert_eq!(listed_uploader(world).await.as_deref(), Some("Ada"));
}
