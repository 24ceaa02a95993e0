//! Help: the manual and the reference pages, rendered like any document.

use api::help::ReadHelp;
use leptos::ev::MouseEvent;
use leptos::html::Div;
use leptos::prelude::*;
use leptos_meta::Title;
use model::bridge::events::TextEvent;
use model::proposal::RenderedText;
use model::section::Heading;

use self::page_menu::PageMenu;
use crate::components::{Icon, MountPoint, Outline, OutlineState, ResourceView, page_resource};
use crate::pages::params::text_param;
use crate::{backend, editor};

mod page_menu;

#[component]
pub fn Help() -> impl IntoView {
    let page = text_param("page");
    let text = page_resource(move || page.get(), |page| backend::call(ReadHelp { page }));
    view! {
        <main class="page framed help">
            <ResourceView page=true from=text render=move |text: RenderedText| view! { <HelpPage page text/> }.into_any()/>
        </main>
    }
    .into_any()
}

#[component]
fn HelpPage(page: Memo<String>, text: RenderedText) -> impl IntoView {
    let (container, mount_point, reading) = (NodeRef::<Div>::new(), MountPoint::new(), RwSignal::new(None));
    Effect::new(move |_| {
        if let Some(container) = container.get() {
            let on_event = move |event| {
                if let TextEvent::Heading { anchor } = event {
                    reading.set(Some(anchor));
                }
            };
            mount_point.mount(|on_event| editor::mount_reader(&container, r#"{"seq":null}"#, on_event), on_event);
        }
    });
    // The first heading is the page's title, and the style sheet hides it in the text.
    let mut headings = text.headings.into_iter();
    let title = headings.next().map_or_default(|heading| heading.text);
    let headings: Vec<Heading> = headings.collect();
    view! {
        <Title text=title.clone()/>
        <header class="head">
            <h1>{title}</h1>
            <div class="help-menus">
                <button type="button" class="button" popovertarget="outline"><Icon name="list-tree"/>"Outline"</button>
                <PageMenu page/>
            </div>
        </header>
        <div class="help-columns">
            <HelpOutline headings reading/>
            <div class="prose translate" node_ref=container inner_html=text.html.inner()></div>
        </div>
    }
    .into_any()
}

/// In a narrow window the outline is a drawer.
#[component]
fn HelpOutline(headings: Vec<Heading>, reading: RwSignal<Option<String>>) -> impl IntoView {
    let element = NodeRef::<Div>::new();
    // Fails harmlessly where the outline is no drawer.
    let on_choose = Callback::new(move |_: (usize, MouseEvent)| drop(element.get_untracked().map(|element| element.hide_popover())));
    view! {
        <div class="help-outline" id="outline" popover="auto" node_ref=element>
            <div class="outline-list"><Outline headings current=reading folds=OutlineState::default() on_choose/></div>
        </div>
    }
    .into_any()
}
