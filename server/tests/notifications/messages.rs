//! What e-mails say, and how they thread.

use std::ops::Deref;

use api::proposals::SendForReview;
use api::reviews::SubmitReview;
use api::threads::StartThread;
use model::account::Caller;
use model::ids::{ProposalId, ReviewId, ThreadId};
use model::review::Verdict;
use model::thread::{Kind, NewThread, ThreadTarget};
use sqlx::PgPool;
use time::Duration;
use tokio_util::sync::CancellationToken;

use crate::common::ServerOptions;
use crate::common::mail::ReceivedEmail;
use crate::integrations::fixture::Fixture;

mod decisions;
mod layout;
mod quoting;
mod rounds;

/// A team with e-mail, and Ada's draft.
struct Scene {
    fixture: Fixture,
    proposal: ProposalId,
}

impl Deref for Scene {
    type Target = Fixture;

    fn deref(&self) -> &Fixture {
        &self.fixture
    }
}

impl Scene {
    async fn new(db: PgPool) -> Self {
        let fixture = Fixture::with(db, ServerOptions { mail: true, ..ServerOptions::default() }).await;
        Self { proposal: fixture.draft_proposal().await, fixture }
    }

    /// Sends a revision to Bo and Cy.
    async fn ask(&self, note: &str) {
        let (proposal, reviewers) = (self.proposal, vec![self.bo.account.into(), self.cy.account.into()]);
        let send = SendForReview { proposal, reviewers, due: None, editorial: false, note: note.into(), sections: vec![], answers: None };
        self.service.call(&self.ada, send).await.unwrap();
    }

    /// Drafts a point on a passage.
    async fn point(&self, who: &Caller, quote: &str, kind: Kind, body: &str) -> ThreadId {
        let reading = self.service.rooms().read(self.proposal).await.unwrap();
        let [from, length] = [reading.text.find(quote).unwrap(), quote.len()].map(|at| u32::try_from(at).unwrap());
        let place = ThreadTarget::Offsets { seq: reading.seq, from, to: from + length };
        let thread = NewThread { proposal: self.proposal, place, quote: quote.into(), kind, body: body.into(), draft: true };
        self.service.call(who, StartThread { id: None, thread }).await.unwrap()
    }

    async fn judge(&self, who: &Caller, revision: i32, verdict: Verdict, summary: &str) -> ReviewId {
        let review = SubmitReview { summary: summary.into(), ..SubmitReview::new(self.proposal, revision, verdict) };
        self.service.call(who, review).await.unwrap()
    }

    /// Returns the e-mails of the next two minutes by recipient, and fails unless there are `N`. A failing test shows them all.
    async fn mails<const N: usize>(&self) -> [ReceivedEmail; N] {
        self.server.advance_clock(Duration::minutes(2));
        let mut mails = Vec::new();
        for _ in 0..self.service.send_due_mail(&CancellationToken::new()).await.unwrap() {
            let mail = self.server.mail.as_ref().unwrap().next().await;
            println!("{}", mail.text);
            mails.push(mail);
        }
        mails.sort_by_key(|mail| mail.to.clone());
        mails.try_into().unwrap_or_else(|mails: Vec<_>| panic!("{} e-mails instead of {N}", mails.len()))
    }
}

/// Checks that an e-mail has these parts in this order, and none of the others.
#[track_caller]
fn assert_says(mail: &ReceivedEmail, parts: &[&str], others: &[&str]) {
    let text = mail.text.replace('\r', "");
    let mut rest = text.as_str();
    for part in parts {
        rest = rest.split_once(part).unwrap_or_else(|| panic!("“{part}” is missing")).1;
    }
    for other in others {
        assert!(!text.contains(other), "“{other}” is there");
    }
}
