//! The state that the tabs of a proposal share.

use api::accounts::GetMe;
use api::proposals::{CompareSides, GetProposal, ReadProposal};
use api::threads::ListThreads;
use leptos::prelude::*;
use leptos_router::params::ParamsMap;
use model::account::{Me, Membership};
use model::diff::{Comparison, DiffMode};
use model::error::{AppError, Result};
use model::proposal::{ProposalPage, ProposalState, RenderedText};
use model::revision::ComparisonSide;
use model::thread::{Round, Thread};
use serde::{Deserialize, Serialize};

use super::initial_data::InitialData;
use super::mode::{EditorMode, can_edit_text};
use crate::backend;
use crate::components::{MarginState, Refetchable, SaveState, ThreadFilter, Toasts};
use crate::live::{PageHint, on_hint};

/// The data that the page is first rendered with.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(super) struct ProposalData {
    team: String,
    me: Me,
    page: ProposalPage,
    threads: Vec<Thread>,
    given: InitialData,
}

/// Loads the data that all tabs need, and the open tab's initial data.
pub(super) async fn load_proposal_data(team: String, design: i32, number: i32, tab: String, query: ParamsMap) -> Result<ProposalData> {
    let me = backend::call(GetMe {}).await?.ok_or(AppError::SignedOut)?;
    let page = backend::call(GetProposal { team: team.clone(), design, number }).await?;
    let threads = backend::call(ListThreads { proposal: page.id }).await?;
    let initial = InitialData::load(&tab, &query, &page).await;
    Ok(ProposalData { team, me, page, threads, given: initial })
}

/// The context of an open proposal page.
#[derive(Clone, Copy)]
pub(super) struct ProposalPageContext {
    /// The team's slug.
    pub team: StoredValue<String>,
    pub me: StoredValue<Me>,
    pub page: Refetchable<ProposalPage>,
    pub margin: MarginState,
    /// The save state, or `None` if the editor is not open.
    pub save_state: RwSignal<Option<SaveState>>,
    /// Whether the user has accepted that writing makes them an author.
    pub accepted_authorship: RwSignal<bool>,
    /// Whether the user chose suggesting over writing, or `None` if they have not chosen.
    pub suggesting: RwSignal<Option<bool>>,
    /// Whether reviews or the gate changed since the tab was opened, possibly while it was loading. Set again on every change.
    pub reviews_stale: RwSignal<bool>,
    initial: StoredValue<InitialData>,
}

impl ProposalPageContext {
    pub fn new(first: ProposalData, query: &ParamsMap) -> Self {
        let ProposalData { team, me, page, threads, given: initial } = first;
        let (id, design, number, slug) = (page.id, page.design_number, page.number, team.clone());
        let page = Refetchable::new(page, move || backend::call(GetProposal { team: slug.clone(), design, number }));
        let threads = Refetchable::new(threads, move || backend::call(ListThreads { proposal: id }));
        let may = move |permission| Signal::derive(move || page.with(|page| page.role.may(permission) && !page.archived));
        let agreed = RwSignal::new(false);
        let changes_text = move || page.with(|page| can_edit_text(page, agreed.get()));
        let account = me.account;
        let sent =
            move |page: &ProposalPage| page.revisions.first().filter(|_| page.state == ProposalState::InReview).map(|newest| newest.at);
        let round = Memo::new(move |_| Round { me: account, sent: page.with(sent) }).into();
        let conflicts = Signal::derive(move || page.with(|page| page.conflicts));
        let margin = MarginState::new(id, threads, may, Signal::derive(changes_text), round, conflicts);
        if !page.with_untracked(|page| page.state.is_open()) {
            // A finished proposal is a record, so resolved threads matter as much as open threads.
            margin.filter.set(ThreadFilter::All);
        }
        Self {
            team: StoredValue::new(team),
            me: StoredValue::new(me),
            page,
            margin,
            save_state: RwSignal::new(None),
            accepted_authorship: agreed,
            suggesting: RwSignal::new(EditorMode::suggesting_from_query(query)),
            reviews_stale: RwSignal::new(false),
            initial: StoredValue::new(initial),
        }
    }

