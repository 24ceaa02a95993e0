//! The cards of a proposal's conflicts, each beside its passage.

use api::conflicts::{ListConflicts, ResolveConflict};
use leptos::prelude::*;
use model::conflict::{Conflict, Resolution, describe_linked, split_at_difference, without_blank_edges};
use model::ids::ThreadId;

use self::new_text::{NewText, NewTextForm};
use super::margin::MarginState;
use crate::backend;
use crate::components::{Badge, Call, CallError, Refetchable, Tone};
use crate::live::{PageHint, on_hint};

mod new_text;

/// Fetches the conflicts, and has their passages marked in the text like those of threads.
#[component]
pub fn ConflictCards() -> impl IntoView {
    let margin = expect_context::<MarginState>();
    let conflicts = Refetchable::new(Vec::new(), move || backend::call(ListConflicts { proposal: margin.proposal }));
    Effect::new(move || conflicts.refetch());
    on_hint(move |hint| {
        if hint == PageHint::All || hint == (PageHint::Proposal { id: margin.proposal.0 }) {
            conflicts.refetch();
        }
    });
    Effect::new(move || {
        margin.conflict_marks.set(conflicts.get().into_iter().map(|conflict| (ThreadId(conflict.id.0), conflict.anchor)).collect());
    });
    // Without notifying, because the subscribers may be leaving the page too.
    on_cleanup(move || {
        margin.conflict_marks.try_update_untracked(Vec::clear);
    });
    view! {
        <For each=move || conflicts.get() key=|conflict| conflict.id let(first)>
            <ConflictCard first conflicts/>
        </For>
    }
    .into_any()
}

/// It stays mounted when its passage changes, so that a half-written text is not lost.
#[component]
fn ConflictCard(first: Conflict, conflicts: Refetchable<Vec<Conflict>>) -> impl IntoView {
    let margin = expect_context::<MarginState>();
    let (id, mark, version) = (first.id, ThreadId(first.id.0), first.version);
    let explanation =
        first.picture.as_ref().map_or_else(|| first.kind.explanation().to_owned(), |path| format!("Both replaced the picture {path}."));
    let (my_name, their_name) = if first.offline { ("Mine, written offline", "Theirs, written meanwhile") } else { ("Mine", "Theirs") };
    let conflict = Memo::new(move |_| conflicts.get().into_iter().find(|conflict| conflict.id == id).unwrap_or_else(|| first.clone()));
    let linked = move || describe_linked(conflict.with(|conflict| conflict.linked.len())).map(|note| view! { <p class="muted">{note}</p> });
    let versions = move || {
        let Conflict { mine, theirs, picture, .. } = conflict.get();
        let version_view =
            |name, own: &str, other: &str| if picture.is_some() { picture_view(name, own) } else { text_view(name, own, other) };
        let own = match &mine {
            Some(mine) => version_view(my_name, mine, &theirs),
            None => view! { <p class="thread-note">"This passage has been rewritten or removed since."</p> }.into_any(),
        };
        view! { {own} {version_view(their_name, &theirs, mine.as_deref().unwrap_or(&theirs))} }
    };
    view! {
        <article
            class="thread conflict"
            id=format!("thread-{mark}")
            aria-label=format!("Conflict with amendment v{version}")
            tabindex="-1"
            data-active=move || (margin.active.get() == Some(mark)).to_string()
            on:focusin=move |_| margin.active.set(Some(mark))
            on:click=move |_| margin.active.set(Some(mark))
        >
            <header class="thread-head">
                <Badge tone=Tone::Danger text="Conflict"/>
                <span class="muted">"with amendment v" {version}</span>
            </header>
            <p>{explanation}</p>
            {versions}
            {linked}
            <Show when=move || margin.user.is_editor.get() fallback=|| view! { <p class="muted">"An editor can resolve it."</p> }>
                <ConflictActions conflict conflicts/>
            </Show>
        </article>
    }
    .into_any()
}

fn picture_view(name: &'static str, address: &str) -> AnyView {
    view! {
        <figure class="conflict-version">
            <figcaption>{name}</figcaption>
            <img src=address.to_owned() alt=format!("{name}: the picture")/>
        </figure>
    }
    .into_any()
}

/// Shows one side's text, with the words marked that differ from the other side's.
fn text_view(name: &'static str, text: &str, other: &str) -> AnyView {
    let [before, differing, after] = split_at_difference(without_blank_edges(text), without_blank_edges(other)).map(str::to_owned);
    let is_empty = text.trim().is_empty();
    view! {
        <figure class="conflict-version">
            <figcaption>{name}</figcaption>
            <blockquote tabindex="0" class:muted=is_empty>
                {is_empty.then_some("Nothing")} {before} {(!differing.is_empty()).then(|| view! { <mark>{differing}</mark> })} {after}
            </blockquote>
        </figure>
    }
    .into_any()
}

#[component]
fn ConflictActions(conflict: Memo<Conflict>, conflicts: Refetchable<Vec<Conflict>>) -> impl IntoView {
    let margin = expect_context::<MarginState>();
    let resolve = Call::<ResolveConflict>::new();
    let new_text = NewText::new(margin.proposal, conflict, conflicts);
    let is_busy = move || resolve.pending().get() || new_text.is_busy.get();
    // Refetches after an error too, which means that the card is out of date.
    Effect::watch(move || resolve.version().get(), move |_, _, _| conflicts.refetch(), false);
    let send = move |resolution: Resolution| {
        let Conflict { id, mine, .. } = conflict.get_untracked();
        resolve.send(&ResolveConflict { proposal: margin.proposal, conflict: id, resolution, mine });
    };
    let take_theirs = move |event| {
        if margin.user.agrees_to_write(&event) {
            send(Resolution::Theirs);
        }
    };
    let start_writing = move |event| {
        if margin.user.agrees_to_write(&event) {
            new_text.open();
        }
    };
    // A memo, so that the change of the page that removes the card does not also wake its buttons.
    let cannot_edit = Memo::new(move |_| is_busy() || !margin.user.may_write.get() || conflict.with(|conflict| conflict.mine.is_none()));
    let is_text = conflict.with_untracked(|conflict| conflict.picture.is_none());
    let choices = move || {
        view! {
            <div class="line">
                <button type="button" class="button compact" disabled=is_busy on:click=move |_| send(Resolution::Mine)>
                    "Keep mine"
                </button>
                <button type="button" class="button compact" disabled=cannot_edit on:click=take_theirs>"Take theirs"</button>
                {is_text.then(|| view! { <button type="button" class="button compact" disabled=cannot_edit on:click=start_writing>"Write it anew"</button> })}
            </div>
        }
    };
    view! {
        <Show when=move || new_text.is_open() fallback=choices>
            <NewTextForm new_text disabled=cannot_edit/>
        </Show>
        <CallError of=new_text.outcome.read_only()/>
        <CallError of=resolve.value()/>
    }
    .into_any()
}
