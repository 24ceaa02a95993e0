//! `/events`: who receives which hints, and when the socket closes.

use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};

use axum::Router;
use axum::routing::get;
use bus::Hint;
use futures::{FutureExt, SinkExt, StreamExt};
use model::account::Caller;
use model::error::{AppError, Result};
use model::ids::{ProposalId, TeamId};
use platform::clock::fresh_id;
use server::web::events;
use server::web::upgrade::Upgrade;
use sqlx::PgPool;
use testkit::world::World;
use tokio::net::TcpStream;
use tokio_tungstenite::tungstenite::Message;
use tokio_tungstenite::{MaybeTlsStream, WebSocketStream, connect_async};
use tokio_util::sync::CancellationToken;

/// Returns a world whose first poll of the change feed is over, because that poll tells every page to fetch everything.
async fn started_world(db: PgPool) -> World {
    let created = Instant::now();
    let world = World::new(db).await;
    let mut hints = world.service.bus().subscribe();
    if !world.service.bus().hints_since(created).contains(&Hint::All) {
        let first_poll = async { while hints.recv().await.unwrap() != Hint::All {} };
        tokio::time::timeout(Duration::from_secs(20), first_poll).await.expect("the first poll");
    }
    world
}

/// A page's socket, and the caller that the server sees for it.
struct Page {
    socket: WebSocketStream<MaybeTlsStream<TcpStream>>,
    caller: Arc<Mutex<Result<Caller>>>,
    stop: CancellationToken,
}

impl Page {
    async fn open(world: &World, who: &Caller) -> Self {
        let mut page = Self::connect_since(world, who, Instant::now()).await;
        // It is subscribed once its own hint comes back.
        while page.next_frame(Duration::from_millis(50)).await.is_none() {
            world.service.bus().publish(Hint::Inbox { account: who.account });
        }
        // Hints arrive in order, so none of the earlier hints follows this marker.
        let last = Hint::Proposal { team: world.team, id: ProposalId(fresh_id()) };
        world.service.bus().publish(last.clone());
        while page.next_hint().await != last {}
        page
    }

    /// Connects a page that was requested at `since`.
    async fn connect_since(world: &World, who: &Caller, since: Instant) -> Self {
        let (caller, stop) = (Arc::new(Mutex::new(Ok(who.clone()))), CancellationToken::new());
        let route = {
            let (service, caller, stop) = (world.service.clone(), caller.clone(), stop.clone());
            get(move |upgrade: Upgrade| async move {
                let reauthenticate: events::Reauthenticate = Box::new(move || {
                    let caller = caller.lock().unwrap().clone();
                    async move { caller }.boxed()
                });
                upgrade.then(move |connection| events::serve(connection, service, reauthenticate, since, stop))
            })
        };
        let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
        let url = format!("ws://{}/events", listener.local_addr().unwrap());
        tokio::spawn(async move { axum::serve(listener, Router::new().route("/events", route)).await });
        Self { socket: connect_async(url).await.unwrap().0, caller, stop }
    }

    /// Returns the next frame if it arrives within `time`.
    async fn next_frame(&mut self, time: Duration) -> Option<Message> {
        tokio::time::timeout(time, self.socket.next()).await.ok().flatten().map(|frame| frame.unwrap())
    }

    /// Returns the next hint, skipping access hints, because the hint about joining the team can arrive at any time.
    async fn next_hint(&mut self) -> Hint {
        loop {
            let frame = self.next_frame(Duration::from_secs(10)).await.expect("a hint");
            let hint = serde_json::from_str(frame.to_text().unwrap()).unwrap();
            if !matches!(hint, Hint::Access { .. }) {
                return hint;
            }
        }
    }

    /// Waits for the hint that the caller's access has changed.
    async fn wait_for_access_hint(&mut self, caller: &Caller) {
        let word = serde_json::to_string(&Hint::Access { account: caller.account }).unwrap();
        while self.next_frame(Duration::from_secs(10)).await.expect("a hint").to_text().unwrap() != word {}
    }

