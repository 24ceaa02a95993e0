//! What an author has edited or ticked for each comment, and the changes that the server offers for its answer.

use api::threads::{ChooseChanges, OfferChanges};
use leptos::prelude::*;
use leptos::task::spawn_local;
use model::ids::ThreadId;
use model::thread::{CarriedChange, ChangeChoice, ChangeName, OfferedChange, PointState};

use super::state::MarginState;
use crate::components::Toasts;
use crate::{backend, unconfirmed};

#[derive(Clone, Copy, Default)]
pub struct Offers {
    /// What was done for the answers that are not given yet.
    choices: StoredValue<Vec<(ThreadId, ChangeChoice)>>,
    lists: RwSignal<Vec<(ThreadId, Vec<OfferedChange>)>>,
    /// Counts the requests and the ticks, so that an older answer undoes neither.
    turn: StoredValue<u32>,
    /// Whether the editor has edits that the server has not acknowledged.
    pub has_unsaved_edits: StoredValue<bool>,
}

impl Offers {
    pub fn list(&self, thread: ThreadId) -> Vec<OfferedChange> {
        self.lists.read().iter().find(|(own, _)| *own == thread).map_or_default(|(_, list)| list.clone())
    }

    pub fn change_choice(&self, thread: ThreadId, change: impl FnOnce(&mut ChangeChoice)) {
        let mut choice = self.take_choice(thread);
        change(&mut choice);
        self.choices.update_value(|all| all.push((thread, choice)));
    }

    /// Returns the choice for an answer, and forgets the choice.
    pub fn take_choice(&self, thread: ThreadId) -> ChangeChoice {
        let taken = self.choices.try_update_value(|all| Some(all.remove(all.iter().position(|(own, _)| *own == thread)?).1));
        taken.flatten().unwrap_or_default()
    }

    fn next_turn(&self) -> u32 {
        self.turn.update_value(|turn| *turn += 1);
        self.turn.get_value()
    }
}

impl MarginState {
    /// Returns the changes that a thread's answer carries, as HTML.
    pub fn carried_html(&self, thread: ThreadId) -> Vec<String> {
        let html = |change: &CarriedChange| if let CarriedChange::Shown { html, .. } = change { Some(html.clone()) } else { None };
        self.diffs.read().iter().filter(|diff| diff.thread == thread).flat_map(|diff| &diff.carried).filter_map(html).collect()
    }

    /// Fetches a thread's offer, and then that of the next comment to answer, so that its card does not grow under the pointer.
    pub fn fetch_offers(&self, thread: ThreadId) {
        let listed = self.listed.get_untracked();
        let later = listed.iter().skip_while(|one| one.id != thread).skip(1);
        let next = later.chain(&listed).find(|one| one.id != thread && one.state == PointState::ToAnswer).map(|one| one.id);
        let (offers, turn) = (self.offers, self.offers.next_turn());
        let choice = |thread| offers.choices.with_value(|all| all.iter().find(|(own, _)| *own == thread).map(|(_, choice)| choice.clone()));
        let requests: Vec<_> =
            [thread].into_iter().chain(next).map(|thread| OfferChanges { thread, choice: choice(thread).unwrap_or_default() }).collect();
        spawn_local(async move {
            for request in requests {
                let (thread, answer) = (request.thread, backend::call(request).await);
                let Some(list) = answer.ok().filter(|_| offers.turn.try_get_value() == Some(turn)) else { return };
                offers.lists.update(|all| {
                    all.retain(|(own, _)| *own != thread);
                    all.push((thread, list));
                });
            }
        });
    }

    /// Ticks or unticks a change. An answer that `is_given` is stored already, so the server is told at once.
    pub fn tick_change(&self, thread: ThreadId, (name, is_ticked): (ChangeName, bool), is_given: bool, toasts: Toasts) {
        self.offers.next_turn();
        self.offers.lists.update(|all| {
            let listed = all.iter_mut().filter(|(own, _)| *own == thread).flat_map(|(_, list)| list);
            listed.filter(|change| change.name == name).for_each(|change| change.is_ticked = is_ticked);
        });
        if !is_given {
            return self.offers.change_choice(thread, |choice| choice.set(name, is_ticked));
        }
        let (margin, mut choice) = (*self, ChangeChoice::default());
        choice.set(name, is_ticked);
        unconfirmed::send(backend::call(ChooseChanges { thread, choice }), move |answer| {
            if let Err(error) = answer {
                toasts.show(format!("Your choice was not saved. {error}"));
                if !margin.outbox.is_disposed() {
                    margin.fetch_offers(thread);
                }
            }
        });
    }
}
