//! The page on which an admin writes a template, and others read it.

mod dialogs;
mod draft;

use api::teams::GetTeam;
use api::templates::{GetTemplate, ListTeamTemplates, SaveTemplate};
use leptos::ev::SubmitEvent;
use leptos::prelude::*;
use leptos_meta::Title;
use leptos_router::NavigateOptions;
use leptos_router::hooks::use_navigate;
use model::error::AppError;
use model::practice::ChecklistSummary;
use model::team::Team;
use model::template::{MAX_NAME_CHARS, TemplateText};

use self::dialogs::{ConflictDialog, DeleteButton};
use self::draft::{TemplateDraft, on_unsaved_changes};
use super::frame;
use super::group::is_admin;
use crate::backend;
use crate::components::{Call, ChecklistSelect, Field, FormError, Notice, ResourceView, SubmitButton, Toasts, field_errors, page_resource};
use crate::pages::frame::{TeamFrame, TeamTab};
use crate::pages::links;
use crate::pages::params::text_param;
use crate::pages::signing_in::auth::on_success;

/// What a new template starts with.
const FIRST_TEXT: &str = "# Title\n\n## Summary\n\n<!-- Prompt: What changes, and for whom? -->\n";

#[component]
pub fn TemplateRoute() -> impl IntoView {
    let (slug, key) = (text_param("team"), text_param("template"));
    // The key of a deleted template that has unsaved changes.
    let stranded = RwSignal::new(None::<String>);
    let is_stranded = move || stranded.get() == Some(key.get());
    let from = page_resource(
        move || (slug.get(), key.get(), is_stranded()),
        |(team, template, is_stranded)| async move {
            let found = backend::call(GetTeam { team: team.clone() }).await?;
            let checklists = backend::call(ListTeamTemplates { team: team.clone() }).await?.checklists;
            if template == "new" {
                return Ok((TemplateText { text: FIRST_TEXT.into(), ..TemplateText::default() }, checklists, found));
            }
            if is_stranded && is_admin(&found) {
                return Ok((TemplateText::default(), checklists, found));
            }
            Ok((backend::call(GetTemplate { team, template }).await?, checklists, found))
        },
    );
    Effect::new(move || {
        if let Some(Err(AppError::NotFound(_))) = from.get() {
            let missing = key.get_untracked();
            on_unsaved_changes(&key.get_untracked(), move |_| _ = stranded.try_set(Some(missing)));
        }
    });
    let render = move |(stored, checklists, found): (TemplateText, Vec<ChecklistSummary>, Team)| {
        let (team, title) = (slug.get_untracked(), if stored.key.is_empty() { "New template".to_owned() } else { stored.name.clone() });
        let (heading, back) = (title.clone(), links::templates(&team));
        let deleted = untrack(is_stranded).then(|| key.get_untracked());
        let body =
            if is_admin(&found) { view! { <TemplateForm team stored checklists deleted/> }.into_any() } else { read_only(stored.text) };
        let content = view! {
            <Title text=title/>
            <div class="stack">
                <div><nav class="crumbs" aria-label="Breadcrumb"><a href=back>"Templates"</a></nav> <h2>{heading}</h2></div>
                {body}
            </div>
        };
        frame(&found, "Reviews", content.into_any())
    };
    view! { <TeamFrame tab=TeamTab::Settings><ResourceView from render/></TeamFrame> }
}

fn read_only(text: String) -> AnyView {
    view! {
        <textarea class="input" data-editor="template" aria-label="Text" readonly prop:value=text></textarea>
    }
    .into_any()
}

/// `deleted` is the key of a deleted template, whose unsaved changes become a new one.
#[component]
fn TemplateForm(team: String, stored: TemplateText, checklists: Vec<ChecklistSummary>, deleted: Option<String>) -> impl IntoView {
    let (is_built_in, own_key) = (stored.built_in, Some(stored.key.clone()).filter(|key| !stored.built_in && !key.is_empty()));
    let known = checklists.iter().map(|checklist| checklist.id).collect();
    let (is_deleted, key) = (deleted.is_some(), deleted.unwrap_or_else(|| stored.key.clone()));
    let (draft, save, team) = (TemplateDraft::new(&key, stored, known), Call::<SaveTemplate>::new(), StoredValue::new(team));
    let (navigate, toasts) = (use_navigate(), expect_context::<Toasts>());
    let leave = Callback::new(move |message: &'static str| {
        draft.forget();
        untrack(|| toasts.show(message));
        navigate(&links::templates(&team.get_value()), NavigateOptions::default());
    });
    on_success(save.value().into(), move |_| leave.run("Template saved."));
    let send = Callback::new(move |()| save.send(&draft.to_operation(team.get_value())));
    let submit = move |event: SubmitEvent| {
        event.prevent_default();
        send.run(());
    };
    let problem = field_errors(move || save.value().get(), &["name"]);
    let (name_problem, other_problem) = (problem("name"), problem(""));
    let name = move || {
        draft.replaced.track();
        view! { <Field name="name" label="Name" draft=draft.name maxlength=MAX_NAME_CHARS problem=name_problem/> }
    };
    view! {
        <form class="stack template-form" on:submit=submit>
            {is_built_in.then(|| view! { <Notice>"This template is built in. Saving makes a copy for your team."</Notice> })}
            {is_deleted.then(|| view! { <Notice>"Somebody deleted this template. Your text is still here, and saving makes it a new template."</Notice> })}
            <div class="fields">
                {name}
                <label class="field"><span class="label">"Checklist"</span><ChecklistSelect checklists chosen=draft.checklist/></label>
            </div>
            <TextField text=draft.text is_saving=Signal::derive(move || save.pending().get())/>
            <footer class="stack tight">
                <FormError problem=other_problem/>
                <div class="line">
                    <SubmitButton pending=save.pending() needs_script=true>"Save"</SubmitButton>
                    <Show when=move || draft.is_changed()>
                        <button type="button" class="button quiet" on:click=move |_| draft.discard()>"Discard changes"</button>
                        <span class="small muted" role="status">"Not saved yet"</span>
                    </Show>
                </div>
            </footer>
        </form>
        <ConflictDialog team draft save send/>
        {own_key.map(|template| view! { <DeleteButton team=team.get_value() template leave/> })}
    }
    .into_any()
}

/// `app/editor` turns the text area into the editor.
#[component]
fn TextField(text: RwSignal<String>, is_saving: Signal<bool>) -> impl IntoView {
    view! {
        <div class="field">
            <label for="text">"Text"</label>
            <p class="hint">"A design’s title replaces the title here. Type / and choose Prompt for a hint that vanishes when the author writes."</p>
            <textarea class="input" id="text" data-editor="template" rows="20" readonly=move || is_saving.get() prop:value=text on:input=move |event| text.set(event_target_value(&event))></textarea>
        </div>
    }
}
