//! A new design: from a template or from a Markdown file.

mod file;
mod import;
mod template;

use leptos::html::Input;
use leptos::prelude::*;
use leptos_meta::Title;
use leptos_router::NavigateOptions;
use leptos_router::hooks::{use_navigate, use_query_map};
use model::design::NewDesignIds;
use model::error::AppError;

use self::file::TextFile;
use self::import::ImportForm;
use self::template::TemplateForm;
use crate::components::{FieldDraft, Icon};
use crate::pages::frame::TeamCrumb;
use crate::pages::links;
use crate::pages::params::text_param;
use crate::pages::signing_in::auth::on_success;

/// The user's input, which survives switching between the two forms.
#[derive(Clone, Copy)]
struct NewDesignInput {
    title: RwSignal<String>,
    pasted: FieldDraft,
    chosen: RwSignal<Option<TextFile>>,
    restricted: RwSignal<bool>,
}

/// The URL selects the form.
#[component]
pub fn NewDesignRoute() -> impl IntoView {
    let team = text_param("team");
    let query = use_query_map();
    let import = Memo::new(move |_| query.with(|query| query.get_str("from") == Some("file")));
    let source_chip = move |file: bool, icon: &'static str, label: &'static str| {
        view! {
            <a class="chip" href=if file { "?from=file" } else { "?" } aria-current=move || (import.get() == file).then_some("true")>
                <Icon name=icon/>
                {label}
            </a>
        }
    };
    let input = NewDesignInput {
        title: RwSignal::default(),
        pasted: FieldDraft::new("import".into(), String::new()),
        chosen: RwSignal::default(),
        restricted: RwSignal::default(),
    };
    let form =
        move || if import.get() { view! { <ImportForm team input/> }.into_any() } else { view! { <TemplateForm team input/> }.into_any() };
    view! {
        <Title text="New design"/>
        <main class="page narrow stack">
            <nav class="crumbs" aria-label="Breadcrumb">
                {move || view! { <TeamCrumb slug=team.get()/> }}
            </nav>
            <h1>"New design"</h1>
            <nav class="chips" aria-label="Where to start">
                {source_chip(false, "file-plus", "From a template")}
                {source_chip(true, "upload", "Import Markdown")}
                <a class="chip" href=move || links::import(&team.get())><Icon name="archive"/>"Import an archive"</a>
            </nav>
            {form}
        </main>
    }
}

/// The choice to keep the design from the team from its start.
#[component]
fn RestrictedChoice(restricted: RwSignal<bool>) -> impl IntoView {
    let input = NodeRef::<Input>::new();
    // The box may have been ticked before the page's code had loaded.
    input.on_load(move |input| restricted.set(input.checked()));
    let change = move |event| restricted.set(event_target_checked(&event));
    view! {
        <label class="choice">
            <input type="checkbox" name="restricted" value="true" node_ref=input checked=restricted.get_untracked() on:change=change/>
            <span>"Restricted" <span class="muted">": only you can see it, until you add readers."</span></span>
        </label>
    }
}

/// Opens the new design in the editor once it is created.
fn open_when_created(team: Memo<String>, answer: Signal<Option<Result<NewDesignIds, AppError>>>) {
    let navigate = use_navigate();
    on_success(answer, move |created: NewDesignIds| {
        // `shortcuts/single-keys.ts` reads the state, and takes no letter for a shortcut until the editor has the caret.
        let options =
            NavigateOptions { state: leptos_router::location::State::new(Some("new-design".into())), ..NavigateOptions::default() };
        navigate(&links::proposal(&team.get_untracked(), created.number, created.proposal_number, "write"), options);
    });
}
