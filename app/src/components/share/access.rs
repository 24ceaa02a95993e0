//! Who can see the design, and the switch that restricts it.

use api::readers::SetRestricted;
use api::sharing::RestrictToParticipants;
use leptos::prelude::*;
use model::sharing::{Sharing, Visibility};

use super::panel::Panel;
use crate::components::{Call, CallError, Icon, focus_first};

#[component]
pub(super) fn AccessPart(panel: Panel) -> impl IntoView {
    let (is_editor, is_restricted, who) = (panel.is_editor(), panel.is_restricted(), panel.part(name_audience));
    let count = panel.part(|data| match (data.visibility, data.members) {
        (Visibility::Company, _) => String::new(),
        (_, 1) => "1 person".into(),
        (_, members) => format!("{members} people"),
    });
    view! {
        <div class="share-access">
            <p>
                <Icon name=Signal::derive(move || if is_restricted.get() { "eye-off" } else { "users" })/>
                <span role="status"><strong>{who}</strong> " can see it"</span>
                <span class="muted">{count}</span>
            </p>
            <Show when=move || is_editor.get()><RestrictSwitch panel/></Show>
        </div>
    }
    .into_any()
}

fn name_audience(data: &Sharing) -> String {
    match data.visibility {
        Visibility::Restricted => "Only the people above".into(),
        Visibility::Team => format!("Everyone in {}", data.team),
        Visibility::Company => "Everyone who is signed in".into(),
    }
}

#[component]
fn RestrictSwitch(panel: Panel) -> impl IntoView {
    let (restrict, lift) = (Call::<RestrictToParticipants>::new(), Call::<SetRestricted>::new());
    panel.refetch_after(move || restrict.version().get() + lift.version().get());
    let (team, number, is_restricted, is_asking) = (panel.ctx.team, panel.ctx.number, panel.is_restricted(), RwSignal::new(false));
    Effect::watch(move || (panel.ctx.is_open.get(), is_restricted.get()), move |_, _, _| is_asking.set(false), false);
    let toggle = move |_| {
        if is_restricted.get_untracked() {
            is_asking.set(true);
            focus_first("#share .widen .button:last-child");
        } else {
            restrict.send(&RestrictToParticipants { team: team.get_value(), number });
        }
    };
    let answer = move |lifts: bool| {
        if lifts {
            lift.send(&SetRestricted { team: team.get_value(), number, restricted: false });
        }
        is_asking.set(false);
        focus_first("#share .switch");
    };
    view! {
        <p>
            <Icon name="lock"/>
            <label for="share-restrict">"Restrict to the people above"</label>
            <button type="button" class="switch" id="share-restrict" role="switch" aria-checked=move || is_restricted.get().to_string() on:click=toggle></button>
        </p>
        <Show when=move || is_asking.get()>
            <div class="widen" role="group" aria-labelledby="share-widen">
                <p id="share-widen">"Everyone who can read the team will see this design, with its comments and history."</p>
                <div class="line">
                    <button type="button" class="button compact primary" on:click=move |_| answer(true)>"Open to the team"</button>
                    <button type="button" class="button compact" on:click=move |_| answer(false)>"Cancel"</button>
                </div>
            </div>
        </Show>
        <CallError of=restrict.value()/>
        <CallError of=lift.value()/>
    }
    .into_any()
}
