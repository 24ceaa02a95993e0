//! Importing pasted, dropped or selected Markdown. The input survives a failed import.

use api::designs::ImportDesign;
use leptos::ev::{DragEvent, Event, SubmitEvent};
use leptos::prelude::*;
use leptos::task::spawn_local;
use leptos::web_sys::{Blob, HtmlInputElement};
use model::error::AppError;
use model::source;

use super::file::{TextFile, dropped_file, first_file, read_file};
use super::options::Options;
use super::{NewDesignInput, open_when_created};
use crate::components::{Call, Field, FieldDraft, FormError, Icon, Notice, Tone, field_errors};
use crate::pages::links;

#[component]
pub(super) fn ImportForm(input: NewDesignInput) -> impl IntoView {
    let action = Call::<ImportDesign>::new();
    let NewDesignInput { dialog, title, checklist, file: chosen, restricted, .. } = input;
    let (team, pasted) = (dialog.team, FieldDraft::new("import".into(), String::new()));
    Effect::new(move |_| {
        if matches!(action.value().get(), Some(Ok(_))) && chosen.with_untracked(Option::is_none) {
            pasted.discard();
        }
    });
    open_when_created(team, action.value().into(), "new-import");
    let file_error = RwSignal::new(None::<AppError>);
    let over = RwSignal::new(false);
    let take = move |file| take_file(file, chosen, file_error);
    let send = move |event: SubmitEvent| {
        event.prevent_default();
        let markdown = chosen.get_untracked().map_or_else(|| pasted.text.get_untracked(), |file| file.text);
        file_error.set(None);
        action.send(&ImportDesign {
            team: team.get_untracked(),
            title: title.get_untracked(),
            markdown,
            kind: checklist.get_untracked(),
            restricted: restricted.get_untracked(),
        });
    };
    let drop = move |event: DragEvent| {
        event.prevent_default();
        over.set(false);
        take(dropped_file(event.as_ref()));
    };
    let hover = move |event: DragEvent| {
        // Without this the browser would open the file instead.
        event.prevent_default();
        over.set(true);
    };
    let pasted_damage = move || pasted.text.with(|text| source::encoding_warning(text));
    let damage =
        Memo::new(move |_| chosen.with(|file| file.as_ref().map_or_else(pasted_damage, |file| source::encoding_warning(&file.text))));
    let problem = field_errors(move || file_error.get().map(Err).or_else(|| action.value().get()), &["title"]);
    view! {
        <form class="new-design" on:submit=send on:drop=drop on:dragover=hover on:dragleave=move |_| over.set(false)>
            <div class="stack">
                <FormError problem=problem("")/>
                <ImportSource chosen pasted over take archive=links::import(&team.get_untracked())/>
                {move || damage.get().map(|damage| view! { <Notice tone=Tone::Warning>{damage}</Notice> })}
                <Field name="title" label="Title" draft=title optional=true hint="By default the text’s own title." problem=problem("title")/>
            </div>
            <Options input pending=action.pending()/>
        </form>
    }
}

/// Reads a file that was chosen or dropped.
fn take_file(file: Option<Blob>, chosen: RwSignal<Option<TextFile>>, file_error: RwSignal<Option<AppError>>) {
    let Some(file) = file else { return };
    spawn_local(async move {
        match read_file(file).await {
            Ok(file) => {
                chosen.set(Some(file));
                file_error.set(None);
            }
            Err(error) => file_error.set(Some(error)),
        }
    });
}

/// The file picker, and a text area that is hidden once a file is selected.
#[component]
fn ImportSource(
    chosen: RwSignal<Option<TextFile>>,
    pasted: FieldDraft,
    over: RwSignal<bool>,
    take: impl Fn(Option<Blob>) + Copy + Send + Sync + 'static,
    /// The address of the page that imports many files.
    archive: String,
) -> impl IntoView {
    let choose = move |event: Event| {
        let input = event_target::<HtmlInputElement>(&event);
        take(first_file(&input));
        // Without this, selecting the same file again after fixing it would fire no change event.
        input.set_value("");
    };
    view! {
        <div class="drop" data-over=move || over.get().then_some("")>
            <Icon name="upload"/>
            <p>
                <label class="link" for="file">"Choose a Markdown file"</label>
                " or drop it here, up to 5 MB. A Compose file is imported as an architecture."
            </p>
            <p class="small muted">"For a folder or a zip, " <a href=archive>"import an archive"</a> "."</p>
            <input class="aside" id="file" type="file" accept=".md,.markdown,.txt,.yaml,.yml,text/markdown,text/plain" on:change=choose/>
            {move || chosen.get().map(|file| view! { <ChosenFile file chosen/> })}
        </div>
        <div class="field" hidden=move || chosen.with(Option::is_some)>
            <label for="markdown">"Or paste the text"</label>
            <textarea
                class="input mono"
                id="markdown"
                autofocus
                rows="4"
                spellcheck="false"
                placeholder="# Title"
                prop:value=pasted.text
                on:input=move |event| pasted.on_input(event)
            ></textarea>
        </div>
    }
}

#[component]
fn ChosenFile(file: TextFile, chosen: RwSignal<Option<TextFile>>) -> impl IntoView {
    let size = file.text.len().div_ceil(1024);
    view! {
        <p class="line" role="status">
            <Icon name="file-text"/>
            <strong>{file.name}</strong>
            <span class="muted">{format!("{size} KB")}</span>
            <button type="button" class="button quiet square" aria-label="Remove file" on:click=move |_| chosen.set(None)>
                <Icon name="x"/>
            </button>
        </p>
    }
}
