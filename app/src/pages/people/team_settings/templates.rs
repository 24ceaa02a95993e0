//! The list of a team's templates.

use leptos::prelude::*;
use model::practice::{DesignKind, Question};
use model::template::{TemplateList, TemplateSummary};

use super::group::{GroupData, count};
use crate::components::{SettingGroup, SettingRow};
use crate::pages::links;

/// The templates and checklists, and each question with the checklists that ask it.
pub(super) type Templates = (TemplateList, Vec<(Question, Vec<DesignKind>)>);

pub(super) fn group(data: GroupData<Templates>) -> AnyView {
    let rows = move || data.value.with(|(list, _)| list.templates.iter().map(|template| row(data, list, template)).collect_view());
    let href = links::template(&data.team.get_value(), "new");
    let action = data.is_admin.then(|| view! { <a class="button compact" href=href aria-label="Add a template">"Add…"</a> }.into_any());
    view! { <SettingGroup id="templates" title="Templates" action>{rows}</SettingGroup> }.into_any()
}

fn row(data: GroupData<Templates>, list: &TemplateList, template: &TemplateSummary) -> AnyView {
    let facts = [
        template.built_in.then(|| "Built in".to_owned()),
        (!template.sections.is_empty()).then(|| count(template.sections.len(), "section")),
        list.checklist_of(template).map(|checklist| format!("the checklist “{}” of {}", checklist.name, checklist.questions)),
    ];
    let (label, detail) = (template.name.clone(), facts.into_iter().flatten().collect::<Vec<_>>().join(" · "));
    let (verb, text) = if data.is_admin { ("Edit", "Edit…") } else { ("Read", "Read") };
    let (href, name) = (links::template(&data.team.get_value(), &template.key), format!("{verb} {label}"));
    view! { <SettingRow label detail><a class="button quiet compact" href=href aria-label=name>{text}</a></SettingRow> }.into_any()
}
