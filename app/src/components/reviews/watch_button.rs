//! Watching a proposal: the user is notified of its activity, but it never becomes their turn.

use api::inboxes::{IsWatching, SetWatching};
use leptos::prelude::*;
use leptos::task::spawn_local;
use model::ids::ProposalId;

use crate::backend;
use crate::components::{Call, CallError, CallForm, Icon};

/// The Watch button, which fetches its state after mounting so that no page waits for it. It avoids a resource because a proposal's page
/// renders from initial data, where a new resource would get different ids in the browser and on the server.
#[component]
pub fn WatchButton(proposal: ProposalId) -> impl IntoView {
    let watch = Call::<SetWatching>::new();
    let watched = RwSignal::new(None::<bool>);
    Effect::new(move || {
        watch.version().track();
        spawn_local(async move {
            // Falls back to "not watched" on error, which is safe because watching is idempotent.
            let now = backend::call(IsWatching { proposal }).await.unwrap_or_default();
            // The page may have been left.
            watched.try_set(Some(now));
        });
    });
    let on = move || watched.get() == Some(true);
    view! {
        <div class="watch">
            <CallForm to=watch>
                <input type="hidden" name="proposal" value=proposal.to_string()/>
                <input type="hidden" name="watched" value=move || (!on()).to_string()/>
                <button
                    type="submit"
                    class="button compact"
                    title="Keep it on your Home"
                    disabled=move || watched.get().is_none()
                >
                    <Icon name=Signal::derive(move || if on() { "eye-off" } else { "eye" })/>
                    {move || if on() { "Stop watching" } else { "Watch" }}
                </button>
            </CallForm>
            <CallError of=watch.value()/>
        </div>
    }
    .into_any()
}
