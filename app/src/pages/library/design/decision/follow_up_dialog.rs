//! The dialog that gives a follow-up another person or date.

use api::standing::{ChangeFollowUp, ListFollowUpPeople};
use leptos::prelude::*;
use model::account::Person;
use model::decision::FollowUp;
use model::invisible::spell_out;

use crate::backend;
use crate::components::{Call, CallForm, DateInput, Dialog, DialogActions, Refetchable, close_on_success};

#[component]
pub(super) fn FollowUpDialog(open: RwSignal<bool>, follow_up: FollowUp, changed: Callback<()>) -> impl IntoView {
    let FollowUp { thread, words, person, due, .. } = follow_up;
    let (change, current) = (Call::<ChangeFollowUp>::without_error(), person.as_ref().and_then(|person| person.id));
    close_on_success(change.value(), open, changed);
    let people = Refetchable::new(Vec::from_iter(person), move || backend::call(ListFollowUpPeople { thread }));
    Effect::new(move || {
        if open.get() {
            people.refetch();
        }
    });
    let option = move |Person { id, name, .. }| view! { <option value=id.map(|id| id.to_string()) selected=id == current>{name}</option> };
    view! {
        <Dialog open title="Change the follow-up">
            <CallForm to=change class="stack">
                <input type="hidden" name="thread" value=thread.to_string()/>
                <p>{spell_out(&words)}</p>
                <label class="field">
                    <span class="label">"Who follows up"</span>
                    <select class="input" name="person" required=true>
                        // Otherwise the browser would choose the first person in place of one who has left.
                        <option value="" hidden=true selected=current.is_none()>"Choose a person"</option>
                        <For each=move || people.get() key=|person| person.id children=option/>
                    </select>
                </label>
                <label class="field"><span class="label">"By"</span> <DateInput name="due" day=RwSignal::new(due)/></label>
                <DialogActions open pending=change.pending() of=change.value() label="Save"/>
            </CallForm>
        </Dialog>
    }
    .into_any()
}
