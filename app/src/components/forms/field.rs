//! Form fields: a label, an input, a hint and an error, linked for screen readers.

use leptos::html::Input;
use leptos::prelude::*;

use crate::components::{Icon, Notice, Tone};

/// A single-line text field.
#[component]
pub fn Field(
    name: &'static str,
    /// The id prefix, needed if another form on the page has a field of the same name.
    #[prop(optional, into)]
    id: Option<&'static str>,
    #[prop(into)] label: String,
    #[prop(optional, into)] hint: String,
    #[prop(optional, into)] problem: Signal<Option<String>>,
    /// The input type: `text`, `email`, …
    #[prop(default = "text")]
    kind: &'static str,
    /// The initial value. It never overwrites typed text.
    #[prop(optional, into)]
    value: String,
    /// Mirrors the typed text and supplies the initial value, so that the text survives a re-render of the form.
    #[prop(optional)]
    draft: Option<RwSignal<String>>,
    #[prop(default = "off")] autocomplete: &'static str,
    #[prop(optional)] optional: bool,
    #[prop(optional)] autofocus: bool,
    /// The longest text that the server accepts.
    #[prop(default = 200)]
    maxlength: u16,
) -> impl IntoView {
    let id = id.unwrap_or(name);
    let value = draft.map_or(value, |draft| draft.get_untracked());
    let description_id = format!("{id}-about");
    view! {
        <div class="field">
            <label for=id>{label} {optional.then(|| view! { <span class="muted">" (optional)"</span> })}</label>
            <input
                class="input"
                id=id
                name=name
                type=kind
                value=value
                autocomplete=autocomplete
                autofocus=autofocus
                required=!optional
                maxlength=maxlength
                aria-describedby=description_id.clone()
                aria-invalid=move || problem.get().map(|_| "true")
                on:input:target=move |event| {
                    if let Some(draft) = draft {
                        draft.set(event.target().value());
                    }
                }
            />
            <FieldDescription id=description_id hint problem/>
        </div>
    }
}

/// A password field with a button that reveals it.
#[component]
pub fn PasswordField(
    name: &'static str,
    /// The id prefix, needed if another form on the page has a field of the same name.
    #[prop(optional, into)]
    id: Option<&'static str>,
    #[prop(into)] label: String,
    #[prop(optional, into)] hint: String,
    #[prop(optional, into)] problem: Signal<Option<String>>,
    /// `current-password` or `new-password`.
    autocomplete: &'static str,
) -> impl IntoView {
    let id = id.unwrap_or(name);
    let description_id = format!("{id}-about");
    let revealed = RwSignal::new(false);
    let icon = Signal::derive(move || if revealed.get() { "eye-off" } else { "eye" });
    view! {
        <div class="field">
            <label for=id>{label}</label>
            <div class="password">
                <input
                    class="input"
                    id=id
                    name=name
                    type=move || if revealed.get() { "text" } else { "password" }
                    autocomplete=autocomplete
                    required=true
                    aria-describedby=description_id.clone()
                    aria-invalid=move || problem.get().map(|_| "true")
                />
                <button
                    type="button"
                    class="button quiet"
                    aria-label="Show password"
                    aria-pressed=move || revealed.get().to_string()
                    on:click=move |_| revealed.update(|revealed| *revealed = !*revealed)
                >
                    <Icon name=icon/>
                </button>
            </div>
            <FieldDescription id=description_id hint problem/>
        </div>
    }
}

/// An optional date.
#[component]
pub fn DateInput(
    name: &'static str,
    /// Formatted as `2027-01-31`, or empty.
    day: RwSignal<String>,
) -> impl IntoView {
    let input = NodeRef::<Input>::new();
    Effect::new(move || {
        let day = day.get();
        // A date is empty while its month is retyped, and writing that back would clear its day and year.
        if let Some(input) = input.get().filter(|input| input.value() != day) {
            input.set_value(&day);
        }
    });
    view! {
        <input
            class=move || if day.with(String::is_empty) { "input no-day" } else { "input" }
            name=name
            type="date"
            value=day.get_untracked()
            node_ref=input
            on:change=move |event| day.set(event_target_value(&event))
        />
    }
}

/// The hint and error below an input, with the id that its `aria-describedby` refers to.
#[component]
pub fn FieldDescription(id: String, hint: String, problem: Signal<Option<String>>) -> impl IntoView {
    view! {
        <div id=id aria-live="polite">
            {(!hint.is_empty()).then(|| view! { <p class="hint">{hint}</p> })}
            {move || {
                problem
                    .get()
                    .map(|problem| {
                        view! {
                            <p class="problem">
                                <Icon name="circle-alert"/>
                                <span>{problem}</span>
                            </p>
                        }
                    })
            }}
        </div>
    }
}

/// An error that applies to the whole form.
#[component]
pub fn FormError(#[prop(into)] problem: Signal<Option<String>>) -> impl IntoView {
    move || problem.get().map(|problem| view! { <Notice tone=Tone::Danger>{problem}</Notice> })
}

/// Returns whether a required field has more than white space. If not, the browser asks for its words.
pub fn has_words(field: NodeRef<leptos::html::Textarea>) -> bool {
    field.get_untracked().is_some_and(|field| {
        if field.value().trim().is_empty() {
            field.set_value("");
        }
        field.report_validity()
    })
}
