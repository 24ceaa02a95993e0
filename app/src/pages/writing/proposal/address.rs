//! Keeps the page's view and its address in step.

use leptos::prelude::*;
use leptos_router::NavigateOptions;
use leptos_router::hooks::{use_location, use_navigate};
use leptos_router::params::ParamsMap;

use super::context::ProposalPageContext;

/// The last segment of the address, and its query.
pub(super) type Address = Memo<(String, ParamsMap)>;

/// Keeps its value while the page is being left, when the location already names another.
pub(super) fn use_address() -> Address {
    let location = use_location();
    let own = location.pathname.with_untracked(|path| split(path).0.to_owned());
    Memo::new(move |before: Option<&(String, ParamsMap)>| {
        location.pathname.with(|path| match (split(path), before) {
            ((proposal, _), Some(before)) if proposal != own => before.clone(),
            ((_, state), _) => (state.to_owned(), location.query.get()),
        })
    })
}

/// Splits `/teams/a/designs/1/proposals/2/read` before `read`.
fn split(path: &str) -> (&str, &str) {
    path.match_indices('/').nth(6).map_or((path, ""), |(at, _)| (&path[..at], path[at + 1..].trim_end_matches('/')))
}

/// Writes the view that the user landed in into the address, so that a reload never shows another revision. Unlike a redirect, this
/// costs no request.
pub(super) fn name_landing(ctx: &ProposalPageContext, address: Address, is_landing: Memo<bool>) {
    let (ctx, hash, navigate) = (*ctx, use_location().hash, use_navigate());
    Effect::new(move || {
        if !is_landing.get() {
            return;
        }
        let path = ctx.view.get_untracked().path();
        let thread = address.with_untracked(|(_, query)| query.get("thread")).filter(|id| id.parse::<uuid::Uuid>().is_ok());
        let thread = thread.map(|id| format!("{}thread={id}", if path.contains('?') { '&' } else { '?' })).unwrap_or_default();
        let url = format!("{}{thread}{}", ctx.url(&path), hash.get_untracked());
        navigate(&url, NavigateOptions { replace: true, scroll: false, ..NavigateOptions::default() });
    });
}
