//! The architecture of the accepted text, in the place of that text.

use api::architectures::GetAcceptedArchitecture;
use leptos::prelude::*;
use leptos_router::hooks::use_query_map;
use leptos_router::params::ParamsMap;
use model::architecture::{ArchitecturePage, ArchitectureQuery};
use model::error::Result;

use crate::backend;
use crate::components::{AsyncView, Icon};
use crate::pages::links;
use crate::pages::writing::proposal::architecture::{ArchitectureContent, parse_query};

/// The first analysis, and what the address asked of it.
type FirstAnalysis = (ArchitectureQuery, ArchitecturePage);

/// Returns it as JSON, so that only this view's chunk needs its types.
pub async fn load_architecture(team: String, number: i32, query: ParamsMap) -> Result<String> {
    let (_, query) = parse_query(&query);
    let page = backend::call(GetAcceptedArchitecture { team, number, version: None, query: query.clone() }).await?;
    let first: FirstAnalysis = (query, page);
    Ok(serde_json::to_string(&first).unwrap_or_default())
}

#[component]
pub fn AcceptedArchitecture(team: String, number: i32, version: i32, first: String) -> impl IntoView {
    let first: Option<FirstAnalysis> = serde_json::from_slice(first.as_bytes()).ok();
    let (address, back) = (use_query_map(), links::design(&team, number));
    let query = Memo::new(move |_| address.with(parse_query).1);
    let (pressed, stepped) = (StoredValue::new(false), StoredValue::new(false));
    let show = move || {
        let request = GetAcceptedArchitecture { team: team.clone(), number, version: Some(version), query: query.get() };
        let known = first.as_ref().filter(|(asked, _)| *asked == request.query).map(|(_, page)| page.clone());
        async move {
            let shown = match known {
                Some(page) => page,
                None => backend::call(request).await?,
            };
            Ok(view! { <ArchitectureContent shown pressed stepped/> }.into_any())
        }
    };
    view! {
        <a class="button quiet compact back-to-text" href=back><Icon name="arrow-left"/>"Back to the text"</a>
        <AsyncView show/>
    }
    .into_any()
}
