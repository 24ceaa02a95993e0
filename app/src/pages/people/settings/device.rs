//! The offline copies on this device. The list is rendered by the same script as the offline page (`app/editor/src/offline`).

use leptos::html::Div;
use leptos::prelude::*;
use leptos::task::spawn_local;
use model::ids::AccountId;

use crate::components::Skeleton;
use crate::editor;

#[component]
pub fn OfflineCopiesSection(account: AccountId) -> impl IntoView {
    let container = NodeRef::<Div>::new();
    let (waiting, failed) = (RwSignal::new(true), RwSignal::new(false));
    Effect::new(move || {
        let Some(container) = container.get() else { return };
        spawn_local(async move {
            let shown = editor::show_device(&container, &account.to_string()).await;
            waiting.try_set(false);
            failed.try_set(!shown);
        });
    });
    view! {
        <section class="stack" aria-labelledby="device">
            <h2 id="device">"This device"</h2>
            <p>
                "This browser stores the drafts and proposals that you open. Without a network, open them by their link or from "
                <a href="/offline" rel="external">"your offline copies"</a> ". Signing out removes them."
            </p>
            <Show when=move || waiting.get()><Skeleton/></Show>
            <Show when=move || failed.get()>
                <p>"Could not load the list. Reload the page to try again."</p>
            </Show>
            // Owned by the script, so nothing here renders into it.
            <div class="stack" node_ref=container></div>
        </section>
    }
}
