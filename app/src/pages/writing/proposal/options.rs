//! The options for the editor, also used to store an offline copy when the editor is not open.

use leptos::prelude::*;
use model::bridge::options::{CopyLabel, EditorOptions};
use model::proposal::mode::EditorMode;

use super::context::ProposalPageContext;

/// Returns the options as JSON.
pub(super) fn editor_options(ctx: &ProposalPageContext) -> String {
    to_json(ctx, ctx.editor_mode())
}

/// Nobody becomes an author unasked, so somebody who has not chosen suggests while offline.
pub(super) fn copy_options(ctx: &ProposalPageContext) -> String {
    to_json(ctx, if ctx.margin.user.must_choose.get() { EditorMode::Suggesting } else { ctx.editor_mode() })
}

fn to_json(ctx: &ProposalPageContext, mode: EditorMode) -> String {
    let options = ctx.me.with_value(|me| EditorOptions {
        proposal: ctx.margin.proposal,
        account: me.account,
        name: me.name.clone(),
        mode,
        copy: offline_copy_label(ctx),
    });
    serde_json::to_string(&options).unwrap_or_default()
}

/// Returns `None` if the team does not allow offline copies, or the design is restricted.
fn offline_copy_label(ctx: &ProposalPageContext) -> Option<CopyLabel> {
    let team = ctx.membership().filter(|_| !ctx.page.with_untracked(|page| page.restricted))?;
    let (design, number, title) = ctx.page.with_untracked(|page| (page.design_number, page.number, page.title.clone()));
    team.device_copies.then_some(CopyLabel { team: team.slug, team_name: team.name, design, number, title })
}
