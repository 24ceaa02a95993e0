//! The rows that save themselves: a switch, a select and a text. Each stands in a `SettingForm`.

use leptos::ev::KeyboardEvent;
use leptos::prelude::*;

use super::layout::second_line;
use super::saver::{AskFirst, Saver, Status};
use crate::components::{CallError, Dialog, Icon};

/// A second select in a row.
pub struct SecondSelect {
    /// The accessible name.
    pub label: &'static str,
    pub name: &'static str,
    pub value: Signal<String>,
    pub options: Vec<(String, String)>,
}

/// Saves `true` or `false` at once.
#[component]
pub fn SwitchRow(
    #[prop(into)] label: String,
    #[prop(optional, into)] detail: Signal<String>,
    name: &'static str,
    #[prop(into)] value: Signal<bool>,
    #[prop(optional)] ask: Option<AskFirst>,
) -> impl IntoView {
    let saver = Saver::new(name, Signal::derive(move || value.get().to_string()), RwSignal::default(), ask);
    if saver.is_read_only() {
        return read_only(label, detail, Signal::derive(move || if value.get() { "On" } else { "Off" }.to_owned()));
    }
    let (id, about, changed) = (saver.id.clone(), detail_id(&saver), saver.clone());
    let control = view! {
        // A form leaves out an unticked box, and the server takes the last of two values.
        <input type="hidden" name=name value="false"/>
        <input
            type="checkbox"
            role="switch"
            id=id
            name=name
            value="true"
            checked=value.get_untracked()
            autocomplete="off"
            aria-describedby=about
            on:change=move |_| changed.commit()
        />
    };
    row(label, detail, saver, control.into_any())
}

/// Saves a choice from the list at once, and one made by the arrow keys on Enter or leaving.
#[component]
pub fn SelectRow(
    #[prop(into)] label: String,
    #[prop(optional, into)] detail: Signal<String>,
    name: &'static str,
    #[prop(into)] value: Signal<String>,
    /// Values and their captions.
    options: Vec<(String, String)>,
    #[prop(optional)] ask: Option<AskFirst>,
    #[prop(optional)] second: Option<SecondSelect>,
) -> impl IntoView {
    let saver = Saver::new(name, value, RwSignal::default(), ask);
    if saver.is_read_only() {
        let all: Vec<_> = [(value, options)].into_iter().chain(second.map(|second| (second.value, second.options))).collect();
        let text = move || all.iter().map(|(value, options)| caption(&value.get(), options)).collect::<Vec<_>>().join(" · ");
        return read_only(label, detail, Signal::derive(text));
    }
    let second = second.map(|it| select(Saver::new(it.name, it.value, saver.status, None), it.value, it.options, Some(it.label)));
    let controls = (select(saver.clone(), value, options, None), second);
    row(label, detail, saver, controls.into_any())
}

/// Saves on Enter or leaving. Escape brings the saved text back.
#[component]
pub fn TextRow(
    #[prop(into)] label: String,
    #[prop(optional, into)] detail: Signal<String>,
    name: &'static str,
    #[prop(into)] value: Signal<String>,
    /// The longest text that the server accepts.
    #[prop(default = 200)]
    maxlength: u16,
    #[prop(optional)] placeholder: Option<&'static str>,
) -> impl IntoView {
    let saver = Saver::new(name, value, RwSignal::default(), None);
    if saver.is_read_only() {
        return read_only(label, detail, value);
    }
    let (id, about, pressed, left) = (saver.id.clone(), detail_id(&saver), saver.clone(), saver.clone());
    let status = saver.status;
    let on_input = move |_| {
        if matches!(status.get_untracked(), Status::Saved(_)) {
            status.set(Status::Quiet);
        }
    };
    let control = view! {
        <input
            class="input compact"
            type="text"
            id=id
            name=name
            value=value.get_untracked()
            maxlength=maxlength
            placeholder=placeholder
            autocomplete="off"
            aria-describedby=about
            on:input=on_input
            on:keydown=move |event| commit_or_restore(&pressed, &event)
            on:blur=move |_| left.commit()
        />
    };
    row(label, detail, saver, control.into_any())
}

