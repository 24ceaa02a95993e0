//! A form's field for one member. It lists the same people as the field in Send, and a choice fills in their address.

use api::sharing::FindMembers;
use leptos::ev::KeyboardEvent;
use leptos::html::Input;
use leptos::prelude::*;
use model::picker::Choice;

use super::list::{option_list, step};
use crate::backend;
use crate::components::Refetchable;
use crate::components::forms::field::FieldDescription;

#[derive(Clone, Copy)]
struct Options {
    input: NodeRef<Input>,
    typed: RwSignal<String>,
    /// The last answer, and the words that it is for.
    found: Refetchable<(String, Vec<Choice>)>,
    is_open: RwSignal<bool>,
    /// Empty while the list is closed.
    shown: Memo<Vec<Choice>>,
    /// The row that the arrow keys have moved to.
    moved: RwSignal<Option<usize>>,
}

impl Options {
    fn new(team: String, review: Option<(i32, i32)>, with_groups: bool, typed: RwSignal<String>) -> Self {
        let found = Refetchable::new((String::new(), Vec::new()), move || {
            let words = typed.get_untracked();
            let answer = backend::call(FindMembers { team: team.clone(), review, typed: words.clone(), with_groups });
            async move { answer.await.map(|options| (words, options)) }
        });
        let is_open = RwSignal::new(false);
        let shown = Memo::new(move |_| if is_open.get() { found.get().1 } else { Vec::new() });
        Self { input: NodeRef::new(), typed, found, is_open, shown, moved: RwSignal::new(None) }
    }

    /// A list for earlier words has no highlight, and neither has that of an empty field before an arrow key.
    fn highlighted(self) -> Option<usize> {
        let is_current = self.found.with(|(words, _)| !words.trim().is_empty() && *words == *self.typed.read());
        self.moved.get().or(is_current.then_some(0)).filter(|row| *row < self.shown.read().len())
    }

    /// Reads the element, whose words may be from before hydration, or gone because the form was reset.
    fn open(self) {
        self.typed.set(self.input.get_untracked().map_or_default(|input| input.value()));
        self.moved.set(None);
        self.is_open.set(true);
        self.found.refetch();
    }

    fn choose(self, choice: Choice) {
        if let Some(input) = self.input.get_untracked().filter(|_| choice.obstacle.is_none()) {
            input.set_value(&choice.address);
            self.typed.set(choice.address);
            self.is_open.set(false);
        }
    }

    /// Without a highlighted row, Enter submits the form.
    fn on_key(self, event: &KeyboardEvent) {
        let (count, row) = (self.shown.read().len(), self.highlighted());
        match (event.key().as_str(), row) {
            _ if event.is_composing() => return,
            ("Enter", Some(row)) => self.choose(self.shown.get().swap_remove(row)),
            ("ArrowDown", _) if count == 0 => self.open(),
            (key @ ("ArrowDown" | "ArrowUp"), _) if count > 0 => self.moved.set(Some(step(key, row, count))),
            ("Escape", _) if count > 0 => self.is_open.set(false),
            _ => return,
        }
        event.prevent_default();
    }
}

/// The operation gets the words as they stand, and takes a whole name as well as an address.
#[component]
pub fn MemberField(
    name: &'static str,
    id: &'static str,
    label: &'static str,
    team: String,
    /// As in [`FindMembers`], like `with_groups`.
    #[prop(optional)]
    review: Option<(i32, i32)>,
    #[prop(optional)] with_groups: bool,
    #[prop(optional)] optional: bool,
    #[prop(optional, into)] hint: String,
    #[prop(optional, into)] problem: Signal<Option<String>>,
    /// Mirrors the words.
    #[prop(optional)]
    typed: RwSignal<String>,
) -> impl IntoView {
    let options = Options::new(team, review, with_groups, typed);
    let (input, highlighted) = (options.input, Signal::derive(move || options.highlighted()));
    view! {
        <div class="field">
            <label for=id>{label} {optional.then(|| view! { <span class="muted">" (optional)"</span> })}</label>
            <div class="people-field">
                <input
                    class="input"
                    id=id
                    name=name
                    role="combobox"
                    autocomplete="off"
                    autocapitalize="none"
                    spellcheck="false"
                    placeholder="Name or e-mail address"
                    required=!optional
                    aria-autocomplete="list"
                    aria-controls=format!("{id}-options")
                    aria-describedby=format!("{id}-about")
                    aria-invalid=move || problem.get().map(|_| "true")
                    aria-expanded=move || (!options.shown.read().is_empty()).to_string()
                    aria-activedescendant=move || highlighted.get().map(|row| format!("{id}-{row}"))
                    node_ref=input
                    on:input=move |_| options.open()
                    on:click=move |_| options.open()
                    on:blur=move |_| _ = options.is_open.try_set(false)
                    on:keydown=move |event| untrack(|| options.on_key(&event))
                />
                {option_list(id, options.shown, highlighted, Callback::new(move |choice| options.choose(choice)))}
            </div>
            <FieldDescription id=format!("{id}-about") hint problem/>
        </div>
    }
    .into_any()
}
