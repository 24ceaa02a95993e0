//! The state that the parts of a proposal's page share.
//!
//! The form for a verdict takes its revision from `on_screen`, so that it cannot name a revision that is still loading.

use api::proposals::{CompareSides, GetProposal, ReadProposal};
use leptos::html::Div;
use leptos::prelude::*;
use model::account::{Me, Membership};
use model::diff::{Comparison, DiffMode};
use model::error::Result;
use model::ids::AccountId;
use model::next_step::MainAction;
use model::proposal::landing::{Visit, has_points_in_hand, is_later_round, landing, round};
use model::proposal::mode::{EditorMode, would_become_author};
use model::proposal::view::{PageView, Reading};
use model::proposal::{ProposalPage, ProposalState, RenderedText};
use model::rail::ThreadFilter;
use model::review::Review;
use model::revision::ComparisonSide;
use model::role::Permission;
use model::save_state::SaveState;
use model::thread::Thread;

use super::address::{Routing, name_proposal, use_address};
use super::data::ProposalData;
use super::initial_data::InitialData;
use super::view::{suggesting_from_query, view_from_url};
use crate::backend;
use crate::components::{FieldDraft, MarginState, Permissions, Refetchable, ThreadedText, use_hydrated};
use crate::live::{PageHint, on_hint};
use crate::pages::links;

/// The context of an open proposal page.
#[derive(Clone, Copy)]
pub(super) struct ProposalPageContext {
    /// The team's slug.
    pub team: StoredValue<String>,
    pub me: StoredValue<Me>,
    pub page: Refetchable<ProposalPage>,
    /// Whether the proposal is simply the design, which it is until the first merge.
    pub is_design: Memo<bool>,
    pub routing: Routing,
    /// Whether the lazy parts may be rendered.
    pub has_parts: Memo<bool>,
    /// What the reviewers said of the newest revision as a whole, for its authors.
    pub summaries: RwSignal<Vec<Review>>,
    /// The summary of the user's own review, which both of its forms show.
    pub own_summary: FieldDraft,
    /// What the user is adding to their approval as a disagreement.
    pub own_disagreement: FieldDraft,
    /// The number of rows in "Decided before".
    pub decided_before: RwSignal<usize>,
    pub margin: MarginState,
    pub view: Memo<PageView>,
    /// The rendered text, once it has loaded and for as long as it is on the screen.
    pub on_screen: RwSignal<Option<Reading>>,
    /// The save state, or `None` if the editor is not open.
    pub save_state: RwSignal<Option<SaveState>>,
    /// The element of the bar into which the editor renders who is here.
    pub presence: NodeRef<Div>,
    /// Whether the editor shows plain Markdown.
    pub shows_source: RwSignal<bool>,
    /// What somebody who is no author yet has chosen in this browser.
    pub choice: RwSignal<Option<EditorMode>>,
    /// Whether the user chose suggesting over writing, or `None` if they have not chosen.
    pub suggesting: Memo<Option<bool>>,
    /// Whether reviews or the gate changed since the page was loaded. Set again on every change.
    pub reviews_stale: RwSignal<bool>,
    /// Whether the threads changed since they were last requested.
    pub threads_stale: RwSignal<bool>,
    /// The seq of the live text that the threads were last fetched for.
    pub threads_seq: StoredValue<Option<i64>>,
    /// Whether the lazy code that fetches all changes in one request has started.
    pub is_followed: StoredValue<bool>,
    initial: StoredValue<InitialData>,
}

