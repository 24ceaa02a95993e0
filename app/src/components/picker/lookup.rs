//! Asks the server whom the typed words name, and turns the finished entries into rows.
//!
//! Questions go out one at a time, because an answer removes words from the field and so changes every later question.

use std::collections::VecDeque;

use api::sharing::FindPeople;
use leptos::prelude::*;
use leptos::task::spawn_local;
use model::picker::FoundPeople;

use super::Picker;
use crate::backend;

#[derive(Default)]
pub(super) struct Questions {
    waiting: VecDeque<Question>,
    is_asking: bool,
}

struct Question {
    words: String,
    /// Whether the last entry is complete, as after Enter.
    is_finished: bool,
}

impl Questions {
    /// Returns whether the caller must start to ask. Newer words replace unfinished words, but no Enter is forgotten.
    fn push(&mut self, question: Question) -> bool {
        self.waiting.retain(|earlier| earlier.is_finished);
        self.waiting.push_back(question);
        !std::mem::replace(&mut self.is_asking, true)
    }

    fn pop(&mut self) -> Option<Question> {
        self.is_asking = !self.waiting.is_empty();
        self.waiting.pop_front()
    }

    /// Replaces the answered words in each question, and drops the questions that have nothing new.
    fn shorten(&mut self, answered: &str, rest: &str) {
        self.waiting.retain_mut(|question| {
            let shorter = replace_start(&question.words, answered, rest).filter(|words| !words.is_empty());
            shorter.map(|words| question.words = words).is_some()
        });
    }
}

impl Picker {
    pub(super) fn look_up(self, is_finished: bool) {
        let Some(words) = self.typed.try_get_untracked() else { return };
        if self.questions.try_update_value(|questions| questions.push(Question { words, is_finished })) == Some(true) {
            spawn_local(async move {
                while let Some(question) = self.questions.try_update_value(Questions::pop).flatten() {
                    self.ask(question).await;
                }
            });
        }
    }

    async fn ask(self, Question { words, is_finished }: Question) {
        let Some(team) = self.team.try_get_value() else { return };
        let answer = backend::call(FindPeople { team, number: self.number, review: self.review, typed: words.clone(), is_finished }).await;
        let mut found = answer.unwrap_or_else(|error| FoundPeople { problem: Some(error.to_string()), ..FoundPeople::default() });
        let Some(is_newest) = self.questions.try_with_value(|questions| questions.waiting.is_empty()) else { return };
        // The user may have begun the next name meanwhile.
        let Some(left) = self.typed.try_with_untracked(|now| replace_start(now, &words, &found.rest)).flatten() else { return };
        if !found.taken.is_empty() {
            found.taken.drain(..).for_each(|choice| self.add(choice));
            self.typed.set(left);
            self.questions.update_value(|questions| questions.shorten(&words, &found.rest));
            self.found.set((found.rest.clone(), if found.rest.is_empty() { FoundPeople::default() } else { found }));
        } else if is_newest {
            self.found.set((words, found));
        }
    }
}

/// Returns `None` if the words no longer begin with `start`.
fn replace_start(words: &str, start: &str, replacement: &str) -> Option<String> {
    Some([replacement, words.strip_prefix(start)?].concat().trim_start().to_owned())
}
