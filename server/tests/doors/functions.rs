//! Permissions of the operations that pages call.

mod access;
mod archives;
mod identities;
mod integrations;
mod leavers;
mod operator;
mod people;
mod pictures;
mod samples;
mod work;

use reqwest::Method;
use sqlx::PgPool;

use crate::doors::fixture::Fixture;
use crate::doors::ids::FixtureIds;
use crate::doors::matrix::{Body, Column, Row, TestRequest, check};
use crate::doors::table::{Actor, Requirement};

pub fn rows() -> Vec<Row> {
    [
        people::rows(),
        work::rows(),
        access::rows(),
        archives::rows(),
        operator::rows(),
        identities::rows(),
        integrations::rows(),
        leavers::rows(),
        pictures::rows(),
        samples::rows(),
    ]
    .into_iter()
    .flatten()
    .collect()
}

#[testkit::test(slow)]
async fn every_operation_follows_the_permission_table(db: PgPool) {
    let fixture = Fixture::new(db).await;
    let columns = Actor::ALL.map(Column::session);
    check(&fixture, rows(), &columns).await;
}

/// Builds the row of an operation.
pub fn function(name: &'static str, need: Requirement, granted: &'static str, send: fn(&FixtureIds) -> Body) -> Row {
    let endpoint = format!("/rpc/{name}");
    let path = endpoint.clone();
    Row::new(endpoint, need, granted, move |ids| TestRequest { method: Method::POST, path: path.clone(), body: send(ids) })
}

pub fn form(fields: &[(&'static str, &str)]) -> Body {
    Body::Form(fields.iter().map(|(name, value)| (*name, (*value).to_owned())).collect())
}

fn empty_form(_: &FixtureIds) -> Body {
    form(&[])
}

fn team_form(ids: &FixtureIds) -> Body {
    form(&[("team", &ids.slug)])
}
