//! The options for the editor, also used to store an offline copy when the editor is not open.

use leptos::prelude::*;
use model::proposal::mode::EditorMode;
use serde::Serialize;

use super::context::ProposalPageContext;

#[derive(Serialize)]
struct EditorOptions {
    proposal: String,
    account: String,
    name: String,
    mode: &'static str,
    copy: Option<OfflineCopyLabel>,
}

/// The metadata of the offline copy.
#[derive(Serialize)]
struct OfflineCopyLabel {
    team: String,
    #[serde(rename = "teamName")]
    team_name: String,
    design: i32,
    number: i32,
    title: String,
}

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
        proposal: ctx.margin.proposal.to_string(),
        account: me.account.to_string(),
        name: me.name.clone(),
        mode: mode.as_str(),
        copy: offline_copy_label(ctx),
    });
    serde_json::to_string(&options).unwrap_or_default()
}

/// Returns `None` if the team does not allow offline copies, or the design is restricted.
fn offline_copy_label(ctx: &ProposalPageContext) -> Option<OfflineCopyLabel> {
    let team = ctx.membership().filter(|_| !ctx.page.with_untracked(|page| page.restricted))?;
    let (design, number, title) = ctx.page.with_untracked(|page| (page.design_number, page.number, page.title.clone()));
    team.device_copies.then_some(OfflineCopyLabel { team: team.slug, team_name: team.name, design, number, title })
}