impl ProposalPageContext {
    pub fn new(first: ProposalData, routing: Routing) -> Self {
        let ProposalData { team, me, page, threads, diffs, places, initial } = first;
        let (design, number, slug, account) = (page.design_number, page.number, team.clone(), me.account);
        let page = Refetchable::new(page, move || backend::call(GetProposal { team: slug.clone(), design, number }));
        let threads_stale = RwSignal::new(false);
        let place = routing.own_place();
        let (choice, address) = (RwSignal::new(None), use_address(place));
        // The page is not tracked, so that a new revision does not replace the one being reviewed.
        let named = Memo::new(move |_| address.with(|(state, query)| page.with_untracked(|page| view_from_url(state, query, page))));
        let land = move || page.with_untracked(|page| landing(page, account));
        let view = Memo::new(move |_| named.get().unwrap_or_else(land));
        let suggesting = Memo::new(move |before: Option<&Option<bool>>| match view.get() {
            PageView::Edit => address.with(|(_, query)| suggesting_from_query(query)),
            _ => before.copied().flatten(),
        });
        let (hydrated, is_preloaded) = (use_hydrated(), !matches!(view.get_untracked(), PageView::Edit | PageView::Unknown));
        let ctx = Self {
            team: StoredValue::new(team),
            me: StoredValue::new(me),
            page,
            is_design: Memo::new(move |_| page.with(ProposalPage::is_design)),
            routing,
            has_parts: Memo::new(move |_| is_preloaded || hydrated.get()),
            summaries: RwSignal::default(),
            own_summary: FieldDraft::new(page.with_untracked(|page| format!("review {}", page.id)), String::new()),
            own_disagreement: FieldDraft::new(page.with_untracked(|page| format!("disagree {}", page.id)), String::new()),
            decided_before: RwSignal::new(0),
            margin: new_margin(page, Refetchable::shared(threads, threads_stale), account, choice),
            view,
            on_screen: RwSignal::new(view.get_untracked().reading().filter(|_| initial.has_text)),
            save_state: RwSignal::new(None),
            presence: NodeRef::new(),
            shows_source: RwSignal::new(false),
            choice,
            suggesting,
            reviews_stale: RwSignal::new(false),
            threads_stale,
            threads_seq: StoredValue::new(None),
            is_followed: StoredValue::new(false),
            initial: StoredValue::new(initial),
        };
        let shown = view.get_untracked().reading().map_or(ThreadedText::LIVE, |Reading { from, to, .. }| ThreadedText { from, to });
        ctx.margin.start(ctx.me.with_value(|me| me.name.clone()), shown, places, diffs);
        untrack(|| ctx.arrange_rail(false));
        name_proposal(&ctx, place, Memo::new(move |_| named.get().is_none()));
        Effect::watch(move || view.get(), move |_, _, _| ctx.on_screen.set(None), false);
        // Not in the editor's cleanup, which also runs while the whole page is disposed and must then wake nothing.
        let is_editing = Memo::new(move |_| view.get() == PageView::Edit);
        Effect::new(move || {
            if !is_editing.get() {
                ctx.save_state.set(None);
            }
        });
        ctx
    }

    /// Sets the rail to what the user has come for. If the user `is_asking` for that just now, the text goes to the first point.
    pub fn arrange_rail(&self, is_asking: bool) {
        if self.with_visit(has_points_in_hand) || self.is_later_round() {
            self.margin.list_points(is_asking);
        } else if !self.page.with(|page| page.state.is_open()) {
            // A finished proposal is a record, so resolved threads matter as much as open threads.
            self.margin.filter.set(ThreadFilter::All);
        }
    }

    pub fn account(&self) -> AccountId {
        self.me.with_value(|me| me.account)
    }

    pub fn is_author(&self) -> bool {
        self.page.with(|page| page.is_author(self.account()))
    }

    pub fn main_action(&self) -> Option<MainAction> {
        self.page.with(|page| page.main_action(self.account()))
    }

    /// Returns the current user's mode.
    pub fn editor_mode(&self) -> EditorMode {
        let must_choose = self.margin.user.must_choose.get();
        let suggests = self.suggesting.get().or((must_choose && self.choice.get() == Some(EditorMode::Suggesting)).then_some(true));
        self.page.with(|page| EditorMode::resolve(page, suggests, must_choose))
    }

