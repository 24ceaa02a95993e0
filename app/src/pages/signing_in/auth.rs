//! The layout and navigation helpers that the sign-in pages share.

use leptos::html::Form;
use leptos::prelude::*;
use leptos_meta::Title;
use leptos_router::hooks::use_query_map;
use leptos_router::location::Url;
use model::error::AppError;
use model::sign_in::{ProviderLink, is_local_path};

use crate::components::{Field, focus_first};

/// A centred form on an otherwise empty page.
#[component]
pub fn AuthLayout(#[prop(into)] title: String, children: Children) -> impl IntoView {
    view! {
        <Title text=title.clone()/>
        <main class="door">
            <p class="brand">
                <img src="/favicon.svg" alt="" width="32" height="32"/>
                "Quorum"
            </p>
            <div class="card padded stack">
                <h1>{title}</h1>
                {children()}
            </div>
        </main>
    }
}

/// One button for each provider. They are links, because the content security policy stops a form's redirect to another site.
#[component]
pub fn ProviderButtons(providers: Vec<ProviderLink>, next: String) -> impl IntoView {
    let button = |ProviderLink { slug, name }| {
        let path = provider_path(&slug, &next);
        view! { <a class="button large wide provider" href=path rel="external">{format!("Continue with {name}")}</a> }
    };
    providers.into_iter().map(button).collect::<Vec<_>>()
}

/// Returns the path that sends the browser to a provider, and afterwards to `next`.
pub fn provider_path(slug: &str, next: &str) -> String {
    format!("/sign-in/with/{slug}?next={}", Url::escape(next))
}

/// The field for a code that was sent by e-mail. It takes the focus, because it appears when the code has been sent.
#[component]
pub fn CodeField(problem: Signal<Option<String>>) -> impl IntoView {
    Effect::new(|| focus_first("#code"));
    view! { <Field name="code" label="Code" hint="The six digits that we are e-mailing you." autocomplete="one-time-code" problem/> }
}

/// Empties a form, so that no password stays in it.
pub fn clear_form(form: NodeRef<Form>) {
    if let Some(form) = form.get_untracked() {
        form.reset();
    }
}

/// Runs `callback` whenever a call succeeds.
pub fn on_success<T: Clone + Send + Sync + 'static>(response: Signal<Option<Result<T, AppError>>>, callback: impl Fn(T) + 'static) {
    Effect::new(move || {
        if let Some(Ok(value)) = response.get() {
            callback(value);
        }
    });
}

/// Navigates with a full page load, so that nothing of the previous account stays in memory.
pub fn hard_navigate(path: &str) {
    // Fails only for an invalid URL.
    let _ = window().location().set_href(path);
}

/// Returns where to go after signing in: `?next=` if it is a local path, otherwise Home.
pub fn next_path() -> Memo<String> {
    let query = use_query_map();
    Memo::new(move |_| query.with(|query| query.get("next")).filter(|path| is_local_path(path)).unwrap_or_else(|| "/".into()))
}
