//! Suggesting while reading: a selection names the passage, and the person edits its source.

use api::suggestions::{QuoteSource, SuggestReplacement};
use async_trait::async_trait;
use db::suggestions::EditRow;
use model::account::Caller;
use model::ids::{ProposalId, TeamId, ThreadId};
use model::role::Permission;
use model::thread::{Kind, NewThread, ThreadTarget};
use platform::clock::fresh_id;

use super::validate::validate_edit;
use crate::discussion::threads::drafts::add_draft;
use crate::discussion::threads::locate::select_again;
use crate::discussion::threads::post::{ReadyThread, post_threads};
use crate::discussion::threads::repeats::Repeats;
use crate::discussion::threads::start::{check_thread_limit, new_row};
use crate::people::account_limits::Cost;
use crate::{Error, Handle, Result, Service};

#[async_trait]
impl Handle<QuoteSource> for Service {
    async fn handle(&self, caller: &Caller, QuoteSource { proposal, place, quote }: QuoteSource) -> Result<String> {
        self.authorize_proposal(caller, proposal, Permission::Discuss).await?;
        self.charge(caller, Cost::Placement)?;
        Ok(self.locate(proposal, &place, &quote).await?.passage.quote)
    }
}

#[async_trait]
impl Handle<SuggestReplacement> for Service {
    /// One on a revision is stored even if the live text has changed there, as its author cannot see that. It is then outdated.
    async fn handle(&self, caller: &Caller, SuggestReplacement { thread, original, replacement }: SuggestReplacement) -> Result<ThreadId> {
        let NewThread { proposal, place, body, draft, .. } = thread;
        let grant = self.authorize_proposal(caller, proposal, Permission::Discuss).await?;
        self.charge(caller, Cost::Comment)?;
        // Forms send line breaks as CRLF.
        let (original, replacement) = (original.replace("\r\n", "\n"), replacement.replace("\r\n", "\n"));
        let thread = self.prepare_suggestion((grant.team, proposal), &place, (&original, replacement), &body).await?;
        let (mut change, context) = self.change_proposal(grant, proposal).await?;
        let id = if draft {
            let id = ThreadId(fresh_id());
            let row = new_row(&mut change, &context, id, thread.kind, &thread.located).await?;
            add_draft(&mut change, proposal).await?;
            let drafts = db::drafts::count(&mut *change.tx, proposal, caller.account).await?;
            check_thread_limit(&mut change.tx, proposal, drafts + 1).await?;
            db::drafts::upsert_suggestion(&mut change.tx, row, 1, &thread.edits).await?;
            if let Some(body) = &thread.body {
                db::drafts::update_body(&mut change.tx, id, caller.account, body).await?;
            }
            id
        } else {
            ThreadId(post_threads(&mut change, &context, &[thread], Repeats::Post).await?[0].id)
        };
        change.commit().await?;
        Ok(id)
    }
}

impl Service {
    /// Checks a suggestion and finds its passage, whose source must be `original`.
    pub(crate) async fn prepare_suggestion(
        &self,
        (team, proposal): (TeamId, ProposalId),
        place: &ThreadTarget,
        (original, replacement): (&str, String),
        body: &str,
    ) -> Result<ReadyThread> {
        validate_edit("replacement", original, &replacement)?;
        let body = if body.trim().is_empty() { None } else { Some(self.prepare_comment(team, body).await?) };
        let located = self.locate(proposal, place, original).await?;
        let range = located.range.clone().ok_or_else(|| Error::invalid("place", "Select the text that you want to replace."))?;
        if located.passage.quote != original {
            return Err(select_again());
        }
        let edits = vec![EditRow { range, passage: located.passage.clone(), replacement }];
        Ok(ReadyThread { id: None, kind: Kind::Suggestion, located, body, edits })
    }
}
