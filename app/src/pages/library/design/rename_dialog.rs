//! The dialog that changes the design's title.

use api::designs::RenameDesign;
use leptos::prelude::*;

use crate::components::{Call, CallError, CallForm, Dialog, SubmitButton};
use crate::pages::signing_in::auth::on_success;

#[component]
pub(super) fn RenameDialog(open: RwSignal<bool>, team: String, number: i32, title: String, changed: Callback<()>) -> impl IntoView {
    let rename = Call::<RenameDesign>::new();
    on_success(rename.value().into(), move |()| {
        open.set(false);
        changed.run(());
    });
    view! {
        <Dialog open title="Rename this design">
            <CallForm to=rename class="stack">
                <input type="hidden" name="team" value=team/>
                <input type="hidden" name="number" value=number.to_string()/>
                <label class="field">
                    <span class="label">"Title"</span>
                    <input class="input" name="title" required=true maxlength="200" value=title.clone() prop:value=title/>
                </label>
                <CallError of=rename.value()/>
                <div class="actions">
                    <SubmitButton pending=rename.pending()>"Rename"</SubmitButton>
                </div>
            </CallForm>
        </Dialog>
    }
    .into_any()
}
