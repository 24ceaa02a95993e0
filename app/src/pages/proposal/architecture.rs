//! Tab Architecture: the picture of what the text describes, who notices when something of it fails, and what was found. All that it shows is in the
//! address.

mod beside;
mod entries;

use leptos::ev::MouseEvent;
use leptos::prelude::*;
use leptos_router::NavigateOptions;
use leptos_router::hooks::{use_navigate, use_query_map};
use leptos_router::params::ParamsMap;
use web_sys::Element;

use self::beside::{About, Rehearsed};
use self::entries::Listed;
use super::desk::Desk;
use super::given::{Given, read_side};
use crate::api::architectures::get_architecture;
use crate::components::{Composer, Empty, Fetched};
use crate::error::Result;
use crate::model::architecture as model;
use crate::model::ids::ProposalId;
use crate::model::revision::Side;

/// What one begins with.
const EXAMPLE: &str = r#"```architecture
service web "Web shop" replicas 2
database ledger postgres backup daily
web -> ledger sql timeout 500ms
flow "Pay" web -> ledger
```"#;

/// The text, the component that is looked at, and what is switched off.
type Asked = (Side, String, String);

fn asked(query: &ParamsMap) -> Asked {
    let words = |name| query.get(name).unwrap_or_default();
    (read_side(query), words("component"), words("without"))
}

/// Asks for what the tab is made with at first; as JSON, so that the rest of the page need not know its types.
pub(super) async fn given(proposal: ProposalId, query: ParamsMap) -> Given {
    let (text, component, without) = asked(&query);
    Given { beside: serde_json::to_string(&get_architecture(proposal, text, component, without).await).ok(), ..Given::default() }
}

/// As it came with the page, else as it is.
async fn architecture(desk: &Desk, (text, component, without): Asked) -> Result<model::Architecture> {
    match desk.beside().and_then(|given| serde_json::from_slice(given.as_bytes()).ok()) {
        Some(architecture) => architecture,
        None => get_architecture(desk.margin.proposal, text, component, without).await,
    }
}

/// The tab.
#[component]
pub(super) fn Architecture() -> impl IntoView {
    let desk = expect_context::<Desk>();
    let query = use_query_map();
    let wanted = Memo::new(move |_| query.with(asked));
    // Whoever pressed a component in the picture goes on from what there is to say of it.
    let pressed = StoredValue::new(false);
    let show = move || {
        let wanted = wanted.get();
        async move { architecture(&desk, wanted).await.map(|shown| view! { <Shown shown pressed/> }.into_any()) }
    };
    view! {
        <Fetched show/>
        // Apart from what is made anew with every step: one may be typing in it.
        <div class="architecture-composer"><Composer elsewhere=true/></div>
    }
    .into_any()
}

#[component]
fn Shown(shown: model::Architecture, pressed: StoredValue<bool>) -> impl IntoView {
    let model::Architecture { picture, zones, rehearsal, chosen, lists } = shown;
    let lists = (!lists.is_empty()).then(|| {
        let lists = lists.into_iter().map(|list| view! { <Listed list/> }).collect_view();
        view! { <div class="architecture-lists">{lists}</div> }
    });
    if picture.is_empty() {
        return view! { <Nothing/> {lists} }.into_any();
    }
    view! {
        <div class="architecture">
            <Picture picture pressed/>
            <div class="architecture-beside">
                <Rehearsed rehearsal zones/>
                {chosen.map(|chosen| view! { <About chosen pressed/> })}
            </div>
            {lists}
        </div>
    }
    .into_any()
}

/// Its components are links. The router does not hear of links in pictures; followed by the browser, they would take away what somebody is writing.
#[component]
fn Picture(picture: String, pressed: StoredValue<bool>) -> impl IntoView {
    let here = expect_context::<Desk>().link("architecture");
    let navigate = use_navigate();
    let follow = move |event: MouseEvent| {
        let elsewhere = event.ctrl_key() || event.meta_key() || event.shift_key();
        let link = event_target::<Element>(&event).closest("a").ok().flatten().filter(|_| !elsewhere);
        if let Some((link, query)) = link.and_then(|link| link.get_attribute("href").map(|query| (link, query))) {
            event.prevent_default();
            // Pressed again, it changes nothing.
            pressed.set_value(!link.has_attribute("aria-current"));
            navigate(&format!("{here}{query}"), NavigateOptions { scroll: false, ..NavigateOptions::default() });
        }
    };
    view! { <div class="diagram" tabindex="0" role="group" aria-label="Picture" on:click=follow inner_html=picture></div> }.into_any()
}

/// The text describes no architecture yet: what that looks like.
#[component]
fn Nothing() -> impl IntoView {
    let desk = expect_context::<Desk>();
    let write = desk.page.peek(|page| page.state.open()).then(|| view! { <a class="button" href=desk.link("write")>"Write"</a> });
    view! {
        <Empty
            icon="layers"
            title="No architecture yet"
            text="Say in the text what the system is made of, in a block like this one. Here you then see its picture, and who notices when a part fails."
        >
            <pre tabindex="0"><code>{EXAMPLE}</code></pre>
            {write}
        </Empty>
    }
    .into_any()
}
