//! Checks that every endpoint has a row in the matrix and every row has an endpoint.

use std::collections::BTreeSet;

use app::routes::App;
use leptos_axum::generate_route_list;
use serde_json::Value;
use server::web::operations::OPERATIONS;
use sqlx::PgPool;

use crate::common::Server;
use crate::doors::matrix::Row;
use crate::doors::{functions, other_routes, pages, rest};

/// Compares the registered endpoints with the rows of a file in this folder.
#[track_caller]
fn compare(endpoints: impl IntoIterator<Item = String>, rows: &[Row], file: &str) {
    let (endpoints, rows): (BTreeSet<String>, BTreeSet<String>) =
        (endpoints.into_iter().collect(), rows.iter().map(|row| row.endpoint.clone()).collect());
    let bare: Vec<_> = endpoints.difference(&rows).collect();
    assert!(bare.is_empty(), "no permissions are defined for {bare:?}: add a row in server/tests/doors/{file}");
    let gone: Vec<_> = rows.difference(&endpoints).collect();
    assert!(gone.is_empty(), "{gone:?} no longer exists: remove its row from server/tests/doors/{file}");
}

/// Returns every REST operation, prefixed with its method.
async fn operations(server: &Server) -> Vec<String> {
    let description: Value = server.browser().get("/api/v1/openapi.json").await.json();
    let paths = description["paths"].as_object().expect("paths");
    let of = |(path, verbs): (&String, &Value)| {
        let verbs = verbs.as_object().expect("verbs");
        verbs.keys().map(|verb| format!("{} {path}", verb.to_uppercase())).collect::<Vec<_>>()
    };
    paths.iter().flat_map(of).collect()
}

#[testkit::test]
async fn every_page_operation_and_endpoint_has_a_row(db: PgPool) {
    let server = Server::start(db).await;
    compare(generate_route_list(App).iter().map(|page| page.path().to_owned()), &pages::rows(), "pages.rs");
    compare(OPERATIONS.iter().filter_map(|entry| entry.rpc).map(str::to_owned), &functions::rows(), "functions/");
    compare(operations(&server).await, &rest::rows(), "rest.rs");
}

#[testkit::test]
async fn every_other_route_has_a_row(db: PgPool) {
    let server = Server::start(db).await;
    let elsewhere: BTreeSet<String> = [pages::rows(), functions::rows(), rest::rows()]
        .iter()
        .flatten()
        .map(|row| row.endpoint.rsplit(' ').next().unwrap_or_default().to_owned())
        .collect();
    let addresses = server.routes();
    assert!(addresses.len() > elsewhere.len(), "the router tells its addresses: {addresses:?}");
    compare(addresses.into_iter().filter(|address| !elsewhere.contains(address)), &other_routes::rows(), "other_routes.rs");
}
