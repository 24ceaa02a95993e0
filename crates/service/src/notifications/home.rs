//! Home: chooses somebody's proposals and sorts them into sections.

use std::cmp::Reverse;
use std::collections::{HashMap, HashSet};

use api::home::{GetHome, SetTurnDone};
use async_trait::async_trait;
use bus::Hint;
use db::locks::TeamLock;
use model::account::{Caller, Membership};
use model::home::{FIRST_ROWS, Home, HomeRow, MAX_ROWS, Section};
use model::ids::ProposalId;
use model::next_step::STUCK_AFTER;
use model::role::Permission;
use uuid::Uuid;

use self::needs::Involvement;
use self::row::Listed;
use crate::access::require_scope;
use crate::{Handle, Result, Service};

mod needs;
mod nudge;
mod owner;
mod row;

/// How long those who took part in a proposal are shown how it ended: longer than a holiday of two weeks.
const ENDED_FOR: time::Duration = time::Duration::days(21);

/// The log of decisions has the rest.
const DECIDED_ROWS: i64 = 5;

#[async_trait]
impl Handle<GetHome> for Service {
    async fn handle(&self, caller: &Caller, GetHome { all_teams, rows }: GetHome) -> Result<Home> {
        let mut teams = db::accounts::list_memberships(&self.db, caller.account).await?;
        let has_team = teams.iter().any(|team| team.is_member);
        teams.retain(|team| needs::is_on_home(caller, team));
        if teams.is_empty() {
            let ask = if has_team { Vec::new() } else { db::home::list_operators(&self.db).await? };
            return Ok(Home { has_team, ask, ..Home::default() });
        }
        let (limit, now) = (rows.clamp(FIRST_ROWS, MAX_ROWS), self.clock.now());
        let ids: Vec<Uuid> = teams.iter().map(|team| team.team.0).collect();
        let scope = needs::scope(caller, &ids, limit);
        let ((own, more_own), decided) =
            tokio::try_join!(self.choose_own(scope, |_| true), db::home::list_decided(&self.db, scope, DECIDED_ROWS, now - ENDED_FOR))?;
        let (others, more_others) =
            if all_teams { db::home::list_open_in_teams(&self.db, scope, now - STUCK_AFTER, now).await? } else { Default::default() };
        let more = limit < MAX_ROWS && (more_own || more_others);
        let mut chosen = [own, others, decided].concat();
        chosen.sort_unstable();
        chosen.dedup();
        let mut rows = self.home_rows(caller, &teams, &chosen).await?;
        // Whatever has been stuck for longest comes first.
        rows.sort_by_key(|row| (row.section, (row.section == Section::Stuck).then_some(row.at), Reverse(row.at)));
        Ok(Home { rows, more, has_team: true, ..self.admin_notices(&teams).await? })
    }
}

impl Service {
    /// Returns a Home with only its notices. Asks the database only for an admin.
    async fn admin_notices(&self, teams: &[Membership]) -> Result<Home> {
        let own: Vec<Uuid> = teams.iter().filter(|team| team.role.may(Permission::Administer)).map(|team| team.team.0).collect();
        if own.is_empty() {
            return Ok(Home::default());
        }
        let (broken, stranded) =
            tokio::try_join!(db::home::list_broken_connections(&self.db, &own), db::access_requests::list_stranded(&self.db, &own))?;
        Ok(Home { broken, stranded, ..Home::default() })
    }

    async fn home_rows(&self, caller: &Caller, teams: &[Membership], proposals: &[ProposalId]) -> Result<Vec<HomeRow>> {
        let now = self.clock.now();
        let (rows, involvements) =
            tokio::join!(db::home::load_rows(&self.db, proposals, caller.account, now), self.load_involvements(caller, proposals));
        let mut involvements = involvements?;
        let rows = once_for_an_ended_design(rows?, &involvements);
        let describe = |row: db::home::ProposalRow| {
            let team = teams.iter().find(|team| team.team.0 == row.team)?;
            let involvement = involvements.remove(&ProposalId(row.id))?;
            let needs_viewer = involvement.needs_viewer();
            let Involvement { status, facts, next, turns, turn } = involvement;
            Some(Listed { row, status, facts, next, turns, needs_viewer, team, now }.describe(turn))
        };
        Ok(rows.into_iter().filter_map(describe).collect())
    }
}

/// All rows of an ended design would say the same, so only that of its newest merge stays, and those with a turn.
fn once_for_an_ended_design(
    mut rows: Vec<db::home::ProposalRow>,
    involvements: &HashMap<ProposalId, Involvement>,
) -> Vec<db::home::ProposalRow> {
    rows.sort_by_key(|row| Reverse(row.version));
    let mut seen = HashSet::new();
    let has_turn = |id| involvements.get(&ProposalId(id)).is_some_and(|one| one.turn.is_some());
    rows.retain(|row| row.standing.end.is_none() || seen.insert((row.team, row.design)) || has_turn(row.id));
    rows
}

#[async_trait]
impl Handle<SetTurnDone> for Service {
    async fn handle(&self, caller: &Caller, SetTurnDone { proposal, done }: SetTurnDone) -> Result<()> {
        require_scope(caller, model::token::Scope::Write)?;
        let grant = self.authorize_proposal(caller, proposal, Permission::Read).await?;
        let mut change = self.change_team(grant, TeamLock::Shared).await?;
        if done {
            db::home::dismiss_turns(&mut change.tx, caller.account, proposal, change.at).await?;
        } else {
            db::home::restore_turns(&mut change.tx, caller.account, proposal).await?;
        }
        change.broadcast(Hint::Inbox { account: caller.account });
        change.commit().await
    }
}
