//! An author's page, which remembers edits and ticks by the same rules as the real one.

use api::threads::{ChooseChanges, ListThreads};
use model::account::Caller;
use model::ids::ThreadId;
use model::thread::{Choices, OfferedChange, Outcome, Positions, Round, Thread};
use time::OffsetDateTime;

use super::{Scene, tagged};

pub struct Page<'s> {
    scene: &'s Scene,
    pub who: &'s Caller,
    choices: Choices,
}

impl<'s> Page<'s> {
    pub fn open(scene: &'s Scene, who: &'s Caller) -> Self {
        Self { scene, who, choices: Choices::default() }
    }

    async fn threads(&self) -> Vec<Thread> {
        self.scene.world.service.call(self.who, ListThreads { proposal: self.scene.proposal }).await.unwrap()
    }

    async fn thread(&self, id: ThreadId) -> Thread {
        self.threads().await.into_iter().find(|thread| thread.id == id).unwrap()
    }

    /// Takes what the editor reports while a card is open.
    pub async fn report(&mut self, card: ThreadId, edits: Vec<Positions>) {
        let round = Round { me: self.who.account, sent: Some(OffsetDateTime::UNIX_EPOCH), is_author: true };
        let thread = self.thread(card).await;
        self.choices.add_edits(&thread, round, edits);
    }

    /// Edits as [`Scene::edit`] does with a card open, and pauses.
    pub async fn edit(&mut self, card: ThreadId, before: &str, deleted: &str, typed: &str) {
        self.report(card, self.scene.edit(self.who, before, deleted, typed).await).await;
        self.pause().await;
    }

    pub async fn pause(&mut self) {
        let threads = self.threads().await;
        for (thread, choice) in self.choices.take_unsaved(&threads) {
            self.scene.world.service.call(self.who, ChooseChanges { thread, choice }).await.unwrap();
        }
    }

    /// Keeps only what the device stores.
    pub async fn reload(&mut self) {
        let (threads, before) = (self.threads().await, std::mem::take(&mut self.choices));
        for kept in threads.iter().filter_map(|thread| before.to_keep(thread.id)) {
            self.choices.restore(serde_json::from_str(&serde_json::to_string(kept).unwrap()).unwrap(), &threads);
        }
        self.pause().await;
    }

    pub async fn offer(&self, card: ThreadId) -> Vec<OfferedChange> {
        self.scene.offer(self.who, card, &self.choices.of(&self.thread(card).await)).await
    }

    /// Returns the inserted words of the ticked changes.
    pub async fn ticked(&self, card: ThreadId) -> Vec<String> {
        self.offer(card).await.iter().filter(|change| change.is_ticked).flat_map(|change| tagged(&change.html, "ins")).collect()
    }

    /// Ticks or unticks the change that inserts some words.
    pub async fn tick(&mut self, card: ThreadId, words: &str, is_ticked: bool) {
        let change = self.offer(card).await.into_iter().find(|change| tagged(&change.html, "ins") == [words]).unwrap();
        let thread = self.thread(card).await;
        self.choices.set(&thread, change.name, is_ticked);
        self.pause().await;
    }

    pub async fn done(&mut self, card: ThreadId) {
        let thread = self.thread(card).await;
        self.scene.answer(self.who, card, Outcome::Done, self.choices.take(&thread)).await;
    }
}
