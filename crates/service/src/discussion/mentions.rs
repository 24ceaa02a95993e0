//! Resolves mentions of people and groups, and notifies them.

use std::collections::BTreeSet;

use db::inbox::Notification;
use model::ids::{AccountId, ProposalId, TeamId};
use model::inbox::{InboxDetail, InboxReason, MentionContext};
use model::references::Mentionable;
use model::request::Party;
use sqlx::PgExecutor;

use crate::Result;
use crate::change::Change;

/// People notified per text; a text that mentions more is a list of people.
const MAX_MENTIONED: usize = 100;

/// People who are mentioned in the same way.
pub(crate) struct MentionGroup {
    /// The group that they are mentioned through; `None` if they are mentioned individually.
    pub group: Option<String>,
    pub people: Vec<AccountId>,
}

/// Returns each mentioned person once: individually, or else through the first of their groups.
pub(crate) async fn resolve_mentions(db: impl PgExecutor<'_>, team: TeamId, parties: &BTreeSet<Party>) -> sqlx::Result<Vec<MentionGroup>> {
    let mut mentioned = vec![MentionGroup { group: None, people: parties.iter().filter_map(|party| party.person()).collect() }];
    if parties.iter().any(|party| party.group().is_some()) {
        let groups = db::groups::list_by_team(db, team).await?.into_iter();
        mentioned.extend(groups.filter(|group| parties.contains(&Party::Group(group.id))).map(|group| MentionGroup {
            group: Some(group.name),
            people: group.members.into_iter().filter_map(|member| member.id).collect(),
        }));
    }
    let mut seen = BTreeSet::new();
    for MentionGroup { people, .. } in &mut mentioned {
        people.retain(|account| seen.len() < MAX_MENTIONED && seen.insert(*account));
    }
    mentioned.retain(|mentioned| !mentioned.people.is_empty());
    Ok(mentioned)
}

/// Returns the team's people and groups whose name follows an `@` in a text.
pub(crate) async fn find_mentionables(db: impl PgExecutor<'_>, team: TeamId, text: &str) -> sqlx::Result<Vec<Mentionable>> {
    if text.contains('@') { db::mentions::find_mentioned(db, team, text).await } else { Ok(Vec::new()) }
}

impl Change {
    /// Notifies the people named with `@` in a summary or reason, which is stored as it was typed.
    pub async fn notify_named(&mut self, proposal: ProposalId, within: MentionContext, text: &str, except: &[AccountId]) -> Result<()> {
        let markdown = render::link_mentions(text, &find_mentionables(&mut *self.tx, self.by.team, text).await?);
        let detail = InboxDetail::mention(within, &render::strip_markup(text));
        self.notify_mentioned(&markdown, except, self.notification(proposal, InboxReason::Mentioned, &detail)).await.map(drop)
    }

    /// Notifies the people that a Markdown text mentions, apart from the caller and `except`, and returns them.
    pub async fn notify_mentioned(
        &mut self,
        markdown: &str,
        except: &[AccountId],
        notification: Notification<'_>,
    ) -> Result<Vec<AccountId>> {
        let mut notified = Vec::new();
        for MentionGroup { group, mut people } in
            resolve_mentions(&mut *self.tx, self.by.team, &render::references(markdown).mentioned).await?
        {
            people.retain(|account| *account != self.by.account && !except.contains(account));
            let detail = InboxDetail { group, ..notification.detail.clone() };
            self.notify(&people, Notification { detail: &detail, ..notification }).await?;
            notified.extend(people);
        }
        Ok(notified)
    }
}
