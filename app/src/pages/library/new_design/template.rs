//! Starting from a template.

use api::designs::{CreateDesign, ListTemplates};
use leptos::prelude::*;
use model::design::Template;

use super::{NewDesignInput, RestrictedChoice, open_when_created};
use crate::backend;
use crate::components::{Call, CallForm, Field, FormError, KindSelect, ResourceView, SubmitButton, field_errors, page_resource};

/// The title field and the template cards.
#[component]
pub(super) fn TemplateForm(team: Memo<String>, input: NewDesignInput) -> impl IntoView {
    let action = Call::<CreateDesign>::new();
    open_when_created(team, action.value().into());
    let templates = page_resource(|| (), |()| backend::call(ListTemplates {}));
    let problem = field_errors(move || action.value().get(), &["title"]);
    let render = |templates: Vec<Template>| {
        let cards =
            templates.into_iter().enumerate().map(|(index, template)| view! { <TemplateCard template checked=index == 0/> }).collect_view();
        view! { <div class="templates">{cards}</div> }.into_any()
    };
    view! {
        <CallForm to=action>
            <div class="stack">
                <input type="hidden" name="team" value=move || team.get()/>
                <FormError problem=problem("")/>
                <Field name="title" label="Title" hint="You can change it later." draft=input.title autofocus=true problem=problem("title")/>
                <fieldset class="field">
                    <legend>"Start from"</legend>
                    <ResourceView from=templates render/>
                </fieldset>
                <KindSelect/>
                <p class="small muted">"Editors answer your team’s questions for this kind before the merge."</p>
                <RestrictedChoice restricted=input.restricted/>
                <div class="line">
                    <SubmitButton class="primary large" pending=action.pending() needs_script=true>"Create design"</SubmitButton>
                </div>
            </div>
        </CallForm>
    }
}

#[component]
fn TemplateCard(template: Template, checked: bool) -> impl IntoView {
    let Template { key, name, about: description } = template;
    view! {
        <label class="card template">
            <input type="radio" name="template" value=key checked=checked/>
            <span>
                <strong>{name}</strong>
                <span class="small muted">{description}</span>
            </span>
        </label>
    }
}
