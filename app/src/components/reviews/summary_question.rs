//! "Does the decision still hold?", which an amendment's merge asks, or an editor answers later.

use leptos::prelude::*;
use model::decision::MAX_SUMMARY;
use model::invisible::spell_out;

use crate::components::{FieldDraft, reveal_first};

/// The stored choice for Rewrite. That for Still holds is the words that were confirmed, so that it ends when they change.
const REWRITE: &str = "(rewrite)";

#[derive(Clone, Copy)]
pub struct SummaryAnswer {
    /// The design's newest summary.
    earlier: Signal<Option<String>>,
    choice: FieldDraft,
    words: FieldDraft,
    was_refused: RwSignal<bool>,
}

impl SummaryAnswer {
    /// `subject` ends the keys under which the answer outlasts a reload.
    pub fn new(subject: &str, earlier: Signal<Option<String>>) -> Self {
        let [choice, words] = ["holds", "summary"].map(|field| FieldDraft::new(format!("{field} {subject}"), String::new()));
        Self { earlier, choice, words, was_refused: RwSignal::new(false) }
    }

    fn still_holds(self) -> bool {
        self.earlier.get() == Some(self.choice.text.get())
    }

    fn is_rewritten(self) -> bool {
        self.earlier.read().is_none() || self.choice.text.get() == REWRITE
    }

    /// Returns the words that hold, or goes to what is missing. The words are empty only for a design that has never had a summary.
    pub fn require(self) -> Option<String> {
        let (earlier, words) = (self.earlier.get(), self.words.text.get());
        if self.still_holds() {
            return earlier;
        } else if self.is_rewritten() && (earlier.is_none() || !words.trim().is_empty()) {
            return Some(words);
        }
        self.was_refused.set(true);
        reveal_first(format!("dialog[open] .summary-question {}", if self.is_rewritten() { "textarea" } else { "button" }));
        None
    }

    pub fn discard(self) {
        self.choice.discard();
        self.words.discard();
    }
}

#[component]
pub fn SummaryQuestion(answer: SummaryAnswer) -> impl IntoView {
    let SummaryAnswer { earlier, choice, words, was_refused } = answer;
    let rewrite = move |_| {
        choice.set(REWRITE.into());
        if words.text.read_untracked().trim().is_empty() {
            words.set(earlier.get_untracked().unwrap_or_default());
        }
        reveal_first("dialog[open] .summary-question textarea".into());
    };
    let confirm = move |_| choice.set(earlier.get_untracked().unwrap_or_default());
    let (has_earlier, is_missing) =
        (move || earlier.read().is_some(), move || was_refused.get() && !answer.still_holds() && !answer.is_rewritten());
    view! {
        <section class="summary-question">
            <h3>{move || if has_earlier() { "Does the decision still hold?" } else { "What holds today?" }}</h3>
            <Show when=has_earlier>
                <div class="segments small" role="group" aria-label="Does the decision still hold?">
                    <button type="button" aria-pressed=move || answer.still_holds().to_string() on:click=confirm>"Still holds"</button>
                    <button type="button" aria-pressed=move || answer.is_rewritten().to_string() on:click=rewrite>"Rewrite"</button>
                </div>
                <blockquote class:muted=move || answer.is_rewritten()>{move || spell_out(&earlier.get().unwrap_or_default())}</blockquote>
            </Show>
            <Show when=move || answer.is_rewritten()>
                <textarea
                    class="input"
                    aria-label="What holds today"
                    required=has_earlier
                    maxlength=MAX_SUMMARY.to_string()
                    prop:value=words.text
                    on:input=move |event| words.on_input(event)
                ></textarea>
                <p class="muted small">"Readers see this first, under your name. The earlier words stay in the record."</p>
            </Show>
            {move || is_missing().then(|| view! { <p class="missing small" role="alert">"Choose Still holds or Rewrite."</p> })}
        </section>
    }
    .into_any()
}
