//! Requests for access to a restricted design, which its editors answer.

use api::readers::{AddReader, DeclineAccess};
use leptos::prelude::*;
use model::design::Asker;

use crate::components::{Call, CallError, CallForm, Notice, SubmitButton, Tone};
use crate::pages::signing_in::auth::on_success;

/// Renders a member's request for access, with the two answers.
pub(super) fn request(team: &str, number: i32, Asker { account, name, email }: Asker, changed: Callback<()>) -> AnyView {
    let (add, decline) = (Call::<AddReader>::new(), Call::<DeclineAccess>::new());
    on_success(add.value().into(), move |()| changed.run(()));
    on_success(decline.value().into(), move |()| changed.run(()));
    let (asks, label) = (format!("{name} ({email}) asks for access."), format!("Request of {name}"));
    let (to_add, to_decline) = (design_fields(team, number), design_fields(team, number));
    view! {
        <Notice tone=Tone::Warning>
            <div class="stack tight" role="group" aria-label=label>
                <p>{asks}</p>
                <div class="line">
                    <CallForm to=add>
                        {to_add}
                        <input type="hidden" name="who" value=email/>
                        <SubmitButton pending=add.pending() class="compact primary">"Let them read"</SubmitButton>
                    </CallForm>
                    <CallForm to=decline>
                        {to_decline}
                        <input type="hidden" name="account" value=account.to_string()/>
                        <SubmitButton pending=decline.pending() class="compact">"Decline"</SubmitButton>
                    </CallForm>
                </div>
                <CallError of=add.value()/>
                <CallError of=decline.value()/>
            </div>
        </Notice>
    }
    .into_any()
}

fn design_fields(team: &str, number: i32) -> AnyView {
    view! {
        <input type="hidden" name="team" value=team.to_owned()/>
        <input type="hidden" name="number" value=number.to_string()/>
    }
    .into_any()
}
