//! Calls of operations, from a form or from code, and their state.

use api::Operation;
use base64::Engine;
use base64::prelude::BASE64_URL_SAFE;
use leptos::ev::{Event, SubmitEvent};
use leptos::html;
use leptos::prelude::*;
use leptos::task::spawn_local;
use model::error::{AppError, Result};
use serde::de::DeserializeOwned;
use wasm_bindgen::JsCast;
use web_sys::{FormData, HtmlFormElement, HtmlSelectElement, UrlSearchParams};

use crate::components::submit_on_enter;
use crate::{backend, unconfirmed};

/// A handle on an operation that allows one call at a time.
pub struct Call<F: Operation> {
    state: CallState<F::Output>,
}

/// Generic over the output, not the operation, so that the many operations that return `()` share one instantiation.
struct CallState<T: Send + Sync + 'static> {
    pending: RwSignal<bool>,
    /// The number of responses so far.
    version: RwSignal<usize>,
    value: RwSignal<Option<Result<T>>>,
}

impl<T: Send + Sync + 'static> Clone for CallState<T> {
    fn clone(&self) -> Self {
        *self
    }
}

impl<T: Send + Sync + 'static> Copy for CallState<T> {}

impl<F: Operation> Clone for Call<F> {
    fn clone(&self) -> Self {
        *self
    }
}

impl<F: Operation> Copy for Call<F> {}

impl<F: Operation> Default for Call<F> {
    fn default() -> Self {
        Self::new()
    }
}

impl<F: Operation> Call<F> {
    /// Starts without a value, or with the error of a form that was submitted without scripts.
    pub fn new() -> Self {
        let value = RwSignal::new(error_from_url(backend::address::<F>()).map(Err));
        Self { state: CallState { pending: RwSignal::new(false), version: RwSignal::new(0), value } }
    }

    /// Leaves the error of a form without scripts to another call, for a form that each row of a list has.
    pub fn without_error() -> Self {
        let call = Self::new();
        call.state.value.set(None);
        call
    }

    pub fn pending(self) -> ReadSignal<bool> {
        self.state.pending.read_only()
    }

    /// Returns the number of responses so far.
    pub fn version(self) -> ReadSignal<usize> {
        self.state.version.read_only()
    }

    /// Returns the last response, which stays while the next is pending.
    pub fn value(self) -> ReadSignal<Option<Result<F::Output>>> {
        self.state.value.read_only()
    }

    /// Forgets the last response.
    pub fn clear(self) {
        self.state.value.set(None);
    }

    /// Sends an operation from code instead of a form.
    pub fn send(self, operation: &F) {
        self.post(backend::JSON, backend::encode(operation));
    }

    fn post(self, kind: &'static str, body: String) {
        // Ignores a second click while pending, and a call after the page was left.
        if self.state.pending.try_get_untracked() == Some(false) {
            self.state.pending.set(true);
            spawn_local(self.state.run(backend::address::<F>(), kind, body));
        }
    }
}

/// A form that posts to an operation. Without scripts the browser submits it, and the next page shows any error.
#[component]
pub fn CallForm<F: Operation>(
    to: Call<F>,
    #[prop(default = "")] class: &'static str,
    /// For submitting the form from code.
    #[prop(optional)]
    node_ref: NodeRef<html::Form>,
    /// Whether Command+Enter and Control+Enter submit it.
    #[prop(optional)]
    has_shortcut: bool,
    /// The buttons and fields. Field names must match the operation's.
    children: Children,
) -> impl IntoView {
    let submit = Callback::new(move |fields| to.post("application/x-www-form-urlencoded", fields));
    render_form(backend::address::<F>(), class, node_ref, has_shortcut, submit, children)
}

/// Submits the form of a `<select>` when its value changes.
pub fn submit_on_change(event: Event) {
    if let Some(form) = event_target::<HtmlSelectElement>(&event).form() {
        // The form has no field that could be invalid.
        let _ = form.request_submit();
    }
}

/// Not generic over the operation, so that it is compiled once.
fn render_form(
    address: &'static str,
    class: &'static str,
    node_ref: NodeRef<html::Form>,
    has_shortcut: bool,
    submit: Callback<String>,
    children: Children,
) -> AnyView {
    let on_submit = move |event: SubmitEvent| {
        if !event.default_prevented() {
            event.prevent_default();
            // Without this check, Ctrl Enter would submit the form while its button is disabled.
            let is_blocked = has_shortcut && event_target::<HtmlFormElement>(&event).matches(":has([type=submit]:disabled)") == Ok(true);
            if !is_blocked && let Some(fields) = encode_fields(&event) {
                submit.run(fields);
            }
        }
    };
    let on_key = move |event| {
        if has_shortcut {
            submit_on_enter(event);
        }
    };
    let class = (!class.is_empty()).then_some(class);
    view! {
        <form action=backend::with_actor(address) method="post" class=class node_ref=node_ref on:submit=on_submit on:keydown=on_key>
            {children()}
        </form>
    }
    .into_any()
}

/// Encodes the fields as the browser would, including the button that submitted the form.
fn encode_fields(event: &SubmitEvent) -> Option<String> {
    let form: HtmlFormElement = event.target()?.dyn_into().ok()?;
    let data = FormData::new_with_form(&form).ok()?;
    if let Some(button) = event.submitter()
        && let Some(name) = button.get_attribute("name")
    {
        data.append_with_str(&name, &button.get_attribute("value").unwrap_or_default()).ok()?;
    }
    UrlSearchParams::new_with_str_sequence_sequence(&data).ok()?.to_string().as_string()
}

impl<T: DeserializeOwned + Send + Sync + 'static> CallState<T> {
    async fn run(self, address: &'static str, kind: &'static str, body: String) {
        let answer = post_in_turn(address, kind, body).await.and_then(|bytes| backend::decode(&bytes));
        // The page may have been left, hence `try_`. The value is set last because its effects may leave the page.
        self.pending.try_set(false);
        self.version.try_update(|version| *version += 1);
        self.value.try_set(Some(answer));
    }
}

/// No call overtakes what the page already shows as done.
async fn post_in_turn(address: &str, kind: &str, body: String) -> Result<Vec<u8>> {
    unconfirmed::wait().await?;
    backend::post(address, kind, body).await
}

/// Returns the error of a form submitted without scripts, which the server puts in the URL.
fn error_from_url(path: &str) -> Option<AppError> {
    let error = use_context::<ServerActionError>().filter(|error| error.path() == path)?;
    backend::decode(&BASE64_URL_SAFE.decode(error.err()).ok()?).ok()
}
