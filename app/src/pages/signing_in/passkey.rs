//! Asking the browser for a passkey, after a form with the password has been accepted.

use api::credentials::AddPasskey;
use api::sign_ins::FinishSignIn;
use leptos::html::Form;
use leptos::prelude::*;
use leptos::task::spawn_local;
use model::error::Result;
use model::sign_in::PasskeyRequest;

use super::auth::{hard_navigate, on_success};
use crate::components::{Notice, Tone};
use crate::{backend, editor};

pub const NEEDS_HOST_NAME: &str =
    "Passkeys need a host name, and you have opened Quorum by an IP address. On your own machine, use localhost.";

const NEEDS_PASSKEY: &str = "This account needs its passkey. If you have lost it, ask the operator of this Quorum.";

/// Returns whether the page's host is an IP address, for which browsers refuse passkeys. Browser only.
pub fn is_on_ip_address() -> bool {
    window().location().hostname().is_ok_and(|host| host.starts_with('[') || host.bytes().all(|byte| byte == b'.' || byte.is_ascii_digit()))
}

#[derive(Clone, PartialEq)]
enum Progress {
    Idle,
    Waiting,
    /// The browser gave no answer, so the request can be used again.
    Unanswered,
    /// The server has used up the request.
    Refused(String),
}

/// Finishes a sign-in after the password: asks for a passkey if the server wants one, then goes to `next`.
#[component]
pub fn PasskeyStep(response: ReadSignal<Option<Result<Option<PasskeyRequest>>>>, form: NodeRef<Form>, next: String) -> impl IntoView {
    let done = Callback::new(move |()| hard_navigate(&next));
    on_success(response.into(), move |request| {
        if request.is_none() {
            done.run(());
        }
    });
    view! { <PasskeyPrompt request=Signal::derive(move || response.get()?.ok()?) form done/> }
}

/// Passes each request to the browser and its answer to the server.
#[component]
pub fn PasskeyPrompt(
    request: Signal<Option<PasskeyRequest>>,
    /// Adds a passkey instead of signing in with one.
    #[prop(optional)]
    adds: bool,
    /// The form that gets a new request.
    form: NodeRef<Form>,
    done: Callback<()>,
) -> impl IntoView {
    let progress = RwSignal::new(Progress::Idle);
    let ask = move |asked: PasskeyRequest| {
        progress.set(Progress::Waiting);
        spawn_local(async move {
            let outcome = answer(asked.clone(), adds).await;
            // The page may have been left, or the form sent again.
            if request.try_get_untracked().flatten() == Some(asked) {
                let is_done = outcome == Progress::Idle;
                progress.set(outcome);
                if is_done {
                    done.run(());
                }
            }
        });
    };
    Effect::new(move || request.get().map_or_else(|| progress.set(Progress::Idle), ask));
    let retry = move |_| {
        if let Some(request) = request.get_untracked().filter(|_| progress.get_untracked() == Progress::Unanswered) {
            ask(request);
        } else if let Some(form) = form.get_untracked() {
            // Fails only for a submitter that is not the form's.
            let _ = form.request_submit();
        }
    };
    move || {
        let problem = match progress.get() {
            Progress::Idle => return None,
            Progress::Waiting => return Some(view! { <p role="status">"Follow your browser’s steps for the passkey."</p> }.into_any()),
            Progress::Unanswered if is_on_ip_address() => NEEDS_HOST_NAME.into(),
            Progress::Unanswered if adds => "No passkey was added. You may have cancelled, or this device has one already.".into(),
            Progress::Unanswered => request.get_untracked().and_then(|request| request.obstacle).unwrap_or_else(|| NEEDS_PASSKEY.into()),
            Progress::Refused(problem) => problem,
        };
        let failure = view! {
            <Notice tone=Tone::Danger>{problem}</Notice>
            <button type="button" class="button" on:click=retry>"Try again"</button>
        };
        Some(failure.into_any())
    }
}

async fn answer(PasskeyRequest { ticket, options, .. }: PasskeyRequest, adds: bool) -> Progress {
    let Some(answer) = editor::ask_for_passkey(&options, adds).await else { return Progress::Unanswered };
    let accepted =
        if adds { backend::call(AddPasskey { ticket, answer }).await } else { backend::call(FinishSignIn { ticket, answer }).await };
    accepted.map_or_else(|error| Progress::Refused(error.to_string()), |()| Progress::Idle)
}
