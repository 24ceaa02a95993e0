//! Plays the sample's scripts through the real use cases, so that its hashes, gates and records are genuine.
//!
//! The scripts run with the clock set back and send no e-mail. The audit record and the security events keep the real time.

use std::collections::HashMap;

use api::designs::{ChangeDesignState, CreateProposal};
use api::fields::SaveFieldDraft;
use api::proposals::{CloseProposal, MergeProposal, SendForReview};
use api::reviews::SubmitReview;
use api::standing::RetireRisk;
use api::texts::{EditText, TextEdit};
use api::threads::{AnswerPoint, CommentOnQuote, OfferChanges, PostReply, Reply, ResolveThread};
use db::teams::TeamRow;
use futures::future::join_all;
use model::account::Caller;
use model::decision::{Fate, ThreadOutcome};
use model::design::DesignState;
use model::ids::{ProposalId, RiskId, ThreadId};
use model::proposal::ClosedAs;
use model::thread::{ChangeChoice, OfferedChange, Outcome};
use sample::{Act, Kept, Point, Scene, Who};
use time::{Duration, OffsetDateTime};
use tokio::sync::Semaphore;

use crate::{Error, Handle, Result, Service};

/// The time between two acts of one scene.
const PACE: Duration = Duration::minutes(4);

/// The longest script is a third of the work, so more would end no sooner.
const MAX_SIDE_BY_SIDE: u32 = 3;

/// The members of the sample team.
pub(super) struct Cast {
    pub visitor: Caller,
    pub mira: Caller,
    pub jonas: Caller,
}

impl Cast {
    fn get(&self, who: Who) -> &Caller {
        match who {
            Who::Visitor => &self.visitor,
            Who::Mira => &self.mira,
            Who::Jonas => &self.jonas,
        }
    }
}

/// Creates the designs in the order of their numbers, and then plays their scripts side by side.
pub(super) async fn play(service: &Service, team: &TeamRow, cast: &Cast) -> Result<()> {
    let now = service.clock.now();
    let mut designs = Vec::new();
    for design in sample::designs() {
        let past = service.backdated(team.id, now - design.age);
        let created = past.create_written_design(cast.get(design.author), &team.slug, design.markdown).await?;
        let (number, proposal, scenes) = (created.number, created.proposal, design.scenes);
        designs.push(DesignReplay { team, cast, scenes, number, proposal, revision: 0, threads: HashMap::new() });
    }
    // A quarter of the pool, because a script can need two connections and other requests go on.
    let turns = Semaphore::new((service.db.options().get_max_connections() / 4).clamp(1, MAX_SIDE_BY_SIDE) as usize);
    // A design can be superseded only once its successor is accepted, so those scenes come in a second pass.
    for may_supersede in [false, true] {
        let mut scripts = Vec::new();
        for design in &mut designs {
            scripts.push(design.play(service, now, may_supersede, &turns));
        }
        join_all(scripts).await.into_iter().collect::<Result<()>>()?;
    }
    Ok(())
}

/// How far one design's script has come.
struct DesignReplay<'a> {
    team: &'a TeamRow,
    cast: &'a Cast,
    /// Those that are still to come.
    scenes: &'static [Scene],
    number: i32,
    /// The newest proposal, and its newest revision.
    proposal: ProposalId,
    revision: i32,
    /// By their first comment.
    threads: HashMap<&'static str, ThreadId>,
}

