//! Losing access closes or downgrades open sockets immediately, without waiting for the next ping.

mod events;
mod moves;
mod other_server;
mod readers;

use std::time::Duration;

use api::designs::{ArchiveDesign, DeleteDesign};
use api::proposals::{CloseProposal, HoldProposal, MergeProposal, MergeRevisionOnly, ReopenProposal, SendForReview};
use api::reviews::SubmitReview;
use api::texts::MergeText;
use api::tokens::{ListTokens, RevokeToken};
use futures::StreamExt;
use model::ids::{ProposalId, TeamId};
use model::review::Verdict;
use model::role::Role;
use model::token::Scope;
use service::DesignImport;
use sqlx::PgPool;
use tokio::net::TcpStream;
use tokio_tungstenite::tungstenite::Message;
use tokio_tungstenite::tungstenite::client::IntoClientRequest;
use tokio_tungstenite::tungstenite::http::Request;
use tokio_tungstenite::{MaybeTlsStream, WebSocketStream, connect_async};

use crate::common::yjs::{Client, document};
use crate::common::{Browser, PASSWORD, Person, Server};

/// Shorter than the ping interval, at which credentials are rechecked anyway. Anything slower was not pushed to the socket.
const PUSH_TIMEOUT: Duration = Duration::from_secs(12);

const TEXT: &str = "# Ledger\n\nEvery payment is written twice.\n";

/// Awaits work that must finish before the next ping.
async fn promptly<T>(work: impl Future<Output = T>) -> T {
    tokio::time::timeout(PUSH_TIMEOUT, work).await.expect("nobody told the socket")
}

/// Builds a WebSocket handshake, as our pages do.
fn socket_request(server: &Server, browser: &Browser, path: &str) -> Request<()> {
    let mut request = format!("{}{path}", server.url.replace("http", "ws")).into_client_request().unwrap();
    let headers = request.headers_mut();
    headers.insert("origin", server.origin.parse().unwrap());
    headers.insert("cookie", browser.cookies().unwrap().parse().unwrap());
    request
}

/// Opens a document in a browser's editor.
async fn open_editor(server: &Server, browser: &Browser, proposal: ProposalId) -> Client {
    let mut client = Client::connect(socket_request(server, browser, &format!("/sync/{proposal}?acks=1")), document()).await;
    client.until(|client| client.step2_received > 0 && client.step1_received > 0).await;
    client
}

/// Opens a document with an API token.
async fn open_with_token(server: &Server, token: &str, proposal: ProposalId) -> Client {
    let address = format!("{}/sync/{proposal}?acks=1&token={token}", server.url.replace("http", "ws"));
    Client::connect(address, document()).await
}

type Events = WebSocketStream<MaybeTlsStream<TcpStream>>;

async fn open_events(server: &Server, browser: &Browser) -> Events {
    connect_async(socket_request(server, browser, "/events")).await.unwrap().0
}

/// Waits for the close code of an events socket.
async fn close_code(mut socket: Events) -> u16 {
    loop {
        match socket.next().await.expect("a goodbye").unwrap() {
            Message::Close(Some(frame)) => return frame.code.into(),
            Message::Close(None) => panic!("closed without a code"),
            _ => {}
        }
    }
}

/// A team with an admin and an editor, and a document.
struct Fixture {
    server: Server,
    team: TeamId,
    admin: Person,
    ada: Person,
    proposal: ProposalId,
}

impl Fixture {
    async fn new(db: PgPool) -> Self {
        let server = Server::start(db).await;
        let team = server.create_team("payments").await;
        let admin = server.create_member(team, "root", Role::Admin).await;
        server.make_operator(&admin).await;
        let ada = server.create_member(team, "ada", Role::Editor).await;
        let import = DesignImport { title: "Ledger".into(), markdown: TEXT.into(), restricted: false };
        let proposal = server.service.import_design(&ada.caller(), "payments", import).await.unwrap().proposal;
        Self { server, team, admin, ada, proposal }
    }

    async fn open_editor(&self) -> Client {
        open_editor(&self.server, &self.ada.browser, self.proposal).await
    }

    async fn text(&self) -> String {
        self.server.service.rooms().read(self.proposal).await.unwrap().text
    }

