//! Permissions of pages, as rendered on the server before any script runs.

use reqwest::Method;
use sqlx::PgPool;

use crate::doors::fixture::Fixture;
use crate::doors::ids::FixtureIds;
use crate::doors::matrix::{Body, Column, Row, TestRequest, check};
use crate::doors::table::Requirement::{Account, Administer, Operate, Public, Read};
use crate::doors::table::{Actor, Requirement};

pub fn rows() -> Vec<Row> {
    [general(), operator(), team()].into_iter().flatten().collect()
}

fn general() -> Vec<Row> {
    vec![
        page("/sign-in/confirm", Public, "shows Start again.", |_| "/sign-in/confirm".into()),
        page("/sign-in", Public, "sent to /", |_| "/sign-in".into()).except(Actor::Anonymous, "shows Password"),
        // Accounts already exist. The operator is offered the sample team.
        page("/set-up", Public, "sent to /", |_| "/set-up".into()).except(Actor::Operator, "shows sample team"),
        page("/invitations/{token}", Public, "shows Join Team payments", |ids| format!("/invitations/{}", ids.invitation)),
        page("/forgotten", Public, "shows Send me a link", |_| "/forgotten".into()),
        page("/reset/{token}", Public, "shows Set password", |_| "/reset/unknown".into()),
        page("/", Account, "shows All my teams", |_| "/".into()),
        page("/decisions", Account, "shows Decisions", |_| "/decisions".into()),
        page("/settings", Account, "shows E-mail address", |_| "/settings".into()),
        page("/settings/{section}", Account, "shows notifications appear on Home", |_| "/settings/notifications".into()),
        page("/settings/{section}", Account, "shows Where you are signed in", |_| "/settings/security".into()),
        page("/settings/{section}", Account, "shows API tokens", |_| "/settings/tokens".into()),
        page("/help", Account, "shows Using Quorum", |_| "/help".into()),
        page("/help/{page}", Account, "shows The architecture in a design", |_| "/help/architecture".into()),
    ]
}

fn operator() -> Vec<Row> {
    vec![
        page("/operator", Operate, "shows In the database", |_| "/operator".into()),
        page("/operator/{section}", Operate, "shows ada@example.org", |_| "/operator/accounts".into()),
        page("/operator/{section}", Operate, "shows Team payments", |_| "/operator/teams".into()),
        page("/operator/{section}", Operate, "shows Acme", |_| "/operator/sign-in".into()),
        page("/operator/{section}", Operate, "shows payments", |_| "/operator/guests".into()),
        page("/operator/{section}", Operate, "shows Outgoing e-mail", |_| "/operator/mail".into()),
        page("/operator/{section}", Operate, "shows D-2 of payments", |_| "/operator/events".into()),
    ]
}

fn team() -> Vec<Row> {
    vec![
        page("/teams/{team}", Read, "shows Kestrel ledger", |ids| format!("/teams/{}", ids.slug)),
        page("/teams/{team}/people", Read, "shows ada@example.org", |ids| format!("/teams/{}/people", ids.slug)),
        page("/teams/{team}/people/{section}", Read, "shows can review for it", |ids| format!("/teams/{}/people/groups", ids.slug)),
        page("/teams/{team}/people/{section}", Administer, "shows No rules yet.", |ids| format!("/teams/{}/people/rules", ids.slug)),
        page("/teams/{team}/settings/templates/{template}", Read, "shows Request for comments", |ids| {
            format!("/teams/{}/settings/templates/rfc", ids.slug)
        }),
        page("/teams/{team}/settings/{section}", Read, "shows Time zone", |ids| format!("/teams/{}/settings/general", ids.slug)),
        page("/teams/{team}/settings/{section}", Read, "shows Decision record", |ids| format!("/teams/{}/settings/reviews", ids.slug)),
        page("/teams/{team}/settings/{section}", Read, "shows Who can read", |ids| format!("/teams/{}/settings/access", ids.slug)),
        page("/teams/{team}/settings/{section}", Administer, "shows id=\"integrations\"", |ids| {
            format!("/teams/{}/settings/integrations", ids.slug)
        }),
        // To whoever cannot read the team, it is as if it had just been removed.
        page("/teams/{team}/remove-sample", Account, "forbidden", |ids| format!("/teams/{}/remove-sample", ids.slug))
            .except(Actor::Outsider, "sent to /")
            .except(Actor::Operator, "sent to /")
            .except(Actor::Admin, "status 409"),
        page("/teams/{team}/import", Read, "shows Import an archive", |ids| format!("/teams/{}/import", ids.slug)),
        page("/teams/{team}/files/{*path}", Read, "shows docs/a.md", |ids| format!("/teams/{}/files/docs/a.md", ids.slug)),
        page("/teams/{team}/decisions", Read, "shows Search the decisions", |ids| format!("/teams/{}/decisions", ids.slug)),
        page("/teams/{team}/map", Read, "shows kestrel-store", |ids| format!("/teams/{}/map", ids.slug)),
        // Submitting the dialog requires write permission.
        page("/teams/{team}/designs/new", Read, "shows New design", |ids| format!("/teams/{}/designs/new", ids.slug)),
        page("/teams/{team}/designs/{number}", Read, "shows It forgets.", |ids| format!("/teams/{}/designs/2", ids.slug)),
        page("/teams/{team}/designs/{number}/history", Read, "shows ada", |ids| format!("/teams/{}/designs/1/history", ids.slug)),
        page("/teams/{team}/designs/{number}/decisions/{version}", Read, "shows It forgets.", |ids| {
            format!("/teams/{}/designs/2/decisions/1", ids.slug)
        }),
        page("/teams/{team}/designs/{number}/{*view}", Read, "shows written twice", |ids| {
            format!("/teams/{}/designs/1/proposals/1", ids.slug)
        }),
    ]
}

#[testkit::test(slow)]
async fn every_page_follows_the_permission_table(db: PgPool) {
    let fixture = Fixture::new(db).await;
    let columns = Actor::ALL.map(Column::session);
    check(&fixture, rows(), &columns).await;
}

pub fn page(endpoint: &'static str, need: Requirement, granted: &'static str, path: fn(&FixtureIds) -> String) -> Row {
    Row::new(endpoint, need, granted, move |ids| TestRequest { method: Method::GET, path: path(ids), body: Body::None })
}