fn select(saver: Saver, value: Signal<String>, mut options: Vec<(String, String)>, label: Option<&'static str>) -> AnyView {
    let chosen = value.get_untracked();
    // Otherwise the browser would show the first option, which would then be saved.
    if !options.iter().any(|(value, _)| *value == chosen) {
        options.push((chosen.clone(), chosen.clone()));
    }
    let option = |(value, caption): (String, String)| {
        let is_chosen = value == chosen;
        view! { <option value=value selected=is_chosen>{caption}</option> }
    };
    // A closed select changes with each key, and the values on the way must not take effect.
    let is_stepping = StoredValue::new(false);
    let (id, name, about) = (saver.id.clone(), saver.name, label.is_none().then(|| detail_id(&saver)));
    let (pressed, left) = (saver.clone(), saver.clone());
    let on_key = move |event: KeyboardEvent| {
        is_stepping.set_value(!event.alt_key() && !matches!(event.key().as_str(), "Enter" | " " | "Tab" | "F4"));
        commit_or_restore(&pressed, &event);
    };
    let on_change = move |_| match (saver.is_edited(), is_stepping.get_value()) {
        (true, true) => saver.status.set(Status::Unsent),
        (true, false) => saver.commit(),
        (false, _) => saver.restore(),
    };
    view! {
        <select
            class="input compact"
            id=id
            name=name
            autocomplete="off"
            aria-label=label
            aria-describedby=about
            on:keydown=on_key
            on:keyup=move |_| is_stepping.set_value(false)
            on:pointerdown=move |_| is_stepping.set_value(false)
            on:change=on_change
            on:blur=move |_| left.commit()
        >
            {options.into_iter().map(option).collect_view()}
        </select>
    }
    .into_any()
}

fn commit_or_restore(saver: &Saver, event: &KeyboardEvent) {
    if event.is_composing() || !saver.is_edited() {
        return;
    }
    match event.key().as_str() {
        "Enter" => saver.commit(),
        "Escape" => saver.restore(),
        _ => return,
    }
    event.prevent_default();
}

fn caption(value: &str, options: &[(String, String)]) -> String {
    options.iter().find(|(each, _)| each == value).map_or(value, |(_, caption)| caption.as_str()).to_owned()
}

fn detail_id(saver: &Saver) -> String {
    format!("{}-about", saver.id)
}

fn read_only(label: String, detail: Signal<String>, value: Signal<String>) -> AnyView {
    view! {
        <div class="setting">
            <div class="what"><span>{label}</span> {second_line(detail)}</div>
            <div class="controls muted">{move || value.get()}</div>
        </div>
    }
    .into_any()
}

fn row(label: String, detail: Signal<String>, saver: Saver, controls: AnyView) -> AnyView {
    let (status, id, about) = (saver.status, saver.id.clone(), detail_id(&saver));
    let note = move || match status.get() {
        Status::Saved(_) => Some(view! { <span class="saved"><Icon name="check"/>"Saved"</span> }.into_any()),
        Status::Unsent => Some("Press Enter to save".into_any()),
        _ => None,
    };
    let failure = Signal::derive(move || if let Status::Failed(error) = status.get() { Some(Err::<(), _>(error)) } else { None });
    // Without scripts no dialog can ask, so the styles show the question above Save.
    let consequence = saver.ask_ahead().map(|ask| view! { <p class="consequence">{format!("{} {}", ask.title, ask.text)}</p> });
    view! {
        <div class="setting">
            <div class="what"><label for=id>{label}</label> <div id=about>{second_line(detail)}</div></div>
            <div class="controls"><span role="status">{note}</span> {controls}</div>
            <CallError of=failure/>
            {saver.ask.map(|ask| question(ask, saver))}
        </div>
        {consequence}
    }
    .into_any()
}

fn question(ask: AskFirst, saver: Saver) -> AnyView {
    let (open, status) = (RwSignal::new(false), saver.status);
    Effect::new(move || {
        if status.get() == Status::Asking {
            open.set(true);
            status.set(Status::Quiet);
        }
    });
    let agree = move |_| {
        open.set(false);
        saver.save(ask.when.to_owned());
    };
    view! {
        <Dialog open title=ask.title>
            <div class="stack">
                <p>{ask.text}</p>
                <div class="actions">
                    <button type="button" class="button" on:click=move |_| open.set(false)>"Cancel"</button>
                    <button type="button" class="button primary" on:click=agree>{ask.button}</button>
                </div>
            </div>
        </Dialog>
    }
    .into_any()
}
