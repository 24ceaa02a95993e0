//! The choice between Read, Edit and Suggest.

use leptos::prelude::*;
use model::proposal::ProposalState;
use model::proposal::mode::{EditorMode, would_become_author};
use model::proposal::view::{PageView, Reading};
use model::revision::ComparisonSide;
use model::role::Role;

use crate::components::Toasts;
use crate::pages::writing::proposal::context::ProposalPageContext;

const ONLY_EDITORS: &str = "As a commenter you can suggest changes. An admin can make you an editor.";

/// A mode that the user may choose.
#[derive(Clone, PartialEq)]
pub(super) struct ModeLink {
    pub name: &'static str,
    pub icon: &'static str,
    pub url: String,
    pub is_current: bool,
    /// Whether it stands in the bar. The others are in the menu.
    pub is_usual: bool,
}

pub(super) fn use_modes() -> Memo<Vec<ModeLink>> {
    let ctx = expect_context::<ProposalPageContext>();
    // An author who leaves the editor wants to read what they wrote, and a reviewer what they were reviewing.
    let reading = Memo::new(move |before: Option<&Reading>| match (ctx.view.get(), before) {
        (PageView::Read(reading), _) => reading,
        (PageView::Edit, Some(before)) if before.to == ComparisonSide::Live || ctx.margin.user.is_reviewer.get() => *before,
        (PageView::Architecture | PageView::History, Some(before)) => *before,
        _ if ctx.margin.user.is_reviewer.get() => ctx.page.with(Reading::for_review),
        _ => Reading::plain(ComparisonSide::Live),
    });
    Memo::new(move |_| {
        let view = ctx.view.get();
        let is_suggesting = ctx.editor_mode() == EditorMode::Suggesting;
        let link = |name, icon, path: &str, is_current, is_usual: bool| ModeLink {
            name,
            icon,
            url: ctx.url(path),
            is_current,
            is_usual: is_usual || is_current,
        };
        let mut modes = vec![link("Read", "book-open", &reading.get().path(), view.reading().is_some(), true)];
        ctx.page.with(|page| {
            let edits = page.can_write() && (page.state == ProposalState::Draft || ctx.is_author());
            if page.can_write() {
                let path = if would_become_author(page, ctx.account()) { "write?typing=writing" } else { "write" };
                modes.push(link("Edit", "pencil", path, view == PageView::Edit && !is_suggesting, edits));
            }
            if page.can_suggest() {
                let is_current = view == PageView::Edit && is_suggesting;
                modes.push(link("Suggest", "message-square-plus", "write?typing=suggesting", is_current, true));
            }
        });
        modes
    })
}

#[component]
pub(super) fn ModeSegments() -> impl IntoView {
    let modes = use_modes();
    // Each link stays in the page, so that it keeps the focus when it is chosen.
    let segment = move |name: &'static str| {
        let mode = Memo::new(move |_| modes.with(|modes| modes.iter().find(|mode| mode.name == name && mode.is_usual).cloned()));
        view! {
            <Show when=move || mode.with(Option::is_some)>
                <a href=move || mode.get().map(|mode| mode.url) aria-current=move || mode.get()?.is_current.then_some("true") data-noscroll="">
                    {name}
                </a>
            </Show>
        }
    };
    let (page, toasts) = (expect_context::<ProposalPageContext>().page, expect_context::<Toasts>());
    let barred = move || {
        let is_barred = page.with(|page| page.can_suggest() && page.role == Role::Commenter);
        is_barred.then(|| view! { <button type="button" aria-disabled="true" title=ONLY_EDITORS on:click=move |_| toasts.show(ONLY_EDITORS)>"Edit"</button> })
    };
    view! {
        <Show when=move || modes.with(|modes| modes.len() > 1 || !modes[0].is_current)>
            <nav class="segments" aria-label="Mode">{segment("Read")} {segment("Edit")} {barred} {segment("Suggest")}</nav>
        </Show>
    }
    .into_any()
}
