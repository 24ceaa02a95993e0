//! The link to real NATS servers that ask for credentials, fail, or refuse a message.

use std::time::Duration;

use async_nats::Subscriber;
use bus::{NatsLink, SubjectPrefix};
use bytes::Bytes;
use futures::StreamExt;
use sqlx::PgPool;
use tokio::time::timeout;

use crate::operating::outside::Nats;
use crate::operating::support::{Running, quorum, url_of, wait_until};

async fn connect(address: &str) -> NatsLink {
    NatsLink::connect(address, SubjectPrefix::default()).await.expect("a valid address")
}

/// Repeats a message until it arrives, because a link drops messages while it is not connected.
async fn deliver(from: &NatsLink, to: &mut Subscriber, text: &'static str) {
    wait_until(text, async || {
        from.publish("test", Bytes::from_static(text.as_bytes()));
        timeout(Duration::from_millis(20), async { while to.next().await.expect("it is open").payload != text {} }).await.is_ok()
    })
    .await;
}

async fn listen(address: &str) -> (NatsLink, Subscriber) {
    let link = connect(address).await;
    let subscriber = link.subscribe("test").await.expect("a subscription");
    (link, subscriber)
}

#[testkit::test(slow)]
async fn a_password_or_a_token_in_the_address_is_used() {
    for (arguments, credentials) in [
        (&["--user", "ada", "--pass", "plain"][..], "ada:plain"),
        (&["--user", "ada@acme", "--pass", "p@ss/w,rd+%"], "ada%40acme:p%40ss%2Fw%2Crd+%25"),
        (&["--auth", "to:ken="], "to%3Aken="),
    ] {
        let nats = Nats::start(arguments).await;
        let address = format!("nats://{credentials}@{}", nats.host);
        let (_link, mut subscriber) = listen(&address).await;
        deliver(&connect(&address).await, &mut subscriber, "signed in").await;
    }
}

#[testkit::test(slow)]
async fn the_next_server_of_a_list_takes_over() {
    let mut servers = [Nats::start(&["--auth", "token"]).await, Nats::start(&["--auth", "token"]).await];
    let addresses = servers.each_ref().map(|nats| format!("nats://token@{}", nats.host));
    let sender = connect(&addresses.join(",")).await;
    // The servers are no cluster, so only the one that the sender chose passes its messages on.
    let mut listeners = [listen(&addresses[0]).await, listen(&addresses[1]).await];
    let [(_, first), (_, second)] = &mut listeners;
    let chosen = tokio::select! {
        () = deliver(&sender, first, "before") => 0,
        () = deliver(&sender, second, "before") => 1,
    };
    servers[chosen].child.kill().await.expect("it ends");
    deliver(&sender, &mut listeners[1 - chosen].1, "after").await;
}

#[testkit::test(slow)]
async fn a_message_over_the_servers_limit_does_not_stop_later_ones() {
    let settings = tempfile::NamedTempFile::new().expect("a file");
    std::fs::write(&settings, "max_payload: 1024\n").expect("written");
    let nats = Nats::start(&["--config", settings.path().to_str().expect("a path")]).await;
    let (sender, (_link, mut subscriber)) = (connect(&nats.host).await, listen(&nats.host).await);
    deliver(&sender, &mut subscriber, "before").await;
    sender.publish("test", vec![0; 2048].into());
    deliver(&sender, &mut subscriber, "after").await;
}

#[testkit::test(slow)]
async fn wrong_credentials_are_logged_once_and_without_the_secret(db: PgPool) {
    let nats = Nats::start(&["--user", "ada", "--pass", "right"]).await;
    let mut command = quorum(&url_of(&db), &["serve", "--log", "info,async_nats=debug"]);
    let server = Running::start(command.env("QUORUM_BUS", format!("nats://ada:hunter2@{}", nats.host))).await;
    wait_until("it has tried several times", async || server.output().matches("attempting connection").count() > 3).await;
    let log = server.output();
    assert_eq!(log.matches(&format!("The bus at {} refused the credentials. Set QUORUM_BUS", nats.host)).count(), 1, "{log}");
    assert!(!log.contains("hunter2"), "{log}");
}
