//! A team's templates and checklists.

use api::templates::{ChecklistItem, TemplateItem, Templates};

pub fn list(Templates { items, checklists }: &Templates) -> String {
    let template = |TemplateItem { name, built_in, checklist, .. }: &TemplateItem| {
        let checklist = checklists.iter().find(|one| Some(&one.id) == checklist.as_ref());
        let checklist = checklist.map_or_default(|found| format!(", with the checklist “{}”", found.name));
        format!("\n  {name}{}{checklist}", if *built_in { " (built in)" } else { "" })
    };
    let checklist = |ChecklistItem { name, questions, .. }: &ChecklistItem| {
        format!("\n  {name}: {questions} question{}", if *questions == 1 { "" } else { "s" })
    };
    let templates: String = items.iter().map(template).collect();
    let checklists: String = checklists.iter().map(checklist).collect();
    format!("Templates:{templates}\nChecklists:{checklists}")
}
