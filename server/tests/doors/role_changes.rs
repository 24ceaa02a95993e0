//! `/sync/{proposal}`: role changes and removal while connected, which apply from the next message. Expired sessions and tokens are tested
//! in `tests/sockets/`, and changes made only in the database in `rooms/online.rs`.

use model::role::Role;
use sqlx::PgPool;

use crate::common::Person;
use crate::doors::fixture::{Fixture, SLUG};
use crate::doors::sockets::open_synced;
use crate::doors::table::{Access, Actor, Requirement};

/// The close code for lost read access.
pub const FORBIDDEN: u16 = 4403;

/// Changes a person's role as the admin, or removes them from the team.
async fn set_role(fixture: &Fixture, person: &Person, role: Option<Role>) {
    let (admin, account) = (fixture.person(Actor::Admin), person.account.to_string());
    let mut form = vec![("team", SLUG), ("account", account.as_str())];
    let verb = match role {
        Some(role) => {
            form.push(("role", role.as_str()));
            "teams/change_role"
        }
        None => "teams/remove_member",
    };
    admin.rpc(verb, &form).await.assert_ok();
}

#[testkit::test]
async fn a_role_change_applies_from_the_next_message(db: PgPool) {
    let fixture = Fixture::new(db).await;
    for from in Actor::MEMBERS {
        let newcomer = fixture.server.create_member(fixture.team, &format!("newcomer-{from:?}"), Role::Viewer).await;
        for to in Actor::MEMBERS.map(Some).into_iter().chain([None]) {
            set_role(&fixture, &newcomer, from.role()).await;
            let mut client = open_synced(&fixture, &newcomer.browser).await;
            let before = fixture.text().await;
            set_role(&fixture, &newcomer, to.and_then(Actor::role)).await;
            client.insert(0, "mine ").await;
            let Some(to) = to else {
                assert_eq!(client.until_closed().await, FORBIDDEN, "{from:?}");
                assert_eq!(fixture.text().await, before, "{from:?}");
                continue;
            };
            client.until(|client| client.acked == client.sent || !client.refused.is_empty()).await;
            client.wait_handled().await;
            let taken = Requirement::Write.access_for(to) == Access::Granted;
            let refused: &[&str] = if taken { &[] } else { &["role"] };
            assert_eq!(client.refused, refused, "{from:?} to {to:?}");
            assert_eq!(fixture.text().await != before, taken, "{from:?} to {to:?}");
        }
    }
}
