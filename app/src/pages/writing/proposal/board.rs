//! The reviewers, reviews and checks. Only the lazy chunk knows their types, so the initial ones come as JSON.

use api::reviews::GetReviewBoard;
use leptos::prelude::*;
use model::outline::OutlineEntry;
use model::review::ReviewBoard;

use super::context::ProposalPageContext;
use crate::backend;
use crate::components::Refetchable;

/// `None` until it has loaded.
pub(super) type Board = Refetchable<Option<ReviewBoard>>;

/// What a reading page brings along besides its text.
pub(super) type Surroundings = (Option<ReviewBoard>, Option<Vec<OutlineEntry>>);

pub(super) fn initial_surroundings(ctx: &ProposalPageContext) -> Surroundings {
    let json = ctx.initial_json().filter(|_| ctx.view.get_untracked().reading().is_some());
    json.and_then(|json| serde_json::from_slice(json.as_bytes()).ok()).unwrap_or_default()
}

pub(super) fn new_board(ctx: &ProposalPageContext, first: Option<ReviewBoard>) -> Board {
    let proposal = ctx.margin.proposal;
    Refetchable::new(first, move || async move { backend::call(GetReviewBoard { proposal }).await.map(Some) })
}

pub(super) fn use_board() -> Board {
    expect_context()
}
