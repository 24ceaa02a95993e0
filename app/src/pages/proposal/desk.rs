//! What the tabs of a proposal share.

use leptos::prelude::*;
use leptos_router::params::ParamsMap;
use serde::{Deserialize, Serialize};

use super::given::Given;
use super::mode::{Mode, changes_text};
use crate::api::accounts::get_me;
use crate::api::proposals::{compare_sides, get_proposal, read_proposal};
use crate::api::threads::list_threads;
use crate::components::{Fresh, Margin, Saving, Shown, Toasts};
use crate::error::{AppError, Result};
use crate::live::{Hint, on_hint};
use crate::model::account::{Me, Membership};
use crate::model::diff::{Comparison, View};
use crate::model::proposal::{ProposalPage, ProposalState, Rendered};
use crate::model::revision::Side;
use crate::model::thread::Thread;

/// What the page is made with at first.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(super) struct First {
    team: String,
    me: Me,
    page: ProposalPage,
    threads: Vec<Thread>,
    given: Given,
}

/// Asks for everything that all tabs need, and what the open one shows.
pub(super) async fn load(team: String, design: i32, number: i32, tab: String, query: ParamsMap) -> Result<First> {
    let me = get_me().await?.ok_or(AppError::SignedOut)?;
    let page = get_proposal(team.clone(), design, number).await?;
    let threads = list_threads(page.id).await?;
    let given = Given::of(&tab, &query, &page, &me).await;
    Ok(First { team, me, page, threads, given })
}

/// One open proposal.
#[derive(Clone, Copy)]
pub(super) struct Desk {
    /// The team's name in links.
    pub team: StoredValue<String>,
    /// Who is looking.
    pub me: StoredValue<Me>,
    /// The frame.
    pub page: Fresh<ProposalPage>,
    /// Its threads and what is done with them.
    pub margin: Margin,
    /// Where the typed text is; none when the editor is not open.
    pub saving: RwSignal<Option<Saving>>,
    /// The person knows that writing makes them an author.
    pub agreed: RwSignal<bool>,
    /// Whether they want what they type to be suggested; none: they have not said.
    pub suggesting: RwSignal<Option<bool>>,
    /// Reviews or the gate changed since the tab was chosen, perhaps while it was loading. Set again with every change.
    pub judged: RwSignal<bool>,
    given: StoredValue<Given>,
}

impl Desk {
    /// A desk with what was loaded.
    pub fn new(first: First, query: &ParamsMap) -> Self {
        let First { team, me, page, threads, given } = first;
        let (id, design, number, slug) = (page.id, page.design_number, page.number, team.clone());
        let page = Fresh::new(page, move || get_proposal(slug.clone(), design, number));
        let threads = Fresh::new(threads, move || list_threads(id));
        let may = move |act| Signal::derive(move || page.with(|page| page.role.may(act) && !page.archived));
        let agreed = RwSignal::new(false);
        let changes_text = move || page.with(|page| changes_text(page, agreed.get()));
        let in_review = Signal::derive(move || page.with(|page| page.state == ProposalState::InReview));
        let margin = Margin::new(id, threads, may, Signal::derive(changes_text), in_review);
        if !page.peek(|page| page.state.open()) {
            // It is a record now: what was settled is as good to know as what was not.
            margin.shown.set(Shown::All);
        }
        Self {
            team: StoredValue::new(team),
            me: StoredValue::new(me),
            page,
            margin,
            saving: RwSignal::new(None),
            agreed,
            suggesting: RwSignal::new(Mode::wanted(query)),
            judged: RwSignal::new(false),
            given: StoredValue::new(given),
        }
    }

    /// The reader's place in the team, as it was when the page was loaded.
    pub fn membership(self) -> Option<Membership> {
        self.team.with_value(|slug| self.me.with_value(|me| me.teams.iter().find(|team| team.slug == *slug).cloned()))
    }

    /// The reader has changed the text, or accepted what others suggest: the first time, they are told what that makes them.
    pub fn wrote(self, toasts: Option<Toasts>) {
        if self.page.peek(|page| page.wrote) {
            return;
        }
        // Whoever opened it knows.
        let opened = self.page.peek(|page| page.by.id) == Some(self.me.with_value(|me| me.account));
        if let Some(toasts) = toasts.filter(|_| !opened) {
            toasts.say("You are now an author of this proposal: your approval of it will not count.");
        }
        self.page.again();
    }

    /// Fetches again what hints say has changed. In the browser.
    pub fn stay_fresh(self) {
        let toasts = use_context::<Toasts>();
        Effect::watch(move || self.margin.accepted.track(), move |(), _, _| self.wrote(toasts), false);
        // What the page was made with is used up once it has come alive.
        Effect::new(move || self.given.set_value(Given::default()));
        let id = self.margin.proposal.0;
        on_hint(move |hint| {
            let (frame, threads) = match hint {
                Hint::Proposal { id: other } => (other == id, false),
                Hint::Threads { id: other } => (false, other == id),
                Hint::All | Hint::Access => (true, true),
                _ => (false, false),
            };
            if frame || threads {
                self.changed();
            }
            if threads {
                self.margin.threads.again();
            }
        });
    }

    /// The frame or the judgement of it changed: threads count too, because the gate does.
    pub fn changed(self) {
        self.page.again();
        self.judged.try_set(true);
    }

    /// One of its texts, rendered.
    pub async fn rendered(self, side: Side) -> Result<Rendered> {
        match self.given.with_value(|given| given.text.clone()) {
            Some((given, text)) if given == side => text,
            _ => read_proposal(self.margin.proposal, side).await,
        }
    }

    /// Two of its texts, compared.
    pub async fn compared(self, from: Side, to: Side, view: View) -> Result<Comparison> {
        match self.given.with_value(|given| given.comparison.as_ref()?.answer((from, to, view))) {
            Some(comparison) => comparison,
            None => compare_sides(self.margin.proposal, from, to, view).await,
        }
    }

    /// What the tab Review, Architecture or History was made with.
    pub fn beside(self) -> Option<String> {
        self.given.with_value(|given| given.beside.clone())
    }

    /// The link to one of its tabs.
    pub fn link(self, tab: &str) -> String {
        let (design, number) = self.page.peek(|page| (page.design_number, page.number));
        self.team.with_value(|team| crate::pages::links::proposal(team, design, number, tab))
    }

    /// The link to the tab Write, which says what typing does there once the person has.
    pub fn writing(self) -> String {
        let mode = self.suggesting.get().map(|suggesting| if suggesting { Mode::Suggesting } else { Mode::Writing });
        self.link("write") + &mode.map(|mode| format!("?typing={}", mode.as_str())).unwrap_or_default()
    }

    /// The newest revision, 0 when never sent.
    pub fn newest(self) -> i32 {
        self.page.with(|page| page.newest().unwrap_or(0))
    }
}
