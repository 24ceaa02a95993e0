//! The record of the user's own sign-ins and changes of access.

use api::credentials::ListOwnEvents;
use leptos::prelude::*;
use model::page::Page;
use model::sign_in::SecurityEvent;

use crate::backend;
use crate::components::{Pagination, ResourceView, ShowMore, Timestamp, page_resource};

#[component]
pub fn OwnEvents() -> impl IntoView {
    let first = page_resource(|| (), |()| backend::call(ListOwnEvents { after: None }));
    let render = |page: Page<SecurityEvent>| {
        if page.items.is_empty() {
            return view! { <p class="muted">"Your sign-ins and changes to your access will appear here."</p> }.into_any();
        }
        let pages = Pagination::after(page.next);
        let fetch = |after: String| Box::pin(backend::call(ListOwnEvents { after: Some(after) })) as _;
        view! {
            <ul class="rows card">
                {page.items.into_iter().map(event_line).collect_view()}
                {move || pages.more.get().into_iter().map(event_line).collect_view()}
            </ul>
            <ShowMore pages fetch/>
        }
        .into_any()
    };
    view! {
        <section class="stack" aria-labelledby="events">
            <h2 id="events">"Security events"</h2>
            <ResourceView from=first render/>
        </section>
    }
}

fn event_line(event: SecurityEvent) -> AnyView {
    let SecurityEvent { text, actor, address, at, .. } = event;
    let actor = actor.map(|actor| format!(" · by {actor}")).unwrap_or_default();
    let address = address.map(|address| format!(" · {address}")).unwrap_or_default();
    view! {
        <li>
            <div class="grow">
                <p>{text}</p>
                <p class="small muted"><Timestamp at/> {format!("{actor}{address}")}</p>
            </div>
        </li>
    }
    .into_any()
}
