//! Inbox e-mails: when they are sent, to whom, what they contain, and how to unsubscribe.

use api::inboxes::SetWatching;
use api::proposals::{CloseProposal, SendForReview};
use api::reviews::SubmitReview;
use api::threads::StartThread;
use model::error::AppError;
use model::ids::{ProposalId, TeamId};
use model::mailing::EmailPreference;
use model::request::Party;
use model::review::Verdict;
use model::role::Role;
use model::thread::{Kind, NewThread, ThreadTarget};
use reqwest::Method;
use service::DesignImport;
use sqlx::PgPool;
use time::Duration;
use tokio_util::sync::CancellationToken;

use crate::common::mail::ReceivedEmail;
use crate::common::{Person, Server, ServerOptions, TestResponse};

const SLUG: &str = "payments";

/// A server with e-mail, an author, a reviewer and the author's proposal.
struct Fixture {
    server: Server,
    team: TeamId,
    ada: Person,
    bo: Person,
    proposal: ProposalId,
}

impl Fixture {
    async fn new(db: PgPool) -> Self {
        let server = Server::start_with(db, ServerOptions { mail: true, ..ServerOptions::default() }).await;
        let team = server.create_team(SLUG).await;
        let (ada, bo) = (server.create_member(team, "ada", Role::Editor).await, server.create_member(team, "bo", Role::Commenter).await);
        let import =
            DesignImport { title: "Ledger".into(), markdown: "# Ledger\n\nEvery payment is written twice.\n".into(), restricted: false };
        let proposal = server.service.import_design(&ada.caller(), SLUG, import).await.unwrap().proposal;
        Self { server, team, ada, bo, proposal }
    }

    /// Requests a review from these people, as Ada.
    async fn send(&self, reviewers: &[&Person]) {
        let reviewers = reviewers.iter().map(|person| person.account.into()).collect::<Vec<Party>>();
        self.server.service.call(&self.ada.caller(), SendForReview::new(self.proposal, reviewers)).await.unwrap();
    }

    /// Starts a thread or saves it as a draft.
    async fn start_thread(&self, who: &Person, draft: bool) {
        let new = NewThread {
            proposal: self.proposal,
            place: ThreadTarget::Whole,
            quote: String::new(),
            kind: Kind::Nit,
            body: "Why?".into(),
            draft,
        };
        self.server.service.call(&who.caller(), StartThread { id: None, thread: new }).await.unwrap();
    }

    /// Advances the clock, sends the e-mails that are due and returns their number.
    async fn send_due_after(&self, minutes: i64) -> usize {
        self.server.advance_clock(Duration::minutes(minutes));
        self.server.service.send_due_mail(&CancellationToken::new()).await.unwrap()
    }

    async fn next_email(&self) -> ReceivedEmail {
        self.server.mail.as_ref().unwrap().next().await
    }
}

fn headline(mail: &ReceivedEmail) -> String {
    mail.text.split_once("</h1>").unwrap().0.rsplit_once('>').unwrap().1.into()
}

#[testkit::test]
async fn a_turn_is_emailed_after_two_minutes_with_a_link(db: PgPool) {
    let fixture = Fixture::new(db).await;
    fixture.send(&[&fixture.bo]).await;
    assert_eq!(fixture.send_due_after(1).await, 0, "more may come");
    assert_eq!(fixture.send_due_after(1).await, 1);
    let mail = fixture.next_email().await;
    assert_eq!(mail.to, "bo@example.org");
    assert_eq!(headline(&mail), "ada asked you to review revision 1.");
    let link = format!("{}/teams/payments/designs/1/review", fixture.server.url);
    assert!(mail.text.contains(&format!("Start your review:\r\n{link}\r\n")), "{}", mail.text);
    assert!(mail.text.contains(&format!("<a href=\"{link}\"")), "{}", mail.text);
    assert_eq!(fixture.send_due_after(60).await, 0, "once");
}

#[testkit::test]
async fn a_direction_override_is_spelled_out_in_an_email(db: PgPool) {
    let fixture = Fixture::new(db).await;
    let import = DesignImport { title: "Pay \u{202e}001".into(), markdown: "Now.\n".into(), restricted: false };
    let proposal = fixture.server.service.import_design(&fixture.ada.caller(), SLUG, import).await.unwrap().proposal;
    let fixture = Fixture { proposal, ..fixture };
    fixture.send(&[&fixture.bo]).await;
    fixture.send_due_after(2).await;
    let mail = fixture.next_email().await.text;
    assert_eq!(mail.matches("Pay [U+202E]001").count(), 3, "in the subject, the text and the HTML: {mail}");
}

