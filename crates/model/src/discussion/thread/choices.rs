//! What a page remembers of an author's edits and ticks for each comment, from opening its card until the answer is sent.

use serde::{Deserialize, Serialize};

use super::{ChangeChoice, ChangeName, Outcome, PointState, Positions, Round, Thread};
use crate::ids::{CommentId, ThreadId};

/// One comment's choice, as a device stores it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct KeptChoice {
    pub thread: ThreadId,
    /// The thread's last published answer or Not yet. The next one ends the choice, because it was made for the round before.
    after: Option<CommentId>,
    choice: ChangeChoice,
    /// Whether the caller's Done has all of it.
    #[serde(skip)]
    is_saved: bool,
}

#[derive(Clone, Debug, Default)]
pub struct Choices(Vec<KeptChoice>);

impl Choices {
    pub fn of(&self, thread: &Thread) -> ChangeChoice {
        self.0.iter().find(|kept| kept.is_for(thread)).map_or_default(|kept| kept.choice.clone())
    }

    /// Notes the edits that were made while a thread's card was open, if the caller has to answer there or has an unsent Done.
    pub fn add_edits(&mut self, thread: &Thread, round: Round, edits: Vec<Positions>) {
        let is_other_authors = thread.yours && thread.drafted_answer().is_some_and(|answer| !answer.mine);
        if thread.point_state(round) == PointState::ToAnswer || is_other_authors || has_own_done(thread) {
            self.change(thread, |choice| choice.add_edits(edits));
        }
    }

    pub fn set(&mut self, thread: &Thread, name: ChangeName, is_ticked: bool) {
        self.change(thread, |choice| choice.set(name, is_ticked));
    }

    /// Returns the choice for an answer that is being given, and forgets the choice.
    pub fn take(&mut self, thread: &Thread) -> ChangeChoice {
        let choice = self.of(thread);
        self.forget(thread.id);
        choice
    }

    pub fn forget(&mut self, thread: ThreadId) {
        self.0.retain(|kept| kept.thread != thread);
    }

    /// Returns what the caller's unsent Dones do not have yet, and counts that as saved.
    ///
    /// The edits stay, because the server counts all that were made since the Done. So does what was unticked, or they would tick it again.
    pub fn take_unsaved(&mut self, threads: &[Thread]) -> Vec<(ThreadId, ChangeChoice)> {
        let mut unsaved = Vec::new();
        for kept in &mut self.0 {
            if !kept.is_saved && threads.iter().any(|thread| kept.is_for(thread) && has_own_done(thread)) {
                unsaved.push((kept.thread, kept.choice.clone()));
                kept.choice.ticked.clear();
                kept.is_saved = true;
            }
        }
        unsaved
    }

    /// Returns what a reload must bring back for a thread.
    pub fn to_keep(&self, thread: ThreadId) -> Option<&KeptChoice> {
        self.0.iter().find(|kept| kept.thread == thread && !kept.is_saved)
    }

    /// Takes up what an earlier page has kept, unless its comment is settled or in another round. What this page has noted comes after it.
    pub fn restore(&mut self, kept: KeptChoice, threads: &[Thread]) {
        let Some(thread) = threads.iter().find(|thread| kept.is_for(thread) && thread.resolved.is_none()) else { return };
        let ChangeChoice { mut edited, ticked, unticked } = self.take(thread);
        edited.retain(|edit| !kept.choice.edited.contains(edit));
        self.0.push(kept);
        self.change(thread, |choice| {
            choice.add_edits(edited);
            for (names, is_ticked) in [(ticked, true), (unticked, false)] {
                for name in names {
                    choice.set(name, is_ticked);
                }
            }
        });
    }

    fn change(&mut self, thread: &Thread, change: impl FnOnce(&mut ChangeChoice)) {
        let mut choice = self.take(thread);
        change(&mut choice);
        self.0.push(KeptChoice { thread: thread.id, after: last_outcome(thread), choice, is_saved: false });
    }
}

impl KeptChoice {
    fn is_for(&self, thread: &Thread) -> bool {
        self.thread == thread.id && self.after == last_outcome(thread)
    }
}

fn last_outcome(thread: &Thread) -> Option<CommentId> {
    let ends_round = |outcome: Outcome| !outcome.is_from_meeting();
    thread.comments.iter().rfind(|comment| !comment.draft && comment.outcome.is_some_and(ends_round)).map(|comment| comment.id)
}

fn has_own_done(thread: &Thread) -> bool {
    thread.drafted_answer().is_some_and(|answer| answer.mine && answer.outcome == Some(Outcome::Done))
}
