//! D-1 in review with Bo and Di, and the further states that single use cases need.

use api::designs::{AddOwner, SetDesignKind};
use api::invitations::InvitePeople;
use api::labels::AddLabelOwner;
use api::practices::{AddQuestion, ListQuestions};
use api::proposals::{CloseProposal, MergeProposal, SendForReview};
use api::readers::SetRestricted;
use api::reviews::OverrideRequirement;
use api::rules::AddRule;
use api::shares::CreateShare;
use api::suggestions::Suggest;
use api::teams::AllowGuests;
use api::threads::{AssignThread, ListThreads, StartThread};
use model::gate::RequirementName;
use model::ids::{ProposalId, ThreadId};
use model::practice::{DesignKind, Question};
use model::request::Party;
use model::review::Verdict;
use model::role::Role;
use model::rule::NewRule;
use model::share::{NewShare, ShareKind};
use model::suggestion::SuggestionInput;
use model::thread::Kind::Nit;
use model::thread::{NewThread, ThreadTarget};
use platform::clock::fresh_id;
use serde::de::DeserializeOwned;
use sqlx::PgPool;
use testkit::world::{SLUG, TEXT, World};

use crate::writing::unsent::Device;

pub struct Scene {
    pub world: World,
    pub proposal: ProposalId,
}

impl Scene {
    pub async fn new(db: PgPool) -> Self {
        let world = World::new(db).await;
        let proposal = world.draft_proposal().await;
        let reviewers: Vec<Party> = vec![world.bo.account.into(), world.di.account.into()];
        world.service.call(&world.ada, SendForReview::new(proposal, reviewers)).await.unwrap();
        Self { world, proposal }
    }

    /// The id of the only row of a table.
    pub async fn id<T: DeserializeOwned>(&self, table: &str) -> T {
        let select = sqlx::AssertSqlSafe(format!("select to_jsonb(id) from {table}"));
        serde_json::from_value(sqlx::query_scalar(select).fetch_one(&self.world.db).await.unwrap()).unwrap()
    }

    pub async fn approval(&self) {
        self.world.review(&self.world.bo, self.proposal, 1, Verdict::Approve).await.unwrap();
    }

    pub async fn own_approval(&self) {
        self.world.review(&self.world.di, self.proposal, 1, Verdict::Approve).await.unwrap();
    }

    pub async fn edited(&self) {
        self.world.write(&self.world.ada, self.proposal, &TEXT.replace("twice", "two times")).await;
    }

    /// A browser has sent back the first edit after a restore from a backup.
    pub async fn returned_text(&self) {
        db::returned_edits::insert(&self.world.db, self.proposal, 1, &[]).await.unwrap();
    }

    pub async fn conflict(&self) {
        let insert = r#"insert into conflicts (id, proposal, version, kind, offline, theirs, passage, spot, created_at)
            values (gen_random_uuid(), $1, 1, 'edit', false, 'Theirs.', '{"quote": "", "before": "", "after": ""}', 'passage', now())"#;
        sqlx::query(insert).bind(self.proposal.0).execute(&self.world.db).await.unwrap();
    }

    pub async fn approved_and_edited(&self) {
        self.approval().await;
        self.edited().await;
    }

    /// Di has approved revision 1, and revision 2 changes only wording.
    pub async fn reworded(&self) {
        self.own_approval().await;
        self.edited().await;
        self.world
            .service
            .call(
                &self.world.ada,
                SendForReview {
                    proposal: self.proposal,
                    reviewers: vec![],
                    due: None,
                    editorial: true,
                    note: String::new(),
                    sections: vec![],
                    answers: None,
                },
            )
            .await
            .unwrap();
    }

    pub async fn merged(&self) {
        self.approval().await;
        self.world.service.call(&self.world.ada, MergeProposal::new(self.proposal, 1)).await.unwrap();
    }

    pub async fn merged_with_summary(&self) {
        self.approval().await;
        let merge = MergeProposal { summary: "We rerty.".into(), ..MergeProposal::new(self.proposal, 1) };
        self.world.service.call(&self.world.ada, merge).await.unwrap();
    }

