//! A connection's signing secret, which is shown once, and where it goes.

use api::Operation;
use api::integrations::RenewSecret;
use leptos::prelude::*;
use model::ids::ConnectionId;
use model::integration::{Connection, NewSecret};

use super::guide::secret_steps;
use super::{Context, hidden_fields};
use crate::components::{Call, CallError, CallForm, CopyButton, OneTimeSecret};

/// Shows `form` until its call returns the secret.
pub(super) fn form_for_secret<F: Operation<Output = NewSecret>>(
    page: Context,
    form: impl Fn(Call<F>) -> AnyView + Send + Sync + 'static,
) -> AnyView {
    let call = Call::<F>::new();
    page.prompt.with_secret(call, move || form(call), secret_view)
}

fn secret_view(NewSecret { connection, secret }: NewSecret) -> AnyView {
    view! {
        <p>{secret_steps(connection.kind)}</p>
        <OneTimeSecret text=secret.unwrap_or_default() label="Secret">"Copy the secret now. It is not shown again."</OneTimeSecret>
        {inbound_address(&connection)}
    }
    .into_any()
}

/// Shows where a code host must send its own webhook.
pub(super) fn inbound_address(connection: &Connection) -> Option<AnyView> {
    let address = connection.inbound_url.clone()?;
    let copied = address.clone();
    let view = view! {
        <div>
            <p class="label">"Address for the repository’s webhook"</p>
            <div class="secret"><code>{address}</code> <CopyButton text=copied label="Copy address"/></div>
        </div>
    };
    Some(view.into_any())
}

pub(super) fn renewal_form(page: Context, connection: ConnectionId) -> AnyView {
    form_for_secret(page, move |call: Call<RenewSecret>| {
        view! {
            <CallForm to=call class="stack">
                {hidden_fields(page.fields(connection))}
                <p>"You get a new secret. The current one keeps working for 24 hours, so that you can change it on the other side."</p>
                <CallError of=call.value()/>
                {page.prompt.buttons("Renew secret", false, call.pending())}
            </CallForm>
        }
        .into_any()
    })
}
