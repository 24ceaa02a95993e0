//! A team's feed of events. A request that waits holds no connection and is none of its account's running requests.

use std::pin::Pin;
use std::time::Duration;

use api::feed::{Event, EventData, EventDesign, EventPage, EventProposal, ListEvents};
use async_trait::async_trait;
use db::events::{EventFilter, EventRow};
use model::account::Caller;
use model::error::AppError;
use model::ids::{ProposalId, TeamId};
use model::role::Permission;
use tokio::time::{Instant, timeout_at};

pub(crate) use self::waiters::Waiters;
use crate::{Error, Handle, Result, Service};

mod waiters;

/// Long enough for a program that was off over the holidays.
pub(crate) const RETENTION: time::Duration = time::Duration::days(30);

/// In seconds. Some proxies and clients limit the time of a whole request.
const MAX_WAIT: u8 = 60;

const PAGE_SIZE: usize = 100;

#[derive(Clone, Copy)]
enum Cursor {
    Oldest,
    Latest,
    After(i64),
}

/// The answer to a request for events.
pub enum Feed {
    Ready(EventPage),
    /// Waits for the next events. If that fails, as when access ends, the page is empty and the next request learns why.
    Pending(Pin<Box<dyn Future<Output = EventPage> + Send>>),
}

#[async_trait]
impl Handle<ListEvents> for Service {
    async fn handle(&self, caller: &Caller, request: ListEvents) -> Result<EventPage> {
        Ok(match self.open_feed(caller, request).await? {
            Feed::Ready(page) => page,
            Feed::Pending(page) => page.await,
        })
    }
}

impl Service {
    /// Makes every refusal before it waits.
    pub async fn open_feed(&self, caller: &Caller, ListEvents { team, after, wait, proposal }: ListEvents) -> Result<Feed> {
        let deadline = Instant::now() + Duration::from_secs(wait.into());
        let cursor = match after.as_deref() {
            None => Cursor::Oldest,
            Some("latest") => Cursor::Latest,
            Some(position) => Cursor::After(
                position.parse().map_err(|_| Error::invalid("after", "Use the `next` value of an earlier response, or `latest`."))?,
            ),
        };
        if wait > MAX_WAIT {
            return Err(Error::invalid("wait", "Wait at most 60 seconds, then ask again."));
        }
        let permit = self.admit_wait(caller.account)?;
        let (id, mut page, mut next) = self.read_feed(caller, &team, cursor, proposal).await?;
        let is_empty = |page: &EventPage| page.items.is_empty() && !page.restored;
        if !is_empty(&page) || wait == 0 {
            return Ok(Feed::Ready(page));
        }
        let (service, caller) = (self.clone(), caller.clone());
        Ok(Feed::Pending(Box::pin(async move {
            while is_empty(&page) && timeout_at(deadline, service.wait_for_events(id, next)).await == Ok(true) {
                // Boxed, so that a waiting request does not keep the memory of its queries.
                let Ok(read) = Box::pin(service.read_feed(&caller, &team, Cursor::After(next), proposal)).await else { break };
                (_, page, next) = read;
            }
            drop(permit);
            page
        })))
    }

    /// Returns the team, a page and the position after it. Access is checked each time, because it may have ended during a wait.
    async fn read_feed(
        &self,
        caller: &Caller,
        slug: &str,
        cursor: Cursor,
        proposal: Option<ProposalId>,
    ) -> Result<(TeamId, EventPage, i64)> {
        let _turn = self.admit_request(caller.account).await?;
        if let Some(token) = caller.token
            && !db::tokens::is_valid(&self.db, token.id, self.clock.now()).await?
        {
            return Err(AppError::SignedOut.into());
        }
        let team = self.authorize_team(caller, slug, Permission::Read).await?.team;
        let mut range = db::events::find_range(&self.db, team).await?;
        if range.is_behind {
            db::events::number(&self.db, team, self.clock.now()).await?;
            range = db::events::find_range(&self.db, team).await?;
        }
        let after = match cursor {
            Cursor::Oldest => range.expired,
            Cursor::Latest => range.head,
            Cursor::After(position) if (range.expired..=range.head).contains(&position) => position,
            Cursor::After(_) => {
                return Err(Error::conflict(
                    "cursor-expired",
                    "The feed no longer has this position. Read the current state, then continue from `latest`.",
                ));
            }
        };
        let filter = EventFilter { team, reader: caller.account, proposal };
        let rows = db::events::list(&self.db, filter, (after, range.head), i64::try_from(PAGE_SIZE).unwrap_or_default()).await?;
        let next = rows.get(PAGE_SIZE - 1).map_or(range.head, |last| last.position);
        let restored = after > range.expired && after < range.head && !db::events::exists(&self.db, team, after).await?;
        let items = rows.into_iter().map(|row| self.describe_event(slug, row)).collect();
        Ok((team, EventPage { items, next: next.to_string(), restored }, next))
    }

    pub(crate) fn describe_event(&self, team: &str, row: EventRow) -> Event {
        let mut data = EventData {
            team: team.into(),
            url: self.config.links.design(team, row.design, row.proposal_number),
            design: EventDesign { number: row.design, title: row.title },
            proposal: row.proposal.zip(row.proposal_number).map(|(id, number)| EventProposal { id, number }),
            actor: row.actor_name,
            actor_id: row.actor,
            via: row.via,
            details: serde_json::from_value(row.data).unwrap_or_default(),
        };
        if let Some(serde_json::Value::String(why)) = data.details.get_mut("why") {
            drop_successors_title(why);
        }
        Event { id: row.position.to_string(), r#type: row.kind, timestamp: row.at, data }
    }

    /// Gives every committed event its position.
    pub(crate) async fn number_events(&self) -> sqlx::Result<()> {
        for team in db::events::list_behind(&self.db).await? {
            db::events::number(&self.db, team, self.clock.now()).await?;
        }
        Ok(())
    }
}

/// A gate's reason was stored with the title of the design's successor, which may have been restricted since.
fn drop_successors_title(why: &mut String) {
    if let Some((reason, _)) = why.split_once(", ").filter(|(reason, _)| reason.starts_with("It was superseded by")) {
        *why = format!("{reason}.");
    }
}