    pub async fn follow_up(&self) {
        self.assigned_thread().await;
        sqlx::query("update threads set assignee = $1, due = '2099-01-31'")
            .bind(self.world.bo.account.0)
            .execute(&self.world.db)
            .await
            .unwrap();
    }

    pub async fn merged_with_follow_up(&self) {
        self.merged_with_risk().await;
        sqlx::query("update threads set proposal = null, assignee = $1, due = '2099-01-31', resolved_at = null, resolved_by = null")
            .bind(self.world.bo.account.0)
            .execute(&self.world.db)
            .await
            .unwrap();
    }

    pub async fn merged_with_risk(&self) {
        self.world.start_thread(&self.world.bo, self.proposal, "twice", model::thread::Kind::Question).await;
        self.merged().await;
    }

    pub async fn closed(&self) {
        self.world.service.call(&self.world.ada, CloseProposal::new(self.proposal, "Overtaken.")).await.unwrap();
    }

    pub async fn overridden(&self) {
        self.world
            .service
            .call(
                &self.world.di,
                OverrideRequirement {
                    proposal: self.proposal,
                    revision: 1,
                    requirement: RequirementName::Approved,
                    reason: "Urgent.".into(),
                },
            )
            .await
            .unwrap();
    }

    pub async fn of_a_kind(&self) {
        self.world
            .service
            .call(&self.world.ada, SetDesignKind { team: SLUG.into(), number: 1, kind: Some(DesignKind::NewService) })
            .await
            .unwrap();
    }

    pub async fn owned(&self) {
        self.world
            .service
            .call(&self.world.di, AddOwner { team: SLUG.into(), number: 1, heading: "Storage".into(), who: "bo@example.org".into() })
            .await
            .unwrap();
    }

    pub async fn label_owner(&self) {
        self.world
            .service
            .call(&self.world.di, AddLabelOwner { team: SLUG.into(), label: "billing".into(), who: "bo@example.org".into() })
            .await
            .unwrap();
    }

    pub async fn group(&self) {
        self.world.create_group("security", &["bo@example.org"]).await;
    }

    pub async fn invitation(&self) {
        self.world
            .service
            .call(&self.world.di, InvitePeople { team: SLUG.into(), emails: String::new(), role: Role::Viewer })
            .await
            .unwrap();
    }

    pub async fn provider(&self) {
        let insert =
            "insert into providers (id, slug, name, issuer, client_id, secret, scopes, groups_claim, domains, trusted, makes_accounts)
            values ($1, 'acme', 'Acme', 'https://id.example.org', 'quorum', 'secret', '{}', 'groups', '{}', false, true)";
        sqlx::query(insert).bind(fresh_id()).execute(&self.world.db).await.unwrap();
    }

    pub async fn ruled(&self) {
        self.provider().await;
        self.world.service.call(&self.world.di, AddRule { team: SLUG.into(), rule: rule() }).await.unwrap();
    }

    pub async fn restricted(&self) {
        self.world.service.call(&self.world.di, SetRestricted { team: SLUG.into(), number: 1, restricted: true }).await.unwrap();
    }

    pub async fn guests_allowed(&self) {
        self.world.service.call(&self.world.di, AllowGuests { team: SLUG.into(), allowed: true }).await.unwrap();
    }

    pub fn share(&self) -> NewShare {
        NewShare { proposal: self.proposal, revision: 1, kind: ShareKind::Read, name: String::new(), email: String::new(), days: 7 }
    }

    pub async fn shared(&self) {
        self.guests_allowed().await;
        self.world.service.call(&self.world.di, CreateShare { share: self.share() }).await.unwrap();
    }

    pub async fn asks(&self, question: Question) {
        self.world.service.call(&self.world.di, AddQuestion { team: SLUG.into(), kind: DesignKind::ApiChange, question }).await.unwrap();
    }

    pub async fn as_admin<O: api::Operation>(&self, operation: O)
    where
        service::Service: service::Handle<O>,
    {
        self.world.service.call(&self.world.di, operation).await.unwrap();
    }

    async fn templates(&self) -> model::template::TemplateList {
        self.world.service.call(&self.world.ada, api::templates::ListTeamTemplates { team: SLUG.into() }).await.unwrap()
    }

