//! What a proposal's page needs in every mode.

use std::time::Duration;

use api::proposals::answers::ProposalDetails;
use api::proposals::{DescribeProposal, GetProposal};
use async_trait::async_trait;
use db::context::ProposalContext;
use db::revisions::RevisionRow;
use model::account::Caller;
use model::approval::{current_verdict_of, current_verdicts};
use model::ids::ProposalId;
use model::next_step::StepFacts;
use model::proposal::{ProposalPage, ProposalState};
use model::review::Verdict;
use model::role::{Permission, Role};

use crate::library::designs::MAX_PULL_REQUESTS;
use crate::review::gate_input::gate_input_as_revised;
use crate::review::revisions::has_pictures;
use crate::writing::unsent::end_of_change;
use crate::{Error, Handle, Result, Service};

/// Revisions offered in menus. No one compares with an older one, and links to it still work.
const MAX_REVISIONS: i64 = 200;

/// The page waits no longer for a room. A text with later edits has almost always changed, so that is assumed then.
const ROOM_DEADLINE: Duration = Duration::from_millis(300);

#[async_trait]
impl Handle<GetProposal> for Service {
    async fn handle(&self, caller: &Caller, GetProposal { team, design, number }: GetProposal) -> Result<ProposalPage> {
        let (grant, design) = self.authorize_design(caller, &team, design, Permission::Read).await?;
        let id = db::proposals::find_by_number(&self.db, design, number).await?.ok_or_else(|| Error::not_found("proposal"))?;
        self.proposal_page(caller, grant.role, id).await
    }
}

impl Service {
    pub(super) async fn proposal_page(&self, caller: &Caller, role: Role, id: ProposalId) -> Result<ProposalPage> {
        let missing = || Error::not_found("proposal");
        let mut frame = db::proposals::find_page(&self.db, id, caller.account, role).await?.ok_or_else(missing)?;
        if frame.is_design() && caller.token.is_none() {
            frame.pull_requests = db::pull_requests::list(&self.db, frame.design, Some(caller.account), MAX_PULL_REQUESTS).await?;
        }
        let revisions = db::proposals::list_revisions(&self.db, id, MAX_REVISIONS).await?;
        let facts =
            db::next_steps::load(&self.db, &[id], caller.account, self.clock.now()).await?.pop().map(|row| row.facts.seen_by(caller));
        frame.awaited = match &facts {
            Some(facts) if facts.more_awaited > 0 => {
                db::decisions::list_people(&self.db, &db::review_requests::list_awaited(&self.db, id).await?).await?
            }
            facts => facts.as_ref().map_or_default(|facts| facts.awaited.clone()),
        };
        let Some(newest) = db::revisions::find_latest(&self.db, id).await? else {
            if frame.base > 0 && frame.wrote {
                frame.left_out = db::proposals::find_left_out(&self.db, id).await?;
            }
            return Ok(with_steps(frame, facts));
        };
        let context = db::context::find(&self.db, id).await?.ok_or_else(missing)?;
        if frame.state == ProposalState::Merged && newest.has_later_edits {
            frame.rest = db::proposals::find_rest_number(&self.db, id).await?;
        }
        if frame.state == ProposalState::Merged && frame.wrote {
            frame.moved_edits = self.find_moved_edits(caller, id, &newest.text).await?;
        }
        let (verdicts, obstacle, uncounted) = if frame.state == ProposalState::InReview {
            let input = gate_input_as_revised(&mut *self.db.acquire().await?, &context, &newest, self.clock.now()).await?;
            let obstacle = input.gate().obstacle();
            let uncounted = input.facts.uncounted_approvals();
            (input.facts.verdicts, obstacle, uncounted)
        } else {
            (db::reviews::list(&self.db, id).await?.into_iter().map(|review| review.submitted).collect(), None, Vec::new())
        };
        let ready = frame.state == ProposalState::InReview && obstacle.is_none();
        let changes_requested =
            current_verdicts(&verdicts).any(|one| (one.verdict, one.revision) == (Verdict::RequestChanges, newest.number));
        let last_reviewed = verdicts.iter().filter(|one| one.by.id == Some(caller.account)).map(|one| one.revision).max();
        let last_reviewed = last_reviewed.filter(|reviewed| revisions.iter().any(|one| (one.number, one.base) == (*reviewed, newest.base)));
        let (verdict, mergeable) =
            (current_verdict_of(&verdicts, caller.account), ready && role.may(Permission::Write) && !frame.is_paused());
        let edited = frame.state != ProposalState::Merged && self.is_edited(&context, &newest).await?;
        let facts = facts.map(|facts| StepFacts { is_edited: edited, obstacle, uncounted, ..facts });
        Ok(with_steps(ProposalPage { mergeable, ready, edited, changes_requested, last_reviewed, verdict, revisions, ..frame }, facts))
    }
}

/// Adds the line under the title and the next step, which only an open proposal has.
fn with_steps(page: ProposalPage, facts: Option<StepFacts>) -> ProposalPage {
    let Some(facts) = facts else { return page };
    ProposalPage { byline: facts.byline(), next: Some(facts.next_step()), ..page }
}

#[async_trait]
impl Handle<DescribeProposal> for Service {
    async fn handle(&self, caller: &Caller, DescribeProposal { proposal }: DescribeProposal) -> Result<ProposalDetails> {
        self.authorize_proposal(caller, proposal, Permission::Read).await?;
        let (team, design, number) = db::proposals::find_address(&self.db, proposal).await?.ok_or_else(|| Error::not_found("proposal"))?;
        let page = self.handle(caller, GetProposal { team: team.clone(), design, number }).await?;
        let url = self.config.links.design(&team, design, Some(number));
        let invisible = self.list_invisible(proposal, page.title.clone()).await?;
        Ok(ProposalDetails::new(page, team, url, invisible))
    }
}

impl Service {
    async fn find_moved_edits(&self, caller: &Caller, merged: ProposalId, text: &str) -> Result<Option<(i32, u32)>> {
        let Some((rest, number)) = db::proposals::find_rest(&self.db, merged, caller.account).await? else { return Ok(None) };
        let edited = db::checkpoints::find_text(&self.db, rest, 1).await?.unwrap_or_default();
        Ok(Some((number, end_of_change(text, &edited))))
    }

    /// Returns whether the title or the live text differs from a revision. It asks the room only if the log has grown since.
    pub(crate) async fn is_edited(&self, context: &ProposalContext, revision: &RevisionRow) -> Result<bool> {
        Ok(self.read_edited(context, revision).await?.unwrap_or(true))
    }

    /// Returns `None` if the room does not answer in time.
    pub(crate) async fn read_edited(&self, context: &ProposalContext, revision: &RevisionRow) -> Result<Option<bool>> {
        if context.title != revision.title || !has_pictures(revision, context).await? {
            return Ok(Some(true));
        }
        if !revision.has_later_edits {
            return Ok(Some(false));
        }
        let live = tokio::time::timeout(ROOM_DEADLINE, self.rooms.read(context.proposal)).await;
        Ok(if let Ok(Ok(live)) = live { Some(live.text != revision.text) } else { None })
    }
}
