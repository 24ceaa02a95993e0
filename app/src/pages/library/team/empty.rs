//! What stands in place of a list without rows.

use leptos::prelude::*;
use leptos_router::params::ParamsMap;
use model::design::DesignFilter;
use model::listing::ListQuery;
use model::role::Permission;

use super::filter::is_filtered;
use crate::components::{EmptyState, with_param};
use crate::pages::frame::Session;
use crate::pages::library::new_design::NewDesign;
use crate::pages::links;

pub(super) fn nothing_listed(team: &str, query: &ListQuery, has_designs: bool) -> AnyView {
    let (words, is_filtered) = (query.filter.search.trim(), is_filtered(query));
    if !has_designs && !is_filtered && words.is_empty() {
        return no_designs(team.to_owned());
    }
    let title = if words.is_empty() { "No designs found".to_owned() } else { format!("Nothing found for “{words}”") };
    let only_words = with_param(&ParamsMap::new(), "q", words);
    let is_only_archived = query.status.is_none() && query.filter == DesignFilter { archived: true, ..DesignFilter::default() };
    let text = match (is_filtered, words.is_empty()) {
        (true, true) if is_only_archived => "Nothing is archived.",
        (true, true) => "No design matches these filters.",
        (true, false) => "Try other words, or search without the filters.",
        (false, true) => "The other designs of this team are archived.",
        (false, false) => "Try other words, or look among the archived designs.",
    };
    let (href, action) = if is_filtered {
        (only_words, "Clear filters")
    } else {
        (format!("{only_words}{}archived=1", if words.is_empty() { "" } else { "&" }), "Show archived designs")
    };
    view! { <EmptyState icon="search" title text><a class="button" href=href>{action}</a></EmptyState> }.into_any()
}

/// Offers the two ways to a first design, to users who may write.
fn no_designs(slug: String) -> AnyView {
    let (session, dialog) = (expect_context::<Session>(), expect_context::<NewDesign>());
    let offers = move || {
        let slug = slug.clone();
        Suspend::new(async move {
            session.membership(&slug).await.filter(|team| team.role.may(Permission::Write))?;
            let (new, import, open) = (links::new_design(&slug), links::import(&slug), dialog.on_click(slug.clone(), false));
            Some(view! {
                <div class="line">
                    <form method="get" action=new><button type="submit" class="button primary" on:click=open>"New design"</button></form>
                    <a class="button" href=import>"Import"</a>
                </div>
            })
        })
    };
    view! {
        <div class="no-designs">
            <EmptyState
                icon="layers"
                title="No designs yet"
                text="A design is a document that your team writes, reviews and decides on before the code."
            >
                <Transition>{offers}</Transition>
            </EmptyState>
        </div>
    }
    .into_any()
}
