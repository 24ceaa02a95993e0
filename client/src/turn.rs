//! Whether it is an author's or a reviewer's turn, and waiting for it.
//!
//! The proposal's state decides, and the feed only says when to look again. So nothing is missed while the program or the server is off.

use std::time::Duration;

use api::proposals::answers::{ProposalDetails, RevisionItem};
use api::rest::PersonRef;
use api::reviews::answers::{RequestItem, ReviewItem, ReviewList};
use api::threads::answers::ThreadItem;
use serde::de::IgnoredAny;
use tokio::time::sleep;
use uuid::Uuid;

use crate::Result;
use crate::api::answers::{List, WithJson, is_open, newest_revision};
use crate::api::{Api, query};

/// Below the minute after which proxies end a silent request.
const POLL_SECONDS: &str = "50";

/// Between attempts while the server is away.
const RETRY_PAUSE: Duration = Duration::from_secs(2);

/// Where a review stands.
pub struct ReviewState {
    pub proposal: WithJson<ProposalDetails>,
    /// Those of the newest revision that still stand, oldest first. A request for changes is left out once its reviewer is asked again.
    pub reviews: Vec<WithJson<ReviewItem>>,
    /// The threads that wait for the token's account, and that none of its programs has just answered.
    pub points: Vec<WithJson<ThreadItem>>,
    /// The notes to the newest revision that have replies.
    pub notes: Vec<WithJson<ThreadItem>>,
    pub request: Option<RequestItem>,
    /// Whether it waits for this account's review.
    pub is_asked: bool,
    /// Whether a token of this account has commented on the newest revision.
    pub has_commented: bool,
    part: Part,
}

/// What the token's account is to a proposal.
#[derive(Clone, Copy, PartialEq)]
enum Part {
    Author,
    Reviewer,
    Onlooker,
}

impl ReviewState {
    pub async fn load(api: &Api, id: Uuid) -> Result<Self> {
        let proposal: WithJson<ProposalDetails> = api.get(&format!("/proposals/{id}")).await?;
        // A review publishes its points, so they are read after it.
        let list: WithJson<ReviewList> = api.get(&format!("/proposals/{id}/reviews")).await?;
        let (ReviewList { awaited, request, .. }, mut reviews) = list.split::<ReviewItem>()?;
        let mut points = api.get::<List<WithJson<ThreadItem>>>(&format!("/proposals/{id}/threads")).await?.items;
        let (me, newest) = (api.me().await?.id, newest_revision(&proposal));
        let is_awaited = awaited.iter().any(|person| person.id == Some(me));
        let part = find_part(&proposal, me, is_awaited || reviews.iter().any(|review| review.by.id == Some(me)));
        let is_asked = is_awaited && part == Part::Reviewer && proposal.state == "in_review" && !proposal.paused;
        let has_commented = proposal.revisions.first().is_some_and(|newest| points.iter().any(|thread| comments_on(thread, newest, me)));
        let is_answered =
            |review: &ReviewItem| review.verdict == "request_changes" && awaited.iter().any(|person| person.id == review.by.id);
        reviews.retain(|review| review.stands && review.revision >= newest && !is_answered(review));
        reviews.reverse();
        let notes = points.extract_if(.., |thread| thread.is_note_with_replies() && thread.revision == Some(newest)).collect();
        // Accepting a suggestion answers it without a word.
        let is_open_to_me = |thread: &ThreadItem| !ends_with_token_of(thread, me) || part != Part::Author && thread.state == "answered";
        points.retain(|thread| thread.your_turn && is_open(&proposal.state) && !proposal.paused && is_open_to_me(thread));
        Ok(Self { proposal, reviews, points, notes, request, is_asked, has_commented, part })
    }

    /// Returns whether it is merged or closed, or its design was ended.
    pub fn has_ended(&self) -> bool {
        !is_open(&self.proposal.state) || self.proposal.paused
    }