    pub async fn own_template(&self) -> String {
        self.templates().await.templates.remove(0).key
    }

    pub async fn own_checklist(&self) -> model::ids::ChecklistId {
        self.templates().await.checklists[0].id.own_id().unwrap()
    }

    /// The id of the question that the team added.
    pub async fn own_question(&self) -> String {
        let questions = self.world.service.call(&self.world.ada, ListQuestions { team: SLUG.into() }).await.unwrap();
        questions.into_iter().map(|(question, _)| question.id).find(|id| !id.starts_with('Q')).unwrap()
    }

    pub fn new_thread(&self, draft: bool) -> NewThread {
        NewThread { proposal: self.proposal, place: ThreadTarget::Whole, quote: String::new(), kind: Nit, body: "Why?".into(), draft }
    }

    pub async fn own_thread(&self) -> ThreadId {
        self.world.service.call(&self.world.di, StartThread { id: None, thread: self.new_thread(false) }).await.unwrap()
    }

    pub async fn own_done(&self) {
        let done = api::threads::AnswerPoint::new(self.own_thread().await, model::thread::Outcome::Done, "");
        self.world.service.call(&self.world.di, done).await.unwrap();
    }

    pub async fn declined_thread(&self) -> ThreadId {
        let thread = self.own_thread().await;
        self.world.answer(&self.world.ada, thread, model::thread::Outcome::WontDo, "No.").await.unwrap();
        thread
    }

    pub async fn own_disagreement(&self) {
        self.world.answer(&self.world.di, self.declined_thread().await, model::thread::Outcome::Disagree, "No.").await.unwrap();
    }

    pub async fn thread_by_token(&self) {
        self.own_thread().await;
        sqlx::raw_sql("update comments set via = 'agent'; update events set via = 'agent'").execute(&self.world.db).await.unwrap();
    }

    pub async fn own_draft(&self) {
        self.world.service.call(&self.world.di, StartThread { id: None, thread: self.new_thread(true) }).await.unwrap();
    }

    pub async fn assigned_thread(&self) {
        let thread = self.world.start_thread(&self.world.bo, self.proposal, "twice", Nit).await;
        self.world.service.call(&self.world.ada, AssignThread { thread, to: Some(self.world.di.account) }).await.unwrap();
    }

    pub async fn detached_thread(&self) {
        self.world.start_thread(&self.world.bo, self.proposal, "twice", Nit).await;
        self.world.write(&self.world.ada, self.proposal, "# Ledger\n").await;
        self.world.service.call(&self.world.bo, ListThreads { proposal: self.proposal }).await.unwrap();
    }

    /// Where the word "Ledger" is.
    pub async fn place(&self) -> ThreadTarget {
        ThreadTarget::Offsets { seq: self.world.service.rooms().read(self.proposal).await.unwrap().seq, from: 2, to: 8 }
    }

    pub async fn suggestion(&self) -> Vec<SuggestionInput> {
        vec![SuggestionInput {
            thread: ThreadId(fresh_id()),
            edits: vec![self.world.suggested_edit(self.proposal, "twice", "once").await],
            outdated: false,
        }]
    }

    pub async fn own_suggestion(&self) {
        let suggested = self.suggestion().await;
        let thread = suggested[0].thread;
        self.world.service.call(&self.world.di, Suggest { proposal: self.proposal, suggested }).await.unwrap();
        self.world.post_if_draft(&self.world.di, thread).await;
    }

    /// An edit that never reached the server.
    pub async fn unsent(&self) -> String {
        let device = Device::open(&self.world, self.proposal).await;
        device.replace("twice", "once");
        device.changes()
    }
}

pub fn picture() -> Vec<u8> {
    let mut bytes = std::io::Cursor::new(Vec::new());
    image::GrayImage::new(2, 1).write_to(&mut bytes, image::ImageFormat::Png).unwrap();
    bytes.into_inner()
}

pub fn rule() -> NewRule {
    NewRule { provider: "acme".into(), value: "engineers".into(), role: Role::Editor, group: String::new() }
}