    /// Returns the user's membership of the team as it was when the page loaded.
    pub fn membership(self) -> Option<Membership> {
        self.team.with_value(|slug| self.me.with_value(|me| me.teams.iter().find(|team| team.slug == *slug).cloned()))
    }

    /// Handles an edit or an accepted suggestion. The first time, it tells the user that they are now an author.
    pub fn on_edit(self, toasts: Option<Toasts>) {
        if self.page.with_untracked(|page| page.wrote) {
            return;
        }
        // The user who created the proposal already knows.
        let opened = self.page.with_untracked(|page| page.by.id) == Some(self.me.with_value(|me| me.account));
        if let Some(toasts) = toasts.filter(|_| !opened) {
            toasts.show("You are now an author of this proposal, so your approval will not count.");
        }
        self.page.refetch();
    }

    /// Refetches whatever hints report as changed. Browser only.
    pub fn refetch_on_hints(self) {
        let toasts = use_context::<Toasts>();
        Effect::watch(move || self.margin.suggestion_accepted.track(), move |(), _, _| self.on_edit(toasts), false);
        // The initial data is only valid until hydration.
        Effect::new(move || self.initial.set_value(InitialData::default()));
        let id = self.margin.proposal.0;
        on_hint(move |hint| {
            let (frame, threads) = match hint {
                PageHint::Proposal { id: other } => (other == id, false),
                PageHint::Threads { id: other } => (false, other == id),
                PageHint::All | PageHint::Access => (true, true),
                _ => (false, false),
            };
            if frame || threads {
                self.refresh();
            }
            if threads {
                self.margin.threads.refetch();
            }
        });
    }

    /// Refetches the proposal and marks its reviews as stale. Thread changes count too, because they affect the gate.
    pub fn refresh(self) {
        self.page.refetch();
        self.reviews_stale.try_set(true);
    }

    /// Returns a rendered text from the initial data, or fetches it.
    pub async fn load_text(self, side: ComparisonSide) -> Result<RenderedText> {
        match self.initial.with_value(|initial| initial.text.clone()) {
            Some((initial, text)) if initial == side => text,
            _ => backend::call(ReadProposal { proposal: self.margin.proposal, side }).await,
        }
    }

    /// Returns a comparison from the initial data, or fetches it.
    pub async fn load_comparison(self, from: ComparisonSide, to: ComparisonSide, view: DiffMode) -> Result<Comparison> {
        match self.initial.with_value(|initial| initial.comparison.as_ref()?.get((from, to, view))) {
            Some(comparison) => comparison,
            None => backend::call(CompareSides { proposal: self.margin.proposal, from, to, view }).await,
        }
    }

    /// Returns the initial JSON of the Review, Architecture or History tab.
    pub fn initial_tab_json(self) -> Option<String> {
        self.initial.with_value(|initial| initial.beside.clone())
    }

    /// Returns the attributes `data-may-comment` and `data-may-suggest`, by which the selection's toolbar knows what to offer.
    pub fn selection_actions(self, is_commentable: bool) -> (Signal<bool>, Signal<bool>) {
        let (page, may_discuss) = (self.page, self.margin.may_discuss);
        (
            Signal::derive(move || is_commentable && may_discuss.get()),
            Signal::derive(move || is_commentable && page.with(ProposalPage::can_suggest)),
        )
    }

    /// Returns the URL of a tab.
    pub fn tab_url(self, tab: &str) -> String {
        let (design, number) = self.page.with_untracked(|page| (page.design_number, page.number));
        self.team.with_value(|team| crate::pages::links::proposal(team, design, number, tab))
    }

    /// Returns the URL of the Write tab, including the mode if the user chose one.
    pub fn write_url(self) -> String {
        let mode = self.suggesting.get().map(|suggesting| if suggesting { EditorMode::Suggesting } else { EditorMode::Writing });
        self.tab_url("write") + &mode.map(|mode| format!("?typing={}", mode.as_str())).unwrap_or_default()
    }

    /// Returns the newest revision's number, or 0 if there is none.
    pub fn newest_revision(self) -> i32 {
        self.page.with(|page| page.newest_revision().unwrap_or(0))
    }
}
