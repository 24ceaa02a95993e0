//! The dialog that corrects or undoes a design's import.

use api::archives::{Author, CorrectImport, ImportState, ImportedDesign, ListImports};
use leptos::ev::SubmitEvent;
use leptos::prelude::*;
use model::design::DesignPage;
use model::role::Permission;

use crate::backend;
use crate::components::{Call, CallError, Dialog, ErrorView, LazyView, Refetchable, Skeleton, SubmitButton};
use crate::pages::links;
use crate::pages::signing_in::auth::on_success;
use crate::routes::proposal_parts;

/// The dialog itself says if something else stands in the way.
pub(super) fn may_correct(design: &DesignPage) -> bool {
    design.role.may(Permission::Administer) && design.origin.is_some() && design.version <= 1 && !design.archived
}

#[component]
pub(super) fn CorrectDialog(open: RwSignal<bool>, team: String, number: i32) -> impl IntoView {
    let content = move || {
        let team = team.clone();
        open.get().then(|| view! { <LazyView view=move || proposal_parts::correction(team.clone(), number)/> })
    };
    view! { <Dialog open title="Correct the import">{content}</Dialog> }.into_any()
}

/// The dialog's content, which is in a chunk that few people need.
pub fn correction(team: String, number: i32) -> AnyView {
    let request = ListImports { team: team.clone(), design: Some(number) };
    let found = Refetchable::new(None, move || {
        let request = request.clone();
        async move { Ok(backend::call(request).await?.items.pop()) }
    });
    found.refetch();
    let content = move || match found.get() {
        Some(ImportedDesign { obstacle: Some(obstacle), .. }) => view! { <p>{obstacle}</p> }.into_any(),
        Some(design) => form(team.clone(), design),
        None => found.error().map_or_else(|| view! { <Skeleton/> }.into_any(), |error| view! { <ErrorView error/> }.into_any()),
    };
    content.into_any()
}

fn form(team: String, design: ImportedDesign) -> AnyView {
    let ImportedDesign { number, is_edited, state: current, .. } = design;
    let (call, address, state) = (Call::<CorrectImport>::new(), links::design(&team, number), RwSignal::new(current));
    // A draft and an accepted design have different pages.
    on_success(call.value().into(), move |()| drop(window().location().replace(&address)));
    let (names, successor) = (design.authors.join("; "), design.successor.map_or_default(|number| number.to_string()));
    let [title, date, authors, successor] = [design.title, design.date.unwrap_or_default(), names.clone(), successor].map(RwSignal::new);
    let undo = CorrectImport { team: team.clone(), number, undo: true, ..CorrectImport::default() };
    let submit = move |event: SubmitEvent| {
        event.prevent_default();
        let author = |name: &str| Author { name: name.into(), email: None };
        let split = |typed: String| typed.split(';').filter(|name| !name.trim().is_empty()).map(author).collect();
        call.send(&CorrectImport {
            team: team.clone(),
            number,
            title: Some(title.get()),
            state: Some(state.get()),
            date: Some(date.get()),
            authors: Some(authors.get()).filter(|typed| *typed != names).map(split),
            successor: Some(successor.get().parse().unwrap_or(0)),
            undo: false,
        });
    };
    let option =
        |one: ImportState| view! { <option selected=one == current disabled=is_edited && one.has_accepted_text()>{one.label()}</option> };
    let choose = move |label: String| state.set(ImportState::ALL.into_iter().find(|one| one.label() == label).unwrap_or(current));
    let hint = if is_edited {
        "Its text was changed, so only a review can accept it."
    } else {
        "Pipelines that depend on this design use its state."
    };
    view! {
        <form class="stack" on:submit=submit>
            {field("Title", "text", title, None)}
            <label class="field">
                <span class="label">"State"</span>
                <select class="input" on:change=move |event| choose(event_target_value(&event))>{ImportState::ALL.map(option).collect_view()}</select>
                <span class="hint">{hint}</span>
            </label>
            {move || (state.get() == ImportState::Superseded).then(|| field("Superseded by", "number", successor, Some("12 for D-12.")))}
            {field("Date", "text", date, Some("Such as 2017-06-30, 2017-06 or 2017."))}
            {field("Authors", "text", authors, Some("Separate names with semicolons."))}
            <p class="small muted">"A correction is added to the record. Undoing the import archives the design, which keeps its number."</p>
            <CallError of=call.value()/>
            <div class="actions">
                <button type="button" class="button danger" on:click=move |_| call.send(&undo)>"Undo the import"</button>
                <SubmitButton pending=call.pending()>"Correct"</SubmitButton>
            </div>
        </form>
    }
    .into_any()
}

fn field(label: &'static str, kind: &'static str, value: RwSignal<String>, hint: Option<&'static str>) -> AnyView {
    view! {
        <label class="field">
            <span class="label">{label}</span>
            <input class="input" type=kind value=value.get_untracked() on:input=move |event| value.set(event_target_value(&event))/>
            {hint.map(|hint| view! { <span class="hint">{hint}</span> })}
        </label>
    }
    .into_any()
}
