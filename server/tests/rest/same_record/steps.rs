//! The steps of a review, as each door takes them. MCP uses REST for the steps that it lacks.

use api::proposals::{GetMergeChoices, MergeProposal, SendForReview};
use api::reviews::{SubmitReview, WithdrawReview};
use api::suggestions::{AcceptSuggestion, RejectSuggestion, SuggestReplacement};
use api::threads::{AnswerPoint, ListThreads, PublishDraft, Reply, ResolveThread, StartThread};
use model::decision::ThreadOutcome;
use model::ids::{ProposalId, ReviewId, ThreadId};
use model::request::Party;
use model::review::Verdict;
use model::thread::{ChangeChoice, Kind, NewThread, Outcome, ThreadTarget};
use reqwest::Method;
use rooms::{ServerEdit, TextChange};
use serde_json::json;

use super::door::{Door, Team, Who};

/// A proposal of Mira's.
pub struct Review<'a> {
    pub team: &'a Team<'a>,
    pub proposal: ProposalId,
    /// Such as `D-1/P-1`.
    pub name: String,
}

impl Review<'_> {
    fn path(&self, rest: &str) -> String {
        format!("/proposals/{}/{rest}", self.proposal)
    }

    pub async fn edit(&self, old: &str, new: &str) {
        let (team, edits) = (self.team, json!([{ "old": old, "new": new }]));
        match team.door {
            Door::Pages => {
                let rooms = team.server.service.rooms();
                let change = TextChange::Text(rooms.read(self.proposal).await.unwrap().text.replace(old, new));
                rooms.edit(self.proposal, ServerEdit { account: Some(team.account(Who::Mira)), cause: None, change }).await.unwrap();
            }
            Door::Rest => drop(team.rest(Who::Mira, Method::PATCH, &self.path("text"), Some(json!({ "edits": edits }))).await),
            Door::Mcp => drop(team.tool(Who::Mira, "edit", json!({ "proposal": self.name, "edits": edits })).await),
        }
    }

    /// Sends the text to Fay, and returns what a program is told.
    pub async fn send(&self) -> String {
        let (team, fay) = (self.team, json!(["fay@example.org"]));
        match team.door {
            Door::Pages => {
                let threads = team.page(Who::Mira, ListThreads { proposal: self.proposal }).await;
                let answers = Some(threads.iter().filter_map(|thread| Some(thread.drafted_answer()?.id)).collect());
                let reviewers = vec![Party::Person(team.account(Who::Fay))];
                team.page(Who::Mira, SendForReview { answers, ..SendForReview::new(self.proposal, reviewers) }).await;
                String::new()
            }
            Door::Rest => team.post(Who::Mira, &self.path("revisions"), json!({ "reviewers": fay })).await.to_string(),
            Door::Mcp => team.tool(Who::Mira, "send", json!({ "proposal": self.name, "to": fay })).await,
        }
    }

    /// With a `replacement`, it makes a suggestion.
    pub async fn raise(&self, who: Who, kind: Kind, (quote, replacement): (&str, Option<String>), body: &str) -> ThreadId {
        let (team, proposal) = (self.team, self.proposal);
        let id = match (team.door, replacement) {
            (Door::Pages, replacement) => {
                let live = team.server.service.rooms().read(proposal).await.unwrap();
                let start = live.text.find(quote).unwrap();
                let [from, to] = [start, start + quote.len()].map(|offset| u32::try_from(offset).unwrap());
                let place = ThreadTarget::Offsets { seq: live.seq, from, to };
                let thread = NewThread { proposal, place, quote: quote.into(), kind, body: body.into(), draft: false };
                return match replacement {
                    Some(replacement) => team.page(who, SuggestReplacement { thread, original: quote.into(), replacement }).await,
                    None => team.page(who, StartThread { id: None, thread }).await,
                };
            }
            (Door::Rest, Some(new)) => team.post(who, &self.path("suggestions"), json!({ "old": quote, "new": new, "body": body })).await,
            (Door::Rest, None) => team.post(who, &self.path("threads"), json!({ "quote": quote, "body": body, "kind": kind })).await,
            (Door::Mcp, replacement) => {
                let point = json!({ "proposal": self.name, "quote": quote, "body": body, "kind": kind, "replacement": replacement });
                json!({ "id": team.tool(who, "comment", point).await.trim_start_matches("Started thread ").trim_end_matches('.') })
            }
        };
        serde_json::from_value(id["id"].clone()).unwrap()
    }

    /// On the pages, an author's answer waits for the next revision.
    pub async fn answer(&self, door: Door, who: Who, thread: ThreadId, outcome: Option<Outcome>, body: &str) {
        let team = self.team;
        match (door, outcome) {
            (Door::Pages, None) => drop(team.page(who, Reply { id: None, thread, body: body.into() }).await),
            (Door::Pages, Some(outcome)) => {
                let (body, changes) = (body.into(), ChangeChoice::default());
                team.page(who, AnswerPoint { id: None, thread, outcome, body, shared: true, changes }).await;
            }
            (Door::Rest, _) => {
                drop(team.post(who, &format!("/threads/{thread}/comments"), json!({ "body": body, "outcome": outcome })).await);
            }
            (Door::Mcp, _) => drop(team.tool(who, "answer", json!({ "thread": thread, "body": body, "outcome": outcome })).await),
        }
    }

    /// Posts an answer that was written on the page.
    pub async fn post_draft(&self, who: Who, thread: ThreadId) {
        let threads = self.team.page(who, ListThreads { proposal: self.proposal }).await;
        let draft = threads.iter().find(|one| one.id == thread).unwrap().drafted_answer().unwrap();
        self.team.page(who, PublishDraft { thread: ThreadId(draft.id.0) }).await;
    }

    pub async fn accept(&self, thread: ThreadId) {
        match self.team.door {
            Door::Pages => self.team.page(Who::Mira, AcceptSuggestion { thread, edition: 1 }).await,
            Door::Rest => drop(self.team.post(Who::Mira, &format!("/threads/{thread}/accept"), json!({ "edition": 1 })).await),
            Door::Mcp => drop(self.team.tool(Who::Mira, "answer", json!({ "thread": thread, "accept": 1 })).await),
        }
    }

    pub async fn reject(&self, thread: ThreadId, reason: &str) {
        if self.team.door == Door::Pages {
            return self.team.page(Who::Mira, RejectSuggestion { thread, edition: 1, reason: reason.into() }).await;
        }
        self.team.post(Who::Mira, &format!("/threads/{thread}/reject"), json!({ "edition": 1, "reason": reason })).await;
    }

    pub async fn resolve(&self, who: Who, thread: ThreadId) {
        if self.team.door == Door::Pages {
            return self.team.page(who, ResolveThread { thread, resolved: true }).await;
        }
        self.team.post(who, &format!("/threads/{thread}/resolve"), json!({ "resolved": true })).await;
    }

    /// Only the pages make a point of the summary, and resolve an approver's comments. Jonas unticks that.
    pub async fn judge(&self, who: Who, revision: i32, verdict: Verdict, disagreement: &str) -> ReviewId {
        let summary = format!("My verdict on revision {revision}.");
        if self.team.door == Door::Pages {
            let (proposal, resolve_own, disagreement) = (self.proposal, who == Who::Fay, disagreement.into());
            let review = SubmitReview { proposal, revision, verdict, summary, sent: None, resolve_own, disagreement, as_point: true };
            return self.team.page(who, review).await;
        }
        let review = json!({ "revision": revision, "verdict": verdict.as_str(), "summary": summary, "disagreement": disagreement });
        serde_json::from_value(self.team.post(who, &self.path("reviews"), review).await["id"].clone()).unwrap()
    }

    pub async fn withdraw(&self, who: Who, review: ReviewId) {
        if self.team.door == Door::Pages {
            return self.team.page(who, WithdrawReview { review }).await;
        }
        self.team.post(who, &format!("/reviews/{review}/withdraw"), json!({})).await;
    }

    /// A program names only the `chosen` outcomes. The dialog sends one for each point that it lists, and asks only about `asked`.
    pub async fn merge(&self, revision: i32, summary: &str, chosen: Vec<ThreadOutcome>, asked: &[ThreadId]) {
        let (team, proposal) = (self.team, self.proposal);
        let points = team.page(Who::Mira, GetMergeChoices { proposal }).await.points;
        assert_eq!(points.iter().filter(|point| point.needs_choice).map(|point| point.outcome.thread).collect::<Vec<_>>(), asked);
        if team.door != Door::Pages {
            team.post(Who::Mira, &self.path("merge"), json!({ "revision": revision, "summary": summary, "outcomes": chosen })).await;
            return;
        }
        let sort = |offered: ThreadOutcome| chosen.iter().find(|one| one.thread == offered.thread).cloned().unwrap_or(offered);
        let outcomes = points.into_iter().map(|point| sort(point.outcome)).collect();
        team.page(Who::Mira, MergeProposal { summary: summary.into(), outcomes, ..MergeProposal::new(proposal, revision) }).await;
    }
}
