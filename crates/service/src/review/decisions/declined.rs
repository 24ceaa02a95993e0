//! The points of a merged review that its authors declined.

use db::decisions::DecisionRow;
use db::decode::former_member;
use model::decision::{CommentExcerpt, DeclinedPoint};
use model::erasure::FORMER_MEMBER;
use model::ids::ThreadId;
use model::thread::{Conclusion, Ending};

use super::words::FirstWords;
use crate::discussion::threads::endings::load_endings;
use crate::{Result, Service};

impl Service {
    /// It includes the points whose starter then disagreed, because the disagreement has only one side's words.
    pub(super) async fn list_declined(&self, row: &DecisionRow) -> Result<Vec<DeclinedPoint>> {
        let mut threads = super::threads_of(row);
        if threads.is_empty() {
            return Ok(Vec::new());
        }
        let mut endings = load_endings(&mut *self.db.acquire().await?, &threads).await?;
        endings.retain(|_, one| one.ending == Ending::Declined || one.ending == Ending::Disagreed && one.by != one.starter);
        threads.retain(|thread| endings.contains_key(thread));
        if threads.is_empty() {
            return Ok(Vec::new());
        }
        let words = FirstWords::load(&self.db, &threads, row.at).await?;
        let describe = |thread: ThreadId| {
            let Conclusion { starter, by, opening, answer, .. } = endings.remove(&thread)?;
            let [starter, by] = [starter, by].map(|person| if person.name == FORMER_MEMBER { former_member() } else { person });
            let raised = CommentExcerpt { by: starter, body: if opening.is_empty() { words.beginning(thread) } else { opening } };
            Some(DeclinedPoint { thread, raised, answer: CommentExcerpt { by, body: answer } })
        };
        Ok(threads.into_iter().filter_map(describe).collect())
    }
}
