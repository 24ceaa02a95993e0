//! Writes that change a live text and rows, or that take several steps, each with what holds once it is done.

use api::archives::MoveFile;
use api::designs::{CreateProposal, RenameDesign};
use api::pictures::ReplacePicture;
use api::proposals::MergeProposal;
use futures::future::LocalBoxFuture;
use model::account::Caller;
use model::ids::ProposalId;
use model::review::Verdict;
use model::thread::Kind;
use model::token::Scope;
use platform::clock::fresh_id;
use reqwest::{Method, RequestBuilder};
use serde_json::{Value, json};
use sqlx::PgPool;
use testkit::world::{SLUG, TEXT, World, create_member};

use crate::common::{Browser, Server, ServerOptions, picture};

pub struct Scene {
    pub server: Server,
    pub world: World,
}

/// A request that is ready to be sent.
pub struct Write {
    pub method: Method,
    pub path: String,
    pub body: Value,
    /// A token, or a session's cookie.
    pub credential: (&'static str, String),
    pub proposal: ProposalId,
    /// The proposal's text afterwards.
    text: String,
    /// A condition on the rows afterwards, in which `$1` is the proposal.
    rows: &'static str,
}

pub type Prepare = fn(&Scene) -> LocalBoxFuture<'_, Write>;

/// Each with the name of its row in the matrix.
pub const WRITES: [(&str, Prepare); 12] = [
    ("PATCH /api/v1/proposals/{id}/text", |scene| Box::pin(scene.edit_by_token())),
    ("/rpc/conflicts/resolve", |scene| Box::pin(scene.take_theirs())),
    ("/rpc/proposals/put_back", |scene| Box::pin(scene.restore())),
    ("/rpc/suggestions/accept", |scene| Box::pin(scene.accept())),
    ("POST /api/v1/threads/{thread}/accept", |scene| Box::pin(scene.accept_by_agent())),
    ("/rpc/proposals/merge_without_rest", |scene| Box::pin(scene.merge_without_rest())),
    ("POST /api/v1/teams/{slug}/designs/2/file", |scene| Box::pin(scene.update_from_file())),
    ("POST /api/v1/proposals/{id}/revisions", |scene| Box::pin(scene.send_with_new_heading())),
    ("/rpc/teams/invite_people", |scene| Box::pin(scene.invite())),
    ("/rpc/suggestions/accept_all", |scene| Box::pin(scene.accept_all())),
    ("/rpc/hand_over/erase", |scene| Box::pin(scene.erase())),
    ("/rpc/sample/remove", |scene| Box::pin(scene.remove_sample())),
];

impl Write {
    pub fn request(&self, url: &str) -> RequestBuilder {
        Browser::new(url, url).request(self.method.clone(), &self.path).header(self.credential.0, &self.credential.1).json(&self.body)
    }

    pub async fn is_done(&self, world: &World) -> bool {
        let query = sqlx::query_scalar(sqlx::AssertSqlSafe(format!("select {} from proposals where id = $1", self.rows)));
        let has_rows: bool = query.bind(self.proposal.0).fetch_one(&world.db).await.unwrap();
        has_rows && self.stored_text(world).await == self.text
    }

    /// Returns the text that is on disk, whichever process wrote it.
    pub async fn stored_text(&self, world: &World) -> String {
        world.service.rooms().catch_up(self.proposal).await;
        world.text(self.proposal).await
    }
}

impl Scene {
    pub async fn new(db: PgPool) -> Self {
        Self::with(db, ServerOptions { mail: true, ..ServerOptions::default() }).await
    }

    pub async fn with(db: PgPool, options: ServerOptions) -> Self {
        let server = Server::start_with(db.clone(), options).await;
        Self { world: World { service: server.service.clone(), ..World::new(db).await }, server }
    }

    /// Waits for the requests and e-mails that are still under way.
    pub async fn settle(&self) {
        let tasks = self.world.service.tasks();
        tasks.close();
        tasks.wait().await;
        tasks.reopen();
    }

    pub async fn edit_by_token(&self) -> Write {
        let proposal = self.world.draft_proposal().await;
        let edits = json!({ "edits": [{ "old": "# Ledger", "new": "# Ledger books" }] });
        let rows = "exists (select from history where proposal = $1 and verb = 'edited' and via = 'ci')
                    and not (select title_follows from designs where id = proposals.design)";
        let write = self.rest(Scope::Write, format!("/proposals/{proposal}/text"), edits, proposal).await;
        Write { method: Method::PATCH, text: TEXT.replace("Ledger", "Ledger books"), rows, ..write }
    }

