//! A member who is no reader asks for access.

use api::designs::GetDesign;
use api::home::GetHome;
use api::readers::{AddReader, AskForAccess, DeclineAccess, JoinReaders, SetRestricted};
use api::teams::ChangeRole;
use model::account::Caller;
use model::role::Role;
use sqlx::PgPool;
use testkit::world::{SLUG, World};

async fn ask(world: &World, who: &Caller, number: i32) {
    world.service.call(who, AskForAccess { team: SLUG.into(), number }).await.unwrap();
}

async fn asking(world: &World) -> Vec<String> {
    let design = world.service.call(&world.ada, GetDesign { team: SLUG.into(), number: 1 }).await.unwrap();
    design.asking.into_iter().map(|asker| asker.name).collect()
}

#[testkit::test]
async fn readers_hear_of_a_request_and_answer_it(db: PgPool) {
    let world = World::new(db).await;
    world.create_design().await;
    world.service.call(&world.ada, SetRestricted { team: SLUG.into(), number: 1, restricted: true }).await.unwrap();
    for (who, number) in [(&world.bo, 1), (&world.bo, 1), (&world.vi, 1), (&world.ada, 1), (&world.cy, 2)] {
        ask(&world, who, number).await;
    }
    assert_eq!(asking(&world).await, ["Bo", "Vi"]);
    assert_eq!(world.your_turn(&world.ada).await, ["Vi asked for access to this restricted design"]);
    assert_eq!(world.your_turn(&world.di).await, [""; 0], "an admin who is no reader learns nothing");

    world.service.call(&world.ada, AddReader { team: SLUG.into(), number: 1, who: world.bo.email.clone() }).await.unwrap();
    assert_eq!(world.your_turn(&world.bo).await, ["Ada gave you access to this restricted design"]);
    assert_eq!(asking(&world).await, ["Vi"]);
    assert_eq!(world.your_turn(&world.ada).await, ["Vi asked for access to this restricted design"]);

    world.service.call(&world.ada, DeclineAccess { team: SLUG.into(), number: 1, account: world.vi.account }).await.unwrap();
    assert_eq!((asking(&world).await.len(), world.your_turn(&world.ada).await.len()), (0, 0));
    assert_eq!(world.service.call(&world.vi, GetDesign { team: SLUG.into(), number: 1 }).await.unwrap_err().status(), 404);
}

#[testkit::test]
async fn admins_hear_of_a_request_while_no_reader_is_an_editor(db: PgPool) {
    let world = World::new(db).await;
    let stranded = async |who: &Caller| {
        let home = world.service.call(who, GetHome { all_teams: false, rows: 0 }).await.unwrap();
        home.stranded.iter().map(|request| format!("{} D-{}", request.by, request.design)).collect::<Vec<_>>().join(", ")
    };
    for number in [1, 2] {
        world.create_design().await;
        world.service.call(&world.ada, SetRestricted { team: SLUG.into(), number, restricted: true }).await.unwrap();
    }
    ask(&world, &world.bo, 1).await;
    assert_eq!(stranded(&world.di).await, "");

    world.service.call(&world.di, ChangeRole { team: SLUG.into(), account: world.ada.account, role: Role::Commenter }).await.unwrap();
    ask(&world, &world.vi, 2).await;
    assert_eq!([stranded(&world.di).await, stranded(&world.bo).await], ["Bo D-1, Vi D-2", ""]);
    assert_eq!(world.your_turn(&world.di).await, [""; 0], "a row would show the title");

    world.service.call(&world.di, JoinReaders { team: SLUG.into(), number: 2 }).await.unwrap();
    assert_eq!(stranded(&world.di).await, "Bo D-1");
    assert_eq!(world.service.call(&world.di, GetDesign { team: SLUG.into(), number: 2 }).await.unwrap().asking[0].name, "Vi");
}