    /// Waits for the close code.
    async fn close_code(&mut self) -> u16 {
        loop {
            match self.next_frame(Duration::from_secs(10)).await.expect("a frame") {
                Message::Close(Some(frame)) => return frame.code.into(),
                Message::Close(None) => panic!("closed without a code"),
                _ => {}
            }
        }
    }
}

#[testkit::test]
async fn a_page_receives_hints_only_for_its_own_teams_and_account(db: PgPool) {
    let world = started_world(db).await;
    let mut page = Page::open(&world, &world.vi).await;
    let id = ProposalId(fresh_id());
    let elsewhere = TeamId(fresh_id());
    let mine = [
        Hint::Proposal { team: world.team, id },
        Hint::Threads { team: world.team, id },
        Hint::Designs { team: world.team },
        Hint::Inbox { account: world.vi.account },
    ];
    world.service.bus().publish(Hint::Proposal { team: elsewhere, id });
    world.service.bus().publish(Hint::Inbox { account: world.bo.account });
    world.service.bus().publish(Hint::Access { account: world.bo.account });
    for hint in &mine {
        world.service.bus().publish(hint.clone());
    }
    for hint in mine {
        assert_eq!(page.next_hint().await, hint, "nothing else comes before it");
    }
}

#[testkit::test]
async fn a_page_receives_the_hints_published_while_it_was_loading(db: PgPool) {
    let world = started_world(db).await;
    let (theirs, mine) = (Hint::Inbox { account: world.bo.account }, Hint::Threads { team: world.team, id: ProposalId(fresh_id()) });
    let asked = Instant::now();
    for hint in [&theirs, &mine, &mine] {
        world.service.bus().publish(hint.clone());
    }
    let mut page = Page::connect_since(&world, &world.vi, asked).await;
    while page.next_hint().await != mine {}
    world.service.bus().publish(Hint::Designs { team: world.team });
    assert_eq!(page.next_hint().await, Hint::Designs { team: world.team }, "each once");
}

#[testkit::test]
async fn a_page_receives_no_hints_for_a_team_after_leaving_it(db: PgPool) {
    let world = started_world(db).await;
    let mut page = Page::open(&world, &world.vi).await;
    sqlx::query("delete from members where account = $1").bind(world.vi.account.0).execute(&world.db).await.unwrap();
    world.service.bus().publish(Hint::Access { account: world.vi.account });
    page.wait_for_access_hint(&world.vi).await;
    world.service.bus().publish(Hint::Designs { team: world.team });
    world.service.bus().publish(Hint::Inbox { account: world.vi.account });
    assert_eq!(page.next_hint().await, Hint::Inbox { account: world.vi.account });
}

#[testkit::test]
async fn a_socket_closes_when_its_caller_is_signed_out(db: PgPool) {
    let world = started_world(db).await;
    let mut page = Page::open(&world, &world.vi).await;
    *page.caller.lock().unwrap() = Err(AppError::SignedOut);
    world.service.bus().publish(Hint::Access { account: world.vi.account });
    assert_eq!(page.close_code().await, 4401);
}

#[testkit::test]
async fn a_socket_closes_when_the_server_stops_or_the_page_sends_a_message(db: PgPool) {
    let world = started_world(db).await;
    let mut page = Page::open(&world, &world.vi).await;
    page.stop.cancel();
    assert_eq!(page.close_code().await, 1012);
    let mut page = Page::open(&world, &world.vi).await;
    page.socket.send(Message::text("hello")).await.unwrap();
    assert_eq!(page.close_code().await, 1003);
}

#[testkit::test]
async fn a_page_that_missed_hints_is_told_to_fetch_everything(db: PgPool) {
    let world = started_world(db).await;
    let mut page = Page::open(&world, &world.vi).await;
    // More hints than the bus buffers for a slow page, without letting the socket's task run in between.
    (0..3_000).for_each(|_| world.service.bus().publish(Hint::Designs { team: world.team }));
    let all = async { while page.next_frame(Duration::from_secs(10)).await.unwrap().to_text().unwrap() != r#"{"noun":"all"}"# {} };
    tokio::time::timeout(Duration::from_secs(20), all).await.expect("everything changed");
}
