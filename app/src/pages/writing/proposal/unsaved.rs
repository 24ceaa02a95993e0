//! The warning about changes that the server rejected, which can always be downloaded as a file.

use leptos::prelude::*;
use model::save_state::{RejectionReason, SaveState, SaveStatus};

use super::context::ProposalPageContext;
use super::recovery::RejectedChanges;
use crate::components::{LazyView, MountPoint, Notice, Tone, reveal_first};
use crate::routes::proposal_parts;

/// Shown when typed text will not be saved. The other recovery options are loaded on demand.
#[component]
pub(super) fn UnsavedChanges(
    mount_point: MountPoint,
    /// Mounts a new editor.
    remount: Trigger,
) -> impl IntoView {
    let ctx = expect_context::<ProposalPageContext>();
    let refused = Memo::new(move |_| {
        let SaveState { status, pending, stored, reason, .. } = ctx.save_state.get()?;
        // The page already explains why writing is not allowed, and the connection's reason for that varies as it reconnects.
        let reason = reason.filter(|reason| matches!(reason, RejectionReason::SignedOut | RejectionReason::Access | RejectionReason::Gone));
        (pending > 0 && matches!(status, SaveStatus::TooLarge | SaveStatus::Refused)).then_some((status, reason, stored.is_some()))
    });
    // The editor takes no more input, and the writer may be many screens below.
    Effect::new(move || {
        if matches!(refused.get(), Some((_, Some(RejectionReason::Access | RejectionReason::Gone), _))) {
            reveal_first(".unsaved".into());
        }
    });
    // A space that was meant for the text would scroll the warning away.
    let keep_in_view = |event: leptos::ev::KeyboardEvent| {
        if event.key() == " " && event.target() == event.current_target() {
            event.prevent_default();
        }
    };
    let name = move || {
        ctx.page.with(|page| match page.number {
            1 => format!("D-{}.md", page.design_number),
            number => format!("D-{}-P-{number}.md", page.design_number),
        })
    };
    let download = move |_| {
        let mut text = String::new();
        untrack(|| mount_point.with_mounted(|editor| text = editor.text()));
        crate::editor::download_file(&name(), &text);
    };
    move || {
        refused.get().map(|(status, reason, stored)| {
            provide_context(RejectedChanges { mount_point, remount, status, reason });
            let storage_note = if stored { " They are only on this device." } else { " They will be lost if you close this page." };
            view! {
                <section class="unsaved" aria-label="Unsaved changes" tabindex="-1" on:keydown=keep_in_view>
                    <Notice tone=Tone::Danger>
                        <p><strong>"Your last changes are not saved."</strong> {storage_note}</p>
                        <button type="button" class="button" on:click=download>"Download the text"</button>
                    </Notice>
                    <LazyView view=proposal_parts::recovery_panel/>
                </section>
            }
        })
    }
}
