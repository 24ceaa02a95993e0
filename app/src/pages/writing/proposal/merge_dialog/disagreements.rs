//! The disagreements that the decision will keep. The person who merges reads them, and has nothing to choose.

use leptos::prelude::*;
use model::decision::Disagreement;
use model::invisible::spell_out;

use crate::components::Avatar;

pub(super) fn disagreement_list(all: &[Disagreement]) -> Option<AnyView> {
    let row = |one: &Disagreement| {
        let (person, heading, words) = (one.by.clone(), one.heading(), spell_out(&one.words));
        let reason = one.overruling().map(|reason| view! { <p class="muted">{spell_out(&reason)}</p> });
        view! { <li><Avatar person size="small"/> <div><p><strong>{heading}</strong> " " {words}</p> {reason}</div></li> }.into_any()
    };
    let rows: Vec<AnyView> = all.iter().map(row).collect();
    (!rows.is_empty()).then(|| view! { <ul class="plain merge-disagreements" aria-label="Disagreements">{rows}</ul> }.into_any())
}
