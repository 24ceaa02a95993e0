//! The menu of all pages of Help.

use leptos::prelude::*;

use crate::components::Icon;

/// The files of `docs/` with their names in the menu: the index, the guides, the reference, and the page for contributors.
const GROUPS: [&[(&str, &str)]; 4] = [
    &[("index", "Contents")],
    &[
        ("using", "Using Quorum"),
        ("architecture-language", "The architecture in a design"),
        ("archives", "Archives and git"),
        ("agents", "Agents and the command line"),
        ("integrations", "Webhooks, chat and code hosts"),
        ("operations", "Operations"),
        ("administration", "Administration"),
    ],
    &[
        ("rules", "Rules"),
        ("limits", "Known limits"),
        ("api", "API"),
        ("settings", "Server settings"),
        ("formats", "Formats"),
        ("security", "Security"),
        ("performance", "Performance"),
    ],
    &[("internals", "Internals")],
];

#[component]
pub(super) fn PageMenu(page: Memo<String>) -> impl IntoView {
    let link = move |&(file, name): &(&'static str, &'static str)| {
        let is_current = move || page.with(|page| page == file || (page.is_empty() && file == "using")).then_some("true");
        view! { <a href=format!("/help/{file}") aria-current=is_current>{name}</a> }
    };
    let group = move |(index, pages): (usize, &[(&'static str, &'static str)])| {
        let links = pages.iter().map(link).collect_view();
        view! { {(index > 0).then(|| view! { <hr/> })} {links} }.into_any()
    };
    view! {
        <button type="button" class="button" popovertarget="help-pages">"All help pages"<Icon name="chevron-down"/></button>
        <div class="menu" id="help-pages" popover="auto" role="group" aria-label="Help pages">
            {GROUPS.into_iter().enumerate().map(group).collect_view()}
        </div>
    }
    .into_any()
}
