//! Share: who takes part, asking somebody to take a look, inviting, and restricting to those listed.

use api::accounts::AcceptInvitation;
use api::designs::GetDesign;
use api::invitations::ResendInvitation;
use api::proposals::{CloseProposal, GetProposal};
use api::readers::{RemoveReader, SetRestricted};
use api::sharing::{AskToLook, FindContacts, GetSharing, InviteToLook, MarkLooked, RemoveInvitee, RestrictToParticipants};
use model::account::Caller;
use model::error::Result;
use model::role::Role;
use model::sharing::Sharing;
use model::token::Scope;

use sqlx::PgPool;
use testkit::world::{SLUG, World, create_member, invalid_field, read, used_token};

const ASKED: [&str; 1] = ["Ada asked you to take a look"];
const NOTHING: [&str; 0] = [];

async fn sharing(world: &World, who: &Caller) -> Result<Sharing> {
    world.service.call(who, GetSharing { team: SLUG.into(), number: 1, proposal: None }).await
}

async fn listed(world: &World) -> Vec<String> {
    let people = sharing(world, &world.ada).await.unwrap().people;
    people.into_iter().map(|one| format!("{}: {}", one.person.name, one.involvement.label())).collect()
}

async fn ask(world: &World, by: &Caller, who: &str) -> Result<String> {
    world.service.call(by, AskToLook { team: SLUG.into(), number: 1, proposal: None, who: who.into() }).await
}

async fn restrict(world: &World, by: &Caller) {
    world.service.call(by, RestrictToParticipants { team: SLUG.into(), number: 1 }).await.unwrap();
}

/// Returns the link's secret.
async fn invite(world: &World, email: &str) -> String {
    let invitation = InviteToLook { team: SLUG.into(), number: 1, proposal: None, email: email.into(), role: Role::Commenter };
    secret(&world.service.call(&world.di, invitation).await.unwrap().unwrap().link)
}

fn secret(link: &str) -> String {
    link.rsplit('/').next().unwrap().to_owned()
}

#[testkit::test]
async fn a_request_stays_on_home_until_they_look_and_asking_twice_does_not_nag(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    let page = async || world.service.call(&world.vi, GetProposal { team: SLUG.into(), design: 1, number: 1 }).await.unwrap();
    assert_eq!(ask(&world, &world.ada, "VI@example.org").await.unwrap(), "Vi will find it on Home.");
    assert_eq!(ask(&world, &world.bo, "vi@example.org").await.unwrap(), "Already asked: Vi.");
    assert_eq!(world.your_turn(&world.vi).await, ASKED);
    assert_eq!(listed(&world).await, ["Ada: Writing", "Vi: Asked to take a look"]);
    assert!(page().await.asked_to_look && page().await.revisions.is_empty());

    world.service.call(&world.vi, MarkLooked { proposal }).await.unwrap();
    assert_eq!(world.your_turn(&world.vi).await, NOTHING);
    assert_eq!(listed(&world).await, ["Ada: Writing", "Vi: Took a look"]);
    assert!(!page().await.asked_to_look);

    ask(&world, &world.ada, "vi@example.org").await.unwrap();
    assert_eq!(world.your_turn(&world.vi).await, ASKED);
    world.end_turns(&world.vi).await;
    ask(&world, &world.ada, "vi@example.org").await.unwrap();
    assert_eq!(world.your_turn(&world.vi).await, NOTHING, "a dismissed request rests for a day");
    for nobody in ["ada@example.org", "eve@example.org", "@nobody", ""] {
        assert_eq!(invalid_field(ask(&world, &world.ada, nobody).await), "who", "{nobody}");
    }
}

#[testkit::test]
async fn a_finished_design_reaches_home_too(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.approved_proposal().await;
    assert_eq!(listed(&world).await, ["Ada: Writing", "Bo: Reviewing"]);
    let merge: api::proposals::MergeProposal = read(serde_json::json!({ "proposal": proposal, "revision": 1 })).unwrap();
    world.service.call(&world.ada, merge).await.unwrap();
    ask(&world, &world.ada, "vi@example.org").await.unwrap();
    assert_eq!(world.turn_rows(&world.vi).await[0].link, "/teams/payments/designs/1");
    assert_eq!(listed(&world).await, ["Ada: Owner", "Vi: Asked to take a look", "Bo: Reviewer"]);
    assert_eq!(world.service.call(&world.vi, GetDesign { team: SLUG.into(), number: 1 }).await.unwrap().look, Some(proposal));

    let (number, proposal) = world.create_design().await;
    let close: CloseProposal = read(serde_json::json!({ "proposal": proposal, "reason": "Not now." })).unwrap();
    world.service.call(&world.ada, close).await.unwrap();
    world.service.call(&world.ada, AskToLook { team: SLUG.into(), number, proposal: Some(1), who: "cy@example.org".into() }).await.unwrap();
    assert_eq!(world.your_turn(&world.cy).await, ASKED);
}

