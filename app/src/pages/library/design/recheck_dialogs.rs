//! The dialogs of a re-check: one sets its date, and the other says that the design still holds.

use api::designs::SetReviewBy;
use api::standing::ConfirmDesign;
use leptos::prelude::*;

use crate::components::{Call, CallForm, DateInput, Dialog, DialogActions, close_on_success};

#[component]
pub(super) fn RecheckDateDialog(
    open: RwSignal<bool>,
    team: String,
    number: i32,
    date: Option<String>,
    changed: Callback<()>,
) -> impl IntoView {
    let set = Call::<SetReviewBy>::new();
    close_on_success(set.value(), open, changed);
    view! {
        <Dialog open title="Set re-check date">
            <CallForm to=set class="stack">
                <input type="hidden" name="team" value=team/>
                <input type="hidden" name="number" value=number.to_string()/>
                {date_field("Re-check by", date.unwrap_or_default())}
                <DialogActions open pending=set.pending() of=set.value() label="Save"/>
            </CallForm>
        </Dialog>
    }
    .into_any()
}

#[component]
pub(super) fn StillHoldsDialog(open: RwSignal<bool>, team: String, number: i32, version: i32, changed: Callback<()>) -> impl IntoView {
    let confirm = Call::<ConfirmDesign>::new();
    close_on_success(confirm.value(), open, changed);
    view! {
        <Dialog open title="This design still holds">
            <CallForm to=confirm class="stack">
                <input type="hidden" name="team" value=team/>
                <input type="hidden" name="number" value=number.to_string()/>
                <input type="hidden" name="version" value=version.to_string()/>
                <p>"The history records that you checked it."</p>
                {date_field("Next re-check", String::new())}
                <DialogActions open pending=confirm.pending() of=confirm.value() label="Still holds"/>
            </CallForm>
        </Dialog>
    }
    .into_any()
}

fn date_field(label: &'static str, date: String) -> AnyView {
    view! {
        <label class="field">
            <span class="label">{label}</span>
            <DateInput name="date" day=RwSignal::new(date)/>
            <span class="hint">
                "A week before this date, the owner is asked whether the design still holds. After it, code that needs the design waits. "
                "Leave it empty for none."
            </span>
        </label>
    }
    .into_any()
}
