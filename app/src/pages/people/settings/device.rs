//! The offline copies on this device. Their rows are rendered by the same script as the offline page (`app/editor/src/features/offline`).

use leptos::html::Div;
use leptos::prelude::*;
use leptos::task::spawn_local;
use model::ids::AccountId;

use crate::components::SettingRow;
use crate::editor;

#[component]
pub fn OfflineCopies(account: AccountId) -> impl IntoView {
    let container = NodeRef::<Div>::new();
    let stand_in = RwSignal::new(Some("This browser stores the drafts and proposals that you open."));
    Effect::new(move || {
        let Some(container) = container.get() else { return };
        spawn_local(async move {
            let shown = editor::show_device(&container, &account.to_string()).await;
            stand_in.try_set((!shown).then_some("Could not load the list. Reload the page to try again."));
        });
    });
    view! {
        {move || stand_in.get().map(|detail| view! { <SettingRow label="Offline copies" detail/> })}
        // Owned by the script, so nothing here renders into it.
        <div node_ref=container></div>
    }
}
