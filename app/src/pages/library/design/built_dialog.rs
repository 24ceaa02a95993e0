//! "Was it built as approved?" Yes marks the design as implemented, and No starts an amendment.

use api::standing::{MarkBuilt, ReportDifference};
use leptos::ev::SubmitEvent;
use leptos::prelude::*;
use leptos_router::NavigateOptions;
use leptos_router::hooks::use_navigate;
use model::account::Person;
use model::sentence::list_names;

use crate::components::{Call, CallError, Dialog, DialogActions, FieldDraft, RadioChoice, close_on_success, submit_on_enter};
use crate::pages::links;

const YES: &str = "yes";
const NO: &str = "no";

#[component]
pub(super) fn BuiltDialog(
    open: RwSignal<bool>,
    team: String,
    number: i32,
    version: i32,
    approvers: Vec<Person>,
    changed: Callback<()>,
) -> impl IntoView {
    let (mark, report) = (Call::<MarkBuilt>::new(), Call::<ReportDifference>::new());
    let (chosen, why) = (RwSignal::new(None), FieldDraft::new(format!("differs {number}"), String::new()));
    let (team, navigate) = (StoredValue::new(team), use_navigate());
    close_on_success(mark.value(), open, changed);
    Effect::new(move || {
        if let Some(Ok((_, proposal))) = report.value().get() {
            why.discard();
            navigate(&links::proposal(&team.get_value(), number, proposal, "write"), NavigateOptions::default());
        }
    });
    let differs = move || chosen.get() == Some(NO);
    let submit = move |event: SubmitEvent| {
        event.prevent_default();
        match chosen.get_untracked() {
            Some(YES) => mark.send(&MarkBuilt { team: team.get_value(), number, version }),
            Some(_) => report.send(&ReportDifference { team: team.get_value(), number, why: why.text.get_untracked() }),
            None => {}
        }
    };
    let names = list_names(&approvers);
    let consequence = move || chosen.get().map(|chosen| describe(chosen, &names));
    let label = Signal::derive(move || if differs() { "Start the amendment" } else { "Mark as implemented" }.to_owned());
    let pending = Signal::derive(move || mark.pending().try_get() == Some(true) || report.pending().try_get() == Some(true));
    view! {
        <Dialog open title="Was it built as approved?">
            <form class="stack" on:submit=submit on:keydown=submit_on_enter>
                <div role="radiogroup" aria-label="Was it built as approved?">
                    <RadioChoice name="as_approved" value=YES label="Yes" chosen/>
                    <RadioChoice name="as_approved" value=NO label="No, it differs" chosen/>
                </div>
                <Show when=differs>
                    <textarea
                        class="input short"
                        aria-label="How it differs"
                        placeholder="What was built instead, and why?"
                        required=true
                        maxlength="10000"
                        prop:value=why.text
                        on:input=move |event| why.on_input(event)
                    ></textarea>
                </Show>
                <p class="muted small">{consequence}</p>
                <CallError of=report.value()/>
                <DialogActions open pending of=mark.value() label/>
            </form>
        </Dialog>
    }
    .into_any()
}

/// Says what an answer does. `approvers` is empty if nobody else approved.
fn describe(answer: &str, approvers: &str) -> String {
    match (answer, approvers) {
        (YES, "") => "The design becomes Implemented.".into(),
        (YES, _) => format!("The design becomes Implemented. {approvers} will see that on Home, without an e-mail."),
        (_, "") => "This starts an amendment. Change the text to say what was built, and send it for review.".into(),
        _ => format!("This starts an amendment. Change the text to say what was built, and send it to {approvers}."),
    }
}
