//! The submit button. Other buttons are plain elements with the class `button`.

use leptos::prelude::*;

use crate::components::Spinner;

/// Submits its form, and is disabled with a spinner while the request is pending.
#[component]
pub fn SubmitButton(
    #[prop(into)] pending: Signal<bool>,
    /// Disables the button; the page explains why.
    #[prop(optional, into)]
    blocked: Signal<bool>,
    /// Classes in addition to `button`.
    #[prop(default = "primary")]
    class: &'static str,
    /// Disables the button until hydration, for responses that only a script can handle (a one-time link, a redirect).
    #[prop(optional)]
    needs_script: bool,
    children: Children,
) -> impl IntoView {
    let ready = use_hydrated();
    // `try_get`, because a dialog may get one last update after its page was disposed.
    let busy = move || pending.try_get() == Some(true);
    let disabled = move || busy() || blocked.try_get() == Some(true) || (needs_script && ready.try_get() == Some(false));
    view! {
        <button type="submit" class=format!("button {class}") disabled=disabled aria-busy=move || busy().then_some("true")>
            {move || busy().then(|| view! { <Spinner/> })}
            {children()}
        </button>
    }
}

/// Whether the view that is being built takes over elements that the server rendered.
pub fn is_hydrating() -> bool {
    Owner::current_shared_context().is_some_and(|page| page.during_hydration())
}

/// Returns a signal that is false on the server and becomes true after hydration.
pub fn use_hydrated() -> Signal<bool> {
    let ready = RwSignal::new(false);
    Effect::new(move || ready.set(true));
    ready.into()
}
