//! The width and the heading of every page outside a design.

use leptos::prelude::*;
use leptos_meta::Title;

#[component]
pub fn PageFrame(
    /// The heading, and the title of the browser's tab.
    #[prop(into)]
    title: String,
    #[prop(optional)] class: &'static str,
    /// Stands in the heading's line.
    #[prop(optional)]
    beside: Option<AnyView>,
    children: Children,
) -> impl IntoView {
    let text = title.clone();
    view! {
        <Title text/>
        <main class=format!("page framed {class}")>
            <header class="head"><h1>{title}</h1> {beside}</header>
            {children()}
        </main>
    }
    .into_any()
}
