//! A design's history: its events as sentences, each with a link.

use api::designs::GetHistory;
use async_trait::async_trait;
use db::history::HistoryRow;
use model::account::Caller;
use model::design::HistoryEntry;
use model::page::Page;
use model::role::Permission;

use crate::input::keyset;
use crate::{Handle, Result, Service};

mod event;
mod restore_point;
mod sentence;

pub use event::Event;
pub(crate) use event::Subject;
pub(crate) use event::replaced_version;
pub use restore_point::RestorePoint;

const PAGE_SIZE: i64 = 50;

#[async_trait]
impl Handle<GetHistory> for Service {
    async fn handle(&self, caller: &Caller, GetHistory { team, number, after }: GetHistory) -> Result<Page<HistoryEntry>> {
        let (_, design) = self.authorize_design(caller, &team, number, Permission::Read).await?;
        let after = after.as_deref().map(keyset::parse_time).transpose()?;
        let rows = db::history::list(&self.db, design, after, PAGE_SIZE + 1).await?;
        let (rows, next) = keyset::page(rows, PAGE_SIZE, |last| keyset::time_cursor(last.at, last.id));
        // Links use numbers, so they survive a rename.
        let path = format!("/teams/{team}/designs/{number}");
        Ok(Page { items: rows.into_iter().map(|row| entry(&path, row)).collect(), next })
    }
}

fn entry(design_path: &str, row: HistoryRow) -> HistoryEntry {
    let event = Event::from_row(&row.verb, &row.detail);
    let tab = |tab: &str| row.proposal.map(|number| format!("{design_path}/proposals/{number}/{tab}"));
    let link = match event {
        Event::Merged { version, .. }
        | Event::RiskRetired { version, .. }
        | Event::DisagreementRetired { version, .. }
        | Event::Summarised { version, .. }
        | Event::SummaryCorrected { version, .. } => Some(format!("{design_path}/decisions/{version}")),
        _ => tab("read"),
    };
    // A command has no account.
    let can_be_quorum = matches!(event, Event::Arrived { .. } | Event::OwnerSet { .. } | Event::HandedOver { .. });
    let who = row.who.filter(|who| who.id.is_some() || !can_be_quorum);
    HistoryEntry { who, what: event.sentence(row.title.as_deref()), link, timeline: tab("history"), at: row.at }
}
