//! The disagreements that the decision will keep. The person who merges reads them, and has nothing to choose.

use leptos::prelude::*;
use model::decision::Disagreement;

use crate::components::disagreement_words;

pub(super) fn disagreement_list(all: &[Disagreement]) -> Option<AnyView> {
    let rows: Vec<AnyView> = all.iter().map(|one| view! { <li>{disagreement_words(one, None)}</li> }.into_any()).collect();
    (!rows.is_empty()).then(|| view! { <ul class="plain merge-disagreements" aria-label="Disagreements">{rows}</ul> }.into_any())
}
