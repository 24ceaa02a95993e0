//! The designs and other items in the fixture's team.

use api::proposals::{MergeProposal, SendForReview};
use api::reviews::SubmitReview;
use api::shares::CreateShare;
use api::teams::AllowGuests;
use api::threads::StartThread;
use model::account::Caller;
use model::ids::{ProposalId, TeamId};
use model::review::Verdict;
use model::role::Role;
use model::share::{NewShare, ShareKind};
use model::thread::{Kind, NewThread, ThreadTarget};
use model::token::Scope;
use platform::clock::fresh_id;
use service::DesignImport;

use crate::common::{Person, Server, picture};
use crate::doors::fixture::SLUG;
use crate::doors::ids::FixtureIds;

/// The text of D-1's proposal. Only `restricted.rs` creates the D-3 that both texts refer to.
const LEDGER: &str = "# Kestrel ledger\n\nEvery payment is written twice. Kestrels need D-3.\n\n\
                      ```architecture\nservice orders\nservice kestrel-books\norders -> kestrel-books https\n```\n";

/// D-2's accepted text, before its picture.
const CACHE: &str = "# Kestrel cache\n\nIt forgets. Kestrels need D-3.\n\n\
                     ```architecture\nservice orders\nservice kestrel-store\norders -> kestrel-store https\n```\n";

/// Creates Ada's data: D-1 in review with a thread and a review, D-2 accepted, and the other items that rows refer to.
pub async fn create_data(server: &Server, team: TeamId, ada: &Person) -> (ProposalId, FixtureIds) {
    let service = &server.service;
    let (bo, root) = (server.create_member(team, "bo", Role::Commenter).await, server.create_member(team, "root", Role::Admin).await);
    let leaver = server.create_member(team, "leaver", Role::Viewer).await;
    let (author, reviewer) = (ada.caller(), bo.caller());
    let ledger = import(server, &author, LEDGER).await;
    let send_and_review = async |proposal, verdict, summary: &str| {
        let (reviewers, note) = (vec![bo.account.into()], "Mind the kestrels.".into());
        let sending = SendForReview { proposal, reviewers, due: None, editorial: false, note, sections: vec![], answers: None };
        let revision = service.call(&author, sending).await.expect("a revision");
        let review = SubmitReview { summary: summary.into(), ..SubmitReview::new(proposal, revision, verdict) };
        service.call(&reviewer, review).await.expect("a review")
    };
    let review = send_and_review(ledger, Verdict::Comment, "About kestrels.").await;
    let (quote, body) = (String::new(), "Why kestrels?".into());
    let new = NewThread { proposal: ledger, place: ThreadTarget::Whole, quote, kind: Kind::Nit, body, draft: false };
    let thread = service.call(&author, StartThread { id: None, thread: new }).await.expect("a thread");
    let picture = service.add_picture(&author, SLUG, picture(7), service::Fidelity::Visual).await.expect("a picture").to_string();
    let cache = import(server, &author, &format!("{CACHE}\n![A kestrel](/pictures/{picture})\n")).await;
    send_and_review(cache, Verdict::Approve, "Kestrels fly.").await;
    service
        .call(&author, MergeProposal { summary: "Kestrels may forget.".into(), ..MergeProposal::new(cache, 1) })
        .await
        .expect("version 1");
    let link = root.invite(SLUG, "", "viewer").await.link;
    service.call(&root.caller(), AllowGuests { team: SLUG.into(), allowed: true }).await.expect("guests");
    let share = NewShare { proposal: cache, revision: 1, kind: ShareKind::Read, name: String::new(), email: String::new(), days: 14 };
    let shared = service.call(&author, CreateShare { share }).await.expect("a read link").link;
    add_provider(server).await;
    server.create_token(ada, team, Scope::Write).await;
    let own = async |ask: &'static str| -> String {
        sqlx::query_scalar(ask).bind(ada.account.0).fetch_one(&server.db).await.unwrap_or_else(|error| panic!("{ask}: {error}"))
    };
    let ids = FixtureIds {
        slug: SLUG.into(),
        proposal: ledger.to_string(),
        merged: cache.to_string(),
        thread: thread.to_string(),
        comment: own("select id::text from comments where author = $1 and thread in (select id from threads where kind <> 'note')").await,
        review: review.to_string(),
        invitation: link.rsplit('/').next().expect("a secret").into(),
        ada: ada.account.to_string(),
        leaver: leaver.account.to_string(),
        viewer: String::new(),
        session: own("select encode(id, 'hex') from sessions where account = $1").await,
        token: own("select id::text from tokens where account = $1").await,
        picture,
        share: own("select id::text from shares where created_by = $1").await,
        link: shared.rsplit('/').next().expect("a secret").into(),
        connection: add_connection(server, team).await,
        own_account: String::new(),
        own_thread: String::new(),
        own_drafts: [String::new(), String::new()],
        own_comment: String::new(),
        own_review: String::new(),
        unknown: fresh_id().to_string(),
    };
    (ledger, ids)
}

/// Its issuer is the test's own server, which is no provider, so no request leaves the test.
async fn add_provider(server: &Server) {
    let add = "insert into providers (id, slug, name, issuer, client_id, secret, scopes, groups_claim, domains, trusted, makes_accounts)
               values ($1, 'acme', 'Acme', $2, 'quorum', 'secret', '{}', 'groups', '{}', false, false)";
    sqlx::query(add).bind(fresh_id()).bind(&server.url).execute(&server.db).await.expect("a provider");
}

/// It is switched off, takes no events and has no address, so no request leaves the test.
async fn add_connection(server: &Server, team: TeamId) -> String {
    let add = "insert into connections (id, team, kind, label, secrets, types, off, created_at)
               values ($1, $2, 'webhook', 'Team payments hook', '', '{}', 'An admin switched it off.', now()) returning id::text";
    sqlx::query_scalar(add).bind(fresh_id()).bind(team.0).fetch_one(&server.db).await.expect("a connection")
}

pub async fn import(server: &Server, author: &Caller, markdown: &str) -> ProposalId {
    let import = DesignImport { title: String::new(), markdown: markdown.into(), restricted: false };
    server.service.import_design(author, SLUG, import).await.expect("a design").proposal
}