#[testkit::test]
async fn a_burst_is_one_email_sent_after_at_most_ten_minutes(db: PgPool) {
    let fixture = Fixture::new(db).await;
    for _ in 0..10 {
        assert_eq!(fixture.send_due_after(1).await, 0);
        fixture.start_thread(&fixture.bo, false).await;
    }
    assert_eq!(fixture.send_due_after(1).await, 1, "ten minutes after the first");
    let mail = fixture.next_email().await;
    assert_eq!(headline(&mail), "bo commented.");
    assert!(mail.text.contains("5 more comments from bo"), "{}", mail.text);
    assert_eq!(fixture.send_due_after(5).await, 0);
}

#[testkit::test]
async fn a_pending_reviewer_is_reminded_before_and_after_the_due_date(db: PgPool) {
    let fixture = Fixture::new(db).await;
    let service = &fixture.server.service;
    let today = service.clock().now().date();
    let send = async |due: String| {
        let (reviewers, due) = (vec![fixture.bo.account.into()], api::input::parse_date("due", &due)?);
        service
            .call(
                &fixture.ada.caller(),
                SendForReview {
                    proposal: fixture.proposal,
                    reviewers,
                    due,
                    editorial: false,
                    note: String::new(),
                    sections: vec![],
                    answers: None,
                },
            )
            .await
    };
    for wrong in [(today - Duration::days(2)).to_string(), "soon".into()] {
        assert!(matches!(send(wrong).await, Err(AppError::Invalid { field, .. }) if field == "due"));
    }
    let due = (today + Duration::days(3)).to_string();
    for _ in 0..2 {
        send(due.clone()).await.unwrap();
    }
    let mut told = Vec::new();
    for _ in 0..6 {
        if fixture.send_due_after(2).await == 1 {
            told.push(headline(&fixture.next_email().await));
        }
        fixture.server.advance_clock(Duration::days(1));
        service.run_due_jobs().await.unwrap();
    }
    let due = model::sentence::say_stored_date(&due);
    let said = [
        format!("ada asked you to review revision 1 by {due}."),
        format!("ada is waiting for your review of revision 1, due on {due}."),
        format!("ada is waiting for your review of revision 1, which was due on {due}."),
    ];
    assert_eq!(told, said);
}

#[testkit::test]
async fn a_review_and_its_draft_comments_are_one_email(db: PgPool) {
    let fixture = Fixture::new(db).await;
    fixture.send(&[&fixture.bo]).await;
    for _ in 0..3 {
        fixture.start_thread(&fixture.bo, true).await;
    }
    assert_eq!(fixture.send_due_after(2).await, 1, "Bo's own: drafts are told to nobody");
    assert_eq!(fixture.next_email().await.to, "bo@example.org");
    fixture.server.service.call(&fixture.bo.caller(), SubmitReview::new(fixture.proposal, 1, Verdict::RequestChanges)).await.unwrap();
    assert_eq!(fixture.send_due_after(2).await, 1);
    assert_eq!(headline(&fixture.next_email().await), "bo requests changes.");
}

#[testkit::test]
async fn entries_handled_before_an_email_is_sent_are_left_out(db: PgPool) {
    let fixture = Fixture::new(db).await;
    fixture.send(&[&fixture.bo]).await;
    fixture.server.service.call(&fixture.bo.caller(), SubmitReview::new(fixture.proposal, 1, Verdict::Approve)).await.unwrap();
    assert_eq!(fixture.send_due_after(2).await, 1);
    let mail = fixture.next_email().await;
    assert_eq!((mail.to.as_str(), headline(&mail).as_str()), ("ada@example.org", "bo approves."));
    fixture.start_thread(&fixture.bo, false).await;
    fixture.server.service.call(&fixture.ada.caller(), CloseProposal::new(fixture.proposal, "Later.")).await.unwrap();
    assert_eq!(fixture.send_due_after(2).await, 0, "nobody can do anything there");
}

