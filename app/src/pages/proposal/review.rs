//! The Review tab: the diff, the reviews and the gate.

mod add_reviewers;
mod authors_form;
mod carry_approval;
mod comparison;
mod decline;
mod excuse;
mod override_form;
mod practices;
mod request_note;
mod requirement_links;
mod sections;
mod sides;
mod upstream_changes;
mod verdict;

use api::reviews::GetReviewBoard;
use leptos::prelude::*;
use leptos_router::hooks::use_query_map;
use leptos_router::params::ParamsMap;
use model::error::Result;
use model::gate::{Requirement, RequirementName};
use model::ids::{AccountId, ProposalId};
use model::proposal::ProposalState;
use model::review::ReviewBoard;
use model::role::{Permission, Role};

use self::add_reviewers::AddReviewersForm;
use self::authors_form::AuthorsForm;
use self::carry_approval::CarryApprovalForm;
use self::comparison::ComparisonColumn;
use self::decline::DeclineForm;
use self::excuse::ExcuseButton;
use self::override_form::OverrideForm;
use self::practices::PracticeChecklist;
use self::request_note::RequestCard;
use self::requirement_links::requirement_link;
use self::sides::ComparisonSides;
use self::upstream_changes::UpstreamChangesNotice;
use self::verdict::{VerdictSection, sent_time};
use super::context::ProposalPageContext;
use super::initial_comparison::InitialComparison;
use super::initial_data::InitialData;
use crate::backend;
use crate::components::{
    ErrorView, GatePanel, GuestPanel, Notice, PendingReplies, Refetchable, ReviewList, ReviewerList, Skeleton, ThreadMargin, Tone,
    WatchButton,
};

/// Loads the tab's initial data: the comparison, and the review board as JSON so that the rest of the page does not need its types.
pub(super) async fn load_initial_data(
    proposal: ProposalId,
    query: ParamsMap,
    newest: Option<i32>,
    last_reviewed: Option<i32>,
) -> InitialData {
    let board = backend::call(GetReviewBoard { proposal }).await;
    let sides = board.is_ok().then(|| ComparisonSides::from_query(&query, newest, last_reviewed));
    let mut initial = InitialData { beside: serde_json::to_string(&board).ok(), ..InitialData::default() };
    if let Some(ComparisonSides { from, to, view }) = sides {
        initial.comparison = Some(InitialComparison::fetch(proposal, (from, to, view)).await);
    }
    initial
}

/// Returns the reviews, reviewers and gate from the initial data, or fetches them.
async fn load_board(ctx: &ProposalPageContext) -> Result<ReviewBoard> {
    match ctx.initial_tab_json().and_then(|initial| serde_json::from_slice(initial.as_bytes()).ok()) {
        Some(board) => board,
        None => backend::call(GetReviewBoard { proposal: ctx.margin.proposal }).await,
    }
}

#[component]
pub(super) fn ReviewTab() -> impl IntoView {
    let ctx = expect_context::<ProposalPageContext>();
    view! {
        <Suspense fallback=Skeleton>
            {move || Suspend::new(async move {
                match load_board(&ctx).await {
                    Ok(board) => view! { <ReviewContent board/> }.into_any(),
                    Err(error) => view! { <ErrorView error/> }.into_any(),
                }
            })}
        </Suspense>
    }
    .into_any()
}

#[component]
fn ReviewContent(board: ReviewBoard) -> impl IntoView {
    let ctx = expect_context::<ProposalPageContext>();
    let proposal = ctx.margin.proposal;
    let mine = ctx.page.with_untracked(|page| page.last_reviewed);
    let board = Refetchable::new(board, move || backend::call(GetReviewBoard { proposal }));
    board.refetch_when(ctx.reviews_stale);
    // Untracked, so that a new revision does not replace the one being reviewed.
    let known = untrack(|| ctx.newest_revision());
    let query = use_query_map();
    let sides = Memo::new(move |_| query.with(|query| ComparisonSides::from_query(query, (known > 0).then_some(known), mine)));
    let revision = Memo::new(move |_| sides.get().revision());
    view! {
        <NewerRevisionNotice revision/>
        <div class="desk two review-desk">
            <div class="desk-text">
                <RequestCard board revision/>
                <ComparisonColumn sides mine/>
                <p class="to-judgement"><a class="button drawer-only" href="#judgement">"Review and gate"</a></p>
            </div>
            <div class="desk-facts" id="judgement"><ReviewSidebar board revision/></div>
        </div>
    }
    .into_any()
}

/// Announces that there is a newer revision than the one shown.
#[component]
fn NewerRevisionNotice(revision: Memo<Option<i32>>) -> impl IntoView {
    let ctx = expect_context::<ProposalPageContext>();
    let newer = Memo::new(move |_| revision.get().map(|shown| (shown, ctx.newest_revision())).filter(|(shown, newest)| newest > shown));
    move || {
        newer.get().map(|(shown, newest)| {
            let link = format!("{}?from={shown}&to={newest}", ctx.tab_url("review"));
            view! {
                <Notice tone=Tone::Accent>
                    "You are looking at revision " {shown} "; revision " {newest} " is the newest. "
                    <a href=link>"See what changed between them"</a>
                </Notice>
            }
        })
    }
}

