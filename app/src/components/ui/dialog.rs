//! A native modal dialog: the browser traps the focus, and handles Escape and the backdrop.

use leptos::html;
use leptos::prelude::*;
use web_sys::HtmlDialogElement;

use crate::components::Icon;
use crate::editor;

/// A modal dialog that follows `open` and sets it to false when the user closes it.
#[component]
pub fn Dialog(
    open: RwSignal<bool>,
    /// The heading and accessible name.
    #[prop(into)]
    title: Signal<String>,
    /// For texts and comparisons.
    #[prop(optional)]
    wide: bool,
    /// Stays mounted while the dialog is closed, so that typed text is not lost.
    children: Children,
) -> impl IntoView {
    let element = NodeRef::<html::Dialog>::new();
    Effect::new(move || {
        let Some(dialog) = element.get() else { return };
        if open.get() && !dialog.open() {
            show(dialog, open);
        } else if !open.get() && dialog.open() {
            dialog.close();
        }
    });
    view! {
        <dialog
            node_ref=element
            class=if wide { "dialog wide" } else { "dialog" }
            aria-label=move || title.get()
            on:close=move |_| open.set(false)
        >
            <header>
                <h2>{move || title.get()}</h2>
                <button type="button" class="button quiet square" aria-label="Close" on:click=move |_| open.set(false)>
                    <Icon name="x"/>
                </button>
            </header>
            <div class="body">{children()}</div>
        </dialog>
    }
}

/// Shows the dialog now, or in the next frame if it was just loaded and is not in the document yet.
fn show(dialog: HtmlDialogElement, open: RwSignal<bool>) {
    if dialog.is_connected() {
        return editor::open_dialog(&dialog);
    }
    request_animation_frame(move || {
        if open.try_get_untracked() == Some(true) && dialog.is_connected() {
            editor::open_dialog(&dialog);
        }
    });
}
