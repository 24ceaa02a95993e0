//! The practice questions and their answers at the time of the merge.

use leptos::prelude::*;
use model::practice::{QuestionStatus, summary};

use crate::components::QuestionRow;

/// Renders nothing if there were no questions.
#[component]
pub(super) fn PracticesSection(asked: Vec<QuestionStatus>) -> impl IntoView {
    (!asked.is_empty()).then(|| {
        view! {
            <section class="gate" aria-label="Checklist">
                <h2>"Checklist at the merge"</h2>
                <details>
                    <summary>{summary(&asked)}</summary>
                    <ul class="plain">{asked.into_iter().map(|asked| view! { <QuestionRow asked past=true/> }).collect_view()}</ul>
                </details>
            </section>
        }
    })
}