impl DesignReplay<'_> {
    async fn play(&mut self, service: &Service, now: OffsetDateTime, may_supersede: bool, turns: &Semaphore) -> Result<()> {
        let _turn = turns.acquire().await;
        let cast = self.cast;
        while let [scene, later @ ..] = self.scenes
            && (may_supersede || !matches!(scene.acts, [Act::Supersede { .. }]))
        {
            let mut at = now - scene.age;
            for act in scene.acts {
                self.perform(&service.backdated(self.team.id, at), cast.get(scene.by), *act).await?;
                at += PACE;
            }
            self.scenes = later;
        }
        Ok(())
    }

    async fn perform(&mut self, past: &Service, by: &Caller, act: Act) -> Result<()> {
        let (team, number, proposal, revision) = (self.team.slug.clone(), self.number, self.proposal, self.revision);
        match act {
            Act::Propose { title, why } => {
                self.proposal = past.handle(by, CreateProposal { team, number, title: title.into(), why: why.into() }).await?.0;
            }
            Act::Edit(edits) => {
                let edits = edits.iter().map(|&(old, new)| TextEdit { old: old.into(), new: new.into() }).collect();
                past.edit_backdated(by, EditText { proposal, edits }).await?;
            }
            Act::Send(to) => self.revision = past.handle(by, self.request(to)).await?,
            Act::Raise(Point { kind, quote, comment }) => {
                let raise = CommentOnQuote { proposal, quote: quote.into(), body: comment.into(), kind: Some(kind) };
                self.threads.insert(comment, past.handle(by, raise).await?);
            }
            Act::Reply(point, body) => {
                past.handle(by, Reply { id: None, thread: self.thread(point)?, body: body.into() }).await?;
            }
            Act::Answer(point, body) => self.answer(past, by, point, (Outcome::Done, body, &[])).await?,
            Act::AnswerWith(point, body, quotes) => self.answer(past, by, point, (Outcome::Done, body, quotes)).await?,
            Act::Decline(point, body) => self.answer(past, by, point, (Outcome::WontDo, body, &[])).await?,
            Act::Disagree(point, body) => self.disagree(past, by, point, body).await?,
            Act::Resolve(point) => past.handle(by, ResolveThread { thread: self.thread(point)?, resolved: true }).await?,
            Act::Review(verdict, summary) => {
                past.handle(by, SubmitReview { summary: summary.into(), ..SubmitReview::new(proposal, revision, verdict) }).await?;
            }
            Act::PrepareMerge(summary) => self.prepare_merge(past, summary).await?,
            Act::Merge(summary, kept) => {
                let outcomes = kept.iter().map(|kept| self.outcome(past, *kept)).collect::<Result<_>>()?;
                let still_holds = past.proposal_context(proposal).await?.version > 0;
                past.handle(by, MergeProposal { summary: summary.into(), outcomes, still_holds, ..MergeProposal::new(proposal, revision) })
                    .await?;
            }
            Act::Reject(reason) => {
                past.handle(by, CloseProposal { closed_as: Some(ClosedAs::Rejected), ..CloseProposal::new(proposal, reason) }).await?;
            }
            Act::Retire(point, reason) => {
                past.handle(by, RetireRisk { team, number, risk: RiskId(self.thread(point)?.0), reason: reason.into() }).await?;
            }
            Act::Supersede { by: successor, reason } => {
                let (state, successor) = (DesignState::Superseded, Some(successor));
                past.handle(by, ChangeDesignState { team, number, state, successor, reason: reason.into() }).await?;
            }
        }
        Ok(())
    }

    fn request(&self, to: &[Who]) -> SendForReview {
        let reviewers = to.iter().map(|who| self.cast.get(*who).account.into()).collect();
        SendForReview::new(self.proposal, reviewers)
    }

    /// Saves the summary as everybody's draft of the Merge dialog's field, because the visitor can merge as any of them.
    async fn prepare_merge(&self, past: &Service, summary: &str) -> Result<()> {
        for person in [&self.cast.visitor, &self.cast.mira, &self.cast.jonas] {
            let draft = SaveFieldDraft { team: self.team.slug.clone(), field: format!("merge {}", self.proposal), text: summary.into() };
            past.handle(person, draft).await?;
        }
        Ok(())
    }

    fn outcome(&self, past: &Service, kept: Kept) -> Result<ThreadOutcome> {
        Ok(match kept {
            Kept::Risk(point, words) => ThreadOutcome::risk(self.thread(point)?, words.into()),
            Kept::FollowUp { point, task, who, days } => ThreadOutcome {
                thread: self.thread(point)?,
                fate: Fate::FollowUp,
                words: task.into(),
                person: Some(self.cast.get(who).account),
                due: Some((past.clock.now() + Duration::days(days.into())).date().to_string()),
            },
        })
    }

    /// Ticks the changes that show one of the quotes, as an author does on the card.
    async fn answer(&self, past: &Service, by: &Caller, point: Point, (outcome, body, quotes): (Outcome, &str, &[&str])) -> Result<()> {
        let (thread, mut changes) = (self.thread(point)?, ChangeChoice::default());
        if !quotes.is_empty() {
            let offered = past.handle(by, OfferChanges { thread, choice: ChangeChoice::default() }).await?;
            let is_quoted = |change: &OfferedChange| quotes.iter().any(|quote| change.html.contains(quote));
            changes.ticked = offered.into_iter().filter(is_quoted).map(|change| change.name).collect();
        }
        past.handle(by, AnswerPoint { id: None, thread, outcome, body: body.into(), shared: false, changes }).await.map(drop)
    }

    async fn disagree(&self, past: &Service, by: &Caller, point: Point, body: &str) -> Result<()> {
        let (thread, outcome) = (self.thread(point)?, Some(Outcome::Disagree));
        past.handle(by, PostReply { thread, body: body.into(), outcome, once: false, changes: Vec::new() }).await.map(drop)
    }

    fn thread(&self, point: Point) -> Result<ThreadId> {
        self.threads.get(point.comment).copied().ok_or_else(|| Error::not_found("point"))
    }
}
