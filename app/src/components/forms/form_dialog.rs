//! A form that opens in a dialog from its own button, and has an address.

use leptos::ev::SubmitEvent;
use leptos::prelude::*;
use leptos_router::NavigateOptions;
use leptos_router::hooks::{use_location, use_navigate};
use model::page::DIALOG_PARAMETER;

use crate::components::{Dialog, Icon, Prompt};

/// A button and its dialog. `?dialog=NAME` opens the dialog too, which is how the button works without scripts.
///
/// Holds forms, so it must not stand inside a form.
#[component]
pub fn FormDialog<F>(
    /// The dialog's name in the address, unique on the page.
    #[prop(into)]
    name: String,
    /// The button's text, such as "Change…".
    #[prop(into)]
    label: String,
    /// The dialog's heading and the button's accessible name, such as "Change password". It must contain the label's words.
    #[prop(into)]
    title: Signal<String>,
    /// The button's classes in addition to `button compact`.
    #[prop(default = "")]
    class: &'static str,
    /// The page's prompt, which then counts this form's changes too.
    #[prop(optional)]
    of: Option<Prompt>,
    /// Runs at each opening, so that no password, error or secret is left from the last time.
    form: F,
) -> impl IntoView
where
    F: Fn(Prompt) -> AnyView + Send + Sync + 'static,
{
    let mut prompt = Prompt::default();
    prompt.changes = of.unwrap_or(prompt).changes;
    render(name, (label, class), title, prompt, ViewFn::from(move || form(prompt)))
}

/// Not generic over the form, so that it is compiled once.
fn render(name: String, (label, class): (String, &'static str), title: Signal<String>, prompt: Prompt, form: ViewFn) -> AnyView {
    let (open, page) = (prompt.open, use_location().pathname.get_untracked());
    let is_asked = follow_address(name.clone(), open);
    let show = move |event: SubmitEvent| {
        event.prevent_default();
        open.set(true);
    };
    // Until scripts run, the styles show the dialog and this link in place of its buttons that close it.
    let way_back = is_asked.then(|| view! { <a class="button quiet square way-back" href=page aria-label="Close"><Icon name="x"/></a> });
    let has_content = prompt.has_content();
    let content = move || has_content.get().then(|| untrack(|| form.run()));
    view! {
        <form class="opener" on:submit=show>
            <button class=format!("button compact {class}") name=DIALOG_PARAMETER value=name aria-haspopup="dialog" aria-label=move || title.get()>
                {label}
            </button>
        </form>
        <Dialog open title>{way_back} {content}</Dialog>
    }
    .into_any()
}

/// Opens the dialog when the address names it, and removes the name on closing. Returns whether the dialog starts open.
fn follow_address(name: String, open: RwSignal<bool>) -> bool {
    let (location, navigate) = (use_location(), use_navigate());
    let (query, page) = (location.query, location.pathname);
    let is_asked = Memo::new(move |_| query.with(|query| query.get_str(DIALOG_PARAMETER) == Some(name.as_str())));
    open.set(is_asked.get_untracked());
    Effect::new(move || {
        if is_asked.get() {
            open.set(true);
        }
    });
    Effect::new(move || {
        if !open.get() && is_asked.get_untracked() {
            navigate(&page.get_untracked(), NavigateOptions { replace: true, scroll: false, ..NavigateOptions::default() });
        }
    });
    is_asked.get_untracked()
}
