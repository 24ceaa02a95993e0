//! Signing out: says first what would be lost, then leaves nothing of the account on this device.

use leptos::ev::MouseEvent;
use leptos::html;
use leptos::prelude::*;
use leptos::task::spawn_local;

use super::Session;
use crate::api::accounts::SignOut;
use crate::components::{Call, CallForm, Dialog, Icon, Toasts};
use crate::editor;
use crate::model::ids::AccountId;
use crate::pages::door::load;

/// A sign-out, from the question on. It is the frame's: the navigation, with the button, is made anew whenever it has something new to show.
#[derive(Clone, Copy)]
pub struct Leave {
    call: Call<SignOut>,
    /// [`Session::leaving`].
    leaving: RwSignal<bool>,
    form: NodeRef<html::Form>,
    asking: RwSignal<bool>,
    unsent: RwSignal<u32>,
    account: StoredValue<String>,
}

impl Leave {
    /// Nobody leaves yet.
    pub fn of(session: Session) -> Self {
        let (asking, unsent, account) = (RwSignal::new(false), RwSignal::new(0), StoredValue::new(String::new()));
        Self { call: Call::new(), leaving: session.leaving, form: NodeRef::new(), asking, unsent, account }
    }

    fn ask(self, account: AccountId) {
        self.account.set_value(account.to_string());
        spawn_local(async move {
            self.unsent.set(editor::unsent(&self.account.get_value()).await);
            if self.unsent.get_untracked() > 0 {
                self.asking.set(true);
            } else {
                self.send();
            }
        });
    }

    fn send(self) {
        if let Some(form) = self.form.get_untracked() {
            self.leaving.set(true);
            // There is nothing in it that could be invalid.
            let _ = form.request_submit();
        }
    }
}

/// The button; a plain form until the script is there.
#[component]
pub fn SignOutButton(account: AccountId) -> impl IntoView {
    let leave = expect_context::<Leave>();
    let ask = move |event: MouseEvent| {
        event.prevent_default();
        leave.ask(account);
    };
    view! {
        <CallForm to=leave.call node_ref=leave.form>
            <button type="submit" class="place" on:click=ask>
                <Icon name="log-out"/>
                "Sign out"
            </button>
        </CallForm>
    }
}

/// What would be lost, and the ways to keep it; and what follows the server's answer.
#[component]
pub fn SignOutWarning() -> impl IntoView {
    let toasts = expect_context::<Toasts>();
    let leave = expect_context::<Leave>();
    let Leave { asking, unsent, account, .. } = leave;
    Effect::new(move || match leave.call.value().get() {
        // The copies go only once the server has let go of the session: a refused sign-out loses nothing.
        Some(Ok(())) => spawn_local(async move {
            editor::wipe(&account.get_value()).await;
            load("/sign-in");
        }),
        Some(Err(error)) => {
            leave.leaving.set(false);
            asking.set(false);
            toasts.say(error.to_string());
        }
        None => {}
    });
    let download = move |_| {
        spawn_local(async move {
            if !editor::download_unsent(&account.get_value()).await {
                toasts.say("The texts could not be downloaded. They stay on this device.");
            }
        });
    };
    view! {
        <Dialog open=asking title="Sign out and lose changes?">
            <div class="stack">
                <p>
                    {move || match unsent.get() {
                        1 => "One change is only on this device. If you sign out now, it is lost.".to_owned(),
                        count => format!("{count} changes are only on this device. If you sign out now, they are lost."),
                    }}
                    " To keep them, open their proposal while you are online: wait there for “Saved”, or choose what becomes of what can no longer be saved. A comment that you began and did not send counts as one, too."
                </p>
                <div class="actions">
                    <button type="button" class="button" on:click=move |_| asking.set(false)>"Stay signed in"</button>
                    <button type="button" class="button" on:click=download>"Download the texts"</button>
                    <button type="button" class="button danger primary" on:click=move |_| leave.send()>"Sign out anyway"</button>
                </div>
            </div>
        </Dialog>
    }
}
