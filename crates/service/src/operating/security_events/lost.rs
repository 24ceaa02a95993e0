//! Finds the changes of access that a restore has undone, in the log of the server before it.

use std::collections::HashSet;

use api::operator::FindLostChanges;
use async_trait::async_trait;
use model::account::Caller;
use model::ids::AccountId;
use model::recovery::LoggedChanges;
use model::sign_in::SecurityEvent;

use super::log_lines::{LoggedEvent, parse_change};
use super::search::describe;
use crate::access::require_operator;
use crate::blocking::run_cpu;
use crate::{Error, Handle, Result, Service};

#[async_trait]
impl Handle<FindLostChanges> for Service {
    async fn handle(&self, caller: &Caller, FindLostChanges { log }: FindLostChanges) -> Result<LoggedChanges> {
        require_operator(caller)?;
        self.find_lost_changes(log).await
    }
}

impl Service {
    pub async fn find_lost_changes(&self, log: String) -> Result<LoggedChanges> {
        if db::recovery::find_last(&self.db).await?.is_none() {
            return Err(Error::conflict("not-restored", "This Quorum was never restored, so it has lost no change of access."));
        }
        let logged = run_cpu(log.len(), move || list_changes(&log)).await?;
        let (times, actions): (Vec<_>, Vec<_>) = logged.iter().map(|event| (event.at, event.action.clone())).unzip();
        let is_lost = db::recovery::find_lost_events(&self.db, &times, &actions).await?;
        let lost: Vec<LoggedEvent> = logged.into_iter().zip(is_lost).filter_map(|(event, is_lost)| is_lost.then_some(event)).collect();
        let actors: Vec<AccountId> = lost.iter().filter_map(|event| event.actor).collect();
        let people = db::accounts::load_people(&self.db, &actors).await?;
        let kept = times.len() - lost.len();
        let lost = lost.into_iter().map(|event| SecurityEvent {
            text: describe(&event.action, &event.detail),
            actor: event.actor.and_then(|actor| people.get(&actor)).map(|person| person.name.clone()),
            // Commands and pages find an account by its address.
            subject: event.subject_email,
            address: None,
            action: event.action,
            at: event.at,
        });
        Ok(LoggedChanges { lost: lost.collect(), kept })
    }
}

/// Lists each change once, oldest first, although a log can be put together from overlapping copies.
fn list_changes(log: &str) -> Vec<LoggedEvent> {
    let mut seen = HashSet::new();
    let mut changes: Vec<LoggedEvent> = log.lines().filter_map(parse_change).filter(|change| seen.insert(change.clone())).collect();
    // The events of one change have the same time, and keep their order.
    changes.sort_by_key(|change| change.at);
    changes
}
