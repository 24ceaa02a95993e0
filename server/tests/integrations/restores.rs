//! What the feed's readers and webhooks get after a restore has taken events back.

use std::collections::HashSet;

use api::feed::ListEvents;
use serde_json::{Value, json};
use service::{DesignImport, Service};
use sqlx::PgPool;
use tempfile::TempDir;
use tokio::process::Command;

use super::fixture::{Fixture, KEY, Receiver, SLUG, integrations};
use super::keys::back_up;
use crate::common::{Server, ServerOptions};
use crate::operating::support::{empty_database, quorum, succeed, url_of};

const MAX_SAFE_INTEGER: u64 = (1 << 53) - 1;

/// PostgreSQL's programs do not know the options that sqlx adds to a URL.
fn plain(url: &str) -> &str {
    url.split('?').next().unwrap()
}

async fn read(f: &Fixture, service: &Service, after: &Value) -> Value {
    let list = ListEvents { team: SLUG.into(), after: after.as_str().map(Into::into), wait: 0, proposal: None };
    json!(service.call(&f.ada, list).await.unwrap())
}

/// Creates designs with these titles, and sends their webhooks.
async fn create(f: &Fixture, service: &Service, titles: &[&str]) {
    for title in titles {
        service
            .import_design(&f.ada, SLUG, DesignImport { title: (*title).into(), markdown: "Text\n".into(), restricted: false })
            .await
            .unwrap();
    }
    service.send_due_deliveries().await.unwrap();
}

fn titles(page: &Value) -> Vec<&str> {
    let created = page["items"].as_array().unwrap().iter().filter(|event| event["type"] == "design.created");
    created.map(|event| event["data"]["design"]["title"].as_str().unwrap()).collect()
}

#[testkit::test(slow)]
async fn no_restore_gives_out_an_event_number_twice(db: PgPool) {
    let (f, receiver, folder) = (Fixture::new(db).await, Receiver::start().await, TempDir::new().unwrap());
    f.hook(&receiver, "design.created").await;
    create(&f, &f.service, &["Kept"]).await;
    let early = read(&f, &f.service, &Value::Null).await["next"].clone();
    f.service
        .import_design(&f.ada, SLUG, DesignImport { title: "Unnumbered".into(), markdown: "Text\n".into(), restricted: false })
        .await
        .unwrap();
    let (backup, dump) = (back_up(&f, &folder).await, folder.path().join("dump.sql").display().to_string());
    succeed(Command::new("pg_dump").args(["--file", &dump, plain(&url_of(&f.db))])).await;
    create(&f, &f.service, &["Lost", "Lost too"]).await;
    let mut cursor = read(&f, &f.service, &early).await["next"].clone();

    // Each goes back to the same moment, and the last is a dump.
    for is_own in [true, true, false] {
        let target = empty_database(&f.db).await;
        let mut psql = Command::new("psql");
        psql.args(["-Xq", "-v", "ON_ERROR_STOP=1", "--file", &dump, plain(&target)]);
        succeed(&mut if is_own { quorum(&target, &["restore", &backup]) } else { psql }).await;
        succeed(&mut quorum(&target, &["recovery", "open"])).await;
        let options = ServerOptions { integrations: integrations(KEY), ..ServerOptions::default() };
        let restored = Server::start_with(PgPool::connect(&target).await.unwrap(), options).await;
        create(&f, &restored.service, &["A", "B", "C"]).await;
        let (late, whole) = (read(&f, &restored.service, &cursor).await, read(&f, &restored.service, &early).await);
        assert!(titles(&late) == ["Unnumbered", "A", "B", "C"] && late["items"] == whole["items"], "{late}");
        assert!(late["restored"] == true && whole["restored"].is_null());
        cursor = late["next"].clone();
        assert!(cursor.as_str().unwrap().parse::<u64>().unwrap() <= MAX_SAFE_INTEGER);
    }
    let requests = receiver.take();
    let numbers: Vec<u64> = requests.iter().map(|request| request.json()["id"].as_str().unwrap().parse().unwrap()).collect();
    assert!(numbers.is_sorted_by(|before, after| before < after), "{numbers:?}");
    let ids: HashSet<&str> = requests.iter().map(|request| request.header("webhook-id")).collect();
    assert_eq!((requests.len(), ids.len()), (16, 13), "only the event that came four times keeps its id");
}
