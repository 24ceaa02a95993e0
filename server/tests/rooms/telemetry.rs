//! OpenTelemetry traces, sent by a server process to a collector in the test.

use std::sync::{Arc, Mutex};

use axum::Router;
use axum::body::Bytes;
use axum::extract::State;
use axum::routing::post;
use model::ids::ProposalId;
use opentelemetry_proto::tonic::collector::trace::v1::ExportTraceServiceRequest;
use opentelemetry_proto::tonic::common::v1::any_value::Value;
use opentelemetry_proto::tonic::common::v1::{AnyValue, KeyValue};
use opentelemetry_proto::tonic::trace::v1::Span;
use prost::Message;
use sqlx::PgPool;
use tokio::net::TcpListener;

use crate::common::yjs::Client;
use crate::rooms::process::{Process, create_token};
use crate::rooms::support::World;

type Batches = Arc<Mutex<Vec<ExportTraceServiceRequest>>>;

/// Starts a collector and returns its address and the batches it receives.
async fn start_collector() -> (String, Batches) {
    let batches = Batches::default();
    let handler = post(|State(batches): State<Batches>, body: Bytes| async move {
        batches.lock().unwrap().push(ExportTraceServiceRequest::decode(body).unwrap());
    });
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let address = format!("http://{}", listener.local_addr().unwrap());
    let router = Router::new().route("/v1/traces", handler).with_state(batches.clone());
    tokio::spawn(async move { axum::serve(listener, router).await.unwrap() });
    (address, batches)
}

/// Returns the value of an attribute.
fn attribute_value(attributes: &[KeyValue], name: &str) -> String {
    let found = attributes.iter().find(|attribute| attribute.key == name).and_then(|attribute| attribute.value.clone());
    match found {
        Some(AnyValue { value: Some(Value::StringValue(text)) }) => text,
        Some(AnyValue { value: Some(Value::IntValue(number)) }) => number.to_string(),
        other => panic!("{name} is {other:?} in {attributes:?}"),
    }
}

/// Edits and reads a text through a process, and returns the id of the last request.
async fn edit_and_read(process: &Process, token: &str, document: ProposalId) -> String {
    let socket = format!("{}/sync/{document}?acks=1&token={token}", process.socket_url());
    let mut client = Client::connect(socket, crate::common::yjs::document()).await;
    client.insert(0, "traced").await;
    client.wait_saved().await;
    let answer = process.get(&format!("/api/v1/proposals/{document}/text"), token).await.unwrap();
    assert_eq!(answer.status(), 200);
    answer.headers()["x-request-id"].to_str().unwrap().to_owned()
}

#[testkit::test(slow)]
async fn request_open_and_commit_spans_reach_the_collector_by_shutdown(db: PgPool) {
    let world = World::new(&db).await;
    let token = create_token(&world, &world.ada).await;
    let (address, batches) = start_collector().await;
    let process = Process::start_with(&db, &[("QUORUM_OTLP_ENDPOINT", &address)]).await;
    let request = edit_and_read(&process, &token, world.document).await;
    process.stop();
    process.wait_for_exit().await;

    let batches = batches.lock().unwrap();
    let resources: Vec<_> = batches.iter().flat_map(|batch| &batch.resource_spans).collect();
    let who = &resources.first().expect("a batch").resource.as_ref().unwrap().attributes;
    assert_eq!(attribute_value(who, "service.name"), "quorum");
    let spans: Vec<&Span> = resources.iter().flat_map(|resources| &resources.scope_spans).flat_map(|scope| &scope.spans).collect();
    let named = |name: &str| spans.iter().filter(|span| span.name == name).map(|span| &span.attributes).collect::<Vec<_>>();
    let answered = named("request")
        .into_iter()
        .find(|about| attribute_value(about, "id") == request)
        .unwrap_or_else(|| panic!("{request} is not in {:?}", spans.iter().map(|span| (&span.name, &span.attributes)).collect::<Vec<_>>()));
    assert_eq!(attribute_value(answered, "route"), "/api/v1/proposals/{id}/text");
    assert!(named("open").iter().any(|about| attribute_value(about, "document") == world.document.to_string()));
    assert!(named("commit").iter().any(|about| attribute_value(about, "rows") == "1"));
    // The socket's URL contains a token, so spans must record only the route.
    assert!(spans.iter().all(|span| !format!("{span:?}").contains(&token)));
}

#[testkit::test(slow)]
async fn an_unavailable_or_silent_collector_does_not_block_the_server(db: PgPool) {
    let world = World::new(&db).await;
    let token = create_token(&world, &world.ada).await;
    // Connections succeed but are never accepted.
    let silent = TcpListener::bind("127.0.0.1:0").await.unwrap();
    for address in ["http://127.0.0.1:1".to_owned(), format!("http://{}", silent.local_addr().unwrap())] {
        let process = Process::start_with(&db, &[("QUORUM_OTLP_ENDPOINT", &address)]).await;
        edit_and_read(&process, &token, world.document).await;
        process.stop();
        process.wait_for_exit().await;
    }
}
