//! What the margin of the accepted text knows, and what the reader's events do to it.

use std::collections::BTreeMap;

use api::why::GetPassageHistory;
use leptos::prelude::*;
use model::bridge::events::TextEvent;
use model::ids::ThreadId;
use model::role::Permission;
use model::selection::RawSelection;
use model::why::{ExplainedText, PassageMark};
use uuid::Uuid;

use crate::components::{LoadedHistory, Refetchable, loaded_history, loaded_marks};
use crate::pages::library::design::facts::LiveFacts;
use crate::pages::library::design::propose_dialog::Proposing;

#[derive(Clone, Copy)]
pub(in crate::pages::library::design) struct Margin {
    pub team: StoredValue<String>,
    pub number: i32,
    /// The version on the screen.
    pub version: i32,
    pub may_ask: bool,
    pub proposing: Proposing,
    pub marks: Refetchable<Vec<PassageMark>>,
    /// The passage or thread whose card is wanted.
    pub opened: RwSignal<Option<ThreadId>>,
    pub history: LoadedHistory,
    /// The passage of the question that is being written.
    pub asking: RwSignal<Option<RawSelection>>,
    /// Where that passage is now, in px from the top of the text.
    pub asking_top: RwSignal<i32>,
    /// Each passage's distance from the top of the text, in px.
    pub tops: RwSignal<BTreeMap<ThreadId, i32>>,
    selection: StoredValue<Option<RawSelection>>,
    facts: LiveFacts,
}

impl Margin {
    pub fn new(team: String, facts: LiveFacts, proposing: Proposing) -> Self {
        let design = &facts.get_untracked().design;
        let (team, number, version, opened) = (StoredValue::new(team), design.number, design.version, RwSignal::new(None::<ThreadId>));
        let text = move || ExplainedText::Accepted { team: team.get_value(), number, version };
        Self {
            team,
            number,
            version,
            may_ask: design.role.may(Permission::Discuss) && !design.archived,
            proposing,
            marks: loaded_marks(text),
            opened,
            history: loaded_history(move || opened.get_untracked().map(|id| GetPassageHistory { text: text(), id })),
            asking: RwSignal::new(None),
            asking_top: RwSignal::new(0),
            tops: RwSignal::new(BTreeMap::new()),
            selection: StoredValue::new(None),
            facts,
        }
    }

    pub fn apply(self, event: TextEvent) {
        match event {
            TextEvent::Layout { tops } => self.tops.set(tops),
            TextEvent::Thread { thread } => self.open(thread),
            TextEvent::Selection { selection } => self.selection.set_value(selection),
            TextEvent::Compose { suggest: true } => self.proposing.start(self.selection.get_value().map(|selection| selection.from)),
            TextEvent::Compose { suggest: false } => {
                self.opened.set(None);
                self.asking_top.set(self.selection.get_value().map_or(0, |selection| selection.top));
                self.asking.set(self.selection.get_value());
            }
            TextEvent::DraftMoved { top } => self.asking_top.set(top),
            _ => {}
        }
    }

    pub fn open(self, thread: ThreadId) {
        self.asking.set(None);
        self.opened.set(Some(thread));
    }

    /// Loads the marks again, with the open card.
    pub fn refetch(self) {
        self.marks.refetch();
        self.history.refetch();
    }

    pub fn has_proposal(self, id: Uuid) -> bool {
        self.facts.get_untracked().proposals.items.iter().any(|proposal| proposal.id.0 == id)
    }
}
