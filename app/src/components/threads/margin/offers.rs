//! What an author has edited or ticked for each comment, and the changes that the server offers for its answer.
//!
//! A choice is stored like a field's draft until a Done on the server has it.

use api::threads::{ChooseChanges, OfferChanges};
use leptos::prelude::*;
use leptos::task::spawn_local;
use model::ids::{ProposalId, ThreadId};
use model::thread::{CarriedChange, ChangeChoice, ChangeName, Choices, KeptChoice, OfferedChange, PointState, Positions, Thread};

use super::state::MarginState;
use crate::components::threads::outbox::wait_until_saved;
use crate::components::{RoutedPath, Toasts};
use crate::{backend, editor, unconfirmed};

#[derive(Clone, Copy, Default)]
pub struct Offers {
    choices: StoredValue<Choices>,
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

    fn next_turn(&self) -> u32 {
        self.turn.update_value(|turn| *turn += 1);
        self.turn.get_value()
    }
}

fn prefix(proposal: ProposalId) -> String {
    format!("ticks {proposal} ")
}

/// Takes up the choices that earlier pages have stored, and gives an unsent Done the edits that are made for it later.
pub fn track_choices() {
    let (margin, toasts, path) = (expect_context::<MarginState>(), expect_context::<Toasts>(), use_context::<RoutedPath>());
    Effect::watch(move || margin.paused.track(), move |(), _, _| margin.save_choices(toasts), false);
    Effect::new(move || {
        let path = path.map(|path| path.0.get_untracked());
        spawn_local(async move {
            let stored = editor::load_field_drafts(&prefix(margin.proposal), path).await;
            if stored.is_empty() || margin.outbox.is_disposed() {
                return;
            }
            for kept in stored.iter().filter_map(|json| serde_json::from_slice::<KeptChoice>(json.as_bytes()).ok()) {
                let thread = kept.thread;
                margin.threads.with_untracked(|all| margin.offers.choices.update_value(|choices| choices.restore(kept, all)));
                margin.store_choice(thread);
            }
            margin.paused.notify();
        });
    });
}

impl MarginState {
    /// Notes the edits that were made while a thread's card was open.
    pub fn add_edits(&self, thread: ThreadId, edits: Vec<Positions>) {
        let round = self.round.get_untracked();
        self.change_choice(thread, |choices, thread| choices.add_edits(thread, round, edits));
    }

    /// Returns the choice for an answer that is being given, and forgets the choice.
    pub fn take_choice(&self, thread: ThreadId) -> ChangeChoice {
        self.change_choice(thread, Choices::take).unwrap_or_default()
    }

    pub fn tick_change(&self, thread: ThreadId, name: ChangeName, is_ticked: bool, toasts: Toasts) {
        self.offers.next_turn();
        self.offers.lists.update(|all| {
            let listed = all.iter_mut().filter(|(own, _)| *own == thread).flat_map(|(_, list)| list);
            listed.filter(|change| change.name == name).for_each(|change| change.is_ticked = is_ticked);
        });
        self.change_choice(thread, |choices, thread| choices.set(thread, name, is_ticked));
        self.save_choices(toasts);
    }

    /// Sends what was edited or ticked for the user's unsent Dones since they were given.
    pub fn save_choices(&self, toasts: Toasts) {
        let margin = *self;
        let unsaved = self.threads.with_untracked(|all| self.offers.choices.try_update_value(|choices| choices.take_unsaved(all)));
        for (thread, choice) in unsaved.unwrap_or_default() {
            self.store_choice(thread);
            let (needs_edits, has_unsaved_edits) = (!choice.edited.is_empty(), self.offers.has_unsaved_edits);
            let request = async move {
                if needs_edits {
                    wait_until_saved(has_unsaved_edits).await?;
                }
                backend::call(ChooseChanges { thread, choice }).await
            };
            unconfirmed::send(request, move |answer| {
                if let Err(error) = answer {
                    toasts.show(format!("Your choice of changes was not saved. {error}"));
                    if !margin.outbox.is_disposed() {
                        margin.take_choice(thread);
                        margin.fetch_offers(thread);
                    }
                }
            });
        }
    }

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
        let choice = |id| self.threads.with_untracked(|all| Some(offers.choices.read_value().of(all.iter().find(|one| one.id == id)?)));
        let requests: Vec<_> =
            [thread].into_iter().chain(next).map(|thread| OfferChanges { thread, choice: choice(thread).unwrap_or_default() }).collect();
        spawn_local(async move {
            // What is ticked depends on the answers and the ticks that are still on their way.
            drop(unconfirmed::wait().await);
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

    fn change_choice<T>(&self, id: ThreadId, change: impl FnOnce(&mut Choices, &Thread) -> T) -> Option<T> {
        let was_stored = self.offers.choices.try_with_value(|choices| choices.to_keep(id).is_some())?;
        let changed = self.threads.with_untracked(|all| {
            let thread = all.iter().find(|one| one.id == id)?;
            self.offers.choices.try_update_value(|choices| change(choices, thread))
        });
        if was_stored || self.offers.choices.with_value(|choices| choices.to_keep(id).is_some()) {
            self.store_choice(id);
        }
        changed
    }

    fn store_choice(&self, thread: ThreadId) {
        let json = self.offers.choices.with_value(|choices| serde_json::to_string(choices.to_keep(thread)?).ok());
        editor::keep_field(&format!("{}{thread}", prefix(self.proposal)), &json.unwrap_or_default());
    }
}