/// The right-hand column.
#[component]
fn ReviewSidebar(board: Refetchable<ReviewBoard>, revision: Memo<Option<i32>>) -> impl IntoView {
    let ctx = expect_context::<ProposalPageContext>();
    let changed = Callback::new(move |()| {
        board.refetch();
        ctx.refresh();
    });
    let role = Memo::new(move |_| ctx.page.with(|page| page.role));
    let newest = Memo::new(move |_| ctx.newest_revision());
    let wrote = Memo::new(move |_| ctx.page.with(|page| page.wrote));
    let in_review = move || ctx.page.with(|page| page.state == ProposalState::InReview);
    // A memo, so that text typed into the form survives updates of the proposal.
    let may_review = Memo::new(move |_| ctx.margin.may_discuss.get() && in_review());
    let carriable = Memo::new(move |_| board.with(|board| board.carriable.clone()).filter(|_| may_review.get()));
    let reviewers = Memo::new(move |_| board.with(|board| board.reviewers.clone()));
    let pending_turns = Memo::new(move |_| board.with(|board| board.owed.clone()));
    let reviews = Memo::new(move |_| board.with(|board| board.reviews.clone()));
    let shares = Memo::new(move |_| board.with(|board| board.shares.clone()));
    let arrived = Memo::new(move |_| board.with(|board| board.arrived.clone()));
    let me = ctx.me.with_value(|me| me.account);
    let awaited =
        Memo::new(move |_| may_review.get() && reviewers.with(|all| all.iter().any(|one| one.awaited && one.person.id == Some(me))));
    let open = Memo::new(move |_| ctx.page.with(|page| page.state.is_open()));
    let excusing = Callback::new(move |account: AccountId| {
        let may = role.get().may(Permission::Write) && open.get() && account != me;
        may.then(|| view! { <ExcuseButton account proposal=ctx.margin.proposal changed/> }).into_any()
    });
    // The review form comes first for reviewers and last for authors, whose approval would not count.
    let on_reviewed = Callback::new(move |()| {
        changed.run(());
        ctx.margin.threads.refetch();
    });
    let proposal = ctx.margin.proposal;
    let sent = sent_time(&ctx, revision);
    let form = move || view! { <VerdictSection revision sent changed=on_reviewed/> };
    view! {
        <ThreadMargin as_list=true/>
        {move || arrived.get().map(|arrived| view! { <UpstreamChangesNotice arrived/> })}
        {move || {
            let here = ctx.tab_url("review");
            carriable.get().map(|carriable| view! { <CarryApprovalForm carriable proposal here changed=on_reviewed/> })
        }}
        {move || (may_review.get() && !wrote.get()).then(form)}
        {move || awaited.get().then(|| view! { <DeclineForm proposal=ctx.margin.proposal changed/> })}
        // A finished proposal's gate is shown in its decision.
        {move || open.get().then(|| view! { <MergeRequirements board role newest changed/> })}
        {move || view! { <ReviewerList reviewers=reviewers.get() newest=newest.get() actions=excusing/> }}
        <Show when=move || ctx.margin.is_editor.get() && in_review()><AddReviewersForm proposal changed/></Show>
        {move || view! { <PendingReplies owed=pending_turns.get()/> }}
        {move || open.get().then(|| view! { <WatchButton proposal=ctx.margin.proposal/> })}
        {move || (may_review.get() && wrote.get()).then(form)}
        {move || view! { <ReviewList reviews=reviews.get() me role=role.get() changed/> }}
        <GuestPanel shares changed/>
    }
    .into_any()
}

/// The gate and practice questions, with their actions.
#[component]
fn MergeRequirements(board: Refetchable<ReviewBoard>, role: Memo<Role>, newest: Memo<i32>, changed: Callback<()>) -> impl IntoView {
    let ctx = expect_context::<ProposalPageContext>();
    let gate = Memo::new(move |_| board.with(|board| board.gate.clone()));
    let summary = Memo::new(move |_| board.with(|board| board.practices.clone()));
    let asked = Memo::new(move |_| summary.with(Option::is_some));
    let returned = Memo::new(move |_| board.with(|board| board.returned.clone()));
    let actions = Callback::new(move |requirement: Requirement| {
        if requirement.name == RequirementName::AuthorsKnown {
            return returned.get().map(|returned| view! { <AuthorsForm returned proposal=ctx.margin.proposal changed/> }).into_any();
        }
        let link = requirement_link(&requirement, &ctx);
        let may = role.get().may(Permission::Administer);
        let overriding = may.then(|| view! { <OverrideForm requirement proposal=ctx.margin.proposal revision=newest.get() changed/> });
        view! { {link} {overriding} }.into_any()
    });
    view! {
        {move || view! { <GatePanel gate=gate.get() actions/> }}
        {move || asked.get().then(|| view! { <PracticeChecklist summary changed/> })}
    }
    .into_any()
}
