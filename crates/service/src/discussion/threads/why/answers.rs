//! Lets an answered follow-up end with its answer.

use model::ids::ThreadId;
use model::why::EntryThread;

use super::events::Event;
use crate::{Result, Service};

impl Service {
    pub(super) async fn add_answers(&self, events: &mut [Event]) -> Result<()> {
        let threads = events.iter_mut().filter_map(|event| event.entry.thread.as_mut());
        let done: Vec<&mut EntryThread> = threads.filter(|thread| thread.is_resolved && thread.is_follow_up()).collect();
        let answers = self.load_follow_up_answers(&done.iter().map(|thread| thread.id).collect::<Vec<ThreadId>>()).await?;
        for thread in done {
            thread.answer = answers.get(&thread.id).cloned();
            if let Some((ending, answer)) = thread.ending.as_mut().zip(thread.answer.as_ref()) {
                ending.label = format!("Answered by {}", answer.by.signature());
                ending.words.clone_from(&answer.body);
            }
        }
        Ok(())
    }
}
