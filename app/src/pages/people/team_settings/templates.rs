//! The settings page that lists a team's templates and checklists.

use api::practices::ListQuestions;
use api::teams::GetTeam;
use api::templates::ListTeamTemplates;
use leptos::prelude::*;
use model::team::Team;
use model::template::{TemplateList, TemplateSummary};

use super::checklists::{ChecklistActions, ChecklistSection, QuestionWithKinds};
use super::{settings_page, settings_section};
use crate::backend;
use crate::components::{Icon, ResourceView, page_resource};
use crate::pages::links;
use crate::pages::params::text_param;

#[component]
pub fn TemplateSettings() -> impl IntoView {
    let (slug, actions) = (text_param("team"), ChecklistActions::new());
    let from = page_resource(
        move || (slug.get(), actions.version()),
        |(slug, _)| async move {
            let team = backend::call(GetTeam { team: slug.clone() }).await?;
            Ok((team, backend::call(ListTeamTemplates { team: slug.clone() }).await?, backend::call(ListQuestions { team: slug }).await?))
        },
    );
    let render = move |(team, list, questions): (Team, TemplateList, Vec<QuestionWithKinds>)| {
        settings_section(&team, |team, is_admin| {
            let templates = template_section(&team, &list, is_admin);
            view! { {templates} <ChecklistSection team checklists=list.checklists questions is_admin actions/> }.into_any()
        })
    };
    settings_page("Templates", view! { <ResourceView page=true from render/> }.into_any())
}

fn template_section(team: &str, list: &TemplateList, is_admin: bool) -> AnyView {
    let row = |template: &TemplateSummary| {
        let checklist = list.checklist_of(template).map(|checklist| format!("Checklist: {}", checklist.name));
        view! {
            <li>
                <a class="open grow" href=links::template(team, &template.key)>{template.name.clone()}</a>
                <span class="small muted">{checklist.or_else(|| template.built_in.then(|| "Built in".to_owned()))}</span>
            </li>
        }
    };
    let add = is_admin.then(|| view! { <a class="button" href=links::template(team, "new")><Icon name="plus"/>"New template"</a> });
    view! {
        <section class="card padded stack" aria-labelledby="templates">
            <h2 id="templates">"Templates"</h2>
            <p>"A new design starts from a template: a text with an optional checklist."</p>
            <ul class="rows linked template-rows">{list.templates.iter().map(row).collect_view()}</ul>
            {add.map(|add| view! { <div class="line">{add}</div> })}
        </section>
    }
    .into_any()
}