    /// Calls an operation about Ada as the admin.
    async fn act_on_ada(&self, verb: &str, more: &[(&str, &str)]) {
        let account = self.ada.account.to_string();
        let form = [&[("team", "payments"), ("account", account.as_str())], more].concat();
        self.admin.rpc(verb, &form).await.assert_ok();
    }
}

#[testkit::test]
async fn a_removed_member_loses_the_teams_documents_immediately(db: PgPool) {
    let fixture = Fixture::new(db).await;
    let (mut editor, mut other) =
        (fixture.open_editor().await, open_editor(&fixture.server, &fixture.admin.browser, fixture.proposal).await);
    fixture.act_on_ada("teams/remove_member", &[]).await;
    assert_eq!(promptly(editor.until_closed()).await, 4403);
    let back = socket_request(&fixture.server, &fixture.ada.browser, &format!("/sync/{}", fixture.proposal));
    assert_eq!(Client::connect(back, document()).await.until_closed().await, 4404, "to strangers it does not exist");
    other.insert(0, "goes on ").await;
    other.wait_saved().await;
}

#[testkit::test]
async fn a_member_who_loses_write_access_keeps_reading(db: PgPool) {
    let fixture = Fixture::new(db).await;
    let mut editor = fixture.open_editor().await;
    for role in ["commenter", "viewer"] {
        fixture.act_on_ada("teams/change_role", &[("role", role)]).await;
        let refused = editor.refused.len();
        editor.insert(0, "mine ").await;
        promptly(editor.until(|editor| editor.refused.len() > refused && editor.refused.iter().all(|reason| reason == "role"))).await;
        assert_eq!(fixture.text().await, TEXT);
    }
    let edit = rooms::TextChange::Text("Theirs.".into());
    let edit = rooms::ServerEdit { account: Some(fixture.admin.account), cause: None, change: edit };
    fixture.server.service.rooms().edit(fixture.proposal, edit).await.unwrap();
    editor.until(|editor| editor.text().ends_with("Theirs.")).await;
    fixture.act_on_ada("teams/change_role", &[("role", "editor")]).await;
    promptly(editor.wait_saved()).await;
    assert!(fixture.text().await.contains("mine mine"), "what was refused is asked for again: {}", fixture.text().await);
}

/// An operation that ends sessions, its caller, its form, and whether the caller's own session survives.
type SessionEnding<'a> = (&'a str, &'a Browser, Vec<(&'a str, &'a str)>, bool);

#[testkit::test]
async fn ending_a_session_closes_only_its_sockets(db: PgPool) {
    let fixture = Fixture::new(db).await;
    let phone = fixture.server.signed_in_browser(fixture.ada.account).await;
    let stranger = fixture.server.browser();
    let table: [SessionEnding; 3] = [
        ("accounts/change_password", &phone, vec![("current", PASSWORD), ("new", "herons by the weir")], true),
        ("accounts/sign_out", &phone, vec![], false),
        ("accounts/reset_password", &stranger, vec![("password", "another herd of words")], true),
    ];
    for (verb, by, form, stays) in table {
        // Made late, because a change of password ends earlier links. Only the reset reads it.
        let link = fixture.server.service.issue_reset_link(fixture.ada.account).await.unwrap();
        let form = [form, vec![("link", link.rsplit('/').next().unwrap())]].concat();
        let laptop = fixture.server.signed_in_browser(fixture.ada.account).await;
        let (mut there, hints) =
            (open_editor(&fixture.server, &laptop, fixture.proposal).await, open_events(&fixture.server, &laptop).await);
        let mut here = if by.cookies().is_some() { Some(open_editor(&fixture.server, by, fixture.proposal).await) } else { None };
        let early = here.is_some().then(|| socket_request(&fixture.server, by, "/events"));
        by.rpc(verb, &form).await.assert_ok();
        if stays {
            assert_eq!((promptly(there.until_closed()).await, promptly(close_code(hints)).await), (4401, 4401), "{verb}");
            if let Some(here) = &mut here {
                assert_eq!(promptly(here.until_closed()).await, 4509, "it must come back at once with the renewed cookie");
                assert!(connect_async(early.unwrap()).await.is_err(), "until then it is refused, and not told that it is signed out");
                open_editor(&fixture.server, by, fixture.proposal).await.wait_handled().await;
            }
        } else {
            assert_eq!(promptly(here.unwrap().until_closed()).await, 4401, "{verb}");
            there.wait_handled().await;
        }
    }
}