    pub fn with_visit<T>(&self, part: impl FnOnce(Visit<'_>) -> T) -> T {
        self.page.with(|page| self.margin.threads.with(|threads| part(Visit { page, threads, me: self.account() })))
    }

    /// Returns the user's membership of the team as it was when the page loaded.
    pub fn membership(&self) -> Option<Membership> {
        self.team.with_value(|slug| self.me.with_value(|me| me.teams.iter().find(|team| team.slug == *slug).cloned()))
    }

    /// The first edit or accepted suggestion makes the user an author.
    pub fn on_edit(&self) {
        if !self.page.with_untracked(|page| page.wrote) {
            self.refresh();
            self.margin.threads.refetch();
        }
    }

    pub fn is_later_round(&self) -> bool {
        self.page.with(|page| is_later_round(page, self.account()))
    }

    /// Refetches whatever hints report as changed. Browser only.
    pub fn refetch_on_hints(&self) {
        let ctx = *self;
        Effect::watch(move || ctx.margin.suggestion_accepted.track(), move |(), _, _| ctx.on_edit(), false);
        // Typing sends no hint, and the first edit after a revision changes what there is to send.
        let on_pause = move || {
            if ctx.page.with_untracked(|page| page.state == ProposalState::InReview && !page.edited) {
                ctx.refresh();
            }
        };
        Effect::watch(move || ctx.margin.paused.track(), move |(), _, _| on_pause(), false);
        // The initial data is valid only for the first view. A rendered text comes with a lazy part, and so takes its data later.
        Effect::new(move |before: Option<()>| {
            if ctx.view.get().reading().is_none() || before.is_some() {
                ctx.forget_initial();
            }
        });
        let id = ctx.margin.proposal.0;
        on_hint(move |hint| {
            let (frame, threads) = match hint {
                PageHint::Proposal { id: other } => (other == id, false),
                PageHint::Threads { id: other } => (false, other == id),
                PageHint::All | PageHint::Access => (true, true),
                _ => (false, false),
            };
            if frame || threads {
                ctx.refresh();
            }
            if threads {
                ctx.margin.threads.refetch();
            }
        });
    }

    /// Refetches the proposal and marks its reviews as stale. Thread changes count too, because they affect the gate.
    pub fn refresh(&self) {
        if self.is_followed.try_get_value() == Some(false) {
            self.page.refetch();
        }
        self.reviews_stale.try_set(true);
    }

    pub fn forget_initial(&self) {
        self.initial.set_value(InitialData::default());
    }

    /// Returns a rendered text from the initial data, or fetches it.
    pub async fn load_text(&self, side: ComparisonSide) -> Result<RenderedText> {
        match self.initial.with_value(|initial| initial.text.clone()) {
            Some((initial, text)) if initial == side => text,
            _ => backend::call(ReadProposal { proposal: self.margin.proposal, side }).await,
        }
    }

    /// Returns a comparison from the initial data, or fetches it.
    pub async fn load_comparison(&self, from: ComparisonSide, to: ComparisonSide, view: DiffMode) -> Result<Comparison> {
        match self.initial.with_value(|initial| initial.comparison.as_ref()?.get((from, to, view))) {
            Some(comparison) => comparison,
            None => backend::call(CompareSides { proposal: self.margin.proposal, from, to, view }).await,
        }
    }

    /// Returns the view's initial data apart from its texts, as JSON.
    pub fn initial_json(&self) -> Option<String> {
        self.initial.with_value(|initial| initial.beside.clone())
    }

    /// Returns the address of one of the page's views, given its end.
    pub fn url(&self, path: &str) -> String {
        let (design, number) = self.page.with_untracked(|page| (page.design_number, page.number));
        // Tracked, so that the links of an open page follow the merge.
        let is_design = self.is_design.try_get().unwrap_or_default();
        self.team.with_value(|team| if is_design { links::draft(team, design, path) } else { links::proposal(team, design, number, path) })
    }

    /// Returns the newest revision's number, or 0 if there is none.
    pub fn newest_revision(&self) -> i32 {
        self.page.with(|page| page.newest_revision().unwrap_or(0))
    }
}

fn new_margin(
    page: Refetchable<ProposalPage>,
    threads: Refetchable<Vec<Thread>>,
    me: AccountId,
    choice: RwSignal<Option<EditorMode>>,
) -> MarginState {
    let flag = move |test: Box<dyn Fn(&ProposalPage) -> bool + Send + Sync>| Memo::new(move |_| page.with(&test)).into();
    let permissions = Permissions {
        may_discuss: flag(Box::new(|page| page.may(Permission::Discuss))),
        is_editor: flag(Box::new(|page| page.may(Permission::Write))),
        is_admin: flag(Box::new(|page| page.may(Permission::Administer))),
        may_write: flag(Box::new(ProposalPage::can_write)),
        must_choose: flag(Box::new(move |page| {
            page.can_write() && would_become_author(page, me) && choice.get() != Some(EditorMode::Writing)
        })),
        held_button: RwSignal::default(),
        is_awaited: flag(Box::new(move |page| page.awaited.iter().any(|person| person.id == Some(me)))),
        has_co_authors: flag(Box::new(|page| page.byline.has_several_authors)),
        has_ended: flag(Box::new(|page| page.retired.is_some())),
        is_reviewer: flag(Box::new(move |page| page.state.joins_review(page.is_author(me)))),
    };
    let round = Memo::new(move |_| page.with(|page| round(page, me)));
    let newest = Memo::new(move |_| page.with(ProposalPage::newest_revision));
    let conflicts = Signal::derive(move || page.with(|page| page.conflicts));
    MarginState::new(page.with_untracked(|page| page.id), threads, permissions, round.into(), newest.into(), conflicts)
}
