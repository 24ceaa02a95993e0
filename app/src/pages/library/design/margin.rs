//! The margin of the accepted text: "Why?", questions, and the changes that are proposed. It loads after the text is shown.

mod card;
mod lines;
mod question;
mod state;

use leptos::prelude::*;
use leptos_router::hooks::use_location;
use leptos_router::location::Location;
use model::bridge::marks::ThreadMark;
use model::ids::ThreadId;
use model::invisible::spell_out;
use model::why::lines::stack_lines;
use model::why::{PassageHistory, PassageMark};

use self::card::PassageCard;
use self::lines::PassageLines;
use self::question::QuestionForm;
pub(super) use self::state::Margin;
use crate::components::{MountPoint, Toasts};
use crate::live::{PageHint, on_hint};
use crate::pages::links;

/// In narrower windows a card is a sheet at the bottom. In px, as in `style/pages/design.css`.
const SHEET_WIDTH: f64 = 1100.0;

/// Where a passage is put so that the sheet does not cover it, in px from the window's top. That is below the bar and the sample's strip.
const ABOVE_SHEET: i32 = 120;

#[component]
pub(super) fn DesignMargin(margin: Margin, mount_point: MountPoint) -> impl IntoView {
    // A card stays until the next has loaded.
    let shown = Memo::new(move |before: Option<&Option<PassageHistory>>| {
        let opened = margin.opened.get()?;
        margin.history.get().filter(|(id, _)| *id == opened).map(|(_, history)| history).or_else(|| before.cloned().flatten())
    });
    let marks = Memo::new(move |_| {
        let mut marks = margin.marks.get();
        // A link can open a thread that is not marked.
        let linked = shown.with(|shown| shown.as_ref().map(|history| history.mark.clone()));
        let linked =
            linked.filter(|linked| marks.iter().all(|mark| mark.id != linked.id || mark.words.is_none() != linked.words.is_none()));
        if let Some(linked) = linked {
            marks.retain(|mark| mark.id != linked.id);
            marks.push(linked);
        }
        marks
    });
    let open = Memo::new(move |_| shown.with(|shown| shown.as_ref().map(|history| history.mark.id)));
    let rows = Memo::new(move |_| marks.with(|marks| margin.tops.with(|tops| stack_lines(tops, marks))));
    load(margin);
    follow_links(margin);
    sync_text(margin, marks, open, mount_point);
    let lines = move |placed: bool| {
        let lines = |mark| view! { <PassageLines margin mark rows open/> };
        marks.get().into_iter().filter(|mark| mark.place.is_some() == placed).map(lines).collect_view()
    };
    view! {
        <div class="design-margin">
            {move || lines(true)}
            {move || open.get().and_then(|_| shown.get_untracked()).map(|first| view! { <PassageCard margin first shown/> })}
            {move || margin.asking.get().map(|passage| view! { <QuestionForm margin passage/> })}
        </div>
        <Show when=move || margin.marks.error().is_some() && marks.with(Vec::is_empty)>
            <p class="small muted">"The history of this text could not be loaded. Reload the page to try again."</p>
        </Show>
        <Show when=move || marks.with(|marks| marks.iter().any(|mark| mark.place.is_none()))>
            <section class="other-debates" aria-label="Other comments">
                <h2>"Other comments"</h2>
                {move || lines(false)}
            </section>
        </Show>
    }
    .into_any()
}

fn load(margin: Margin) {
    Effect::new(move || margin.marks.refetch());
    Effect::new(move || {
        if margin.opened.get().is_some() {
            margin.history.refetch();
        }
    });
    on_hint(move |hint| match hint {
        PageHint::Threads { id } | PageHint::Proposal { id } if margin.has_proposal(id) => margin.refetch(),
        PageHint::All => margin.refetch(),
        _ => {}
    });
}

/// Opens the thread that the address names as `#thread-…`, and says so if a thread cannot be opened.
fn follow_links(margin: Margin) {
    let (Location { hash, pathname, .. }, toasts) = (use_location(), use_context::<Toasts>());
    let own_path = margin.team.with_value(|team| links::design(team, margin.number));
    Effect::new(move || {
        let named = hash.with(|hash| hash.trim_start_matches('#').strip_prefix("thread-")?.parse::<uuid::Uuid>().ok());
        // This page stays mounted while another design loads.
        if let Some(id) = named.filter(|_| pathname.with_untracked(|path| path.trim_end_matches('/') == own_path)) {
            margin.open(ThreadId(id));
        }
    });
    Effect::new(move || {
        let Some(error) = margin.history.error() else { return };
        // A card that is already open stays, because it may hold typed text.
        if margin.history.with_untracked(|loaded| loaded.as_ref().map(|(id, _)| *id)) != margin.opened.get_untracked() {
            margin.opened.set(None);
            if let Some(toasts) = toasts {
                toasts.show(error.to_string());
            }
        }
    });
}

/// Keeps the marked passages and the scroll position in step with the margin.
fn sync_text(margin: Margin, marks: Memo<Vec<PassageMark>>, open: Memo<Option<ThreadId>>, mount_point: MountPoint) {
    Effect::new(move || {
        let passage = |mark: PassageMark| {
            let (from, to) = mark.place?;
            // A passage that only open proposals change is measured but, being empty, not painted.
            let to = if mark.words.is_some() { to } else { from };
            let resolved = !mark.has_open_question;
            let answer = mark.answer.map(|answer| spell_out(&format!("Answered by {}", answer.signed())));
            Some(ThreadMark { id: mark.id, from, to, old: None, start: "", end: "", kind: "history", resolved, suggestion: None, answer })
        };
        let json = serde_json::to_string(&marks.get().into_iter().filter_map(passage).collect::<Vec<_>>()).unwrap_or_else(|_| "[]".into());
        mount_point.with_mounted(|text| text.set_threads(&json));
    });
    Effect::new(move || {
        let id = open.get().map_or_default(|id| id.to_string());
        mount_point.with_mounted(|text| {
            text.set_active_thread(&id);
            if !id.is_empty() {
                text.scroll_to_thread(&id, if has_sheet() { ABOVE_SHEET } else { -1 });
            }
        });
    });
    Effect::new(move || {
        if let Some(passage) = margin.asking.get().filter(|_| has_sheet()) {
            mount_point.with_mounted(|text| text.scroll_to(passage.from, ABOVE_SHEET));
        }
    });
}

fn has_sheet() -> bool {
    window().inner_width().ok().and_then(|width| width.as_f64()).is_some_and(|width| width < SHEET_WIDTH)
}
