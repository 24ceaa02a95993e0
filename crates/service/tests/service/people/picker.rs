//! The field for people: what becomes a row, what stays, and what is offered.

use api::invitations::InvitePeople;
use api::sharing::FindPeople;
use model::account::Caller;
use model::picker::{Choice, FoundPeople};
use model::role::Role;
use sqlx::PgPool;
use testkit::world::{SLUG, World};

async fn with_invitation(db: PgPool) -> World {
    let world = World::new(db).await;
    world.draft_proposal().await;
    world.create_group("risk", &["cy@example.org"]).await;
    sqlx::query("update accounts set name = 'Bo Müller' where name = 'Bo'").execute(&world.db).await.unwrap();
    world.service.call(&world.di, InvitePeople { team: SLUG.into(), emails: "ruth@example.com".into(), role: Role::Editor }).await.unwrap();
    world
}

async fn find(world: &World, who: &Caller, typed: &str, is_finished: bool) -> FoundPeople {
    world
        .service
        .call(who, FindPeople { team: SLUG.into(), number: Some(1), review: Some(1), typed: typed.into(), is_finished })
        .await
        .unwrap()
}

fn names(choices: &[Choice]) -> String {
    choices.iter().map(|one| one.name.as_str()).collect::<Vec<_>>().join(", ")
}

#[testkit::test]
async fn only_exact_addresses_and_unique_full_names_become_rows(db: PgPool) {
    let world = with_invitation(db).await;
    for (who, typed, taken, rest, problem) in [
        (&world.ada, "bo  muller; CY@example.org\r\n@risk,", "Bo Müller, Cy, @risk", "", ""),
        (&world.ada, "Müller, Bo <bo@example.org>; ruth@example.com", "Bo Müller, ruth@example.com", "", ""),
        (&world.ada, "Bo Müller, Cy <cy@example.org>", "Bo Müller, Cy", "", ""),
        (&world.ada, "Jnoas, Cy, Bo", "Cy", "Jnoas, Bo", "is called “Jnoas”"),
        (&world.ada, "Vi", "", "Vi", "is a viewer"),
        (&world.di, "hal@example,com", "", "hal@example,com", "lacks an ending"),
        (&world.di, "Ada", "", "Ada", "will not count"),
        (&world.ada, "new@example.com", "", "new@example.com", "Ask Di to invite"),
        (&world.di, "a@example.com b@example.com, c@", "a@example.com, b@example.com", "c@", "not an e-mail address"),
    ] {
        let found = find(&world, who, typed, true).await;
        assert_eq!((names(&found.taken).as_str(), found.rest.as_str()), (taken, rest), "{typed}");
        assert!(found.problem.as_ref().map_or(problem.is_empty(), |said| !problem.is_empty() && said.contains(problem)), "{found:?}");
    }
    assert_eq!(find(&world, &world.di, "Cy, new@example.co", false).await.rest, "new@example.co");
    sqlx::query("update accounts set name = 'Cy' where name = 'Vi'").execute(&world.db).await.unwrap();
    assert!(find(&world, &world.ada, "Cy", true).await.problem.unwrap().starts_with("Several people"));
}

#[testkit::test]
async fn only_admins_browse_invitations(db: PgPool) {
    let world = with_invitation(db).await;
    for (who, typed, offered) in [
        (&world.di, "r", "ruth@example.com, @risk, Bo Müller"),
        (&world.ada, "r", "@risk, Bo Müller"),
        (&world.ada, "", "Bo Müller, Cy, Di, @risk, Vi"),
        (&world.ada, "ruth@example.com", "ruth@example.com"),
    ] {
        assert_eq!(names(&find(&world, who, typed, false).await.options), offered, "{typed}");
    }
    let join = FindPeople { team: SLUG.into(), number: None, review: None, typed: String::new(), is_finished: false };
    assert_eq!(world.service.call(&world.ada, join).await.unwrap_err().status(), 403);
}
