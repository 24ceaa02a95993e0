//! The team setting that allows offline copies.

use api::teams::SetDeviceCopies;
use leptos::prelude::*;

use crate::components::{Call, CallForm, FormError, SubmitButton, field_errors};

#[component]
pub fn OfflineCopySettings(team: String, allowed: bool, is_admin: bool, call: Call<SetDeviceCopies>) -> impl IntoView {
    let problem = field_errors(move || call.value().get(), &[]);
    let description = if allowed {
        "Browsers store a copy of each opened draft or proposal, so it works offline. Signing out removes the copies."
    } else {
        "Browsers store no copies of this team’s texts. Nothing opens offline, and unsaved changes are lost if the page is closed."
    };
    let button = if allowed { "Turn off offline copies" } else { "Allow offline copies" };
    let consequence = allowed.then_some(
        "If you turn this off, each device deletes its copies the next time it opens Quorum. Unsaved changes stay until they are saved.",
    );
    view! {
        <section class="card padded stack" aria-labelledby="devices">
            <h2 id="devices">"Offline copies"</h2>
            <p>{description}</p>
            <FormError problem=problem("")/>
            {is_admin
                .then(|| {
                    view! {
                        {consequence.map(|text| view! { <p class="small muted">{text}</p> })}
                        <CallForm to=call>
                            <input type="hidden" name="team" value=team/>
                            <input type="hidden" name="allowed" value=(!allowed).to_string()/>
                            <SubmitButton pending=call.pending() class="">{button}</SubmitButton>
                        </CallForm>
                    }
                })}
        </section>
    }
}
