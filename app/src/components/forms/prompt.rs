//! The dialog in which a section asks for a confirmation or shows a form.

use api::Operation;
use leptos::prelude::*;

use crate::components::{Call, CallError, CallForm, Dialog, Icon, SubmitButton, Toasts, focus_first};
use crate::pages::signing_in::auth::on_success;

/// One dialog per section. It is rendered outside the section's data, so that a refetch does not touch it.
#[derive(Clone, Copy, Default)]
pub struct Prompt {
    pub(super) open: RwSignal<bool>,
    /// Whether a request for a secret is under way.
    awaits_secret: RwSignal<bool>,
    title: RwSignal<String>,
    content: RwSignal<ViewFn>,
    pub(super) changes: RwSignal<usize>,
}

/// What to ask before a call.
#[derive(Clone)]
pub struct Question {
    pub title: String,
    /// The consequence.
    pub text: &'static str,
    pub button: &'static str,
    /// Whether the call takes something away.
    pub danger: bool,
    /// The message after a successful call.
    pub done: &'static str,
    /// The call's arguments.
    pub fields: Vec<(&'static str, String)>,
}

impl Prompt {
    pub fn view(self) -> AnyView {
        let has_content = self.has_content();
        let content = move || has_content.get().then(|| self.content.get()).map(|content| untrack(|| content.run()));
        view! { <Dialog open=self.open title=self.title>{content}</Dialog> }.into_any()
    }

    /// The content is removed on closing, so that no typed text, error or secret is left for the next time. A form that waits for a
    /// secret stays, because the answer would have nowhere to go.
    pub(super) fn has_content(self) -> Memo<bool> {
        Memo::new(move |_| self.open.get() || self.awaits_secret.get())
    }

    /// Returns the number of changes made so far, for refetching.
    pub fn changes(self) -> usize {
        self.changes.get()
    }

    /// Runs `follow` after each change.
    pub fn on_change(self, follow: impl Fn() + 'static) {
        Effect::watch(move || self.changes(), move |_, _, _| follow(), false);
    }

    /// Counts a change that was made without [`Self::call`].
    pub fn note_change(self) {
        self.changes.update(|changes| *changes += 1);
    }

    pub fn close(self) {
        self.open.set(false);
    }

    pub fn show(self, title: impl Into<String>, content: impl Fn() -> AnyView + Send + Sync + 'static) {
        if !self.awaits_secret.get_untracked() {
            self.title.set(title.into());
            self.content.set(content.into());
        }
        self.open.set(true);
    }

    /// Renders a menu item that shows a form.
    pub fn item(
        self,
        icon: &'static str,
        label: &'static str,
        title: String,
        form: impl Fn() -> AnyView + Send + Sync + 'static,
    ) -> AnyView {
        let form = ViewFn::from(form);
        let open = move |_| {
            let form = form.clone();
            self.show(title.clone(), move || form.run());
        };
        view! { <button type="button" on:click=open><Icon name=icon/> {label}</button> }.into_any()
    }

    /// Creates the call of a form in the dialog. Its success closes the dialog and shows `done`.
    pub fn call<F: Operation>(self, done: &'static str) -> Call<F> {
        let (call, toasts) = (Call::<F>::new(), expect_context::<Toasts>());
        on_success(call.value().into(), move |_| {
            toasts.show(done);
            self.note_change();
            self.close();
        });
        call
    }

    /// Creates the call of a form that leaves the dialog as it is. Each response counts as a change.
    pub fn row_call<F: Operation>(self) -> Call<F> {
        let call = Call::<F>::new();
        let version = call.version();
        Effect::watch(move || version.get(), move |_, _, _| self.note_change(), false);
        call
    }

    /// Shows `form` until its call returns something that is shown only once. That takes the form's place until the user is done with it.
    /// A dialog that was closed meanwhile opens again with the answer.
    pub fn with_secret<T: Clone + PartialEq + Send + Sync + 'static>(
        self,
        call: Call<impl Operation<Output = T>>,
        form: impl Fn() -> AnyView + Send + Sync + 'static,
        show: impl Fn(T) -> AnyView + Send + Sync + 'static,
    ) -> AnyView {
        let (response, pending) = (call.value(), call.pending());
        let follow = move |is_pending: bool| {
            if !is_pending {
                self.open.set(true);
            }
            self.awaits_secret.set(is_pending);
        };
        Effect::watch(move || pending.get(), move |is_pending, _, _| follow(*is_pending), false);
        on_success(response.into(), move |_| {
            self.note_change();
            focus_first("dialog[open] .body button");
        });
        let secret = Memo::new(move |_| response.get()?.ok());
        let content = move || {
            let Some(secret) = secret.get().map(&show) else { return untrack(&form) };
            view! {
                <div class="stack">
                    {secret}
                    <div class="actions"><button type="button" class="button" on:click=move |_| self.close()>"Done"</button></div>
                </div>
            }
            .into_any()
        };
        content.into_any()
    }

    /// Asks a question, and calls `F` if the user agrees.
    pub fn confirm<F: Operation>(self, question: Question) {
        self.show(question.title.clone(), move || self.question::<F>(question.clone()));
    }

    /// Renders the form of a question.
    pub fn question<F: Operation>(self, Question { text, button, danger, done, fields, .. }: Question) -> AnyView {
        let call = self.call::<F>(done);
        let fields = fields.into_iter().map(|(name, value)| view! { <input type="hidden" name=name value=value/> }).collect_view();
        view! {
            <CallForm to=call class="stack">
                {fields}
                <p>{text}</p>
                <CallError of=call.value()/>
                {self.buttons(button, danger, call.pending())}
            </CallForm>
        }
        .into_any()
    }

    /// Renders "Cancel" and the submit button.
    pub fn buttons(self, label: &'static str, danger: bool, pending: ReadSignal<bool>) -> AnyView {
        self.actions(label, if danger { "danger primary" } else { "primary" }, pending, false)
    }

    /// Renders the buttons of a form whose response only a script can handle.
    pub fn script_buttons(self, label: &'static str, pending: ReadSignal<bool>) -> AnyView {
        self.actions(label, "primary", pending, true)
    }

    fn actions(self, label: &'static str, class: &'static str, pending: ReadSignal<bool>, needs_script: bool) -> AnyView {
        view! {
            <div class="actions">
                <button type="button" class="button" on:click=move |_| self.close()>"Cancel"</button>
                <SubmitButton class pending needs_script>{label}</SubmitButton>
            </div>
        }
        .into_any()
    }
}
