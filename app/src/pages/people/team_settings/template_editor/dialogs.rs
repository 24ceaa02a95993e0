//! What the template's page asks before anything is lost.

use api::templates::{DeleteTemplate, GetTemplate, SaveTemplate};
use leptos::prelude::*;
use model::error::AppError;
use model::template::TemplateText;

use super::draft::TemplateDraft;
use crate::components::{Call, CallError, CallForm, Dialog, SubmitButton};
use crate::pages::signing_in::auth::on_success;

/// Opens when saving was refused because another admin has changed or deleted the template.
#[component]
pub(super) fn ConflictDialog(
    team: StoredValue<String>,
    draft: TemplateDraft,
    save: Call<SaveTemplate>,
    send: Callback<()>,
) -> impl IntoView {
    let (open, fetch, theirs) = (RwSignal::new(false), Call::<GetTemplate>::new(), RwSignal::new(None::<TemplateText>));
    let show = move |template: Option<TemplateText>| {
        theirs.set(template);
        open.set(true);
    };
    Effect::new(move || {
        let Some(Err(AppError::Conflict { code, .. })) = save.value().get() else { return };
        match code.as_str() {
            "template-changed" => fetch.send(&GetTemplate { team: team.get_value(), template: draft.stored.get_untracked().key }),
            "template-deleted" => show(None),
            _ => {}
        }
    });
    on_success(fetch.value().into(), move |template| show(Some(template)));
    let keep_mine = move |_| {
        // Without a key, the template is saved as a new one.
        let stored = theirs.get_untracked().unwrap_or_default();
        draft.edition.set_value(stored.edition.clone());
        draft.stored.set(stored);
        open.set(false);
        send.run(());
    };
    let take_theirs = move |_| {
        draft.stored.set(theirs.get_untracked().unwrap_or_default());
        draft.discard();
        open.set(false);
    };
    let title =
        Signal::derive(move || format!("Somebody {} this template", if theirs.with(Option::is_some) { "changed" } else { "deleted" }));
    let body = move || match theirs.get() {
        Some(TemplateText { name, text, .. }) => view! {
            <p>{format!("They saved it while you were editing. This is their “{name}”:")}</p>
            <textarea class="input mono" aria-label="Their text" readonly prop:value=text></textarea>
            <div class="actions">
                <button type="button" class="button quiet" on:click=move |_| open.set(false)>"Keep editing"</button>
                <button type="button" class="button" on:click=take_theirs>"Discard mine"</button>
                <button type="button" class="button primary" on:click=keep_mine>"Replace theirs"</button>
            </div>
        }
        .into_any(),
        None => view! {
            <p>"Your text is still here, and can become a new template."</p>
            <div class="actions"><button type="button" class="button primary" on:click=keep_mine>"Save as new"</button></div>
        }
        .into_any(),
    };
    view! { <Dialog open title wide=true><Show when=move || open.get()><div class="stack">{body}</div></Show></Dialog> }.into_any()
}

#[component]
pub(super) fn DeleteButton(team: String, template: String, leave: Callback<&'static str>) -> impl IntoView {
    let (open, delete) = (RwSignal::new(false), Call::<DeleteTemplate>::new());
    on_success(delete.value().into(), move |()| leave.run("Template deleted."));
    view! {
        <div class="line"><button type="button" class="button danger" on:click=move |_| open.set(true)>"Delete template…"</button></div>
        <Dialog open title="Delete this template">
            <CallForm to=delete class="stack">
                <input type="hidden" name="team" value=team/>
                <input type="hidden" name="template" value=template/>
                <p>"It is no longer offered for new designs. Designs that began with it keep their text and their checklist."</p>
                <CallError of=delete.value()/>
                <div class="actions"><SubmitButton pending=delete.pending() class="danger primary">"Delete"</SubmitButton></div>
            </CallForm>
        </Dialog>
    }
    .into_any()
}
