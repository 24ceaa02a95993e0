//! Starting from a template.

use api::designs::CreateDesign;
use leptos::ev::SubmitEvent;
use leptos::prelude::*;

use super::options::Options;
use super::picker::TemplatePicker;
use super::{NewDesignInput, open_when_created};
use crate::components::{Call, Field, FormError, field_errors};

#[component]
pub(super) fn TemplateForm(input: NewDesignInput) -> impl IntoView {
    let NewDesignInput { dialog, offered, title, template, checklist, restricted, .. } = input;
    let create = Call::<CreateDesign>::new();
    open_when_created(dialog.team, create.value().into(), "new-design");
    let chosen = Memo::new(move |_| {
        let key = template.get();
        offered.with(|offered| offered.templates.iter().find(|one| one.key == key).or(offered.templates.first()).cloned())
    });
    // Holds the title, because Enter may come before the list of templates.
    let submitted = RwSignal::new(None::<String>);
    Effect::new(move || {
        if let (Some(title), Some(template)) = (submitted.get(), chosen.get()) {
            submitted.set(None);
            let (team, kind, restricted) = (dialog.team.get_untracked(), checklist.get_untracked(), restricted.get_untracked());
            create.send(&CreateDesign { team, title, template: template.key, kind, restricted });
        }
    });
    let submit = move |event: SubmitEvent| {
        event.prevent_default();
        submitted.set(Some(title.get_untracked()));
        if offered.error().is_some() {
            offered.refetch();
        }
    };
    let problem = field_errors(move || create.value().get().or_else(|| offered.error().map(Err)), &["title"]);
    let fallback = Signal::derive(move || chosen.with(|chosen| chosen.as_ref()?.checklist));
    view! {
        <form class="new-design" on:submit=submit>
            <div class="stack">
                <FormError problem=problem("")/>
                <Field name="title" label="Title" draft=title autofocus=true problem=problem("title")/>
                <TemplatePicker input chosen/>
            </div>
            <Options input fallback pending=create.pending()/>
        </form>
    }
}
