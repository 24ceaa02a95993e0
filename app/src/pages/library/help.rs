//! Built-in help pages, rendered like any document.

use api::help::ReadHelp;
use leptos::html::Div;
use leptos::prelude::*;
use leptos_meta::Title;
use model::proposal::RenderedText;

use crate::components::{MountPoint, ResourceView, page_resource};
use crate::pages::params::text_param;
use crate::{backend, editor};

#[component]
pub fn Help() -> impl IntoView {
    let page = text_param("page");
    let text = page_resource(move || page.get(), |page| backend::call(ReadHelp { page }));
    view! {
        <main class="page narrow">
            <ResourceView page=true from=text render=|text: RenderedText| view! { <HelpText text/> }.into_any()/>
        </main>
    }
    .into_any()
}

#[component]
fn HelpText(text: RenderedText) -> impl IntoView {
    let (container, mount_point) = (NodeRef::<Div>::new(), MountPoint::new());
    Effect::new(move |_| {
        if let Some(container) = container.get() {
            mount_point.mount(|on_event| editor::mount_reader(&container, r#"{"seq":null}"#, on_event), |_| {});
        }
    });
    // The first heading is the page's title.
    let title = text.headings.into_iter().next().map(|heading| heading.text);
    view! {
        <Title text=title.unwrap_or_default()/>
        <div class="prose" node_ref=container inner_html=text.html.inner()></div>
    }
    .into_any()
}
