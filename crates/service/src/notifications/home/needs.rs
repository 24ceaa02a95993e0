//! Decides which proposals need somebody. Home's first section and the number in the sidebar both come from here.
//!
//! Every page asks for that number, so this file loads nothing that only a row shows.

use std::collections::HashMap;

use db::home::{OpenProposal, Scope, TurnRow};
use db::inbox::{InboxPosition, InboxRow};
use model::account::{Caller, Membership};
use model::home::FIRST_ROWS;
use model::ids::ProposalId;
use model::inbox::{InboxReason, QuestionTurn};
use model::next_step::{NextStep, STUCK_AFTER, Step, StepFacts};
use model::status::Status;
use model::team_life::TeamState;
use uuid::Uuid;

use crate::review::next_steps::Progress;
use crate::{Result, Service};

/// Where a proposal stands for one person.
pub(super) struct Involvement {
    pub status: Status,
    /// `None` unless it is open, like `next`.
    pub facts: Option<StepFacts>,
    pub next: Option<NextStep>,
    pub turns: TurnRow,
    /// Their entry with a request or with news.
    pub turn: Option<InboxRow>,
}

impl Involvement {
    /// Returns whether it belongs under Needs you. A step that they have marked as done counts only if nothing else would bring it up.
    ///
    /// [`OpenProposal::may_need`] must be true wherever this can be without a turn.
    pub fn needs_viewer(&self) -> bool {
        let asks = |turn: &InboxRow| {
            turn.detail.question == Some(QuestionTurn::Asked)
                || turn.detail.look
                || matches!(turn.reason, InboxReason::AccessAsked | InboxReason::Recheck)
        };
        let is_unannounced = |facts: &StepFacts| facts.viewer.drafts > 0 || facts.authors.is_empty() || self.status == Status::Draft;
        let has_step = own_step(self.next.as_ref())
            .is_some_and(|step| self.turn.is_some() || step == Step::Merge || self.facts.as_ref().is_some_and(is_unannounced));
        // It has a section of its own.
        let is_ready = self.status == Status::Ready && self.facts.as_ref().is_some_and(|facts| facts.awaited.is_empty());
        !is_ready && (has_step || self.turn.as_ref().is_some_and(asks) || self.turns.follow_up.is_some())
    }
}

/// Waiting for the time for comments is nothing that anybody can do.
pub(super) fn own_step(next: Option<&NextStep>) -> Option<Step> {
    next.filter(|next| next.is_yours && next.step != Step::MergeLater).map(|next| next.step)
}

/// Returns whether the caller's Home has the team's work.
pub(super) fn is_on_home(caller: &Caller, team: &Membership) -> bool {
    team.is_member && team.state == TeamState::Active && caller.token.is_none_or(|token| token.team == team.team)
}

/// It takes one more than `rows`, to know whether there are more.
pub(super) fn scope<'a>(caller: &Caller, teams: &'a [Uuid], rows: u32) -> Scope<'a> {
    Scope { account: caller.account, teams, limit: i64::from(rows) + 1 }
}

impl Service {
    /// Returns the proposals under Needs you when the caller opens Home, ordered by id.
    pub(crate) async fn list_needs(&self, caller: &Caller, teams: &[Membership]) -> Result<Vec<ProposalId>> {
        let teams: Vec<Uuid> = teams.iter().filter(|team| is_on_home(caller, team)).map(|team| team.team.0).collect();
        let (own, _) = self.choose_own(scope(caller, &teams, FIRST_ROWS), |open| open.may_need).await?;
        let involvements = self.load_involvements(caller, &own).await?;
        let mut needs: Vec<ProposalId> = involvements.into_iter().filter(|(_, one)| one.needs_viewer()).map(|(id, _)| id).collect();
        needs.sort_unstable();
        Ok(needs)
    }

    /// Chooses the proposals that somebody has a turn in, and the wanted ones that they take part in. Also says whether there may be more.
    pub(super) async fn choose_own(&self, scope: Scope<'_>, is_wanted: fn(&OpenProposal) -> bool) -> sqlx::Result<(Vec<ProposalId>, bool)> {
        let now = self.clock.now();
        let (needing, (open, more_open)) =
            tokio::try_join!(db::home::list_needing(&self.db, scope), db::home::list_open(&self.db, scope, now - STUCK_AFTER, now))?;
        let more = more_open || i64::try_from(needing.len()).is_ok_and(|count| count >= scope.limit);
        let mut own: Vec<ProposalId> = open.into_iter().filter(is_wanted).map(|open| open.id).chain(needing).collect();
        own.sort_unstable();
        own.dedup();
        Ok((own, more))
    }

    pub(super) async fn load_involvements(&self, caller: &Caller, proposals: &[ProposalId]) -> Result<HashMap<ProposalId, Involvement>> {
        if proposals.is_empty() {
            return Ok(HashMap::new());
        }
        let (turns, progress) = tokio::join!(self.load_turns(caller, proposals), self.progress(proposals, caller.account));
        let mut progress = progress?;
        let involve = |(turns, turn): (TurnRow, Option<InboxRow>)| {
            let proposal = ProposalId(turns.proposal);
            let Progress { status, facts } = progress.remove(&proposal)?;
            let facts = facts.map(|facts| facts.seen_by(caller));
            Some((proposal, Involvement { status, next: facts.as_ref().map(StepFacts::next_step), facts, turns, turn }))
        };
        Ok(turns?.into_iter().filter_map(involve).collect())
    }

    async fn load_turns(&self, caller: &Caller, proposals: &[ProposalId]) -> sqlx::Result<Vec<(TurnRow, Option<InboxRow>)>> {
        let rows = db::home::load_turns(&self.db, proposals, caller.account).await?;
        let positions: Vec<InboxPosition> = rows.iter().filter_map(|row| Some(InboxPosition { id: row.turn?, at: row.turn_at? })).collect();
        let entries = if positions.is_empty() { Vec::new() } else { db::inbox::load_entries(&self.db, &positions).await? };
        let mut entries: HashMap<Uuid, InboxRow> = entries.into_iter().map(|entry| (entry.id.0, entry)).collect();
        let with_entry = |row: TurnRow| {
            let entry = row.turn.and_then(|id| entries.remove(&id));
            (row, entry)
        };
        Ok(rows.into_iter().map(with_entry).collect())
    }
}
