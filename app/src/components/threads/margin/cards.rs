//! The cards of a group of threads. Each card has a signal of its own, which is set only when that card changes.

use std::collections::BTreeMap;

use leptos::prelude::*;
use leptos::task::spawn_local;
use model::ids::ThreadId;
use model::rail::Group;
use model::thread::Thread;

use super::batches::use_card_limit;
use super::state::MarginState;
use crate::components::threads::card::{CardSource, CardState, ThreadCard};
use crate::components::{Resting, RoutedPath};
use crate::editor;

type Cards = StoredValue<BTreeMap<ThreadId, Resting<CardState>>>;

#[component]
pub(super) fn ThreadCards(group: Group) -> impl IntoView {
    let (margin, limit, cards) = (expect_context::<MarginState>(), use_card_limit(), Cards::default());
    let listed = if group == Group::Note { margin.notes } else { margin.listed };
    let ids = Memo::new(move |_| {
        // Before the limit, which is derived from the list, or Leptos would miss a new thread.
        listed.track();
        let limit = limit.get();
        listed.with(|listed| listed.iter().filter(|one| one.group == group).take(limit).map(|one| one.id).collect::<Vec<_>>())
    });
    let card = move |id: ThreadId| {
        let first = |all: &Vec<Thread>| Some(CardSource::read(&margin).state_of(all.iter().find(|thread| thread.id == id)?, None));
        let first = untrack(|| margin.threads.with(first))?;
        // The forms of the open card depend on more than the card's state.
        let create = if first.is_active { Resting::awake } else { Resting::new };
        let (card, view) = create(first, |card| view! { <ThreadCard card/> }.into_any());
        cards.update_value(|cards| _ = cards.insert(id, card));
        Some(view)
    };
    Effect::new(move || {
        let source = CardSource::read(&margin);
        for_each_card(&margin, cards, &|thread, card| card.update(|before| source.state_of(thread, Some(before))));
    });
    wake_cards_with_drafts(&margin, cards);
    view! { <For each=move || ids.get() key=|id| *id children=card/> }.into_any()
}

fn for_each_card(margin: &MarginState, cards: Cards, action: &dyn Fn(&Thread, &Resting<CardState>)) {
    let Some(cards) = cards.try_read_value() else { return };
    margin.threads.with(|all| all.iter().for_each(|thread| cards.get(&thread.id).map_or((), |card| action(thread, card))));
}

/// A card looks for its stored drafts when it wakes. The name of each draft ends with the id of a thread or a comment.
fn wake_cards_with_drafts(margin: &MarginState, cards: Cards) {
    let (margin, path) = (*margin, use_context::<RoutedPath>());
    Effect::new(move || {
        let path = path.map(|path| path.0.get_untracked());
        spawn_local(async move {
            let names = editor::list_field_drafts(path).await;
            let ids: Vec<uuid::Uuid> = names.iter().filter_map(|name| name.rsplit(' ').next()?.parse().ok()).collect();
            let wake = |thread: &Thread, card: &Resting<CardState>| {
                if ids.contains(&thread.id.0) || thread.comments.iter().any(|comment| ids.contains(&comment.id.0)) {
                    card.wake();
                }
            };
            untrack(|| for_each_card(&margin, cards, &wake));
        });
    });
}
