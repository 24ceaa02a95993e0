//! The list in which an author ticks the changes that their answer carries.

use leptos::prelude::*;
use model::ids::ThreadId;
use model::invisible::spell_out;
use model::thread::OfferedChange;

use super::state::Card;
use crate::components::Toasts;
use crate::components::threads::margin::MarginState;

/// How many changes a card offers at once besides the ticked ones. More would push its buttons off the screen.
const OFFERED_AT_ONCE: usize = 4;

#[component]
pub(super) fn ChangePicker(thread: ThreadId) -> impl IntoView {
    let (margin, card, toasts) = (expect_context::<MarginState>(), expect_context::<Card>(), expect_context::<Toasts>());
    let is_active = Memo::new(move |_| card.read().is_active);
    Effect::new(move || {
        if is_active.get() {
            margin.paused.track();
            untrack(|| margin.fetch_offers(thread));
        }
    });
    let offered = Memo::new(move |_| margin.offers.list(thread));
    // Counted when the author first ticks, so that the list does not change under the pointer.
    let (shown_by_hand, shows_all) = (RwSignal::new(None::<Vec<OfferedChange>>), RwSignal::new(false));
    let asks = Memo::new(move |before: Option<&bool>| match before.filter(|_| shown_by_hand.read().is_some()) {
        Some(before) => *before,
        None => card.read().diff.is_none() && offered.read().iter().all(|change| !change.is_ticked),
    });
    let shown = Memo::new(move |_| {
        let (mut listed, mut kept) = (offered.get(), shown_by_hand.get().unwrap_or_default());
        let takes_any = asks.get() && !listed.iter().any(|change| change.is_likely);
        kept.extend(listed.iter().filter(|change| takes_any || change.is_likely).take(OFFERED_AT_ONCE).cloned());
        let is_kept = |change: &OfferedChange| kept.iter().any(|kept| kept.name.is_same_change(&change.name));
        listed.retain(|change| change.is_ticked || is_kept(change) || shows_all.get());
        listed
    });
    let row = move |OfferedChange { name, section, html, .. }: OfferedChange| {
        let own = name.clone();
        let is_ticked = move || offered.read().iter().any(|change| change.is_ticked && change.name == own);
        let tick = move |event| {
            shown_by_hand.set(Some(shown.get_untracked()));
            margin.tick_change(thread, name.clone(), event_target_checked(&event), toasts);
        };
        view! {
            <label title=spell_out(&section)>
                <input type="checkbox" prop:checked=is_ticked on:change=tick/> <span class="excerpt" inner_html=html></span>
            </label>
        }
    };
    let hidden = move || offered.read().len() - shown.read().len();
    let more = move || format!("{} other change{}", hidden(), if hidden() == 1 { "" } else { "s" });
    view! {
        <Show when=move || is_active.get() && !offered.read().is_empty()>
            <div class="change-picker" role="group" aria-label="Changes of this answer">
                <Show when=move || !shown.read().is_empty()>
                    <p>{move || if asks.get() { "Which changes answer this?" } else { "Also part of this answer" }}</p>
                </Show>
                <For each=move || shown.get() key=|change| (change.name.old, change.name.new.clone(), change.html.clone()) children=row/>
                <Show when=move || hidden() != 0><button type="button" on:click=move |_| shows_all.set(true)>{more}</button></Show>
            </div>
        </Show>
    }
    .into_any()
}
