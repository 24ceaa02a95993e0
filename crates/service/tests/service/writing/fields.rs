//! Drafts of form fields that the server stores.

use api::fields::{ListFieldDrafts, SaveFieldDraft};
use api::readers::SetRestricted;
use api::teams::RemoveMember;
use model::error::AppError;
use sqlx::PgPool;
use testkit::world::{SLUG, World};

#[testkit::test]
async fn a_field_draft_is_private_and_removed_when_emptied_or_its_author_leaves(db: PgPool) {
    let world = World::new(db).await;
    let service = &world.service;
    for (field, text) in [("why", "Bec"), ("why", "Because."), ("summary", "Good."), ("summary", "")] {
        service.call(&world.bo, SaveFieldDraft { team: SLUG.into(), field: field.into(), text: text.into() }).await.unwrap();
    }
    assert_eq!(service.call(&world.bo, ListFieldDrafts { team: SLUG.into() }).await.unwrap(), [("why".to_owned(), "Because.".to_owned())]);
    assert_eq!(service.call(&world.di, ListFieldDrafts { team: SLUG.into() }).await.unwrap(), []);
    service.call(&world.di, RemoveMember { team: SLUG.into(), account: world.bo.account }).await.unwrap();
    assert_eq!(db::field_drafts::list(&world.db, world.team, world.bo.account).await.unwrap(), []);
}

#[testkit::test]
async fn a_draft_beyond_six_megabytes_in_total_is_refused_and_the_others_stay(db: PgPool) {
    let world = World::new(db).await;
    let long = "a".repeat(4 << 20);
    for _ in 0..2 {
        world.service.call(&world.bo, SaveFieldDraft { team: SLUG.into(), field: "one".into(), text: long.clone() }).await.unwrap();
    }
    assert!(matches!(
        world.service.call(&world.bo, SaveFieldDraft { team: SLUG.into(), field: "two".into(), text: long.clone() }).await,
        Err(AppError::TooLarge(_))
    ));
    assert_eq!(world.service.call(&world.bo, ListFieldDrafts { team: SLUG.into() }).await.unwrap().len(), 1);
}

#[testkit::test]
async fn a_draft_that_quotes_a_design_is_listed_only_for_its_readers(db: PgPool) {
    let world = World::new(db).await;
    let ((number, proposal), (_, other)) = (world.create_design().await, world.create_design().await);
    let fields = [
        format!("conflict {proposal} 1"),
        "import".into(),
        format!("outgoing {proposal} 1"),
        format!("replacement {other}"),
        format!("thread {proposal}"),
    ];
    world.service.call(&world.ada, SetRestricted { team: SLUG.into(), number, restricted: true }).await.unwrap();
    for (who, wanted) in [(&world.ada, fields.iter().collect()), (&world.bo, vec![&fields[1], &fields[3]])] {
        for field in fields.clone() {
            world.service.call(who, SaveFieldDraft { team: SLUG.into(), field, text: "Words".into() }).await.unwrap();
        }
        let listed = world.service.call(who, ListFieldDrafts { team: SLUG.into() }).await.unwrap();
        assert_eq!(listed.iter().map(|(field, _)| field).collect::<Vec<_>>(), wanted);
    }
}
