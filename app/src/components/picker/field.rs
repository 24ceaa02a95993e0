//! The field and its list. Enter takes the highlighted row, and never submits.

use leptos::ev::KeyboardEvent;
use leptos::prelude::*;
use model::picker::{Choice, FoundPeople};

use super::Picker;
use super::list::{option_list, step};
use crate::editor;

pub const FIELD_HINT: &str = "Names or e-mail addresses";

#[derive(Clone, Copy)]
struct Options {
    picker: Picker,
    is_open: RwSignal<bool>,
    /// Empty while the list is closed.
    shown: Memo<Vec<Choice>>,
    /// The row that the arrow keys have moved to.
    moved: RwSignal<Option<usize>>,
}

impl Options {
    fn new(picker: Picker) -> Self {
        let is_open = RwSignal::new(false);
        let shown = Memo::new(move |_| {
            let (words, FoundPeople { mut options, .. }) = picker.found.get();
            options.retain(|one| is_open.get() && (!words.is_empty() || !picker.chosen.read().iter().any(|other| other.is_same(one))));
            options
        });
        Self { picker, is_open, shown, moved: RwSignal::new(None) }
    }

    /// A list for earlier words has no highlight, and neither has that of an empty field before an arrow key.
    fn highlighted(self) -> Option<usize> {
        let is_current = self.picker.found.read().0 == *self.picker.typed.read();
        self.moved.get().or((is_current && self.picker.has_words()).then_some(0)).filter(|row| *row < self.shown.read().len())
    }

    fn open(self, is_finished: bool) {
        self.moved.set(None);
        self.is_open.set(true);
        self.picker.look_up(is_finished);
    }

    fn choose(self, choice: Choice) {
        self.is_open.set(false);
        if choice.obstacle.is_some() {
            return self.picker.found.update(|(_, found)| found.problem = choice.obstacle);
        }
        self.picker.add(choice);
        self.picker.typed.set(self.picker.found.try_update(std::mem::take).unwrap_or_default().1.before_last);
        if untrack(|| self.picker.has_words()) {
            self.open(true);
        }
    }

    fn on_key(self, event: &KeyboardEvent) {
        let (count, row) = (self.shown.read().len(), self.highlighted());
        match (event.key().as_str(), row) {
            _ if event.is_composing() => return,
            ("Enter", Some(row)) => self.choose(self.shown.get().swap_remove(row)),
            ("Enter", None) if self.picker.has_words() => self.open(true),
            ("Enter", None) => {}
            ("ArrowDown", _) if count == 0 => self.open(false),
            (key @ ("ArrowDown" | "ArrowUp"), _) if count > 0 => self.moved.set(Some(step(key, row, count))),
            ("Escape", _) if count > 0 => self.is_open.set(false),
            _ => return,
        }
        event.prevent_default();
    }
}

#[component]
pub fn PickerField(picker: Picker, #[prop(default = FIELD_HINT)] label: &'static str) -> impl IntoView {
    let (options, id) = (Options::new(picker), picker.id);
    // Share takes words before this field has loaded.
    Effect::new(move || {
        if untrack(|| picker.has_words()) {
            options.open(false);
        }
    });
    let is_listing = move || !options.shown.read().is_empty();
    let problem = move || picker.found.read().1.problem.clone().filter(|_| picker.has_words() && !is_listing());
    let on_paste = move |event: leptos::ev::ClipboardEvent| {
        picker.typed.set(editor::paste_list(&event));
        options.open(true);
    };
    let on_blur = move |_| {
        options.is_open.try_set(false);
        if untrack(|| picker.has_words()) {
            picker.look_up(true);
        }
    };
    view! {
        <div class="people-field">
            <input
                class="input"
                id=id
                role="combobox"
                autocomplete="off"
                autocapitalize="none"
                spellcheck="false"
                placeholder=FIELD_HINT
                aria-label=label
                aria-autocomplete="list"
                aria-controls=format!("{id}-options")
                aria-describedby=format!("{id}-problem")
                aria-invalid=move || problem().map(|_| "true")
                aria-expanded=move || is_listing().to_string()
                aria-activedescendant=move || options.highlighted().map(|row| format!("{id}-{row}"))
                prop:value=picker.typed
                on:input=move |event| {
                    picker.typed.set(event_target_value(&event));
                    options.open(false);
                }
                on:paste=on_paste
                on:click=move |_| options.open(false)
                on:blur=on_blur
                on:keydown=move |event| untrack(|| options.on_key(&event))
            />
            {option_list(id, options.shown, Signal::derive(move || options.highlighted()), Callback::new(move |choice| options.choose(choice)))}
            <p id=format!("{id}-problem") aria-live="polite">{problem}</p>
        </div>
    }
    .into_any()
}
