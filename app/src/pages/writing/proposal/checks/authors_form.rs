//! Naming who wrote the text that came from a file, or that browsers sent back after a restore from a backup, which admins do.

use api::reviews::NameAuthors;
use leptos::prelude::*;
use model::ids::ProposalId;
use model::review::ReturnedText;

use crate::components::{Call, CallError, CallForm, SubmitButton};

/// Shown below the requirement that the authors are known.
#[component]
pub(super) fn AuthorsForm(
    returned: ReturnedText,
    proposal: ProposalId,
    /// Called on success.
    changed: Callback<()>,
) -> impl IntoView {
    let name = Call::<NameAuthors>::new();
    Effect::new(move |_| {
        if matches!(name.value().get(), Some(Ok(()))) {
            changed.run(());
        }
    });
    let (label, may_be_empty) = if returned.is_from_files {
        ("E-mail addresses of the members who wrote it, if any did", true)
    } else {
        ("E-mail addresses of everyone who wrote since the backup", false)
    };
    view! {
        <details class="fold">
            <summary>"Name the authors"</summary>
            <CallForm to=name class="stack tight">
                <input type="hidden" name="proposal" value=proposal.to_string()/>
                <input type="hidden" name="seq" value=returned.seq.to_string()/>
                <label class="field">
                    <span class="label">{label}</span>
                    <textarea class="input" name="emails" required=!may_be_empty spellcheck="false" prop:value=returned.senders.join("\n")></textarea>
                </label>
                <p class="muted">"One on each line. Their approvals will not count, and this cannot be undone."</p>
                <CallError of=name.value()/>
                <div class="line"><SubmitButton pending=name.pending()>"Record as authors"</SubmitButton></div>
            </CallForm>
        </details>
    }
    .into_any()
}
