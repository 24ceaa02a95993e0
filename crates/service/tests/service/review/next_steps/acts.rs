//! What people do to a proposal: at random, or because the page tells them to.

use api::conflicts::{ListConflicts, ResolveConflict};
use api::proposals::{AddReviewers, MergeProposal, SendForReview};
use api::reviews::{DeclineReview, GetReviewBoard, WithdrawReview};
use api::threads::{AnswerPoint, AssignThread, ListThreads, Reply, ResolveThread, StartThread};
use futures::FutureExt;
use model::account::Caller;
use model::conflict::Resolution;
use model::error::{AppError, Result};
use model::next_step::Step;
use model::review::{ReviewStatus, Verdict};
use model::thread::{Kind, NewThread, Outcome, Thread, ThreadTarget};
use rand::RngExt;
use rand::rngs::StdRng;
use rand::seq::IndexedRandom;

use super::Scene;

impl Scene {
    /// Returns what was tried. Many acts make no sense in a given state, and are refused.
    pub async fn act_at_random(&self, random: &mut StdRng) -> String {
        let (world, proposal) = (&self.world, self.proposal);
        let (reviewer, filler) = (*[&world.bo, &world.cy, &world.di].choose(random).unwrap(), format!("w{}w", random.random::<u32>()));
        let threads = self.threads(&world.ada).await;
        let (act, thread) = (random.random_range(0..36), threads.choose(random).map(|thread| thread.id));
        let (who, ada, service) = (if random.random() { &world.ada } else { reviewer }, &world.ada, &world.service);
        let author = if self.page(&world.di).await.wrote && random.random() { &world.di } else { ada };
        let (name, result): (&str, Result<()>) = match (act, thread) {
            (0..=2, _) => ("send", self.send(author, Vec::from_iter(random.random_bool(0.7).then_some(reviewer))).await),
            (3..=4, _) => ("request changes", self.review(reviewer, Verdict::RequestChanges).await),
            (5..=7, _) => ("approve", self.review(reviewer, Verdict::Approve).await),
            (8, _) => ("review", self.review(reviewer, Verdict::Comment).await),
            (9, _) => ("edit", self.edit(ada, &filler).map(Ok).await),
            (10, _) => ("edit and undo", self.edit_and_undo().map(Ok).await),
            (11, _) => ("conflicting merge", self.merge_other(|text| reword(text, "Every payment", &filler)).map(Ok).await),
            (12, _) => ("other merge", self.merge_other(|text| reword(text, "One table", &filler)).map(Ok).await),
            (13, _) => ("keep mine", self.keep_mine(ada).map(Ok).await),
            (14, _) => ("decline", service.call(reviewer, DeclineReview { proposal, reason: "Away.".into(), instead: None }).await),
            (15, _) => ("withdraw", self.withdraw(reviewer).await),
            (16..=17, Some(thread)) => ("reply", service.call(who, Reply { id: None, thread, body: filler }).await.map(drop)),
            (23, _) => ("join in", self.edit(&world.di, &filler).map(Ok).await),
            (24..=25, _) => ("invite or join", self.invite_or_join().await),
            (18..=19 | 26..=30, Some(thread)) => (
                "done",
                service.call(author, AnswerPoint { shared: act != 18, ..AnswerPoint::new(thread, Outcome::Done, filler) }).await.map(drop),
            ),
            (20, Some(thread)) => ("not yet", service.call(reviewer, AnswerPoint::new(thread, Outcome::NotYet, filler)).await.map(drop)),
            (21, Some(thread)) => ("resolve", service.call(who, ResolveThread { thread, resolved: true }).await),
            (22, Some(thread)) => ("assign", service.call(ada, AssignThread { thread, to: Some(reviewer.account) }).await),
            _ => {
                let (kind, draft) = (*Kind::ALL.choose(random).unwrap(), random.random_bool(0.3));
                let thread = NewThread { proposal, place: ThreadTarget::Whole, quote: String::new(), kind, body: filler, draft };
                ("comment", service.call(if draft { reviewer } else { who }, StartThread { id: None, thread }).await.map(drop))
            }
        };
        assert!(!matches!(result, Err(AppError::Internal { .. })), "{name}: {result:?}");
        world.service.run_due_jobs().await.unwrap();
        format!("{name} ({} or {}){}", reviewer.name, who.name, if result.is_ok() { "" } else { ", refused" })
    }

