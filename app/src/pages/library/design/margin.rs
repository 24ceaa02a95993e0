//! The margin of the accepted text: "Why?", questions, and the changes that are proposed. It loads after the text is shown.

mod card;
mod lines;
mod question;
mod state;

use leptos::prelude::*;
use leptos_router::hooks::use_location;
use leptos_router::location::Location;
use model::debate::DebateMark;
use model::ids::ThreadId;
use serde::Serialize;

use self::card::DebateCard;
use self::lines::{ChangeLine, DebateLine, change_id, stack_lines};
use self::question::QuestionForm;
pub(super) use self::state::Margin;
use crate::components::{MountPoint, Toasts};
use crate::live::{PageHint, on_hint};
use crate::pages::links;

/// In narrower windows a card is a sheet at the bottom. In px, as in `style/pages/design.css`.
const SHEET_WIDTH: f64 = 1100.0;

/// Where a passage is put so that the sheet does not cover it, in px from the window's top.
const ABOVE_SHEET: i32 = 96;

#[component]
pub(super) fn DesignMargin(margin: Margin, mount_point: MountPoint) -> impl IntoView {
    let shown = Memo::new(move |_| margin.debate.get().filter(|debate| Some(debate.mark.thread) == margin.opened.get()));
    let marks = Memo::new(move |_| {
        let mut marks = margin.marks.get();
        // An old debate is listed without its place, which comes with its card.
        if let Some(loaded) = margin.debate.with(|debate| debate.as_ref().map(|debate| debate.mark.clone()))
            && let Some(listed) = marks.iter_mut().find(|mark| mark.thread == loaded.thread)
        {
            listed.place = loaded.place;
        }
        // A link can open a thread that is not marked.
        let linked = shown.get().map(|debate| debate.mark).filter(|linked| marks.iter().all(|mark| mark.thread != linked.thread));
        marks.extend(linked);
        marks
    });
    let rows = Memo::new(move |_| margin.changes.with(|changes| margin.tops.with(|tops| stack_lines(tops, changes))));
    load(margin);
    follow_links(margin);
    sync_text(margin, marks, mount_point);
    let debates = move |placed: bool| {
        let line = |mark| view! { <DebateLine margin mark rows/> };
        marks.get().into_iter().filter(|mark| mark.place.is_some() == placed).map(line).collect_view()
    };
    let changes = move || {
        let line = |(index, change)| view! { <ChangeLine margin id=change_id(index) change rows/> };
        margin.changes.get().into_iter().enumerate().map(line).collect_view()
    };
    let card = Memo::new(move |_| shown.with(|shown| shown.as_ref().map(|debate| debate.mark.thread)));
    view! {
        <div class="design-margin">
            {move || debates(true)}
            {changes}
            {move || card.get().and_then(|_| shown.get_untracked()).map(|first| view! { <DebateCard margin first shown rows/> })}
            {move || margin.asking.get().map(|passage| view! { <QuestionForm margin passage/> })}
        </div>
        <Show when=move || margin.marks.error().is_some() && marks.with(Vec::is_empty)>
            <p class="small muted">"The debates about this text could not be loaded. Reload the page to try again."</p>
        </Show>
        <Show when=move || marks.with(|marks| marks.iter().any(|mark| mark.place.is_none()))>
            <section class="other-debates" aria-label="Other debates">
                <h2>"Other debates"</h2>
                {move || debates(false)}
            </section>
        </Show>
    }
    .into_any()
}

fn load(margin: Margin) {
    Effect::new(move || {
        margin.marks.refetch();
        margin.changes.refetch();
    });
    Effect::new(move || {
        if margin.opened.get().is_some() {
            margin.debate.refetch();
        }
    });
    on_hint(move |hint| match hint {
        PageHint::Threads { id } if margin.has_proposal(id) => margin.refetch(),
        PageHint::Proposal { id } if margin.has_proposal(id) => margin.changes.refetch(),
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
        let Some(error) = margin.debate.error() else { return };
        // A card that is already open stays, because it may hold typed text.
        if margin.debate.with_untracked(|debate| debate.as_ref().map(|debate| debate.mark.thread)) != margin.opened.get_untracked() {
            margin.opened.set(None);
            if let Some(toasts) = toasts {
                toasts.show(error.to_string());
            }
        }
    });
}

/// `ReadThread` in `app/editor/src/bridge/contract.ts`.
#[derive(Serialize)]
struct Passage {
    id: ThreadId,
    from: u32,
    to: u32,
    kind: &'static str,
    resolved: bool,
}

/// Keeps the marked passages and the scroll position in step with the margin.
fn sync_text(margin: Margin, marks: Memo<Vec<DebateMark>>, mount_point: MountPoint) {
    Effect::new(move || {
        let passage = |id, (from, to): (u32, u32), resolved| Passage { id, from, to, kind: "question", resolved };
        let debates = marks.get().into_iter().filter_map(|mark| Some(passage(mark.thread, mark.place?, mark.resolved)));
        // An empty passage is measured but not painted.
        let changes =
            margin.changes.get().into_iter().enumerate().map(|(index, change)| passage(change_id(index), (change.at, change.at), true));
        let json = serde_json::to_string(&debates.chain(changes).collect::<Vec<_>>()).unwrap_or_else(|_| "[]".into());
        mount_point.with_mounted(|text| text.set_threads(&json));
    });
    Effect::new(move || {
        let id = margin.opened.get().map(|id| id.to_string()).unwrap_or_default();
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
