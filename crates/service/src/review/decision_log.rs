//! The log of decisions across a person's teams, and its chart.

use api::decision_log::GetDecisionLog;
use async_trait::async_trait;
use model::account::Caller;
use model::decision_log::{DecisionChart, LogEntry};
use model::ids::AccountId;
use model::page::Page;
use model::sentence::truncate_quote;
use render::decision_chart;
use uuid::Uuid;

use crate::input::keyset;
use crate::{Handle, Result, Service};

mod list;

const PAGE_SIZE: i64 = 50;

/// A quarter.
const WEEKS: i32 = 12;

/// Two long sentences fit.
const MAX_SUMMARY_CHARS: usize = 500;

#[async_trait]
impl Handle<GetDecisionLog> for Service {
    async fn handle(&self, caller: &Caller, GetDecisionLog { after }: GetDecisionLog) -> Result<Page<LogEntry>> {
        let after = after.as_deref().map(keyset::parse_time).transpose()?;
        let rows =
            db::decision_log::list(&self.db, caller.account, caller.token.map(|token| token.team), after, PAGE_SIZE + 1, self.clock.now())
                .await?;
        let (mut items, next) = keyset::page(rows, PAGE_SIZE, |last| keyset::time_cursor(last.at, last.id.0));
        for entry in &mut items {
            entry.summary = truncate_quote(&render::strip_markup(&entry.summary), MAX_SUMMARY_CHARS);
        }
        Ok(Page { items, next })
    }
}

impl Service {
    async fn chart_decisions(&self, viewer: AccountId, teams: &[Uuid]) -> Result<DecisionChart> {
        let (weeks, median_minutes) = db::decision_log::count_by_week(&self.db, viewer, teams, self.clock.now(), WEEKS).await?;
        Ok(DecisionChart { svg: decision_chart::draw(&weeks), weeks, median_minutes })
    }
}
