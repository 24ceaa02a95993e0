//! A program's review: several comments and suggestions in one request. It is no verdict, so the request for a review stays open.

use api::points::{NewPoint, PostPoints, Posted};
use async_trait::async_trait;
use model::account::Caller;
use model::error::AppError;
use model::ids::{ProposalId, TeamId};
use model::role::Permission;
use model::thread::{Kind, ThreadTarget};

use super::notes::validate_kind;
use super::post::{ReadyThread, post_threads};
use super::repeats::Repeats;
use crate::people::account_limits::Cost;
use crate::writing::edits::clean_passage;
use crate::{Error, Handle, Result, Service};

/// Each holds a copy of the text until all are posted, and nobody would answer more.
const MAX_POINTS: usize = 50;

#[async_trait]
impl Handle<PostPoints> for Service {
    async fn handle(&self, caller: &Caller, PostPoints { proposal, points }: PostPoints) -> Result<Vec<Posted>> {
        let grant = self.authorize_proposal(caller, proposal, Permission::Discuss).await?;
        if !(1..=MAX_POINTS).contains(&points.len()) {
            return Err(Error::invalid("points", "Send 1 to 50 comments in one request."));
        }
        let mut threads = Vec::new();
        for (index, point) in points.iter().enumerate() {
            self.charge(caller, Cost::Comment)?;
            threads.push(self.prepare_point(grant.team, proposal, point).await.map_err(|error| name_point(error, index, points.len()))?);
        }
        let (mut change, context) = self.change_proposal(grant, proposal).await?;
        let posted = post_threads(&mut change, &context, &threads, Repeats::Skip).await?;
        change.commit().await?;
        Ok(posted)
    }
}

impl Service {
    async fn prepare_point(&self, team: TeamId, proposal: ProposalId, point: &NewPoint) -> Result<ReadyThread> {
        let quote = clean_passage("quote", &point.quote)?;
        if let Some(new) = &point.replacement {
            let (place, original, replacement) = self.find_edit(proposal, &quote, &clean_passage("replacement", new)?, "quote").await?;
            return self.prepare_suggestion((team, proposal), &place, (&original, replacement), &point.body).await;
        }
        let place = if quote.is_empty() { ThreadTarget::Whole } else { self.find_quote(proposal, &quote, "quote").await? };
        let (kind, body) = (validate_kind(point.kind.unwrap_or(Kind::Question))?, self.prepare_comment(team, &point.body).await?);
        Ok(ReadyThread { id: None, kind, located: self.locate(proposal, &place, &quote).await?, body: Some(body), edits: Vec::new() })
    }
}

fn name_point(Error(error): Error, index: usize, count: usize) -> Error {
    let named = |message| if count == 1 { message } else { format!("Nothing was posted. Comment {} of {count}: {message}", index + 1) };
    Error(match error {
        AppError::Invalid { field, message } => AppError::Invalid { field: format!("points[{index}].{field}"), message: named(message) },
        AppError::Conflict { code, message } => AppError::Conflict { code, message: named(message) },
        AppError::TooLarge(message) => AppError::TooLarge(named(message)),
        other => other,
    })
}
