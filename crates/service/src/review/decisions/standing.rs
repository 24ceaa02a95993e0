//! Adds up a design's decisions to what holds today.

use api::standing::{DescribeStanding, GetStanding, StandingAndState};
use async_trait::async_trait;
use db::decisions::DecisionBrief;
use db::decode::former_member;
use model::account::{Caller, Person};
use model::decision::{Amendment, Decisions, FirstDecision, FollowUp, credit, waivers};
use model::erasure::mask;
use model::ids::{AccountId, DesignId, ThreadId};
use model::role::Permission;
use model::standing::Standing;

use super::named_in_overrides;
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
        self.hide_former(&mut decisions).await?;
        let imported = db::sources::find_import_facts(&self.db, design).await?;
        let Some((first, later)) = decisions.split_first() else {
            return Ok(Decisions {
                standing,
                refusal: db::decisions::find_refusal(&self.db, design).await?,
                imported,
                ..Decisions::default()
            });
        };
        let mut amendments = Vec::new();
        for decision in later.iter().rev() {
            amendments.push(amendment(decision, self.load_awaited(&decision.awaited).await?));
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
                credit: credit_of(first),
                approvers: approvers(first),
                authors: first.authors.clone(),
                awaited: self.load_awaited(&first.awaited).await?,
                waivers: waivers(&first.gate),
                imported: first.imported,
                at: first.at,
            }),
            refusal: None,
            imported,
            risks: self.load_risks(design, &decisions).await?,
            disagreements: self.list_disagreements(design, None).await?,
            follow_ups: self.load_follow_ups(design, None).await?,
            amendments,
            summary: db::decisions::list_summaries(&self.db, design).await?.pop(),
            can_tick: is_writable && grant.role.may(Permission::Judge),
            can_retire: is_writable && grant.role.may(Permission::Write),
        })
    }

    /// A deleted account still counts, because the merge did go ahead without somebody.
    pub(super) async fn load_awaited(&self, accounts: &[AccountId]) -> sqlx::Result<Vec<Person>> {
        if accounts.is_empty() {
            return Ok(Vec::new());
        }
        let mut people = db::decisions::list_people(&self.db, &db::accounts::filter_existing(&self.db, accounts).await?).await?;
        people.resize_with(accounts.len(), former_member);
        Ok(people)
    }

    /// Names are those of the merge, unless the account has been deleted or erased.
    async fn hide_former(&self, decisions: &mut [DecisionBrief]) -> sqlx::Result<()> {
        let mut named: Vec<(&mut Person, &[String])> = Vec::new();
        for DecisionBrief { votes, authors, gate, erased_names, .. } in decisions {
            let erased_names = erased_names.as_slice();
            let people = votes.iter_mut().map(|vote| &mut vote.by).chain(authors).chain(gate.iter_mut().flat_map(named_in_overrides));
            named.extend(people.map(|person| (person, erased_names)));
        }
        if named.is_empty() {
            return Ok(());
        }
        let accounts: Vec<AccountId> = named.iter().filter_map(|(person, _)| person.id).collect();
        let existing = db::accounts::filter_existing(&self.db, &accounts).await?;
        for (person, erased_names) in named {
            if person.id.is_none_or(|account| !existing.contains(&account)) {
                *person = former_member();
            }
            person.via = person.via.take().map(|via| mask(&via, "", erased_names));
        }
        Ok(())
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

fn amendment(decision: &DecisionBrief, awaited: Vec<Person>) -> Amendment {
    Amendment {
        version: decision.version,
        proposal: decision.proposal,
        title: decision.title.clone(),
        summary: decision.summary.clone(),
        credit: credit_of(decision),
        by: decision.proposer.clone(),
        at: decision.at,
        approvers: approvers(decision),
        authors: decision.authors.clone(),
        awaited,
        waivers: waivers(&decision.gate),
    }
}

fn approvers(decision: &DecisionBrief) -> Vec<Person> {
    decision.votes.iter().filter(|vote| vote.counted).map(|vote| vote.by.clone()).collect()
}

/// The words of an import or a move are Quorum's own.
pub(super) fn credit_of(DecisionBrief { summary, summary_by, proposer, imported, .. }: &DecisionBrief) -> String {
    if *imported || summary.is_empty() { String::new() } else { credit(summary_by.as_ref(), proposer) }
}
