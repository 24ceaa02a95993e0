//! Signing out: warns about unsent changes, then removes the account's data from this device.

use api::accounts::SignOut;
use leptos::ev::MouseEvent;
use leptos::html;
use leptos::prelude::*;
use leptos::task::spawn_local;
use model::ids::AccountId;

use super::Session;
use crate::components::{Call, CallForm, Dialog, Icon, Toasts};
use crate::editor;
use crate::pages::signing_in::auth::hard_navigate;

/// The state of a sign-out. The frame owns it because the navigation, which has the button, re-renders whenever its data changes.
#[derive(Clone, Copy)]
pub struct SignOutState {
    call: Call<SignOut>,
    /// [`Session::signing_out`].
    signing_out: RwSignal<bool>,
    form: NodeRef<html::Form>,
    confirming: RwSignal<bool>,
    unsent: RwSignal<u32>,
    account: StoredValue<String>,
}

impl SignOutState {
    pub fn new(session: Session) -> Self {
        let (confirming, unsent, account) = (RwSignal::new(false), RwSignal::new(0), StoredValue::new(String::new()));
        Self { call: Call::new(), signing_out: session.signing_out, form: NodeRef::new(), confirming, unsent, account }
    }

    fn start(self, account: AccountId) {
        self.account.set_value(account.to_string());
        spawn_local(async move {
            self.unsent.set(editor::unsent_count(&self.account.get_value()).await);
            if self.unsent.get_untracked() > 0 {
                self.confirming.set(true);
            } else {
                self.submit();
            }
        });
    }

    fn submit(self) {
        if let Some(form) = self.form.get_untracked() {
            self.signing_out.set(true);
            // The form has no field that could be invalid.
            let _ = form.request_submit();
        }
    }
}

/// Works as a plain form before hydration.
#[component]
pub fn SignOutButton(account: AccountId) -> impl IntoView {
    let sign_out = expect_context::<SignOutState>();
    let ask = move |event: MouseEvent| {
        event.prevent_default();
        sign_out.start(account);
    };
    view! {
        <CallForm to=sign_out.call node_ref=sign_out.form>
            <button type="submit" class="place" on:click=ask>
                <Icon name="log-out"/>
                "Sign out"
            </button>
        </CallForm>
    }
}

/// The warning about unsent changes. It also handles the server's response.
#[component]
pub fn SignOutWarning() -> impl IntoView {
    let toasts = expect_context::<Toasts>();
    let sign_out = expect_context::<SignOutState>();
    let SignOutState { confirming, unsent, account, .. } = sign_out;
    Effect::new(move || match sign_out.call.value().get() {
        // Removes the copies only after the server has ended the session, so that a failed sign-out loses nothing.
        Some(Ok(())) => spawn_local(async move {
            editor::remove_offline_copies(&account.get_value()).await;
            hard_navigate("/sign-in");
        }),
        Some(Err(error)) => {
            sign_out.signing_out.set(false);
            confirming.set(false);
            toasts.show(error.to_string());
        }
        None => {}
    });
    let download = move |_| {
        spawn_local(async move {
            if !editor::download_unsent(&account.get_value()).await {
                toasts.show("The texts could not be downloaded. They stay on this device.");
            }
        });
    };
    view! {
        <Dialog open=confirming title="Sign out and lose changes?">
            <div class="stack">
                <p>
                    {move || match unsent.get() {
                        1 => "One change is only on this device. If you sign out now, it is lost.".to_owned(),
                        count => format!("{count} changes are only on this device. If you sign out now, they are lost."),
                    }}
                    " To keep them, open their text while online and wait for “Saved”, or choose what to do with any that cannot be saved. Unsent comments count as changes too."
                </p>
                <div class="actions">
                    <button type="button" class="button" on:click=move |_| confirming.set(false)>"Stay signed in"</button>
                    <button type="button" class="button" on:click=download>"Download the texts"</button>
                    <button type="button" class="button danger primary" on:click=move |_| sign_out.submit()>"Sign out anyway"</button>
                </div>
            </div>
        </Dialog>
    }
}
