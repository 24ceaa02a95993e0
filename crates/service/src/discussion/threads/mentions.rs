//! Mentions in comments: `@Ada Lovelace` becomes the link that the editor's menu would insert, and she is notified.

use db::inbox::Notification;
use model::ids::{AccountId, CommentId, ProposalId, TeamId, ThreadId};
use model::inbox::{InboxDetail, InboxReason};
use model::input::{markdown_fields, text_fields};
use model::references;
use model::thread::Outcome;

use crate::change::Change;
use crate::discussion::mentions::{find_mentionables, resolve_mentions};
use crate::{Error, Result, Service};

impl Service {
    /// Validates a comment and converts `@name` into mentions of team members.
    pub(crate) async fn prepare_comment(&self, team: TeamId, body: &str) -> Result<String> {
        let body = markdown_fields::required("body", body)?;
        let mentionables = find_mentionables(&self.db, team, body).await?;
        Ok(markdown_fields::required("body", &render::link_mentions(body, &mentionables))?.to_owned())
    }

    /// The same for a comment that may have an outcome. Only "Done", "Settled" and "Parked" need no words.
    pub(crate) async fn prepare_answer(&self, team: TeamId, outcome: Option<Outcome>, body: &str) -> Result<String> {
        if outcome == Some(Outcome::Risk) {
            text_fields::limited("body", body, model::decision::MAX_SUMMARY)?;
        }
        if outcome == Some(Outcome::Disagree) && !body.trim().is_empty() {
            let words = render::strip_markup(markdown_fields::required("body", body)?);
            text_fields::limited("body", &words, model::decision::MAX_WORDS)?;
        }
        match outcome.filter(|_| body.trim().is_empty()) {
            Some(Outcome::WontDo) => Err(Error::invalid("body", "Say why you won’t do it.")),
            Some(Outcome::NotYet) => Err(Error::invalid("body", "Say what is missing.")),
            Some(Outcome::Disagree) => Err(Error::invalid("body", "Say what you disagree with. The decision keeps your words.")),
            Some(Outcome::Risk) => Err(Error::invalid("body", "Say what the risk is.")),
            Some(Outcome::FollowUp) => Err(Error::invalid("body", "Say what is to be done.")),
            Some(Outcome::Done | Outcome::Agreed | Outcome::Parked) => Ok(String::new()),
            None => self.prepare_comment(team, body).await,
        }
    }
}

/// Notifies the people mentioned in the comments that this change added to a thread, apart from `except`, and returns them.
pub(crate) async fn notify_new_mentions(
    change: &mut Change,
    proposal: ProposalId,
    thread: ThreadId,
    except: &[AccountId],
) -> Result<Vec<AccountId>> {
    let markdown = db::comments::find_bodies_at(&mut *change.tx, thread, change.by.account, change.at).await?;
    notify_in_thread(change, proposal, thread, &markdown, except).await
}

/// Notifies the people that an edit of a comment mentions for the first time.
pub(super) async fn notify_edit_mentions(
    change: &mut Change,
    proposal: ProposalId,
    thread: ThreadId,
    comment: CommentId,
    markdown: &str,
) -> Result<()> {
    let versions = db::comment_versions::list(&mut *change.tx, comment).await?;
    let mentioning = versions.iter().filter(|version| references::may_mention(&version.body));
    let parties = mentioning.flat_map(|version| render::references(&version.body).mentioned).collect();
    let earlier = resolve_mentions(&mut *change.tx, change.by.team, &parties).await?;
    let earlier: Vec<AccountId> = earlier.into_iter().flat_map(|mentioned| mentioned.people).collect();
    notify_in_thread(change, proposal, thread, markdown, &earlier).await.map(drop)
}

async fn notify_in_thread(
    change: &mut Change,
    proposal: ProposalId,
    thread: ThreadId,
    markdown: &str,
    except: &[AccountId],
) -> Result<Vec<AccountId>> {
    if !references::may_mention(markdown) {
        return Ok(Vec::new());
    }
    let Some(row) = db::threads::find(&mut *change.tx, thread).await? else { return Ok(Vec::new()) };
    let detail = InboxDetail { quote: Some(row.passage.subject().into()), ..InboxDetail::default() };
    let notification = Notification { thread: Some(thread), ..change.notification(proposal, InboxReason::Mentioned, &detail) };
    change.notify_mentioned(markdown, except, notification).await
}
