//! The security events of all accounts, newest first, with a filter and an export.

use api::operator::{FindEvents, ListEventActions};
use leptos::prelude::*;
use leptos_router::hooks::use_query_map;
use model::error::AppError;
use model::page::Page;
use model::sign_in::{EventFilter, SecurityEvent};

use crate::backend;
use crate::components::{
    Icon, Notice, Pagination, ResourceView, SettingGroup, SettingItem, ShowMore, Timestamp, Tone, item_list, page_resource,
};

pub fn section() -> AnyView {
    let query = use_query_map();
    let filter = Memo::new(move |_| {
        let field = |name: &str| query.with(|query| query.get(name)).unwrap_or_default();
        EventFilter { action: field("action"), person: field("person"), from: field("from"), to: field("to"), text: field("text") }
    });
    // An invalid filter is no error of the page, because its form must stay.
    let first = page_resource(
        move || filter.get(),
        |filter| async { Ok((backend::call(ListEventActions {}).await?, backend::call(FindEvents { filter, after: None }).await)) },
    );
    let render = move |(actions, found): (_, Result<_, AppError>)| {
        let list = match found {
            Ok(page) => list(page, filter),
            Err(error) => view! { <Notice tone=Tone::Danger>{error.to_string()}</Notice> }.into_any(),
        };
        let form = filter_form(filter.get_untracked(), actions);
        view! { <SettingGroup id="events" title="Security events">{form} {list}</SettingGroup> }.into_any()
    };
    view! { <ResourceView from=first render/> }.into_any()
}

/// A plain form, so that the filter is in the address, and the export takes what the fields say.
fn filter_form(filter: EventFilter, actions: Vec<(String, String)>) -> AnyView {
    let EventFilter { action, person, from, to, text } = filter;
    let option = |(name, words): (String, String)| {
        let selected = name == action;
        view! { <option value=name selected=selected>{words}</option> }
    };
    let options = [(String::new(), "All".to_owned())].into_iter().chain(actions).map(option).collect_view();
    let field = |name: &'static str, kind: &'static str, label: &'static str, value: String| {
        view! { <label class="field"><span class="label">{label}</span><input class="input compact" type=kind name=name value=value/></label> }
    };
    let fields = vec![
        field("person", "search", "Name or e-mail", person),
        field("text", "search", "Text or IP address", text),
        field("from", "date", "First day (UTC)", from),
        field("to", "date", "Last day (UTC)", to),
    ];
    view! {
        <form class="event-filter" role="search" action="/operator/events">
            <label class="field"><span class="label">"Action"</span><select class="input compact" name="action">{options}</select></label>
            {fields}
            <div class="line">
                <button type="submit" class="button compact">"Filter"</button>
                <button type="submit" class="button compact quiet" formaction="/operator/events.csv"><Icon name="download"/> "Export as CSV"</button>
            </div>
        </form>
    }
    .into_any()
}

fn list(page: Page<SecurityEvent>, filter: Memo<EventFilter>) -> AnyView {
    if page.items.is_empty() {
        return item_list(Vec::new(), "No security events found. Try fewer filters.");
    }
    let pages = Pagination::<SecurityEvent>::after(page.next);
    let fetch = move |after| Box::pin(backend::call(FindEvents { filter: filter.get_untracked(), after: Some(after) })) as _;
    view! {
        <ul class="plain" aria-label="Security events">
            {page.items.into_iter().map(row).collect_view()}
            {move || pages.more.get().into_iter().map(row).collect_view()}
        </ul>
        <ShowMore pages fetch/>
    }
    .into_any()
}

fn row(event: SecurityEvent) -> AnyView {
    let SecurityEvent { text, actor, subject, address, at, .. } = event;
    let actor = actor.filter(|actor| Some(actor) != subject.as_ref()).map(|actor| format!("by {actor}"));
    let details: Vec<String> = [subject, actor, address.map(|address| format!("from {address}"))].into_iter().flatten().collect();
    let detail = details.join(" · ").into_any();
    view! { <SettingItem label=text detail><span class="small muted"><Timestamp at/></span></SettingItem> }.into_any()
}
