//! What becomes of a connection when the admin who added it leaves.

use api::hand_over::{GetHoldings, HandOver};
use api::home::GetHome;
use api::integrations::{AddConnection, RemoveConnection, ReplaceToken, SwitchConnection};
use api::teams::{ChangeRole, RemoveMember};
use model::account::Caller;
use model::design::DesignState;
use model::ids::ConnectionId;
use model::integration::ConnectionKind::{self, Gitea, MattermostBot, MattermostChannel, Webhook};
use model::role::Role;
use service::{Actor, Heirs};
use sqlx::PgPool;
use testkit::world::create_member;
use time::Duration;

use super::code_hosts::host::{COMMIT, Host, accept_design, change_state};
use super::fixture::{Fixture, KEY, Receiver, SLUG, integrations, new_connection};
use crate::common::ServerOptions;

async fn add(f: &Fixture, admin: &Caller, kind: ConnectionKind, url: &str) -> ConnectionId {
    let add = AddConnection { token: "token".into(), types: vec!["design.created".into()], ..new_connection(kind, url) };
    f.service.call(admin, add).await.unwrap().connection.id
}

async fn leave(f: &Fixture, leaver: &Caller, way: &str) {
    let (service, team, account) = (&f.service, SLUG.to_owned(), leaver.account);
    match way {
        "removed" => service.call(&f.di, HandOver { team, account, successor: f.di.account.to_string(), leaves: true }).await.unwrap(),
        "left" => service.call(leaver, RemoveMember { team, account }).await.unwrap(),
        "demoted" => service.call(&f.di, ChangeRole { team, account, role: Role::Editor }).await.unwrap(),
        "suspended" => service.suspend(account, true, Actor::default()).await.unwrap(),
        "erased" => service.erase(account, &Heirs::default(), Actor::default()).await.unwrap(),
        _ => drop(sqlx::query("delete from members where account = $1").bind(account.0).execute(&f.db).await.unwrap()),
    }
}

async fn on_home(f: &Fixture, admin: &Caller) -> Vec<ConnectionId> {
    f.service.call(admin, GetHome { all_teams: false, rows: 0 }).await.unwrap().broken.iter().map(|broken| broken.id).collect()
}

async fn switch_on(f: &Fixture, connection: ConnectionId) {
    f.service.call(&f.di, SwitchConnection { team: SLUG.into(), connection, on: true }).await.unwrap();
    f.deliver().await;
}

#[testkit::test]
async fn a_webhook_waits_for_an_admin_however_its_adder_leaves(db: PgPool) {
    let (f, receiver) = (Fixture::with(db, ServerOptions { mail: true, ..Default::default() }).await, Receiver::start().await);
    let stays = Receiver::start().await;
    f.hook(&stays, "design.created").await;
    for way in ["removed", "left", "demoted", "suspended", "erased", "deleted"] {
        let leaver = create_member(&f.db, f.team, way, "admin").await;
        let connection = add(&f, &leaver, Webhook, &receiver.url).await;
        f.service.call(&leaver, api::integrations::RenameConnection { team: SLUG.into(), connection, name: way.into() }).await.unwrap();
        leave(&f, &leaver, way).await;
        f.create_design().await;
        f.deliver().await;
        assert_eq!((receiver.take().len(), stays.take().len()), (0, 1), "{way}");
        let home = f.service.call(&f.di, GetHome { all_teams: false, rows: 0 }).await.unwrap();
        assert_eq!(home.broken.iter().map(|broken| (broken.id, broken.name.as_deref())).collect::<Vec<_>>(), [(connection, Some(way))]);
        let mail = f.server.mail.as_ref().unwrap().next().await;
        assert!(mail.to == f.di.email && mail.text.contains("/teams/payments/settings/integrations"), "{way}: {mail:?}");
        switch_on(&f, connection).await;
        assert_eq!((receiver.take().len(), on_home(&f, &f.di).await), (1, vec![]), "{way}");
        f.service.call(&f.di, RemoveConnection { team: SLUG.into(), connection }).await.unwrap();
    }
}

#[testkit::test]
async fn a_channel_stays_off_when_its_key_or_its_adder_returns_and_then_gets_what_waited(db: PgPool) {
    let (f, receiver) = (Fixture::new(db).await, Receiver::start().await);
    let leaver = create_member(&f.db, f.team, "Lee", "admin").await;
    let channel = add(&f, &leaver, MattermostChannel, &format!("{}/hooks/abc", receiver.url)).await;
    f.service_with(integrations(&"k".repeat(44))).review_secrets().await.unwrap();
    leave(&f, &leaver, "suspended").await;
    f.service.suspend(leaver.account, false, Actor::default()).await.unwrap();
    f.service_with(integrations(KEY)).review_secrets().await.unwrap();
    f.sent_proposal().await;
    f.deliver().await;
    f.deliver_after(Duration::days(2)).await;
    assert_eq!(receiver.take().len(), 0);
    switch_on(&f, channel).await;
    assert_eq!(receiver.take().len(), 1);
}

#[testkit::test]
async fn a_bot_stops_with_the_admin_who_gave_it_its_token(db: PgPool) {
    let (f, receiver) = (Fixture::new(db).await, Receiver::start().await);
    let (leaver, connection) = (create_member(&f.db, f.team, "Lee", "admin").await, add(&f, &f.di, MattermostBot, &receiver.url).await);
    f.service.call(&leaver, ReplaceToken { team: SLUG.into(), connection, token: "another".into() }).await.unwrap();
    leave(&f, &leaver, "left").await;
    assert!(f.connection(connection).await.off.is_some());
}

#[testkit::test]
async fn the_hand_over_lists_connections_and_a_code_host_keeps_its_gate(db: PgPool) {
    let f = Fixture::new(db).await;
    let (host, heir) = (Host::connect(&f, Gitea, false).await, create_member(&f.db, f.team, "Heir", "admin").await);
    let hook = f.hook(&Receiver::start().await, "proposal.closed").await;
    accept_design(&f).await;
    assert!(host.report(7, "D-1", COMMIT).await[0].starts_with("success"));
    let notes = f.service.call(&heir, GetHoldings { team: SLUG.into(), account: f.di.account }).await.unwrap().notes;
    assert!(notes.len() == 2 && notes[0].contains("Webhook at 127") && notes[1].contains("Gitea or Forgejo at 127"), "{notes:?}");

    f.service.call(&heir, ChangeRole { team: SLUG.into(), account: f.di.account, role: Role::Editor }).await.unwrap();
    change_state(&f, 1, DesignState::Withdrawn, None).await;
    assert_eq!(host.statuses().await, ["failure: Held by D-1. It was withdrawn."]);
    assert_eq!(on_home(&f, &heir).await, [host.id, hook]);
}
