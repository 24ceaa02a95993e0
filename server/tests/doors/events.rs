//! `/events`: who receives a team's hints. `tests/sockets/` tests the rest.

use std::time::Duration;

use bus::Hint;
use futures::StreamExt;
use model::role::Role;
use model::token::Scope;
use sqlx::PgPool;
use tokio::net::TcpStream;
use tokio_tungstenite::tungstenite::Message;
use tokio_tungstenite::tungstenite::client::IntoClientRequest;
use tokio_tungstenite::{MaybeTlsStream, WebSocketStream, connect_async};

use crate::doors::fixture::{Fixture, SLUG};
use crate::doors::table::Actor;

type Socket = WebSocketStream<MaybeTlsStream<TcpStream>>;

/// Long enough for a machine under load. Only a failing test reaches it.
const TIMEOUT: Duration = Duration::from_secs(20);

/// Returns the next hint, or the close code.
pub async fn next_hint(socket: &mut Socket) -> Result<Hint, u16> {
    loop {
        match tokio::time::timeout(TIMEOUT, socket.next()).await.expect("a frame").expect("a frame").expect("a frame") {
            Message::Text(text) => return Ok(serde_json::from_str(&text).expect("a hint")),
            Message::Close(frame) => return Err(frame.map_or(1005, |frame| frame.code.into())),
            _ => {}
        }
    }
}

/// Opens a socket and waits until it receives hints.
pub async fn subscribe(fixture: &Fixture, who: Actor, request: impl IntoClientRequest + Unpin) -> Socket {
    let (mut socket, _) = connect_async(request).await.expect("a socket");
    let own = Hint::Inbox { account: fixture.person(who).account };
    // An open socket may not be subscribed yet, so its own hint is repeated until it arrives.
    let repeated = async {
        loop {
            fixture.server.service.bus().publish(own.clone());
            tokio::time::sleep(Duration::from_millis(10)).await;
        }
    };
    let heard = async { while next_hint(&mut socket).await != Ok(own.clone()) {} };
    tokio::select! {
        () = heard => {}
        () = repeated => {}
    }
    socket
}

/// Renames a design and returns whether the socket is notified. A socket that is not must receive no hint about the team at all. A
/// socket that is may also receive earlier hints, which the database delivers late.
pub async fn is_notified_of_rename(fixture: &Fixture, socket: &mut Socket, title: &str) -> bool {
    fixture.ada.rpc("designs/rename", &[("team", SLUG), ("number", "2"), ("title", title)]).await.assert_ok();
    fixture.server.service.bus().publish(Hint::All);
    let mut heard = Vec::new();
    loop {
        match next_hint(socket).await.expect("a hint") {
            Hint::All => break,
            Hint::Inbox { .. } | Hint::Access { .. } => {}
            other => heard.push(other),
        }
    }
    let renamed = heard.contains(&Hint::Designs { team: fixture.team });
    assert!(renamed || heard.is_empty(), "{heard:?}");
    renamed
}

#[testkit::test]
async fn only_members_receive_a_teams_hints(db: PgPool) {
    let fixture = Fixture::new(db).await;
    for who in Actor::SIGNED_IN {
        let browser = fixture.browser(who).await;
        let mut page = subscribe(&fixture, who, browser.socket_request("/events")).await;
        assert_eq!(is_notified_of_rename(&fixture, &mut page, &format!("Seen by {who:?}")).await, who.role().is_some(), "{who:?}");
    }
    let (mut socket, _) = connect_async(fixture.server.browser().socket_request("/events")).await.expect("a socket");
    assert_eq!(next_hint(&mut socket).await, Err(4401));
}

#[testkit::test]
async fn a_token_receives_hints_only_for_its_own_team(db: PgPool) {
    let fixture = Fixture::new(db).await;
    let both = fixture.person(Actor::Outsider);
    fixture.server.add_member(fixture.team, both, Role::Admin).await;
    let address = |token: &str| format!("{}/events?token={token}", fixture.server.url.replacen("http", "ws", 1));
    for (who, member) in [(Actor::Viewer, true), (Actor::Outsider, false)] {
        let token = fixture.token(who, Scope::Read).await;
        let mut program = subscribe(&fixture, who, address(&token)).await;
        assert_eq!(is_notified_of_rename(&fixture, &mut program, &format!("Seen by {who:?}")).await, member, "{who:?}");
    }
    let (mut socket, _) = connect_async(address("quorum_unknown")).await.expect("a socket");
    assert_eq!(next_hint(&mut socket).await, Err(4401));
}
