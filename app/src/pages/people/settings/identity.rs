//! The user's display name.

use api::accounts::RenameAccount;
use leptos::prelude::*;
use model::account::Me;

use crate::components::{Call, CallForm, Field, FormError, Notice, SubmitButton, Tone, field_errors};
use crate::pages::frame::Session;
use crate::pages::signing_in::auth::on_success;

#[component]
pub fn NameSection(me: Me) -> impl IntoView {
    let session = expect_context::<Session>();
    let action = Call::<RenameAccount>::new();
    on_success(action.value().into(), move |()| session.me.refetch());
    let problem = field_errors(move || action.value().get(), &["name"]);
    view! {
        <section class="stack" aria-labelledby="you">
            <h2 id="you">"You"</h2>
            <CallForm to=action>
                <div class="stack">
                    <FormError problem=problem("")/>
                    <Field name="name" label="Name" autocomplete="name" value=me.name problem=problem("name")/>
                    <div class="line">
                        <SubmitButton class="" pending=action.pending()>"Change name"</SubmitButton>
                    </div>
                </div>
            </CallForm>
            <Show when=move || matches!(action.value().get(), Some(Ok(())))>
                <Notice tone=Tone::Success><p role="status">"Name changed."</p></Notice>
            </Show>
        </section>
    }
}
