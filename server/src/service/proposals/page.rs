//! The frame of a proposal's page, the same on all its tabs.

use app::error::{AppError, Result};
use app::model::account::Caller;
use app::model::ids::ProposalId;
use app::model::proposal::{ProposalPage, ProposalState};
use app::model::role::Act;

use crate::db;
use crate::service::Service;
use crate::service::facts::case_as_revised;
use crate::service::fault::Shown;

/// More revisions than this are not offered in choosers; nobody compares with one so old, and links to them work.
const REVISIONS: i64 = 200;

impl Service {
    /// A proposal by its number.
    pub(super) async fn proposal_page(&self, caller: &Caller, team: &str, design: i32, number: i32) -> Result<ProposalPage> {
        let (in_team, design) = self.in_design(caller, team, design, Act::Read).await?;
        let missing = || AppError::not_found("proposal");
        let id = db::proposals::by_number(&self.db, design, number).await.shown()?.ok_or_else(missing)?;
        let frame = db::proposals::frame(&self.db, id, caller.account, in_team.role).await.shown()?.ok_or_else(missing)?;
        let revisions = db::proposals::revisions(&self.db, id, REVISIONS).await.shown()?;
        let mergeable = frame.state == ProposalState::InReview && in_team.role.may(Act::Write) && self.judged_well(id).await?;
        Ok(ProposalPage { revisions, mergeable, ..frame })
    }

    /// Whether the newest revision would pass the gate. The live text is not asked: a frame must not wait for a room.
    async fn judged_well(&self, proposal: ProposalId) -> Result<bool> {
        let mut db = db::begin(&self.db).await.shown()?;
        let ground = db::ground::find(&mut *db, proposal).await.shown()?;
        let Some((ground, newest)) = ground.zip(db::revisions::newest(&mut *db, proposal).await.shown()?) else { return Ok(false) };
        Ok(case_as_revised(&mut db, &ground, &newest).await?.gate().met())
    }
}