#[testkit::test]
async fn the_field_finds_members_and_groups_and_tells_an_outsider(db: PgPool) {
    let world = World::new(db).await;
    world.create_design().await;
    world.create_group("security", &["cy@example.org"]).await;
    for (like, found, outsider) in [
        ("cy", "cy@example.org", None),
        ("sec", "@security", None),
        ("@", "@security", None),
        ("Bo <BO@example.org>", "bo@example.org", None),
        ("ada@example.org", "", None),
        ("o@example.org", "", Some("o@example.org")),
        (" eve@example.org ", "", Some("eve@example.org")),
        ("%\0", "", None),
    ] {
        let contacts = world.service.call(&world.ada, FindContacts { team: SLUG.into(), number: 1, like: like.into() }).await.unwrap();
        let addresses: Vec<String> = contacts.found.into_iter().map(|contact| contact.address).collect();
        assert_eq!((addresses.join(" ").as_str(), contacts.outsider.as_deref()), (found, outsider), "{like}");
    }
}

#[testkit::test]
async fn only_the_whole_name_or_address_of_one_contact_is_exact(db: PgPool) {
    let world = World::new(db).await;
    world.create_design().await;
    world.create_group("security", &["cy@example.org"]).await;
    world.create_group("bo-and-cy", &["bo@example.org", "cy@example.org"]).await;
    sqlx::query("update accounts set name = 'Rosalie' where id = $1").bind(world.cy.account.0).execute(&world.db).await.unwrap();
    for (like, count, is_exact) in [
        ("ali", 1, false),
        ("Rosa", 1, false),
        ("cy@example.or", 1, false),
        ("@sec", 1, false),
        ("Bo", 2, false),
        (" rosalie ", 1, true),
        ("Rosalie <CY@example.org>", 1, true),
        ("@security", 1, true),
    ] {
        let contacts = world.service.call(&world.ada, FindContacts { team: SLUG.into(), number: 1, like: like.into() }).await.unwrap();
        assert_eq!((contacts.found.len(), contacts.is_exact), (count, is_exact), "{like}");
    }
}

#[testkit::test]
async fn a_machine_is_found_by_its_address_and_a_suspended_reader_stays_listed(db: PgPool) {
    let world = World::new(db).await;
    world.draft_proposal().await;
    ask(&world, &world.ada, &world.bo.email).await.unwrap();
    restrict(&world, &world.ada).await;
    for (change, who) in [("suspended_at = now()", &world.bo), ("kind = 'machine'", &world.cy)] {
        let statement = sqlx::AssertSqlSafe(format!("update accounts set {change} where id = $1"));
        sqlx::query(statement).bind(who.account.0).execute(&world.db).await.unwrap();
    }
    assert!(sharing(&world, &world.ada).await.unwrap().people.iter().any(|one| one.person.name == "Bo" && one.reader.is_some()));
    for (like, count) in [("Cy", 0), (world.cy.email.as_str(), 1)] {
        let contacts = world.service.call(&world.ada, FindContacts { team: SLUG.into(), number: 1, like: like.into() }).await.unwrap();
        assert_eq!(contacts.found.len(), count, "{like}");
    }
}