#[testkit::test]
async fn a_session_ended_from_another_browser_ends_its_sockets(db: PgPool) {
    let fixture = Fixture::new(db).await;
    let phone = fixture.server.signed_in_browser(fixture.ada.account).await;
    let (mut lost, mut kept) = (open_editor(&fixture.server, &phone, fixture.proposal).await, fixture.open_editor().await);
    let hints = open_events(&fixture.server, &phone).await;
    let sessions: Vec<model::account::BrowserSession> = fixture.ada.rpc("accounts/sessions", &[]).await.json();
    let other = sessions.iter().find(|session| !session.current).unwrap();
    fixture.ada.rpc("accounts/end_session", &[("key", &other.key)]).await.assert_ok();
    assert_eq!((promptly(lost.until_closed()).await, promptly(close_code(hints)).await), (4401, 4401));
    kept.wait_handled().await;
}

/// All of Ada's sockets: an editor, an API client and her page's events.
struct OpenSockets {
    browser: Client,
    bot: Client,
    hints: Events,
}

impl OpenSockets {
    async fn open(fixture: &Fixture) -> Self {
        let token = fixture.server.create_token(&fixture.ada, fixture.team, Scope::Write).await;
        let (browser, hints) = (fixture.open_editor().await, open_events(&fixture.server, &fixture.ada.browser).await);
        let mut bot = open_with_token(&fixture.server, &token, fixture.proposal).await;
        bot.until(|bot| bot.step2_received > 0).await;
        Self { browser, bot, hints }
    }

    /// Waits until every socket is closed for lack of access.
    async fn assert_closed(mut self) {
        for code in
            [promptly(self.browser.until_closed()).await, promptly(self.bot.until_closed()).await, promptly(close_code(self.hints)).await]
        {
            assert!([4401, 4403].contains(&code), "{code}");
        }
    }
}

#[testkit::test]
async fn a_suspension_closes_all_of_an_accounts_sockets(db: PgPool) {
    let fixture = Fixture::new(db).await;
    let sockets = OpenSockets::open(&fixture).await;
    let account = fixture.ada.account.to_string();
    fixture.admin.rpc("teams/suspend", &[("account", &account), ("suspended", "true")]).await.assert_ok();
    sockets.assert_closed().await;
}

#[testkit::test]
async fn a_token_opens_what_its_scope_and_team_allow_until_it_is_revoked(db: PgPool) {
    let fixture = Fixture::new(db).await;
    let elsewhere = fixture.server.create_team("elsewhere").await;
    fixture.server.add_member(elsewhere, &fixture.ada, Role::Admin).await;
    let foreign = fixture.server.create_token(&fixture.ada, elsewhere, Scope::Write).await;
    assert_eq!(open_with_token(&fixture.server, &foreign, fixture.proposal).await.until_closed().await, 4404);

    let read = fixture.server.create_token(&fixture.ada, fixture.team, Scope::Read).await;
    let mut reader = open_with_token(&fixture.server, &read, fixture.proposal).await;
    reader.until(|reader| reader.step2_received > 0).await;
    reader.insert(0, "no ").await;
    reader.until(|reader| reader.refused == ["role"]).await;
    let address = format!("{}/sync/{}?token={read}", fixture.server.url.replace("http", "ws"), fixture.proposal);
    let mut stock = Client::connect(address, document()).await;
    stock.until(|stock| stock.step2_received > 0).await;
    stock.insert(0, "no ").await;
    stock.until(|stock| stock.denied == ["This token or role may only read. The edit was not saved."]).await;
    assert_eq!(fixture.text().await, TEXT);

    let write = fixture.server.create_token(&fixture.ada, fixture.team, Scope::Write).await;
    let mut writer = open_with_token(&fixture.server, &write, fixture.proposal).await;
    writer.until(|writer| writer.step2_received > 0 && writer.step1_received > 0).await;
    writer.insert(0, "yes ").await;
    writer.wait_saved().await;
    let caller = fixture.ada.caller();
    for token in fixture.server.service.call(&caller, ListTokens {}).await.unwrap() {
        fixture.server.service.call(&caller, RevokeToken { token: token.id }).await.unwrap();
    }
    assert_eq!((promptly(reader.until_closed()).await, promptly(writer.until_closed()).await), (4401, 4401));
    assert_eq!(open_with_token(&fixture.server, &write, fixture.proposal).await.until_closed().await, 4401);
    assert_eq!(fixture.text().await, format!("yes {TEXT}"));
}

