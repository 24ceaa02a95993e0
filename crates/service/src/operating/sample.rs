//! The sample team, created through the real use cases so that all its data is genuine.
//!
//! It has two extra accounts with random passwords. To sign in as one of them in a second browser, create a password link on the
//! operator's page.

use api::accounts::LoadSample;
use api::designs::CreateProposal;
use api::inboxes::SetMailing;
use api::proposals::{CloseProposal, MergeProposal, SendForReview};
use api::reviews::SubmitReview;
use async_trait::async_trait;
use model::account::Caller;
use model::ids::ProposalId;
use model::mailing::EmailPreference;
use model::proposal::ClosedAs;
use model::request::ReadingList;
use model::review::Verdict;
use model::role::Role;
use rooms::{ServerEdit, TextChange};
use sample::{SampleDesign, SampleOutcome, SamplePoint, SampleStage, designs};

use crate::access::require_operator;
use crate::signing_in::secrets;
use crate::{Actor, DesignImport, Error, Handle, Result, Service};

mod threads;

const SLUG: &str = "sample";

/// The members of the sample team.
struct SampleMembers<'a> {
    /// The person who loads the sample: an admin, whose review is requested.
    admin: &'a Caller,
    /// An editor who writes.
    author: Caller,
    /// An editor who reviews.
    reviewer: Caller,
}

impl SampleMembers<'_> {
    /// Returns a request to the reviewer and the admin.
    fn request(&self, proposal: ProposalId) -> SendForReview {
        let reviewers = vec![self.reviewer.account.into(), self.admin.account.into()];
        SendForReview { proposal, reviewers, due: None, editorial: false, note: String::new(), sections: Vec::new() }
    }
}

fn review(proposal: ProposalId, revision: i32, verdict: Verdict, summary: &str) -> SubmitReview {
    SubmitReview { proposal, revision, verdict, summary: summary.into(), sent: None, resolve_own: false }
}

#[async_trait]
impl Handle<LoadSample> for Service {
    async fn handle(&self, caller: &Caller, _: LoadSample) -> Result<String> {
        require_operator(caller)?;
        if db::teams::find_by_slug(&self.db, SLUG).await?.is_some() {
            return Err(Error::conflict("sample-loaded", "The sample team already exists."));
        }
        let author = self.sample_person("Mira Lindqvist", "mira@sample.invalid").await?;
        let reviewer = self.sample_person("Jonas Weber", "jonas@sample.invalid").await?;
        let team = self.create_team_with_admin(SLUG, "Payments (sample)", "", caller.account, Actor::default()).await?;
        self.set_member(team, author.account, Role::Editor, Actor::default()).await?;
        self.set_member(team, reviewer.account, Role::Editor, Actor::default()).await?;
        let members = SampleMembers { admin: caller, author, reviewer };
        for design in designs() {
            self.sample_design(&members, design).await?;
        }
        Ok(SLUG.into())
    }
}

impl Service {
    /// Creates a sample account, or reuses the one from an earlier sample team.
    async fn sample_person(&self, name: &str, email: &str) -> Result<Caller> {
        let account = match db::accounts::find_by_email(&self.db, email).await? {
            Some(account) => account.id,
            None => self.create_account(name, email, &secrets::link()).await?,
        };
        let person = Caller { account, name: name.into(), email: email.into(), operator: false, token: None, address: None };
        // The address does not exist.
        self.handle(&person, SetMailing { mailing: EmailPreference::Never }).await?;
        Ok(person)
    }

    /// Creates a design and advances it to its stage.
    async fn sample_design(&self, members: &SampleMembers<'_>, design: &SampleDesign) -> Result<()> {
        let import = DesignImport { title: design.title.into(), markdown: design.markdown.into(), restricted: false };
        let created = self.import_design(&members.author, SLUG, import).await?;
        match design.stage {
            SampleStage::Draft => self.sample_threads(members, created.proposal, design.threads).await,
            SampleStage::InReview { summary, points, note, sections } => {
                self.sample_first_round(members, created.proposal, design, (summary, points)).await?;
                let sections = sections.iter().map(|path| path.iter().map(|heading| (*heading).into()).collect()).collect();
                let sections = vec![ReadingList { who: members.admin.account.into(), sections }];
                self.handle(&members.author, SendForReview { note: note.into(), sections, ..members.request(created.proposal) })
                    .await
                    .map(drop)
            }
            SampleStage::Approved { summary } => {
                self.sample_threads(members, created.proposal, design.threads).await?;
                self.sample_approval(members, created.proposal, summary).await.map(drop)
            }
            SampleStage::Accepted { summary, decision, left_open } => {
                self.sample_threads(members, created.proposal, design.threads).await?;
                self.sample_merge(members, created.proposal, (summary, decision), left_open).await
            }
            SampleStage::ChangeProposed { summary, decision, title, why } => {
                self.sample_merge(members, created.proposal, (summary, decision), &[]).await?;
                let (change, _) = self
                    .handle(
                        &members.author,
                        CreateProposal { team: SLUG.into(), number: created.number, title: title.into(), why: why.into() },
                    )
                    .await?;
                self.sample_text(members, change, design.newest()).await?;
                self.sample_threads(members, change, design.threads).await
            }
            SampleStage::Rejected { reason } => {
                self.sample_threads(members, created.proposal, design.threads).await?;
                let close = CloseProposal { closed_as: Some(ClosedAs::Rejected), ..CloseProposal::new(created.proposal, reason) };
                self.handle(&members.author, close).await
            }
        }
    }

    /// A first revision with changes requested, and the text of the second.
    async fn sample_first_round(
        &self,
        members: &SampleMembers<'_>,
        proposal: ProposalId,
        design: &SampleDesign,
        (summary, points): (&str, &[SamplePoint]),
    ) -> Result<()> {
        let revision = self.handle(&members.author, members.request(proposal)).await?;
        self.sample_points(members, proposal, points).await?;
        self.handle(&members.reviewer, review(proposal, revision, Verdict::RequestChanges, summary)).await?;
        self.sample_text(members, proposal, design.newest()).await?;
        self.sample_threads(members, proposal, design.threads).await
    }

    async fn sample_approval(&self, members: &SampleMembers<'_>, proposal: ProposalId, summary: &str) -> Result<i32> {
        let request = SendForReview { reviewers: vec![members.reviewer.account.into()], ..members.request(proposal) };
        let revision = self.handle(&members.author, request).await?;
        self.handle(&members.reviewer, review(proposal, revision, Verdict::Approve, summary)).await?;
        Ok(revision)
    }

    async fn sample_merge(
        &self,
        members: &SampleMembers<'_>,
        proposal: ProposalId,
        (approval, decision): (&str, &str),
        left_open: &[SampleOutcome],
    ) -> Result<()> {
        let outcomes = self.sample_outcomes(members, proposal, left_open).await?;
        let revision = self.sample_approval(members, proposal, approval).await?;
        let merge = MergeProposal { summary: decision.into(), outcomes, ..MergeProposal::new(proposal, revision) };
        self.handle(&members.author, merge).await.map(drop)
    }

    async fn sample_text(&self, members: &SampleMembers<'_>, proposal: ProposalId, text: &str) -> Result<()> {
        let edit = ServerEdit { account: Some(members.author.account), cause: None, change: TextChange::Text(text.into()) };
        self.rooms.edit(proposal, edit).await?;
        Ok(())
    }
}