    /// Returns whether there is something to do or to learn, which ends a wait. A review that only comments counts until it has been `seen`.
    pub fn has_news(&self, seen: &[Uuid]) -> bool {
        let calls = |review: &WithJson<ReviewItem>| {
            review.verdict == "request_changes" || review.verdict == "comment" && !seen.contains(&review.id)
        };
        let is_called = match self.part {
            // A program gives no verdict, so its comments are all that it can do about a request.
            Part::Reviewer => self.is_asked && !self.has_commented,
            Part::Author | Part::Onlooker => {
                self.proposal.status == "ready" || self.proposal.conflicts > 0 || self.reviews.iter().any(calls)
            }
        };
        self.has_ended() || !self.points.is_empty() || is_called
    }

    /// Returns whether nothing will come of waiting, unless somebody looks at the proposal unasked.
    pub fn is_stalled(&self) -> bool {
        self.proposal.next.as_ref().is_some_and(|next| next.yours && matches!(next.step.as_str(), "send" | "ask_reviewer" | "meet_checks"))
    }

    pub fn is_my_turn(&self, seen: &[Uuid]) -> bool {
        !self.points.is_empty() || self.is_stalled() || self.part != Part::Onlooker && self.has_news(seen)
    }
}

/// Somebody who has only typed in the text shows as an author by their step.
fn find_part(proposal: &ProposalDetails, me: Uuid, is_reviewing: bool) -> Part {
    let mut senders = proposal.revisions.iter().map(|revision| &revision.by).chain([&proposal.by]);
    let has_step = proposal.next.as_ref().is_some_and(|next| next.yours && !matches!(next.step.as_str(), "review" | "check" | "answer"));
    match (senders.any(|person| person.id == Some(me)) || has_step, is_reviewing) {
        (true, _) => Part::Author,
        (false, true) => Part::Reviewer,
        (false, false) => Part::Onlooker,
    }
}

/// Returns whether a token of this account had the last word.
fn ends_with_token_of(thread: &ThreadItem, me: Uuid) -> bool {
    let last = thread.comments.last().map(|comment| &comment.by).or(thread.suggestion.as_ref().map(|suggestion| &suggestion.by));
    last.is_some_and(|by| by.id == Some(me) && by.via.is_some())
}

/// Returns whether a token of this account has written in a thread since a revision was sent.
fn comments_on(thread: &ThreadItem, revision: &RevisionItem, me: Uuid) -> bool {
    let is_mine = |by: &PersonRef| by.id == Some(me) && by.via.is_some();
    thread.comments.iter().any(|comment| is_mine(&comment.by) && comment.at > revision.at)
        || thread.revision == Some(revision.number) && thread.suggestion.as_ref().is_some_and(|suggestion| is_mine(&suggestion.by))
}

/// Returns once `is_over` accepts the review's standing. `on_outage` hears of each time that the server goes away.
pub async fn wait(
    api: &Api,
    (team, proposal): (&str, Uuid),
    is_over: impl Fn(&ReviewState) -> bool,
    on_outage: impl Fn(&crate::Error),
) -> Result<ReviewState> {
    let (mut cursor, mut is_away) = (None::<String>, false);
    loop {
        match look(api, (team, proposal), &mut cursor).await {
            Ok(standing) if is_over(&standing) => return Ok(standing),
            Ok(_) => is_away = false,
            Err(error) if error.code == "cursor-expired" => cursor = None,
            Err(error) if error.is_temporary() => {
                if !std::mem::replace(&mut is_away, true) {
                    on_outage(&error);
                }
                sleep(RETRY_PAUSE).await;
            }
            Err(error) => return Err(error),
        }
    }
}

/// Waits for events after the cursor, if there is one. It reads the standing even without events, because a suspension makes none.
async fn look(api: &Api, (team, proposal): (&str, Uuid), cursor: &mut Option<String>) -> Result<ReviewState> {
    let (id, after, wait) = (proposal.to_string(), cursor.as_deref().unwrap_or("latest"), cursor.as_ref().map(|_| POLL_SECONDS));
    let path = format!("/teams/{team}/events?{}", query(&[("proposal", Some(&id)), ("after", Some(after)), ("wait", wait)]));
    let page: List<IgnoredAny> = api.get(&path).await?;
    let standing = ReviewState::load(api, proposal).await?;
    *cursor = page.next;
    Ok(standing)
}
