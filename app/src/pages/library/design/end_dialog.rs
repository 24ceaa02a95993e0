//! The dialog that ends an accepted design: another design replaces it, or it is withdrawn.

use api::designs::{ChangeDesignState, FindDesigns};
use leptos::prelude::*;
use model::account::Person;
use model::design::{DesignCard, DesignState};
use model::invisible::spell_out;
use model::sentence::list_names;

use super::state_dialog::reason_field;
use crate::backend;
use crate::components::{Call, CallForm, Dialog, DialogActions, FieldDraft, RadioChoice, Refetchable, close_on_success};
use crate::pages::frame::DesignName;

/// More would make the dialog taller than a phone's screen.
const MAX_OFFERED: usize = 4;

#[component]
pub(super) fn EndDialog(
    open: RwSignal<bool>,
    team: String,
    number: i32,
    approvers: Vec<Person>,
    /// The titles of the open proposals.
    paused: Vec<String>,
    changed: Callback<()>,
) -> impl IntoView {
    let (end, reason) = (Call::<ChangeDesignState>::new(), FieldDraft::new(format!("end {number}"), String::new()));
    let done = Callback::new(move |()| {
        reason.discard();
        changed.run(());
    });
    close_on_success(end.value(), open, done);
    let (superseded, withdrawn) = (DesignState::Superseded.as_str(), DesignState::Withdrawn.as_str());
    let (chosen, slug) = (RwSignal::new(Some(superseded)), StoredValue::new(team.clone()));
    view! {
        <Dialog open title="End this design">
            <CallForm to=end class="stack">
                <input type="hidden" name="team" value=team/>
                <input type="hidden" name="number" value=number.to_string()/>
                <div role="radiogroup" aria-label="How it ends">
                    <RadioChoice name="state" value=superseded label="Another design replaces it" chosen/>
                    <RadioChoice name="state" value=withdrawn label="We withdraw it" chosen/>
                </div>
                <Show when=move || open.get() && chosen.get() == Some(superseded)><SuccessorField team=slug.get_value() number/></Show>
                {reason_field(reason, consequences(&approvers, &paused))}
                <DialogActions open pending=end.pending() of=end.value() label="End it"/>
            </CallForm>
        </Dialog>
    }
    .into_any()
}

fn consequences(approvers: &[Person], paused: &[String]) -> String {
    let told = (!approvers.is_empty()).then(|| format!("{} approved it, and will be told.", list_names(approvers)));
    let paused = match paused {
        [] => None,
        [only] => Some(format!("The proposal “{}” is paused.", spell_out(only))),
        several => Some(format!("Its {} proposals are paused.", several.len())),
    };
    let lasting = "Code that needs it waits, and only an admin can reinstate it.".to_owned();
    [told, paused, Some(lasting)].into_iter().flatten().collect::<Vec<_>>().join(" ")
}

/// Finds the accepted designs by title or number. The chosen one's number is sent as `successor`.
#[component]
fn SuccessorField(team: String, number: i32) -> impl IntoView {
    let (typed, team) = (RwSignal::new(String::new()), StoredValue::new(team));
    let found = Refetchable::new(None, move || {
        let like = typed.with_untracked(|typed| without_prefix(typed.trim()).to_owned());
        async move { backend::call(FindDesigns { team: team.get_value(), like, in_effect: true }).await.map(Some) }
    });
    Effect::new(move || {
        typed.track();
        found.refetch();
    });
    let offered = Memo::new(move |_| {
        let is_other = |card: &DesignCard| card.number != number;
        found.get().map(|cards: Vec<DesignCard>| cards.into_iter().filter(is_other).take(MAX_OFFERED).collect::<Vec<_>>())
    });
    let option = move |DesignCard { number, title, .. }| {
        view! {
            <label class="choice answer">
                <input type="radio" name="successor" value=number.to_string() required=true/>
                <span class="cut">{spell_out(&title)}</span>
                <span class="muted"><DesignName team=team.get_value() number/></span>
            </label>
        }
    };
    view! {
        <div class="field">
            <input
                class="input"
                type="search"
                aria-label="Find the design that replaces it"
                placeholder="Find it by its title"
                on:input=move |event| typed.set(event_target_value(&event))
                on:keydown=move |event| if event.key() == "Enter" { event.prevent_default() }
            />
            <div class="successors" role="radiogroup" aria-label="The design that replaces it">
                <For each=move || offered.get().unwrap_or_default() key=|card| card.number children=option/>
                <Show when=move || offered.with(|cards| cards.as_ref().is_some_and(Vec::is_empty))>
                    <p class="muted small">"No other accepted design was found. A draft must be merged before it can replace this design."</p>
                </Show>
            </div>
        </div>
    }
    .into_any()
}

/// Returns the 12 of "D-12", and any other words as they are.
fn without_prefix(typed: &str) -> &str {
    let is_name = |(letters, digits): &(&str, &str)| !letters.contains(' ') && digits.parse::<u32>().is_ok();
    typed.split_once('-').filter(is_name).map_or(typed, |(_, digits)| digits)
}
