//! The threads of the sample team.

use api::threads::{AnswerPoint, Reply, ResolveThread, StartThread};
use model::decision::{Fate, ThreadOutcome};
use model::ids::ProposalId;
use model::thread::{Kind, NewThread, Outcome, ThreadTarget};
use sample::{SampleOutcome, SamplePoint, SampleThread};
use time::Duration;

use super::SampleMembers;
use crate::{Error, Handle, Result, Service};

const FOLLOW_UP_TIME: Duration = Duration::weeks(2);

impl Service {
    /// Starts threads on the live text. The reviewer comments first, then the author and the reviewer take turns.
    pub(super) async fn sample_threads(&self, members: &SampleMembers<'_>, proposal: ProposalId, threads: &[SampleThread]) -> Result<()> {
        for thread in threads {
            let Some((first, replies)) = thread.comments.split_first() else { continue };
            let target = self.sample_place(proposal, thread.quote).await?;
            let new =
                NewThread { proposal, place: target, quote: thread.quote.into(), kind: thread.kind, body: (*first).into(), draft: false };
            let id = self.handle(&members.reviewer, StartThread { thread: new }).await?;
            for (turn, reply) in replies.iter().enumerate() {
                let who = if turn % 2 == 0 { &members.author } else { &members.reviewer };
                self.handle(who, Reply { thread: id, body: (*reply).into() }).await?;
            }
            if thread.resolved {
                self.handle(&members.author, ResolveThread { thread: id, resolved: true }).await?;
            }
        }
        Ok(())
    }

    /// Starts the reviewer's points, and drafts the author's answers for the next revision.
    pub(super) async fn sample_points(&self, members: &SampleMembers<'_>, proposal: ProposalId, points: &[SamplePoint]) -> Result<()> {
        for &SamplePoint { kind, quote, comment, answer } in points {
            let place = self.sample_place(proposal, quote).await?;
            let new = NewThread { proposal, place, quote: quote.into(), kind, body: comment.into(), draft: false };
            let thread = self.handle(&members.reviewer, StartThread { thread: new }).await?;
            self.handle(&members.author, AnswerPoint { thread, outcome: Outcome::Done, body: answer.into() }).await?;
        }
        Ok(())
    }

    /// Starts the questions that stay open, and returns what the merge makes of them.
    pub(super) async fn sample_outcomes(
        &self,
        members: &SampleMembers<'_>,
        proposal: ProposalId,
        left_open: &[SampleOutcome],
    ) -> Result<Vec<ThreadOutcome>> {
        let mut outcomes = Vec::new();
        for &SampleOutcome { quote, comment, fate, words } in left_open {
            let place = self.sample_place(proposal, quote).await?;
            let new = NewThread { proposal, place, quote: quote.into(), kind: Kind::Question, body: comment.into(), draft: false };
            let thread = self.handle(&members.reviewer, StartThread { thread: new }).await?;
            let due = (self.clock.now() + FOLLOW_UP_TIME).date().to_string();
            let (person, due) = (fate == Fate::FollowUp).then_some((members.admin.account, due)).unzip();
            outcomes.push(ThreadOutcome { thread, fate, words: words.into(), person, due });
        }
        Ok(outcomes)
    }

    /// Finds a passage in the live text, in UTF-16 units.
    async fn sample_place(&self, proposal: ProposalId, quote: &str) -> Result<ThreadTarget> {
        let live = self.rooms.read(proposal).await?;
        let (before, _) = live.text.split_once(quote).ok_or_else(|| Error::not_found("passage"))?;
        let units = |text: &str| u32::try_from(text.encode_utf16().count()).unwrap_or(u32::MAX);
        let from = units(before);
        Ok(ThreadTarget::Offsets { seq: live.seq, from, to: from + units(quote) })
    }
}
