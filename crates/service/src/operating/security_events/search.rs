//! Lists, filters and exports security events.

use api::input::parse_date;
use api::operator::{FindEvents, ListEventActions};
use async_trait::async_trait;
use db::security_events::EventQuery;
use futures::stream::{self, BoxStream, StreamExt};
use model::account::Caller;
use model::ids::AccountId;
use model::page::Page;
use model::sign_in::{EventFilter, SecurityEvent};
use render::search::fold::fold;
use time::Date;

use super::{ACTIONS, Action, csv};
use crate::access::require_operator;
use crate::input::keyset;
use crate::{Actor, Error, Handle, Result, Service};

const PAGE_SIZE: i64 = 50;
/// An export holds this many events in memory, and no connection while its reader is slow.
const EXPORT_BATCH: u16 = 1_000;

#[async_trait]
impl Handle<FindEvents> for Service {
    async fn handle(&self, caller: &Caller, FindEvents { filter, after }: FindEvents) -> Result<Page<SecurityEvent>> {
        require_operator(caller)?;
        self.find_events(&filter, after).await
    }
}

#[async_trait]
impl Handle<ListEventActions> for Service {
    async fn handle(&self, caller: &Caller, _: ListEventActions) -> Result<Vec<(String, String)>> {
        require_operator(caller)?;
        let mut actions: Vec<(String, String)> = ACTIONS.iter().map(|&(name, words, _)| (name.into(), words.into())).collect();
        actions.sort_by(|one, other| one.1.cmp(&other.1));
        Ok(actions)
    }
}

impl Service {
    /// Lists the events of one account.
    pub(crate) async fn list_events(&self, account: AccountId, after: Option<String>) -> Result<Page<SecurityEvent>> {
        self.load_events(&EventQuery { account: Some(account), ..EventQuery::default() }, after).await
    }

    /// Lists the events that match a filter, for the command line.
    pub async fn find_events(&self, filter: &EventFilter, after: Option<String>) -> Result<Page<SecurityEvent>> {
        self.load_events(&parse_filter(filter)?, after).await
    }

    /// Returns the parts of a CSV file with all events that match a filter. Without a caller it is for the command line.
    pub async fn export_events(&self, caller: Option<&Caller>, filter: &EventFilter) -> Result<BoxStream<'static, Result<String>>> {
        caller.map(require_operator).transpose()?;
        let query = parse_filter(filter)?;
        // Only the fields' names, because a typed name would outlast that person's erasure.
        let fields = filter.fields().map(|(name, _)| name).collect::<Vec<_>>().join(", ");
        let detail = if fields.is_empty() { "all".to_owned() } else { format!("filtered by {fields}") };
        self.log_event(caller.map_or_default(Actor::from), Action::EventsExported, None, &detail).await?;
        let batches = stream::try_unfold((self.db.clone(), query, None), |(pool, query, after)| async move {
            let rows = db::security_events::list(&pool, &query, after, EXPORT_BATCH.into()).await?;
            let Some(last) = rows.last().map(|row| (row.at, row.id)) else { return Result::Ok(None) };
            let lines: String = rows.iter().map(|row| csv::line(row, words(&row.action))).collect();
            Ok(Some((lines, (pool, query, Some(last)))))
        });
        Ok(stream::iter([Ok(csv::HEAD.to_owned())]).chain(batches).boxed())
    }

    async fn load_events(&self, query: &EventQuery, after: Option<String>) -> Result<Page<SecurityEvent>> {
        let after = after.as_deref().map(keyset::parse_time).transpose()?;
        let rows = db::security_events::list(&self.db, query, after, PAGE_SIZE + 1).await?;
        let (rows, next) = keyset::page(rows, PAGE_SIZE, |last| keyset::time_cursor(last.at, last.id));
        let events = rows.into_iter().map(|row| {
            let text = describe(&row.action, &row.detail);
            SecurityEvent { action: row.action, text, actor: row.actor, subject: row.subject, address: row.address, at: row.at }
        });
        Ok(Page { items: events.collect(), next })
    }
}

pub(super) fn describe(action: &str, detail: &str) -> String {
    if detail.is_empty() { words(action).to_owned() } else { format!("{}: {detail}", words(action)) }
}

/// An action that only a newer version knows stands for itself.
fn words(action: &str) -> &str {
    ACTIONS.iter().find(|(name, ..)| *name == action).map_or(action, |(_, words, _)| words)
}

fn parse_filter(filter: &EventFilter) -> Result<EventQuery> {
    let (from, to) = (parse_date("from", &filter.from)?, parse_date("to", &filter.to)?);
    if from.zip(to).is_some_and(|(from, to)| from > to) {
        return Err(Error::invalid("to", "The last day is before the first day."));
    }
    let typed = |text: &str| Some(fold(text.trim())).filter(|text| !text.is_empty());
    let start = |day: Date| day.midnight().assume_utc();
    Ok(EventQuery {
        account: None,
        person: typed(&filter.person),
        action: typed(&filter.action).as_deref().map(parse_action).transpose()?,
        since: from.map(start),
        before: to.and_then(Date::next_day).map(start),
        text: typed(&filter.text),
        words: ACTIONS.iter().map(|&(name, words, _)| (name, words)).collect(),
    })
}

/// Takes an action's stored name or its words. An unknown one is refused, because it would look like a time in which nothing happened.
fn parse_action(typed: &str) -> Result<String> {
    let found = ACTIONS.iter().find(|(name, words, _)| *name == typed.replace('-', "_") || fold(words) == typed);
    found.map(|&(name, ..)| name.to_owned()).ok_or_else(|| {
        let names: Vec<&str> = ACTIONS.iter().map(|&(name, ..)| name).collect();
        Error::invalid("action", format!("There is no action “{typed}”. Choose one of these: {}.", names.join(", ")))
    })
}
