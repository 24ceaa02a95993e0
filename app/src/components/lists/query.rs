//! Links that change one parameter of the address and keep the others.

use leptos::prelude::*;
use leptos_router::hooks::use_query_map;
use leptos_router::location::Url;
use leptos_router::params::ParamsMap;

/// Returns the query with a parameter set, or removed if `value` is empty. It starts at the first page, and always with `?`.
pub fn with_param(query: &ParamsMap, name: &str, value: &str) -> String {
    let others = query.into_iter().map(|(key, value)| (&**key, value)).filter(|(key, _)| *key != name && *key != "after");
    let pairs = others.chain([(name, value)]).filter(|(_, value)| !value.is_empty());
    format!("?{}", pairs.map(|(key, value)| format!("{}={}", Url::escape(key), Url::escape(value))).collect::<Vec<_>>().join("&"))
}

/// One of the values of a parameter. The empty value removes the parameter.
#[component]
pub fn QueryLink(name: &'static str, value: &'static str, children: Children) -> impl IntoView {
    let query = use_query_map();
    let current = move || query.with(|query| query.get_str(name).unwrap_or_default() == value).then_some("true");
    view! { <a href=move || query.with(|query| with_param(query, name, value)) aria-current=current data-noscroll="">{children()}</a> }
}