    /// Takes a step as a willing person would. None of this may be refused.
    pub async fn take(&self, who: &Caller, step: Step) {
        let (world, proposal) = (&self.world, self.proposal);
        if who.account == world.eve.account && self.is_eve_invited() {
            return self.invite_or_join().await.unwrap();
        }
        let open: Vec<Thread> = self.threads(who).await.into_iter().filter(|thread| thread.resolved.is_none() && !thread.draft).collect();
        match step {
            Step::ResolveConflicts => self.keep_mine(who).await,
            Step::Send | Step::SendAnswers => self.send(who, vec![]).await.unwrap(),
            Step::Merge => world.service.call(who, MergeProposal::new(proposal, self.newest().await)).await.map(drop).unwrap(),
            Step::Answer => {
                for thread in open.iter().filter(|thread| thread.yours && !thread.is_started_by_caller()) {
                    world.service.call(who, Reply { id: None, thread: thread.id, body: "Because.".into() }).await.unwrap();
                }
                if self.page(who).await.is_author(who.account) {
                    self.send(who, vec![]).await.unwrap();
                }
            }
            Step::Revise => self.edit(who, &format!("r{}", self.newest().await)).await,
            Step::Review => self.review(who, Verdict::Approve).await.unwrap(),
            Step::Check => self.resolve(who, open.iter().filter(|thread| thread.is_started_by_caller() && thread.answered.is_some())).await,
            Step::AskReviewer => self.ask_everybody(who).await,
            Step::MeetChecks => {
                // The authors ask whoever started a blocking comment to resolve it.
                for starter in [&world.ada, &world.bo, &world.cy, &world.di] {
                    let is_own = |thread: &&Thread| thread.started_by().is_some_and(|by| by.id == Some(starter.account));
                    self.resolve(starter, open.iter().filter(is_own).filter(|thread| thread.kind == Kind::Blocking)).await;
                }
                self.ask_everybody(who).await;
            }
            Step::MergeLater => unreachable!("no rule of this test has a time for comments"),
        }
        world.service.run_due_jobs().await.unwrap();
    }

    pub async fn threads(&self, who: &Caller) -> Vec<Thread> {
        let mut threads = self.world.service.call(who, ListThreads { proposal: self.proposal }).await.unwrap();
        // Ids are random, and a seed must always choose the same thread.
        threads.sort_by_key(|thread| thread.comments[0].body.clone());
        threads
    }

    pub async fn keep_mine(&self, who: &Caller) {
        let (service, proposal) = (&self.world.service, self.proposal);
        for conflict in service.call(who, ListConflicts { proposal }).await.unwrap() {
            service.call(who, ResolveConflict { proposal, conflict: conflict.id, resolution: Resolution::Mine, mine: None }).await.unwrap();
        }
    }

    async fn newest(&self) -> i32 {
        self.page(&self.world.vi).await.newest_revision().unwrap_or(1)
    }

    async fn send(&self, who: &Caller, to: Vec<&Caller>) -> Result<()> {
        let (proposal, reviewers) = (self.proposal, to.iter().map(|reviewer| reviewer.account.into()).collect());
        let listed = self.threads(who).await.into_iter().flat_map(|thread| thread.comments).filter(|one| one.is_shared).map(|one| one.id);
        let listed: Vec<_> = listed.collect();
        let others = async || -> Vec<uuid::Uuid> {
            let query = sqlx::query_scalar("select id from drafts where proposal = $1 and (account <> $2 or is_shared) order by id");
            query.bind(proposal.0).bind(who.account.0).fetch_all(&self.world.db).await.unwrap()
        };
        let mut unlisted = others().await;
        unlisted.retain(|draft| listed.iter().all(|answer| answer.0 != *draft));
        self.world.service.call(who, SendForReview { answers: Some(listed), ..SendForReview::new(proposal, reviewers) }).await?;
        assert_eq!(others().await, unlisted);
        Ok(())
    }

    async fn ask_everybody(&self, who: &Caller) {
        let reviewers = vec![self.world.bo.account.into(), self.world.cy.account.into(), self.world.di.account.into()];
        self.world.service.call(who, AddReviewers { proposal: self.proposal, reviewers }).await.unwrap();
    }

    async fn review(&self, who: &Caller, verdict: Verdict) -> Result<()> {
        self.world.review(who, self.proposal, self.newest().await, verdict).await.map(drop)
    }

    async fn withdraw(&self, who: &Caller) -> Result<()> {
        let board = self.world.service.call(who, GetReviewBoard { proposal: self.proposal }).await?;
        let own = board.reviews.iter().find(|review| review.by.id == Some(who.account) && review.standing == ReviewStatus::Stands);
        let Some(own) = own else { return Ok(()) };
        self.world.service.call(who, WithdrawReview { review: own.id }).await
    }

    async fn resolve(&self, who: &Caller, threads: impl Iterator<Item = &Thread>) {
        for thread in threads {
            self.world.service.call(who, ResolveThread { thread: thread.id, resolved: true }).await.unwrap();
        }
    }

    pub async fn edit(&self, who: &Caller, filler: &str) {
        self.world.write(who, self.proposal, &reword(&self.world.text(self.proposal).await, "Every payment", filler)).await;
    }

    /// Makes the log longer and leaves the text as it was.
    async fn edit_and_undo(&self) {
        let text = self.world.text(self.proposal).await;
        self.edit(&self.world.ada, "undone").await;
        self.world.write(&self.world.ada, self.proposal, &text).await;
    }
}

/// Rewrites the end of the line that begins with `start`.
fn reword(text: &str, start: &str, filler: &str) -> String {
    text.split_inclusive('\n').map(|line| if line.starts_with(start) { format!("{start} is {filler}.\n") } else { line.into() }).collect()
}
