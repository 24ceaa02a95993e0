//! A proposal in review in a team that allows guests, and a guest's browser.

use api::proposals::SendForReview;
use model::ids::{ProposalId, TeamId};
use model::role::Role;
use model::share::Shares;
use model::sharing::Sharing;
use model::team::NewLink;
use reqwest::Method;
use rooms::{ServerEdit, TextChange};
use service::DesignImport;
use sqlx::PgPool;

use crate::common::mail::ReceivedEmail;
use crate::common::{Browser, Person, Server, ServerOptions, TestResponse};

pub const SENTENCE: &str = "Every payment is written twice.";
pub const RITA: (&str, &str) = ("Rita Ray", "rita@bank.example");

pub struct Review {
    pub server: Server,
    pub team: TeamId,
    /// An admin.
    pub di: Person,
    /// The editor who writes and shares.
    pub ada: Person,
    pub proposal: ProposalId,
}

/// A browser with a link.
pub struct Visit {
    pub browser: Browser,
    pub path: String,
}

impl Review {
    pub async fn start(db: PgPool) -> Self {
        let server = Server::start_with(db, ServerOptions { mail: true, ..ServerOptions::default() }).await;
        let team = server.create_team("payments").await;
        let (di, ada) = (server.create_member(team, "di", Role::Admin).await, server.create_member(team, "ada", Role::Editor).await);
        let import = DesignImport {
            title: "Ledger".into(),
            markdown: format!("# Ledger\n\n{SENTENCE}\n\n## Storage\n\nOne table.\n").into(),
            restricted: false,
        };
        let proposal = server.service.import_design(&ada.caller(), "payments", import).await.unwrap().proposal;
        let review = Self { server, team, di, ada, proposal };
        review.send().await;
        review.allow_guests(true).await;
        review
    }

    pub async fn allow_guests(&self, allowed: bool) {
        self.di.rpc("teams/guests", &[("team", "payments"), ("allowed", &allowed.to_string())]).await.assert_ok();
    }

    /// Replaces the live text.
    pub async fn write(&self, text: &str) {
        let edit = ServerEdit { account: Some(self.ada.account), cause: None, change: TextChange::Text(text.into()) };
        self.server.service.rooms().edit(self.proposal, edit).await.unwrap();
    }

    /// Makes the live text the next revision.
    pub async fn send(&self) {
        self.server.service.call(&self.ada.caller(), SendForReview::new(self.proposal, Vec::new())).await.unwrap();
    }

    pub async fn shares(&self) -> Shares {
        let sharing: Sharing = self.di.rpc("sharing/get", &[("team", "payments"), ("number", "1"), ("proposal", "1")]).await.json();
        sharing.guests.expect("a revision")
    }

    /// Asks for a link that lasts 14 days.
    pub async fn try_share(&self, by: &Person, revision: i32, kind: &str, (name, email): (&str, &str)) -> TestResponse {
        let (proposal, revision) = (self.proposal.to_string(), revision.to_string());
        let what = [("share[proposal]", proposal.as_str()), ("share[revision]", &revision), ("share[kind]", kind)];
        by.rpc("shares/create", &[what, [("share[name]", name), ("share[email]", email), ("share[days]", "14")]].concat()).await
    }

    /// Shares the newest revision as Ada, and takes a named link from the e-mail that brings it.
    pub async fn share(&self, kind: &str, guest: (&str, &str)) -> Visit {
        let link: NewLink = self.try_share(&self.ada, self.shares().await.revision, kind, guest).await.json();
        if kind != "read" {
            let mail = self.next_mail().await;
            assert!(mail.to == guest.1 && mail.text.contains(&link.link) && mail.header("Subject").contains("D-1"), "{mail:?}");
            let is_restricted = sqlx::query_scalar::<_, bool>("select bool_or(restricted) from designs").fetch_one(&self.server.db);
            assert_ne!(mail.text.contains("Ledger"), is_restricted.await.unwrap(), "{mail:?}");
        }
        Visit { browser: self.server.browser(), path: link.link.strip_prefix(&self.server.url).unwrap().into() }
    }

    /// Shares with a guest, who then types their code.
    pub async fn admit(&self, kind: &str, guest: (&str, &str)) -> Visit {
        let visit = self.share(kind, guest).await;
        assert_eq!(visit.post(&[("action", "send_code")]).await.status, 303);
        assert_eq!(visit.post(&[("action", "confirm"), ("code", &self.next_mail().await.code())]).await.status, 303);
        visit
    }

    pub async fn next_mail(&self) -> ReceivedEmail {
        self.server.mail.as_ref().unwrap().next().await
    }
}

impl Visit {
    pub async fn page(&self) -> TestResponse {
        self.browser.get(&self.path).await
    }

    /// Returns whether the page shows the first revision.
    pub async fn reads(&self) -> bool {
        self.page().await.text.contains(SENTENCE)
    }

    pub async fn post(&self, form: &[(&str, &str)]) -> TestResponse {
        TestResponse::send(self.browser.request(Method::POST, &self.path).form(form)).await
    }

    pub async fn ask(&self, body: &str) -> u16 {
        self.post(&[("action", "ask"), ("section", ""), ("body", body)]).await.status
    }

    pub async fn answer(&self, verdict: &str, body: &str) -> u16 {
        self.post(&[("action", "answer"), ("verdict", verdict), ("body", body)]).await.status
    }
}
