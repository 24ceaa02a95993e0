//! All that a design's page says around its text. It follows what others do, whereas the text stays until the reader asks for the new one.

use std::sync::Arc;
use std::time::Duration;

use api::designs::{GetDesign, ListProposals};
use api::standing::GetStanding;
use futures::future::join;
use leptos::prelude::*;
use model::decision::Decisions;
use model::design::DesignPage;
use model::error::Result;
use model::page::Page;
use model::proposal::ProposalSummary;
use serde::{Deserialize, Serialize};

use crate::backend;
use crate::components::Refetchable;
use crate::live::{PageHint, on_hint};

/// The page size of lists. A design with this many proposals may have more.
const PAGE_SIZE: usize = 50;

/// Hints are collected for this long, because the page hears of every change in the user's teams.
const DELAY: Duration = Duration::from_secs(2);

#[derive(PartialEq, Serialize, Deserialize)]
pub(super) struct Facts {
    pub design: DesignPage,
    pub decisions: Decisions,
    pub proposals: Page<ProposalSummary>,
}

impl Facts {
    pub async fn load(team: String, number: i32) -> Result<Self> {
        let (design, decisions) =
            join(backend::call(GetDesign { team: team.clone(), number }), backend::call(GetStanding { team: team.clone(), number })).await;
        let (mut design, decisions) = (design?, decisions?);
        let proposals = if design.proposals.len() < PAGE_SIZE {
            Page { items: std::mem::take(&mut design.proposals), next: None }
        } else {
            backend::call(ListProposals { team, number, after: None }).await?
        };
        Ok(Self { design, decisions, proposals })
    }

    pub fn open_proposals(&self) -> Vec<ProposalSummary> {
        self.proposals.items.iter().filter(|proposal| proposal.state.is_open()).cloned().collect()
    }

    /// Returns whether the design stands where it stood, and the user may do the same with it.
    pub fn stands_as(&self, other: &Self) -> bool {
        let (own, other) = (&self.design, &other.design);
        own.standing == other.standing && own.life == other.life && own.role == other.role
    }

    /// The decision's card keeps track of what is ticked off or retired in it, so that nothing moves under the pointer.
    pub fn has_card_of(&self, other: &Self) -> bool {
        let unticked = |decisions: &Decisions| {
            let mut decisions = decisions.clone();
            decisions.risks.iter_mut().for_each(|risk| risk.retired = None);
            decisions.follow_ups.iter_mut().for_each(|one| (one.done, one.overdue, one.paused, one.answer) = Default::default());
            decisions
        };
        self.stands_as(other) && unticked(&self.decisions) == unticked(&other.decisions)
    }
}

/// The newest facts.
#[derive(Clone, Copy)]
pub(super) struct LiveFacts(Refetchable<Arc<Facts>>);

impl LiveFacts {
    pub fn new(team: String, first: Facts) -> Self {
        let number = first.design.number;
        let fetch = move || {
            let facts = Facts::load(team.clone(), number);
            async move { facts.await.map(Arc::new) }
        };
        let (facts, is_due) = (Self(Refetchable::new(Arc::new(first), fetch)), StoredValue::new(false));
        on_hint(move |hint| {
            let may_differ = match hint {
                // A user who has lost the design keeps the page as it was, and asks again only when their access changes.
                PageHint::Designs { .. } => !untrack(|| facts.0.error()).is_some_and(|error| matches!(error.status(), 401 | 403 | 404)),
                PageHint::Access | PageHint::All => true,
                _ => false,
            };
            if may_differ && is_due.try_update_value(|is_due| std::mem::replace(is_due, true)) == Some(false) {
                facts.refetch_soon(is_due);
            }
        });
        facts
    }

    /// Waits while nobody sees the page, and while a dialog is open, which must not change under the user's hands.
    fn refetch_soon(self, is_due: StoredValue<bool>) {
        let refetch = move || {
            let must_wait = document().hidden() || matches!(document().query_selector("dialog[open]"), Ok(Some(_)));
            match is_due.try_update_value(|is_due| *is_due = must_wait) {
                Some(()) if must_wait => self.refetch_soon(is_due),
                _ => self.0.refetch(),
            }
        };
        set_timeout(refetch, DELAY);
    }

    /// Loads them at once, for a change of the user's own.
    pub fn refetch(self) {
        self.0.refetch();
    }

    /// Takes no more news, because the whole page is about to be loaded again.
    pub fn stop(self) {
        self.0.hold();
    }

    pub fn get(self) -> Arc<Facts> {
        self.0.get()
    }

    pub fn get_untracked(self) -> Arc<Facts> {
        self.0.with_untracked(Arc::clone)
    }

    /// Renders a part of the page, and renders it anew when the facts that it shows are no longer the same.
    pub fn part(self, is_same: fn(&Facts, &Facts) -> bool, render: impl Fn(&Facts) -> AnyView + Send + Sync + 'static) -> AnyView {
        self.boxed_part(is_same, Box::new(render))
    }

    /// Not generic over the view, so that it is compiled once.
    fn boxed_part(self, is_same: fn(&Facts, &Facts) -> bool, render: Box<dyn Fn(&Facts) -> AnyView + Send + Sync>) -> AnyView {
        let shown = Memo::new(move |before: Option<&Arc<Facts>>| {
            let now = self.get();
            before.filter(|before| is_same(before, &now)).cloned().unwrap_or(now)
        });
        let part = move || {
            let facts = shown.get();
            untrack(|| render(&facts))
        };
        part.into_any()
    }
}
