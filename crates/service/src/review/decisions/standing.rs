//! Adds up a design's decisions to what holds today.

use api::standing::{DescribeStanding, GetStanding, StandingAndState};
use async_trait::async_trait;
use db::decisions::DecisionBrief;
use db::decode::former_member;
use model::account::{Caller, Person};
use model::decision::{Amendment, Decisions, FirstDecision, FollowUp};
use model::ids::{AccountId, DesignId, ThreadId};
use model::role::Permission;
use model::standing::Standing;

use super::words::FirstWords;
use crate::access::Grant;
use crate::discussion::threads::MAX_OPEN_THREADS;
use crate::{Error, Handle, Result, Service};

#[async_trait]
impl Handle<GetStanding> for Service {
    async fn handle(&self, caller: &Caller, GetStanding { team, number }: GetStanding) -> Result<Decisions> {
        let (grant, design) = self.authorize_design(caller, &team, number, Permission::Read).await?;
        self.load_decisions(grant, design).await
    }
}

#[async_trait]
impl Handle<DescribeStanding> for Service {
    async fn handle(&self, caller: &Caller, DescribeStanding { team, number }: DescribeStanding) -> Result<StandingAndState> {
        let (grant, design) = self.authorize_design(caller, &team, number, Permission::Read).await?;
        let not_found = || Error::not_found("design");
        let current = db::designs::find(&self.db, design).await?.ok_or_else(not_found)?;
        Ok(StandingAndState {
            decisions: self.load_decisions(grant, design).await?,
            title: current.title,
            state: current.state,
            state_reason: db::decisions::find_state_reason(&self.db, design).await?,
            lifecycle: db::designs::find_lifecycle(&self.db, design, self.clock.now()).await?.ok_or_else(not_found)?,
            archived: current.archived,
        })
    }
}

impl Service {
    /// The caller has checked that `viewer` can read the design.
    pub(crate) async fn find_standing(&self, viewer: AccountId, design: DesignId) -> Result<Standing> {
        db::designs::find_standing(&self.db, design, Some(viewer), self.clock.now()).await?.ok_or_else(|| Error::not_found("design"))
    }

    pub(crate) async fn load_decisions(&self, grant: Grant, design: DesignId) -> Result<Decisions> {
        let standing = self.find_standing(grant.account, design).await?;
        let mut decisions = db::decisions::list_briefs(&self.db, design, None).await?;
        // A merge may have come in between.
        decisions.retain(|decision| decision.version <= standing.version);
        let imported = db::sources::find_import_facts(&self.db, design).await?;
        let Some((first, later)) = decisions.split_first() else {
            return Ok(Decisions {
                standing,
                refusal: db::decisions::find_refusal(&self.db, design).await?,
                imported,
                ..Decisions::default()
            });
        };
        let approvers = self.load_approvers(first).await?;
        let (authors, awaited) = (self.hide_former(&first.authors).await?, self.load_awaited(&first.awaited).await?);
        let mut amendments: Vec<Amendment> = later.iter().rev().map(amendment).collect();
        if let Some((newest, brief)) = amendments.first_mut().zip(later.last()) {
            newest.approvers = self.load_approvers(brief).await?;
            (newest.authors, newest.awaited) = (self.hide_former(&brief.authors).await?, self.load_awaited(&brief.awaited).await?);
        }
        let is_writable = !standing.archived;
        let mut all_approvers = db::decisions::list_approvers(&self.db, design).await?;
        all_approvers.retain(|person| person.id != Some(grant.account));
        Ok(Decisions {
            standing,
            corrections: db::decisions::list_corrections(&self.db, design).await?,
            approvers: all_approvers,
            first: Some(FirstDecision {
                version: first.version,
                summary: first.summary.clone(),
                approvers,
                authors,
                awaited,
                imported: first.imported,
                at: first.at,
            }),
            refusal: None,
            imported,
            risks: self.load_risks(design, &decisions).await?,
            follow_ups: self.load_follow_ups(design, None).await?,
            amendments,
            summary: db::decisions::list_summaries(&self.db, design).await?.pop(),
            can_tick: is_writable && grant.role.may(Permission::Judge),
            can_retire: is_writable && grant.role.may(Permission::Write),
        })
    }

    /// Names are those of the merge, unless the account has been deleted.
    async fn load_approvers(&self, decision: &DecisionBrief) -> sqlx::Result<Vec<Person>> {
        self.hide_former(&decision.votes.iter().filter(|vote| vote.counted).map(|vote| vote.by.clone()).collect::<Vec<_>>()).await
    }

    /// A deleted account still counts, because the merge did go ahead without somebody.
    pub(super) async fn load_awaited(&self, accounts: &[AccountId]) -> sqlx::Result<Vec<Person>> {
        if accounts.is_empty() {
            return Ok(Vec::new());
        }
        let mut people = self.hide_former(&db::decisions::list_people(&self.db, accounts).await?).await?;
        people.resize_with(accounts.len(), former_member);
        Ok(people)
    }

    async fn hide_former(&self, people: &[Person]) -> sqlx::Result<Vec<Person>> {
        let accounts: Vec<AccountId> = people.iter().filter_map(|person| person.id).collect();
        let existing = db::accounts::filter_existing(&self.db, &accounts).await?;
        let shown = |person: &Person| if person.id.is_some_and(|id| existing.contains(&id)) { person.clone() } else { former_member() };
        Ok(people.iter().map(shown).collect())
    }

    /// With a `version`, it leaves out what is done and belongs to another.
    pub(crate) async fn load_follow_ups(&self, design: DesignId, version: Option<i32>) -> sqlx::Result<Vec<FollowUp>> {
        let now = self.clock.now();
        let mut follow_ups = db::decisions::list_follow_ups(&self.db, design, version, now, MAX_OPEN_THREADS).await?;
        let wordless: Vec<ThreadId> = follow_ups.iter().filter(|one| one.words.is_empty()).map(|one| one.thread).collect();
        if !wordless.is_empty() {
            let words = FirstWords::load(&self.db, &wordless, now).await?;
            for follow_up in &mut follow_ups {
                follow_up.words = words.unless(&follow_up.words, follow_up.thread);
            }
        }
        let done: Vec<ThreadId> = follow_ups.iter().filter(|one| one.done).map(|one| one.thread).collect();
        let mut answers = self.load_follow_up_answers(&done).await?;
        for follow_up in &mut follow_ups {
            follow_up.answer = answers.remove(&follow_up.thread);
        }
        Ok(follow_ups)
    }
}

fn amendment(DecisionBrief { version, proposal, title, summary, proposer, at, .. }: &DecisionBrief) -> Amendment {
    Amendment {
        version: *version,
        proposal: *proposal,
        title: title.clone(),
        summary: summary.clone(),
        by: proposer.clone(),
        at: *at,
        approvers: Vec::new(),
        authors: Vec::new(),
        awaited: Vec::new(),
    }
}
