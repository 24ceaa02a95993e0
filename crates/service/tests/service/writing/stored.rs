//! What a browser may keep of the things that it has stored.

use api::designs::DeleteDesign;
use api::readers::{ListStoredAccess, SetRestricted};
use api::threads::Reply;
use model::stored::StoredAccess::{Kept, Lost, Restricted, Unknown};
use model::stored::StoredSubject;
use model::thread::Kind;
use platform::clock::fresh_id;
use sqlx::PgPool;
use testkit::world::{SLUG, World, invalid_field};

fn place(design: Option<i32>) -> StoredSubject {
    StoredSubject::Place { team: SLUG.into(), design }
}

#[testkit::test]
async fn everything_about_a_restricted_design_is_lost_to_those_who_are_no_readers(db: PgPool) {
    let world = World::new(db).await;
    let (number, proposal) = world.create_design().await;
    let thread = world.start_thread(&world.bo, proposal, "twice", Kind::Question).await;
    let comment = world.service.call(&world.bo, Reply { id: None, thread, body: "And why?".into() }).await.unwrap();
    let mut subjects = [proposal.0, thread.0, comment.0].map(|id| StoredSubject::Id { id }).to_vec();
    subjects.extend([place(Some(number)), place(None)]);
    let access = async |who| world.service.call(who, ListStoredAccess { subjects: subjects.clone() }).await.unwrap();
    assert_eq!(access(&world.bo).await, [Kept; 5]);
    assert_eq!(access(&world.eve).await, [Lost; 5]);

    world.service.call(&world.ada, SetRestricted { team: SLUG.into(), number, restricted: true }).await.unwrap();
    assert_eq!(access(&world.bo).await, [Lost, Lost, Lost, Lost, Kept]);
    assert_eq!(access(&world.ada).await, [Restricted, Restricted, Restricted, Restricted, Kept]);
    assert_eq!(invalid_field(world.service.call(&world.bo, ListStoredAccess { subjects: vec![place(None); 501] }).await), "subjects");
}

#[testkit::test]
async fn what_was_deleted_is_lost_and_what_the_server_never_knew_is_not(db: PgPool) {
    let world = World::new(db).await;
    let (number, proposal) = world.create_design().await;
    let thread = world.start_thread(&world.bo, proposal, "twice", Kind::Question).await;
    world.service.call(&world.di, DeleteDesign { team: SLUG.into(), number, title: "Ledger".into() }).await.unwrap();
    let mut subjects = [proposal.0, thread.0, fresh_id()].map(|id| StoredSubject::Id { id }).to_vec();
    subjects.push(place(Some(7)));
    let access = async || world.service.call(&world.bo, ListStoredAccess { subjects: subjects.clone() }).await.unwrap();
    assert_eq!(access().await, [Lost, Lost, Unknown, Lost]);
    world.service.declare_restore().await.unwrap();
    assert_eq!(access().await, [Lost, Lost, Unknown, Kept]);
}