#[testkit::test]
async fn a_merge_without_the_later_edits_leaves_an_editors_text_alone_and_refuses_the_next_key(db: PgPool) {
    let fixture = Fixture::new(db).await;
    let (service, ada, proposal) = (&fixture.server.service, fixture.ada.caller(), fixture.proposal);
    service.call(&ada, SendForReview::new(proposal, Vec::new())).await.unwrap();
    let approval = SubmitReview::new(proposal, 1, Verdict::Approve);
    service.call(&fixture.admin.caller(), approval).await.unwrap();
    service.call(&ada, MergeText { proposal, base: TEXT.into(), text: format!("{TEXT}\nLater.\n") }).await.unwrap();
    let mut editor = fixture.open_editor().await;
    editor.until(|editor| editor.text().contains("Later.")).await;
    service.call(&ada, MergeRevisionOnly::new(proposal, 1)).await.unwrap();
    editor.insert(0, "x").await;
    editor.until(|editor| !editor.refused.is_empty()).await;
    assert_eq!((editor.refused[0].as_str(), editor.text()), ("closed", format!("x{TEXT}\nLater.\n")));
    assert_eq!(fixture.text().await, TEXT);
}

#[testkit::test]
async fn a_held_merged_closed_archived_or_deleted_text_accepts_no_edits(db: PgPool) {
    let fixture = Fixture::new(db).await;
    let (service, ada, admin, proposal) = (&fixture.server.service, fixture.ada.caller(), fixture.admin.caller(), fixture.proposal);
    let mut editor = fixture.open_editor().await;
    let refused = async |editor: &mut Client, wanted: &str| {
        let before = editor.refused.len();
        editor.insert(0, "x").await;
        editor.until(|editor| editor.refused.len() > before).await;
        assert_eq!(editor.refused.last().map(String::as_str), Some(wanted));
        assert_eq!(fixture.text().await, TEXT);
        let mut fresh = fixture.open_editor().await;
        fresh.insert(0, "y").await;
        fresh.until(|fresh| !fresh.refused.is_empty()).await;
        assert_eq!((fresh.refused[0].as_str(), fixture.text().await.as_str()), (wanted, TEXT));
        // A new browser discards the refused edit, so that it is not resent later.
        *editor = fixture.open_editor().await;
    };

    service.call(&ada, SendForReview::new(proposal, vec![admin.account.into()])).await.unwrap();
    service.call(&ada, HoldProposal { proposal, held: true }).await.unwrap();
    refused(&mut editor, "held").await;
    service.call(&ada, HoldProposal { proposal, held: false }).await.unwrap();
    service.call(&admin, ArchiveDesign { team: "payments".into(), number: 1, archived: true }).await.unwrap();
    refused(&mut editor, "closed").await;
    service.call(&admin, ArchiveDesign { team: "payments".into(), number: 1, archived: false }).await.unwrap();
    service.call(&ada, CloseProposal::new(proposal, "Not now.")).await.unwrap();
    refused(&mut editor, "closed").await;
    service.call(&ada, ReopenProposal { proposal }).await.unwrap();
    service.call(&admin, SubmitReview::new(proposal, 1, Verdict::Approve)).await.unwrap();
    service.call(&ada, MergeProposal::new(proposal, 1)).await.unwrap();
    refused(&mut editor, "closed").await;

    let import = DesignImport { title: "A mistake".into(), markdown: TEXT.into(), restricted: false };
    let mistake = service.import_design(&ada, "payments", import).await.unwrap();
    let mut lost = self::open_editor(&fixture.server, &fixture.ada.browser, mistake.proposal).await;
    service.call(&admin, DeleteDesign { team: "payments".into(), number: mistake.number, title: "A mistake".into() }).await.unwrap();
    assert_eq!(promptly(lost.until_closed()).await, 4404);
}
