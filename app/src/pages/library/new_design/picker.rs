//! The list of templates, beside the sections of the chosen one.

use leptos::prelude::*;
use model::template::{TemplateList, TemplateSummary};

use super::NewDesignInput;

/// As many as fit beside the list.
const MAX_SECTIONS: usize = 5;

#[component]
pub(super) fn TemplatePicker(input: NewDesignInput, chosen: Memo<Option<TemplateSummary>>) -> impl IntoView {
    let groups = move || {
        let offered = input.offered.get();
        let has_own = offered.templates.iter().any(|template| !template.built_in);
        let group = |built_in: bool, label: &'static str| {
            let rows = offered.templates.iter().filter(|template| template.built_in == built_in);
            let rows = rows.map(|template| row(input, chosen, &offered, template)).collect_view();
            view! { {has_own.then(|| view! { <p class="caption">{label}</p> })} {rows} }
        };
        view! { {group(false, "Your team’s templates")} {group(true, "Built in")} }
    };
    view! {
        <div class="template-picker">
            <div role="radiogroup" aria-label="Template">{groups}</div>
            <div class="preview" role="group" aria-label="Its sections">{move || chosen.get().map(preview)}</div>
        </div>
    }
    .into_any()
}

fn row(input: NewDesignInput, chosen: Memo<Option<TemplateSummary>>, offered: &TemplateList, template: &TemplateSummary) -> AnyView {
    let checklist = offered.checklist_of(template).map(|checklist| format!("Checklist of {}", checklist.questions));
    let (key, has_checklist) = (StoredValue::new(template.key.clone()), checklist.is_some());
    let is_chosen = move || chosen.with(|chosen| chosen.as_ref().map(|chosen| &chosen.key) == key.try_get_value().as_ref());
    let choose = move |_| {
        input.template.set(key.get_value());
        if has_checklist {
            input.checklist.set(None);
        }
    };
    view! {
        <label>
            <input type="radio" name="template" prop:checked=is_chosen on:change=choose/>
            <span class="label">{template.name.clone()}</span>
            {checklist.map(|words| view! { <span class="muted">{words}</span> })}
        </label>
    }
    .into_any()
}

fn preview(TemplateSummary { about, mut sections, .. }: TemplateSummary) -> AnyView {
    let more = match sections.len().saturating_sub(MAX_SECTIONS) {
        0 => None,
        1 => Some("and 1 more section".to_owned()),
        count => Some(format!("and {count} more sections")),
    };
    sections.truncate(MAX_SECTIONS);
    let about = if about.is_empty() && sections.is_empty() { "This template has no sections.".to_owned() } else { about };
    let note = |words: Option<String>| words.filter(|words| !words.is_empty()).map(|words| view! { <p>{words}</p> });
    let section = |(heading, prompt): (String, String)| view! { <div><strong>{heading}</strong>{note(Some(prompt))}</div> };
    view! { {note(Some(about))} {sections.into_iter().map(section).collect_view()} {note(more)} }.into_any()
}
