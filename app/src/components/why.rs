//! "Why?": a passage's history, the same beside an accepted text and beside a proposal.

mod entry;
pub mod rail;

use api::why::GetPassageHistory;
use leptos::prelude::*;
use model::ids::ThreadId;
use model::invisible::spell_out;
use model::why::{EntryKind, ExplainedText, HistoryEntry, PassageHistory, PassageMark};

use self::entry::entry_view;
use crate::backend;
use crate::components::{Icon, Refetchable};

/// The history that was loaded last, with the id that it was asked for by.
pub type LoadedHistory = Refetchable<Option<(ThreadId, PassageHistory)>>;

/// `wanted` says what a refetch loads.
pub fn loaded_history(wanted: impl Fn() -> Option<GetPassageHistory> + Send + Sync + 'static) -> LoadedHistory {
    Refetchable::new(None, move || {
        let wanted = wanted();
        async move {
            let Some(wanted) = wanted else { return Ok(None) };
            let id = wanted.id;
            backend::call(wanted).await.map(|history| Some((id, history)))
        }
    })
}

pub fn loaded_marks(text: impl Fn() -> ExplainedText + Send + Sync + 'static) -> Refetchable<Vec<PassageMark>> {
    Refetchable::new(Vec::new(), move || backend::call(api::why::ListPassageMarks { text: text() }))
}

/// Returns what a line that opens the card says, unless the passage has only open proposals.
pub fn mark_label(mark: &PassageMark) -> Option<AnyView> {
    let (icon, heading, ending, words) = match &mark.answer {
        _ if mark.has_open_question => ("circle-help", "Open question", None, mark.words.as_ref()?),
        Some(answer) => ("check", "Answered", Some(format!("by {}", answer.by.signature())), &answer.body),
        None => ("history", "Why?", mark.ending.clone(), mark.words.as_ref()?),
    };
    let words = spell_out(words);
    let ending = ending.map(|ending| format!("{}{}", spell_out(&ending), if words.is_empty() { "" } else { ": " }));
    Some(view! { <Icon name=icon/> <span><b>{heading}</b> " " <strong>{ending}</strong>{words}</span> }.into_any())
}

/// The inside of a card. An entry stays mounted while the history changes, because its actions may hold typed text.
#[component]
pub fn PassageTimeline(
    history: Memo<PassageHistory>,
    /// The design's team and number.
    design: StoredValue<(String, i32)>,
    close: Callback<()>,
    /// Renders the buttons under an entry.
    #[prop(optional)]
    actions: Option<Callback<Memo<HistoryEntry>, AnyView>>,
) -> impl IntoView {
    let item = move |first: HistoryEntry| {
        let own = key(&first);
        let find = move || history.with(|history| history.entries.iter().find(|entry| key(entry) == own).cloned());
        let entry = Memo::new(move |_| find().unwrap_or_else(|| first.clone()));
        view! {
            <li data-kind=move || entry.with(|entry| entry.kind.as_str())>
                {move || design.with_value(|(team, number)| entry_view(entry.get(), team, *number))}
                {actions.map(|actions| actions.run(entry))}
            </li>
        }
    };
    view! {
        <header class="why-head">
            <h2>"Why?"</h2>
            <button type="button" class="button quiet square compact" aria-label="Close" on:click=move |_| close.run(())><Icon name="x"/></button>
        </header>
        <ol class="plain why-history"><For each=move || history.get().entries key=key children=item/></ol>
    }
    .into_any()
}

/// A settled thread has a second entry for what was asked in it later.
fn key(entry: &HistoryEntry) -> (i32, Option<ThreadId>, bool) {
    (entry.proposal, entry.thread.as_ref().map(|thread| thread.id), entry.kind == EntryKind::Settled)
}
