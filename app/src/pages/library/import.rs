//! Importing a folder or a zip. The files are read and converted in the browser, by `app/editor/src/features/import`.

use api::teams::GetTeam;
use leptos::html::Div;
use leptos::prelude::*;
use leptos::task::spawn_local;
use leptos_meta::Title;
use model::role::Permission;
use model::team::Team;

use crate::components::{Notice, ResourceView, Tone, page_resource};
use crate::pages::frame::TeamCrumb;
use crate::pages::params::text_param;
use crate::{backend, editor};

#[component]
pub fn ImportRoute() -> impl IntoView {
    let slug = text_param("team");
    let team = page_resource(move || slug.get(), |team| backend::call(GetTeam { team }));
    view! {
        <Title text="Import an archive"/>
        <main class="page framed sheet">
            <ResourceView page=true from=team render=|team: Team| view! { <Import team/> }.into_any()/>
        </main>
    }
    .into_any()
}

#[component]
fn Import(team: Team) -> impl IntoView {
    let (container, failed, slug) = (NodeRef::<Div>::new(), RwSignal::new(false), team.slug.clone());
    Effect::new(move |_| {
        if let Some(container) = container.get() {
            let slug = slug.clone();
            spawn_local(async move {
                failed.try_set(!editor::show_import(&container, &slug).await);
            });
        }
    });
    let content = if team.role.may(Permission::Propose) {
        view! { <div node_ref=container></div> }.into_any()
    } else {
        view! { <Notice>"You need the editor role to import designs. Ask a team admin to change it."</Notice> }.into_any()
    };
    view! {
        <header class="head">
            <h1>"Import an archive"</h1>
            <nav class="crumbs" aria-label="Breadcrumb"><TeamCrumb slug=team.slug/> <span>"Import"</span></nav>
        </header>
        {move || failed.get().then(|| view! { <Notice tone=Tone::Warning>"The import could not be loaded. Check your connection and load the page again."</Notice> })}
        {content}
    }
    .into_any()
}