#[testkit::test]
async fn a_restricted_design_keeps_those_listed_and_only_an_editor_lets_others_in(db: PgPool) {
    let world = World::new(db).await;
    world.approved_proposal().await;
    world.create_group("security", &["cy@example.org", "bo@example.org"]).await;
    let refusal = async |by| world.service.call(by, RestrictToParticipants { team: SLUG.into(), number: 1 }).await.unwrap_err().status();
    assert_eq!([refusal(&world.bo).await, refusal(&world.eve).await], [403, 404]);
    restrict(&world, &world.ada).await;
    assert_eq!(refusal(&world.di).await, 404);
    assert_eq!((listed(&world).await.len(), sharing(&world, &world.bo).await.unwrap().members), (2, 2));

    let token = Caller { token: Some(used_token(world.team, Scope::Write)), ..world.ada.clone() };
    for by in [&world.bo, &token] {
        assert_eq!(invalid_field(ask(&world, by, "cy@example.org").await), "who");
    }
    assert_eq!(invalid_field(ask(&world, &world.bo, "@security").await), "who");
    assert_eq!(sharing(&world, &world.cy).await.unwrap_err().status(), 404);

    assert_eq!(ask(&world, &world.ada, "@security").await.unwrap(), "Bo and Cy will find it on Home.");
    assert_eq!(listed(&world).await, ["Ada: Writing", "Bo: Reviewing", "Cy: Asked to take a look", "@security: Has access"]);
    let reader = sharing(&world, &world.ada).await.unwrap().people[3].reader.unwrap();
    world.service.call(&world.ada, RemoveReader { team: SLUG.into(), number: 1, reader }).await.unwrap();
    assert_eq!(listed(&world).await, ["Ada: Writing", "Bo: Reviewing"]);
    assert_eq!(world.your_turn(&world.cy).await, NOTHING);
}

#[derive(Clone, Copy, Debug)]
enum Meanwhile {
    Nothing,
    Restricted,
    RestrictedWithoutThem,
    Removed,
    AskerLostAccess,
    AnotherAdminTookTheLink,
}

async fn joins_and_finds_it(db: PgPool, meanwhile: Meanwhile) -> bool {
    let world = World::new(db).await;
    world.create_design().await;
    let mut link = invite(&world, "sam@example.com").await;
    let invitee = sharing(&world, &world.di).await.unwrap().invited.remove(0);
    assert_eq!(invitee.email.as_deref(), Some("sam@example.com"));
    assert_eq!(sharing(&world, &world.ada).await.unwrap().invited[0].email, None, "only admins see invitations");
    let (team, invitation, service) = (|| SLUG.to_owned(), invitee.invitation, &world.service);
    match meanwhile {
        Meanwhile::Nothing => {}
        Meanwhile::RestrictedWithoutThem => {
            service.call(&world.di, SetRestricted { team: team(), number: 1, restricted: true }).await.unwrap();
        }
        Meanwhile::AskerLostAccess => restrict(&world, &world.ada).await,
        _ => restrict(&world, &world.di).await,
    }
    match meanwhile {
        Meanwhile::Removed => service.call(&world.ada, RemoveInvitee { team: team(), number: 1, invitation }).await.unwrap(),
        Meanwhile::AnotherAdminTookTheLink => {
            let other = create_member(&world.db, world.team, "Flo", "admin").await;
            link = secret(&service.call(&other, ResendInvitation { team: team(), invitation }).await.unwrap().link);
        }
        _ => {}
    }
    service.call(&world.eve, AcceptInvitation { invitation: link }).await.unwrap();
    let is_told = world.your_turn(&world.di).await == ["Eve joined by another link, so you still have to let them in"];
    assert_eq!(is_told, matches!(meanwhile, Meanwhile::AnotherAdminTookTheLink));
    let is_on_home = world.your_turn(&world.eve).await == ["Di asked you to take a look"];
    assert_eq!(sharing(&world, &world.eve).await.is_ok(), is_on_home, "{meanwhile:?}");
    is_on_home
}

macro_rules! invited {
    ($($name:ident: $meanwhile:ident => $finds:literal;)*) => {$(
        #[testkit::test]
        async fn $name(db: PgPool) {
            assert_eq!(joins_and_finds_it(db, Meanwhile::$meanwhile).await, $finds);
        }
    )*};
}

invited! {
    an_invited_person_finds_the_design_on_home: Nothing => true;
    an_invited_person_enters_a_design_that_was_restricted_to_those_listed: Restricted => true;
    an_invited_person_stays_out_of_a_design_that_was_restricted_without_them: RestrictedWithoutThem => false;
    an_invited_person_who_was_removed_stays_out: Removed => false;
    an_invited_person_stays_out_if_the_asker_is_no_reader: AskerLostAccess => false;
    a_link_that_another_admin_took_opens_no_restricted_design: AnotherAdminTookTheLink => false;
}