    pub async fn take_theirs(&self) -> Write {
        let (world, number) = (&self.world, self.accepted_design().await);
        let [proposal, other] = [self.propose(number, "three times").await, self.propose(number, "once").await];
        self.approve_and_merge(other).await;
        world.service.run_due_jobs().await.unwrap();
        let conflict = db::conflicts::list_open(&world.db, proposal).await.unwrap()[0].id;
        let body = json!({ "proposal": proposal, "conflict": conflict, "resolution": model::conflict::Resolution::Theirs });
        let rows = "not exists (select from conflicts where proposal = $1 and resolution is null)";
        Write { text: TEXT.replace("twice", "once"), rows, ..self.rpc(&world.ada, "conflicts/resolve", body, proposal).await }
    }

    async fn restore(&self) -> Write {
        let (proposal, text) = self.approved_and_changed().await;
        let rows = "title = 'Ledger' and pictures = (select pictures from revisions where proposal = $1)";
        Write {
            text,
            rows,
            ..self.rpc(&self.world.ada, "proposals/put_back", json!({ "proposal": proposal, "revision": 1 }), proposal).await
        }
    }

    async fn accept(&self) -> Write {
        let proposal = self.world.sent_proposal().await;
        let body = json!({ "thread": self.world.suggest(proposal, "twice", "once").await, "edition": 1 });
        let rows = "not exists (select from threads where proposal = $1 and resolved_at is null)
                    and not exists (select from inbox where proposal = $1 and thread is not null and done_at is null)";
        Write { text: TEXT.replace("twice", "once"), rows, ..self.rpc(&self.world.ada, "suggestions/accept", body, proposal).await }
    }

    pub async fn accept_by_agent(&self) -> Write {
        let proposal = self.world.sent_proposal().await;
        let path = format!("/threads/{}/accept", self.world.suggest(proposal, "twice", "once").await);
        let rows = "exists (select from threads where proposal = $1 and answered_at is not null and resolved_at is null)";
        Write { text: TEXT.replace("twice", "once"), rows, ..self.rest(Scope::Agent, path, json!({ "edition": 1 }), proposal).await }
    }

    async fn merge_without_rest(&self) -> Write {
        let (proposal, text) = self.approved_and_changed().await;
        self.world.start_thread(&self.world.bo, proposal, "Later", Kind::Question).await;
        let rows = "state = 'merged' and held_at is null and exists (
            select from proposals as rest join checkpoints on document = rest.id join threads on threads.proposal = rest.id
            where rest.design = proposals.design and rest.left_out_of = 1 and checkpoints.text like '%Later.%'
        )";
        let body = json!({ "proposal": proposal, "revision": 1 });
        Write { text, rows, ..self.rpc(&self.world.ada, "proposals/merge_without_rest", body, proposal).await }
    }

    async fn update_from_file(&self) -> Write {
        let (world, number) = (&self.world, self.accepted_design().await);
        world.service.call(&world.ada, MoveFile { team: SLUG.into(), number, path: format!("{number}.md") }).await.unwrap();
        let file = |words: &str| json!({ "team": SLUG, "number": number, "text": TEXT.replace("twice", words), "fingerprint": words });
        let first: api::archives::UpdateFromFile = serde_json::from_value(file("three times")).unwrap();
        world.service.call(&world.ada, first).await.unwrap();
        let page = api::proposals::GetProposal { team: SLUG.into(), design: number, number: 2 };
        let proposal = world.service.call(&world.ada, page).await.unwrap().id;
        let rows = "exists (select from sources where proposal = $1 and fingerprint = 'once')";
        let write = self.rest(Scope::Write, format!("/teams/{SLUG}/designs/{number}/file"), file("once"), proposal).await;
        Write { text: TEXT.replace("twice", "once"), rows, ..write }
    }

    async fn send_with_new_heading(&self) -> Write {
        let (proposal, text) = (self.world.draft_proposal().await, TEXT.replace("Ledger", "Books"));
        self.world.write(&self.world.ada, proposal, &text).await;
        let write = self.rest(Scope::Write, format!("/proposals/{proposal}/revisions"), json!({ "reviewers": [] }), proposal).await;
        Write { text, rows: "title = 'Books' and exists (select from revisions where proposal = $1 and title = 'Books')", ..write }
    }

    async fn invite(&self) -> Write {
        let proposal = self.world.draft_proposal().await;
        let body = json!({ "team": SLUG, "emails": format!("{proposal}@example.org"), "role": "viewer" });
        let rows = "exists (select from invitations join outgoing_mail on recipient = email where email = $1 || '@example.org')";
        Write { rows, ..self.rpc(&self.world.di, "teams/invite_people", body, proposal).await }
    }

