//! The dialog that corrects a summary.

use api::standing::CorrectSummary;
use leptos::prelude::*;
use model::decision::MAX_SUMMARY;

use crate::components::{Call, CallForm, Dialog, DialogActions, FieldDraft, close_on_success};

#[component]
pub fn CorrectionDialog(
    open: RwSignal<bool>,
    team: String,
    number: i32,
    version: i32,
    earlier: String,
    changed: Callback<()>,
) -> impl IntoView {
    // A draft must not outlast the words that it corrects.
    let key =
        format!("correct {number} v{version} {}", earlier.bytes().fold(0_u32, |sum, byte| sum.wrapping_mul(31).wrapping_add(byte.into())));
    let (correct, words) = (Call::<CorrectSummary>::without_error(), FieldDraft::new(key, earlier.clone()));
    let done = Callback::new(move |()| {
        words.discard();
        changed.run(());
    });
    close_on_success(correct.value(), open, done);
    view! {
        <Dialog open title="Correct the summary">
            <CallForm to=correct class="stack" has_shortcut=true>
                <input type="hidden" name="team" value=team/>
                <input type="hidden" name="number" value=number.to_string()/>
                <input type="hidden" name="version" value=version.to_string()/>
                <input type="hidden" name="earlier" value=earlier/>
                <label class="field">
                    <span class="label">"Summary"</span>
                    <textarea
                        class="input"
                        name="words"
                        required=true
                        maxlength=MAX_SUMMARY.to_string()
                        prop:value=words.text
                        on:input=move |event| words.on_input(event)
                    ></textarea>
                    <span class="hint">"The record keeps the earlier words, and names you. To change what was decided, propose a change instead."</span>
                </label>
                <DialogActions open pending=correct.pending() of=correct.value() label="Correct"/>
            </CallForm>
        </Dialog>
    }
    .into_any()
}
