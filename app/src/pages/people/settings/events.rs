//! The record of the user's own sign-ins and changes of access.

use api::credentials::ListOwnEvents;
use leptos::prelude::*;
use model::page::Page;
use model::sign_in::SecurityEvent;

use crate::backend;
use crate::components::{Pagination, SettingGroup, SettingItem, ShowMore, Timestamp, item_list};

pub fn group(first: Memo<Page<SecurityEvent>>) -> AnyView {
    let list = move || {
        let Page { items, next } = first.get();
        let pages = Pagination::<SecurityEvent>::after(next);
        let fetch = |after: String| Box::pin(backend::call(ListOwnEvents { after: Some(after) })) as _;
        let rows = move || {
            let rows = items.iter().cloned().chain(pages.more.get()).map(row).collect();
            item_list(rows, "Your sign-ins and changes to your access will appear here.")
        };
        view! { {rows} <ShowMore pages fetch/> }
    };
    view! { <SettingGroup id="events" title="Security events">{list}</SettingGroup> }.into_any()
}

fn row(event: SecurityEvent) -> AnyView {
    let SecurityEvent { text, actor, address, at, .. } = event;
    let actor = actor.map_or_default(|actor| format!(" · by {actor}"));
    let address = address.map_or_default(|address| format!(" · {address}"));
    let detail = view! { <Timestamp at/> {format!("{actor}{address}")} }.into_any();
    view! { <SettingItem label=text detail/> }.into_any()
}
