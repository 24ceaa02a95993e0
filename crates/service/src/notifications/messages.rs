//! What e-mails and direct messages say: one message for each proposal, with the words that people wrote.

use db::inbox::{InboxPosition, InboxRow};
use db::mailing::UnsentEntry;
use db::quotes::Untold;
use model::ids::{AccountId, ProposalId};
use model::inbox::InboxReason;
use model::next_step::StepFacts;
use render::rich_text::Line;

use self::compose::News;
use crate::blocking::run_cpu;
use crate::{Result, Service};

mod compose;
mod sections;

pub(crate) use compose::describe_merge;
pub(crate) use sections::quote;

/// The news of one proposal, before it is put into a format. Its strings are plain text.
pub(crate) struct Message {
    /// `D-12` and the title, which stays the same throughout a review.
    pub subject: String,
    /// The team, the design and the revision.
    pub context: String,
    /// What happened.
    pub headline: String,
    /// What comes next.
    pub lead: Option<String>,
    /// The label of `link`.
    pub action: &'static str,
    pub link: String,
    /// What each person said.
    pub sections: Vec<Vec<Line>>,
    /// Completes "You get this because".
    pub reason: &'static str,
}

/// The entries of one proposal, the most important first. Never empty.
pub(crate) struct Group {
    pub proposal: ProposalId,
    pub rows: Vec<InboxRow>,
}

impl Service {
    /// Groups the relevant entries that their account can still read.
    pub(crate) async fn group_entries(&self, unsent: &[UnsentEntry]) -> Result<Vec<Group>> {
        let relevant: Vec<InboxPosition> = unsent.iter().filter(|entry| entry.is_relevant).map(|entry| entry.position).collect();
        let mut rows = db::inbox::load_entries(&self.db, &relevant).await?;
        rows.reverse();
        rows.sort_by_key(rank);
        let mut groups: Vec<Group> = Vec::new();
        for row in rows {
            match groups.iter_mut().find(|group| group.proposal == row.proposal_id) {
                // A turn replaces the news for watchers.
                Some(_) if row.reason == InboxReason::Watched => {}
                Some(group) => group.rows.push(row),
                None => groups.push(Group { proposal: row.proposal_id, rows: vec![row] }),
            }
        }
        Ok(groups)
    }

    /// Writes a message for each group, with the reviews, the comments and the next step as they are now.
    pub(crate) async fn write_messages(&self, account: AccountId, groups: Vec<Group>, unsent: &[UnsentEntry]) -> Result<Vec<Message>> {
        let proposals: Vec<ProposalId> = groups.iter().map(|group| group.proposal).collect();
        let (mut progress, mut messages) = (self.progress(&proposals, account).await?, Vec::new());
        for group in groups {
            let facts = progress.remove(&group.proposal).and_then(|progress| progress.facts);
            if group.rows[0].restricted {
                messages.push(compose::restricted(&group.rows, &self.config.links));
            } else if let Some(news) = self.load_news(account, group, unsent, facts).await? {
                let words = news.statements.iter().map(|one| &one.words).chain(news.remarks.iter().map(|one| &one.words));
                let (length, links) = (words.map(String::len).sum(), self.config.links.clone());
                messages.push(run_cpu(length, move || news.compose(&links)).await?);
            }
        }
        Ok(messages)
    }

    async fn load_news(&self, account: AccountId, group: Group, unsent: &[UnsentEntry], facts: Option<StepFacts>) -> Result<Option<News>> {
        let Group { proposal, rows } = group;
        let Some(subject) = db::quotes::find_subject(&self.db, proposal, account, self.clock.now()).await? else { return Ok(None) };
        let own = unsent.iter().filter(|entry| rows.iter().any(|row| row.id.0 == entry.position.id));
        let (entries, since) = own.map(|entry| (entry.position.id, entry.since)).unzip();
        let untold = Untold { entries, since };
        let statements = db::quotes::list_statements(&self.db, &untold).await?;
        let reviewers: Vec<_> = statements.iter().filter_map(|said| Some(said.verdict.and(said.by.id)?.0)).collect();
        let remarks = db::quotes::list_remarks(&self.db, &untold, &reviewers).await?;
        Ok(Some(News { rows, subject, facts, statements, remarks }))
    }
}

fn rank(row: &InboxRow) -> u8 {
    match row.reason {
        InboxReason::DesignChanged if row.detail.decided.is_some() => 0,
        InboxReason::ReviewRequested => 1,
        InboxReason::Verdict => 2,
        InboxReason::Reply => 4,
        InboxReason::Watched => 5,
        _ => 3,
    }
}