    async fn accept_all(&self) -> Write {
        let proposal = self.world.sent_proposal().await;
        self.world.suggest(proposal, "twice", "once").await;
        self.world.suggest(proposal, "table", "file").await;
        let write = self.rpc(&self.world.ada, "suggestions/accept_all", json!({ "proposal": proposal }), proposal).await;
        let rows = "not exists (select from threads where proposal = $1 and resolved_at is null)";
        Write { text: TEXT.replace("twice", "once").replace("table", "file"), rows, ..write }
    }

    async fn erase(&self) -> Write {
        let leaver = create_member(&self.world.db, self.world.team, &fresh_id().to_string(), "editor").await;
        let proposal = World { ada: leaver.clone(), ..self.world.clone() }.draft_proposal().await;
        let body = json!({ "account": leaver.account, "confirm": leaver.email });
        let rows = "exists (select from accounts where id = proposals.created_by and erased_at is not null)
                    and not exists (select from members where account = proposals.created_by)";
        Write { rows, ..self.rpc(&self.operator().await, "hand_over/erase", body, proposal).await }
    }

    pub async fn load_sample(&self) -> Write {
        let write = self.rpc(&self.operator().await, "accounts/load_sample", json!({}), self.world.draft_proposal().await).await;
        let rows =
            "exists (select from samples where finished_at is not null) and not exists (select from samples where finished_at is null)";
        Write { rows, ..write }
    }

    async fn remove_sample(&self) -> Write {
        let operator = self.operator().await;
        let team = self.world.service.call(&operator, api::accounts::LoadSample {}).await.unwrap();
        let write = self.rpc(&operator, "sample/remove", json!({ "team": team }), self.world.draft_proposal().await).await;
        Write { rows: "not exists (select from samples join teams on teams.id = team where deleted_at is null)", ..write }
    }

    async fn operator(&self) -> Caller {
        self.world.make_operator(&create_member(&self.world.db, self.world.team, &fresh_id().to_string(), "viewer").await).await
    }

    async fn rpc(&self, who: &Caller, name: &str, body: Value, proposal: ProposalId) -> Write {
        let credential = ("cookie", self.server.signed_in_browser(who.account).await.cookies().unwrap());
        Write { method: Method::POST, path: format!("/rpc/{name}"), body, credential, proposal, text: TEXT.into(), rows: "true" }
    }

    async fn rest(&self, scope: Scope, path: String, body: Value, proposal: ProposalId) -> Write {
        let token = self.world.service.issue_token(self.world.ada.account, self.world.team, "ci", scope, None).await.unwrap();
        let credential = ("authorization", format!("Bearer {token}"));
        Write { method: Method::POST, path: format!("/api/v1{path}"), body, credential, proposal, text: TEXT.into(), rows: "true" }
    }

    async fn accepted_design(&self) -> i32 {
        let (number, proposal) = self.world.create_design().await;
        self.approve_and_merge(proposal).await;
        number
    }

    async fn approve_and_merge(&self, proposal: ProposalId) {
        self.world.send(proposal).await.unwrap();
        self.world.review(&self.world.bo, proposal, 1, Verdict::Approve).await.unwrap();
        self.world.service.call(&self.world.ada, MergeProposal::new(proposal, 1)).await.unwrap();
    }

    async fn propose(&self, number: i32, words: &str) -> ProposalId {
        let new = CreateProposal { team: SLUG.into(), number, title: words.into(), why: String::new() };
        let (proposal, _) = self.world.service.call(&self.world.ada, new).await.unwrap();
        self.world.write(&self.world.ada, proposal, &TEXT.replace("twice", words)).await;
        proposal
    }

    /// Returns a proposal with another text, title and picture than its approved revision, and that revision's text.
    async fn approved_and_changed(&self) -> (ProposalId, String) {
        let (World { service, ada, bo, .. }, text) = (&self.world, format!("{TEXT}\n![Flow](flow.png)\n"));
        let (number, proposal) = self.world.create_design().await;
        let replace_picture = async |shade| {
            let picture = format!("/pictures/{}", service.add_picture(ada, SLUG, picture(shade), service::Fidelity::Visual).await.unwrap());
            let replace = ReplacePicture { team: SLUG.into(), number, proposal: Some(proposal), address: "flow.png".into(), picture };
            service.call(ada, replace).await.unwrap();
        };
        self.world.write(ada, proposal, &text).await;
        replace_picture(1).await;
        self.world.send(proposal).await.unwrap();
        self.world.review(bo, proposal, 1, Verdict::Approve).await.unwrap();
        self.world.write(ada, proposal, &format!("{text}\nLater.\n")).await;
        replace_picture(2).await;
        service.call(ada, RenameDesign { team: SLUG.into(), number, title: "Books".into() }).await.unwrap();
        (proposal, text)
    }
}
