//! Links from an unmet requirement to the place where it can be met.

use leptos::prelude::*;
use model::gate::{Requirement, RequirementName, RequirementStatus};
use model::proposal::view::PageView;
use model::thread::{Kind, Thread};

use super::practices::PracticesLink;
use crate::pages::writing::proposal::context::ProposalPageContext;

/// Returns the link, or `None` if the requirement is not unmet or its action is in the bar.
pub(super) fn requirement_link(requirement: &Requirement, ctx: &ProposalPageContext) -> Option<AnyView> {
    if requirement.state != RequirementStatus::Unmet {
        return None;
    }
    if requirement.name == RequirementName::PracticesMet {
        return Some(view! { <PracticesLink/> }.into_any());
    }
    if requirement.name == RequirementName::ConflictsResolved && ctx.margin.conflicts.get() > 0 {
        return Some(view! { <a href=ctx.url("write")>"Go to the conflicts"</a> }.into_any());
    }
    if requirement.name == RequirementName::NoBlockingThread {
        let is_blocking =
            |thread: &&Thread| thread.kind == Kind::Blocking && thread.resolved.is_none() && thread.dismissed.is_none() && !thread.draft;
        let first = ctx.margin.threads.with(|all| all.iter().find(is_blocking).map(|thread| thread.id))?;
        let (ctx, has_rail) = (*ctx, |view| matches!(view, PageView::Edit | PageView::Read(_)));
        let link = move || format!("{}#thread-{first}", if has_rail(ctx.view.get()) { String::new() } else { ctx.url("") });
        return Some(view! { <a href=link data-noscroll="">"Go to the first"</a> }.into_any());
    }
    // The other requirements need a revision.
    let newest = ctx.newest_revision();
    if newest == 0 {
        return None;
    }
    let (link, label) = match requirement.name {
        RequirementName::NoArchitectureError => (ctx.url("architecture"), "See the architecture"),
        RequirementName::TextAsRevised => (format!("{}?from={newest}&to=live", ctx.url("review")), "See what changed"),
        _ => return None,
    };
    Some(view! { <a href=link>{label}</a> }.into_any())
}
