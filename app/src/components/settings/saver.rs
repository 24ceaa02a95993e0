//! How a control saves its value: one request at a time, with the newest choice last.

use std::time::Duration;

use leptos::prelude::*;
use leptos::task::spawn_local;
use leptos_router::location::Url;
use model::error::AppError;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlInputElement, HtmlSelectElement};

use super::form::Target;
use crate::backend;
use crate::components::{Toasts, is_hydrating};

/// Long enough to be seen after a look elsewhere, and short enough not to pile up.
const SAVED_DURATION: Duration = Duration::from_secs(5);

/// What to ask before a row takes a value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct AskFirst {
    /// The value that needs the question. A switch has `true` and `false`.
    pub when: &'static str,
    pub title: &'static str,
    /// The consequence.
    pub text: &'static str,
    pub button: &'static str,
}

/// What a row says about its last change.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) enum Status {
    #[default]
    Quiet,
    /// The arrow keys have chosen a value that is not sent yet.
    Unsent,
    Asking,
    /// With the number of the save, so that an earlier one's timer leaves it alone.
    Saved(u32),
    Failed(AppError),
}

#[derive(Default)]
struct Values {
    /// What the server has.
    stored: String,
    /// What the user has chosen. While the two differ, a request is under way.
    wanted: String,
    is_saving: bool,
    saves: u32,
}

/// Saves one control. The element holds what is shown: a bound property would overwrite a change made before hydration.
#[derive(Clone)]
pub(super) struct Saver {
    pub id: String,
    pub name: &'static str,
    pub status: RwSignal<Status>,
    pub ask: Option<AskFirst>,
    target: Target,
    /// Outlives the page, so that the last choice is still sent after the user has left.
    values: ArcStoredValue<Values>,
    toasts: Toasts,
}

impl Saver {
    pub fn new(name: &'static str, value: Signal<String>, status: RwSignal<Status>, ask: Option<AskFirst>) -> Self {
        let (target, stored) = (expect_context::<Target>(), value.get_untracked());
        let owner: String = target.of.iter().flat_map(|(_, value)| value.split_whitespace()).collect();
        let id = format!("{}-{name}-{owner}", target.address);
        let values = ArcStoredValue::new(Values { wanted: stored.clone(), stored, ..Values::default() });
        let saver = Self { id, name, status, ask, target, values, toasts: expect_context() };
        let follower = saver.clone();
        let was_rendered = is_hydrating();
        Effect::new(move |before: Option<()>| match (value.get(), before) {
            (value, Some(())) => follower.follow(value),
            (_, None) if was_rendered => follower.catch_up(),
            // Leptos may have reused the element of another row, with what was chosen in it.
            (value, None) => follower.show(&value),
        });
        saver
    }

    pub fn is_read_only(&self) -> bool {
        self.target.read_only
    }

    /// Returns the question, unless the row already has the value that needs it.
    pub fn ask_ahead(&self) -> Option<AskFirst> {
        self.ask.filter(|ask| ask.when != self.values.read_value().stored)
    }

    /// Whether the control shows something that has not been sent.
    pub fn is_edited(&self) -> bool {
        self.element().is_some_and(|element| read(&element) != self.values.read_value().wanted)
    }

    /// Saves what the control shows, or asks first.
    pub fn commit(&self) {
        let Some(shown) = self.element().filter(|_| self.is_edited()).map(|element| read(&element)) else { return };
        if self.ask.is_some_and(|ask| ask.when == shown) {
            self.restore();
            self.status.try_set(Status::Asking);
        } else {
            self.save(shown);
        }
    }

    /// Drops what has not been sent.
    pub fn restore(&self) {
        self.show(&self.values.read_value().wanted);
        self.status.try_set(Status::Quiet);
    }

    pub fn save(&self, value: String) {
        self.show(&value);
        self.status.try_set(Status::Quiet);
        let mut values = self.values.write_value();
        values.wanted = value;
        if !std::mem::replace(&mut values.is_saving, true) {
            spawn_local(self.clone().send());
        }
    }

    /// Saves a change from before hydration. Text that is still being typed waits for Enter.
    fn catch_up(&self) {
        if !self.element().is_some_and(|element| element.matches("[type=text]:focus") == Ok(true)) {
            self.commit();
        }
    }

    /// Takes a value that was fetched, unless the user's own change is ahead of it.
    fn follow(&self, value: String) {
        if !self.values.read_value().is_saving {
            self.settle(value);
        }
    }

    fn settle(&self, stored: String) {
        if !self.is_edited() {
            self.show(&stored);
        }
        let mut values = self.values.write_value();
        values.wanted.clone_from(&stored);
        values.stored = stored;
    }

    async fn send(self) {
        let answer = loop {
            let value = self.values.read_value().wanted.clone();
            let fields = self.target.of.iter().map(|(name, value)| (*name, value)).chain([(self.name, &value)]);
            let body = fields.map(|(name, value)| format!("{name}={}", Url::escape(value))).collect::<Vec<_>>().join("&");
            let answer = backend::post(self.target.address, "application/x-www-form-urlencoded", body).await;
            let mut values = self.values.write_value();
            let is_newest = values.wanted == value;
            if answer.is_ok() {
                values.stored = value;
            }
            if is_newest {
                values.is_saving = false;
                break answer;
            }
        };
        match answer {
            Ok(_) => self.succeed(),
            Err(error) => self.fail(error),
        }
    }

    fn succeed(&self) {
        self.values.write_value().saves += 1;
        let (status, saved) = (self.status, Status::Saved(self.values.read_value().saves));
        // A question, an unsent choice or text that came meanwhile matters more.
        let replace = move |from: &Status, to: Status| {
            if status.try_with_untracked(|now| now == from) == Some(true) {
                status.set(to);
            }
        };
        if !self.is_edited() {
            replace(&Status::Quiet, saved.clone());
        }
        set_timeout(move || replace(&saved, Status::Quiet), SAVED_DURATION);
        if let Some(on_saved) = self.target.on_saved {
            on_saved.try_run(());
        }
    }

    fn fail(&self, error: AppError) {
        let stored = self.values.read_value().stored.clone();
        self.settle(stored);
        // The signal gives the value back if the page has been left.
        if let Some(Status::Failed(error)) = self.status.try_set(Status::Failed(error)) {
            self.toasts.show(format!("Your change was not saved. {error}"));
        }
    }

    fn element(&self) -> Option<Element> {
        document().get_element_by_id(&self.id)
    }

    fn show(&self, value: &str) {
        let Some(element) = self.element().filter(|element| read(element) != value) else { return };
        match element.dyn_ref::<HtmlInputElement>() {
            Some(input) if input.type_() == "checkbox" => input.set_checked(value == "true"),
            Some(input) => input.set_value(value),
            None => element.unchecked_ref::<HtmlSelectElement>().set_value(value),
        }
    }
}

fn read(element: &Element) -> String {
    match element.dyn_ref::<HtmlInputElement>() {
        Some(input) if input.type_() == "checkbox" => input.checked().to_string(),
        Some(input) => input.value(),
        None => element.unchecked_ref::<HtmlSelectElement>().value(),
    }
}