#[testkit::test]
async fn no_one_is_emailed_about_their_own_actions_or_against_their_setting(db: PgPool) {
    let fixture = Fixture::new(db).await;
    let cy = fixture.server.create_member(fixture.team, "cy", Role::Viewer).await;
    for (who, mailing) in [(&fixture.bo, EmailPreference::Never), (&cy, EmailPreference::Watched)] {
        who.rpc("inboxes/set_mailing", &[("mailing", mailing.as_str())]).await.assert_ok();
        assert_eq!(who.rpc("inboxes/mailing", &[]).await.json::<Option<EmailPreference>>(), Some(mailing));
    }
    for who in [&fixture.ada, &fixture.bo, &cy] {
        fixture.server.service.call(&who.caller(), SetWatching { proposal: fixture.proposal, watched: true }).await.unwrap();
    }
    fixture.send(&[&fixture.ada, &fixture.bo]).await;
    assert_eq!(fixture.send_due_after(2).await, 1);
    let mail = fixture.next_email().await;
    assert_eq!((mail.to.as_str(), headline(&mail).as_str()), ("cy@example.org", "ada sent revision 1."));
}

#[testkit::test]
async fn a_post_unsubscribes_without_signing_in_and_a_get_does_not(db: PgPool) {
    let fixture = Fixture::new(db).await;
    fixture.send(&[&fixture.bo]).await;
    assert_eq!(fixture.send_due_after(2).await, 1);
    let mail = fixture.next_email().await;
    assert_eq!(mail.header("List-Unsubscribe-Post"), "List-Unsubscribe=One-Click");
    let link = mail.header("List-Unsubscribe");
    let path = link.trim_matches(['<', '>']).strip_prefix(&fixture.server.url).unwrap();
    let choice = async || fixture.bo.rpc("inboxes/mailing", &[]).await.json::<Option<EmailPreference>>();

    let stranger = fixture.server.browser();
    let page = stranger.get(path).await;
    assert!(page.status == 200 && page.text.contains("<button"), "{}", page.text);
    assert_eq!(choice().await, Some(EmailPreference::Turn), "programs look at links, too");
    // As an e-mail client sends it: no origin and only this field.
    let post = async |path: &str| {
        TestResponse::send(stranger.request_without_origin(Method::POST, path).form(&[("List-Unsubscribe", "One-Click")])).await.status
    };
    assert_eq!(post(path).await, 200);
    assert_eq!(choice().await, Some(EmailPreference::Never));
    for unknown in ["/mail/stop/00000000-0000-4000-8000-000000000000", "/mail/stop/x"] {
        assert_eq!(post(unknown).await, 404);
    }
    fixture.start_thread(&fixture.ada, false).await;
    fixture.send(&[&fixture.bo]).await;
    assert_eq!(fixture.send_due_after(2).await, 0);
}

#[testkit::test]
async fn a_failed_email_is_retried_with_backoff_for_two_days(db: PgPool) {
    let fixture = Fixture::new(db).await;
    let sink = fixture.server.mail.clone().unwrap();
    sink.set_unavailable(true);
    fixture.send(&[&fixture.bo]).await;
    assert_eq!(fixture.send_due_after(2).await, 0);
    sink.set_unavailable(false);
    assert_eq!(fixture.send_due_after(1).await, 0, "it rests as long as it has waited");
    assert_eq!(fixture.send_due_after(2).await, 1);
    assert_eq!(fixture.next_email().await.to, "bo@example.org");

    sink.set_unavailable(true);
    fixture.send(&[&fixture.bo]).await;
    assert_eq!(fixture.send_due_after(46 * 60).await, 0);
    sink.set_unavailable(false);
    assert_eq!(fixture.send_due_after(60).await, 1, "still tried on the second day");
    fixture.next_email().await;

    sink.set_unavailable(true);
    fixture.send(&[&fixture.bo]).await;
    assert_eq!(fixture.send_due_after(48 * 60).await, 0);
    sink.set_unavailable(false);
    assert_eq!(fixture.send_due_after(24 * 60).await, 0, "given up");
    assert!(sink.is_empty().await);
}

#[testkit::test]
async fn several_processes_send_each_email_once(db: PgPool) {
    let fixture = Fixture::new(db).await;
    fixture.send(&[&fixture.bo]).await;
    fixture.start_thread(&fixture.bo, false).await;
    fixture.server.advance_clock(Duration::minutes(2));
    let (one, other) = (CancellationToken::new(), CancellationToken::new());
    let (one, other) = tokio::join!(fixture.server.service.send_due_mail(&one), fixture.server.service.send_due_mail(&other));
    assert_eq!(one.unwrap() + other.unwrap(), 2, "one to each");
    let mut to = [fixture.next_email().await.to, fixture.next_email().await.to];
    to.sort_unstable();
    assert_eq!(to, ["ada@example.org", "bo@example.org"]);
}
