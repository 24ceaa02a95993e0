//! The changes that a reviewer has not had on the screen.

use leptos::prelude::*;
use model::sentence::join_with_others;

use crate::components::{Icon, MarginState};

/// More would not fit the popover.
const MAX_SECTIONS: usize = 3;

#[component]
pub(super) fn UnseenChanges() -> impl IntoView {
    let margin = expect_context::<MarginState>();
    let sentence = Memo::new(move |_| describe(&margin.unseen_changes(), margin.reads_only_others()));
    view! {
        <Show when=move || sentence.with(Option::is_some)>
            <p class="unviewed">
                <Icon name="eye-off"/>
                <span>{sentence}</span>
                <button
                    type="button"
                    class="button quiet compact"
                    popovertarget="judgement"
                    popovertargetaction="hide"
                    on:click=move |_| _ = margin.show_unseen_change()
                >
                    "Show"
                </button>
            </p>
        </Show>
    }
    .into_any()
}

fn describe(changes: &[(u32, String)], only_others: bool) -> Option<String> {
    let name = |(_, heading): &(u32, String)| if heading.is_empty() { "the opening text".into() } else { format!("“{heading}”") };
    let mut sections: Vec<String> = changes.iter().map(name).collect();
    sections.dedup();
    let others = sections.len().saturating_sub(MAX_SECTIONS);
    sections.truncate(MAX_SECTIONS);
    let (plural, outside) = (if changes.len() == 1 { "" } else { "s" }, if only_others { " outside your points" } else { "" });
    (!changes.is_empty())
        .then(|| format!("You have not seen {} change{plural}{outside}, in {}", changes.len(), join_with_others(sections, others)))
}

#[cfg(test)]
mod tests {
    use super::describe;

    #[test]
    fn unseen_changes_are_named_by_their_sections() {
        let changes: Vec<(u32, String)> = (1..).zip(["", "Goals", "Goals", "Storage", "Rollout", "Risks"].map(String::from)).collect();
        assert_eq!(describe(&[], true), None);
        assert_eq!(describe(&changes[1..2], true).unwrap(), "You have not seen 1 change outside your points, in “Goals”");
        assert_eq!(describe(&changes, false).unwrap(), "You have not seen 6 changes, in the opening text, “Goals”, “Storage” and 2 others");
    }
}
