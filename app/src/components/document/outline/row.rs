//! A row of the outline: a heading's link, the button that hides its subheadings, and its marks.

use std::collections::BTreeMap;

use leptos::ev::MouseEvent;
use leptos::prelude::*;
use model::invisible::spell_out;
use model::section::{Heading, NestedHeading};

use crate::components::Icon;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct SectionMarks {
    /// How the section has changed, in words.
    pub change: Option<&'static str>,
    /// Whether the user was asked to read the section.
    pub is_mine: bool,
    pub open_threads: u32,
    pub is_blocked: bool,
    pub tick: Option<Tick>,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Tick {
    pub heading: String,
    pub is_viewed: bool,
    pub is_unconfirmed: bool,
}

#[derive(Clone, PartialEq)]
pub(super) struct RowState {
    pub is_hidden: bool,
    /// Whether its subheadings are hidden.
    pub is_folded: bool,
    /// Whether it is being read, or one of its hidden subheadings.
    pub is_current: bool,
    pub marks: SectionMarks,
}

#[component]
pub(super) fn OutlineRow(
    index: usize,
    entry: NestedHeading,
    state: ReadSignal<RowState>,
    chosen: RwSignal<BTreeMap<String, bool>>,
    on_choose: Option<Callback<(usize, MouseEvent)>>,
    on_tick: Option<Callback<usize>>,
) -> impl IntoView {
    let NestedHeading { heading: Heading { text, anchor, .. }, depth, has_children, .. } = entry;
    let (text, link, is_folded) = (spell_out(&text), format!("#{anchor}"), Memo::new(move |_| state.read().is_folded));
    let toggle = move |_| chosen.update(|chosen| chosen.extend([(anchor.clone(), !is_folded.get_untracked())]));
    let fold = has_children.then(|| {
        let name = format!("Subsections of “{text}”");
        view! {
            <button type="button" class="outline-fold" aria-label=name aria-expanded=move || (!is_folded.get()).to_string() on:click=toggle>
                <Icon name=Signal::derive(move || if is_folded.get() { "chevron-right" } else { "chevron-down" })/>
            </button>
        }
    });
    let choose = move |event| on_choose.map_or((), |on_choose| on_choose.run((index, event)));
    view! {
        <li data-depth=depth.to_string() hidden=move || state.read().is_hidden>
            <a href=link aria-current=move || state.read().is_current.then_some("location") on:click=choose>{text}</a>
            {fold}
            {move || marks_view(&state.read().marks)}
            <Show when=move || state.read().marks.tick.is_some()><ViewedTick index state on_tick/></Show>
        </li>
    }
}

fn marks_view(&SectionMarks { change, is_mine, open_threads, is_blocked, .. }: &SectionMarks) -> AnyView {
    let spoken = if is_blocked { " open, blocking" } else { " open" };
    view! {
        {change.map(|change| view! { <span class="changed-mark"><span class="aside">{change}</span></span> })}
        {is_mine.then(|| view! { <span class="for-you">"For you"</span> })}
        {(open_threads > 0).then(|| view! { <span class="open-count" class:blocks=is_blocked>{open_threads} <span class="aside">{spoken}</span></span> })}
    }
    .into_any()
}

/// A button, because a checkbox with the focus would take the page's single keys.
#[component]
fn ViewedTick(index: usize, state: ReadSignal<RowState>, on_tick: Option<Callback<usize>>) -> impl IntoView {
    let tick = move || state.read().marks.tick.clone().unwrap_or_default();
    view! {
        <button
            type="button"
            class="tick"
            role="checkbox"
            aria-checked=move || tick().is_viewed.to_string()
            aria-busy=move || tick().is_unconfirmed.then_some("true")
            aria-label=move || format!("Viewed: {}", tick().heading)
            data-key=move || state.read().is_current.then_some("v")
            on:click=move |_| on_tick.map_or((), |on_tick| on_tick.run(index))
        ></button>
    }
}
