//! The mount point of the editor or reader, which manages its lifetime and passes calls to it.

use js_sys::Function;
use leptos::prelude::*;
use model::ids::ThreadId;
use model::revision::ComparisonSide;
use model::suggestion::{AnchoredEdit, Suggestion, SuggestionState};
use model::thread::{Anchor, Kind, Thread};
use serde::Serialize;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;

use super::text_event::TextEvent;
use crate::components::{MarginState, ThreadedText};
use crate::editor::Mounted;

type MountedWithCallback = (Mounted, Closure<dyn Fn(String)>);

/// Holds the mounted editor or reader, and destroys it with the component that created the mount point.
#[derive(Clone, Copy)]
pub struct MountPoint {
    /// The creating component. A value owned by the mounting effect would be dropped before it is destroyed.
    owner: StoredValue<Option<Owner>>,
    /// Created only on mount, because `LocalStorage` is bound to one thread and the server renders a page on several.
    slot: StoredValue<Option<StoredValue<Option<MountedWithCallback>, LocalStorage>>>,
    is_mounted: RwSignal<bool>,
}

impl Default for MountPoint {
    fn default() -> Self {
        Self::new()
    }
}

impl MountPoint {
    pub fn new() -> Self {
        let mount_point =
            Self { owner: StoredValue::new(Owner::current()), slot: StoredValue::new(None), is_mounted: RwSignal::new(false) };
        on_cleanup(move || mount_point.clear());
        mount_point
    }

    /// Mounts an editor or reader that sends its events to `on_event`. Browser only.
    pub fn mount(self, make: impl FnOnce(&Function) -> Mounted, on_event: impl Fn(TextEvent) + 'static) {
        self.clear();
        let callback = Closure::<dyn Fn(String)>::new(move |json: String| {
            if let Ok(event) = serde_json::from_slice(json.as_bytes()) {
                on_event(event);
            }
        });
        let mounted = make(callback.as_ref().unchecked_ref());
        let keep = move || StoredValue::new_local(Some((mounted, callback)));
        let kept = match self.owner.get_value() {
            Some(owner) => owner.with(keep),
            None => keep(),
        };
        self.slot.set_value(Some(kept));
        self.is_mounted.set(true);
    }

    /// Calls `action` with the mounted editor or reader, if any. An effect that calls this runs again after each mount.
    pub fn with_mounted(self, action: impl FnOnce(&Mounted)) {
        if !self.is_mounted.get() {
            return;
        }
        if let Some(current) = self.slot.get_value() {
            current.try_with_value(|current| current.as_ref().map(|(mounted, _)| action(mounted)));
        }
    }

    fn clear(self) {
        let Some(Some(current)) = self.slot.try_update_value(Option::take) else { return };
        if let Some(Some((mounted, callback))) = current.try_update_value(Option::take) {
            mounted.destroy();
            drop(callback);
        }
        current.dispose();
        self.is_mounted.try_set(false);
    }

    /// Makes this the text that the margin's threads stand beside, and keeps its highlighted passages in sync with them.
    pub fn sync_threads(self, margin: MarginState, shown: ThreadedText) {
        if margin.shown.get_untracked() != shown {
            margin.places.set(Vec::new());
            margin.diffs.set(Vec::new());
            margin.shown.set(shown);
        }
        Effect::new(move |_| {
            let is_live = shown.to == ComparisonSide::Live;
            // The cards go with the last conflict, and do not announce that their marks have gone too.
            let conflicts = if margin.conflicts.get() == 0 || !is_live { Vec::new() } else { margin.conflict_marks.get() };
            // Until its place arrives, a thread's offsets fit only the live text.
            let placed = |thread: &Thread| match margin.place_of(thread.id) {
                Some(place) => Some((margin.placed(thread), place.old)),
                None => is_live.then(|| (thread.clone(), None)),
            };
            let threads: Vec<PlacedThread> = margin.threads.with(|threads| threads.iter().filter_map(placed).collect());
            self.with_mounted(|mounted| mounted.set_threads(&marks_json(&threads, &conflicts)));
        });
        Effect::new(move |_| {
            let active = margin.hovered.get().or(margin.active.get()).map(|id| id.to_string()).unwrap_or_default();
            self.with_mounted(|mounted| mounted.set_active_thread(&active));
        });
        Effect::new(move |_| {
            // The URL may request a thread before there is a text to scroll.
            if self.is_mounted.get()
                && let Some(target) = margin.scroll_target.get()
            {
                self.with_mounted(|mounted| mounted.scroll_to_thread(&target.to_string(), -1));
                margin.scroll_target.set(None);
            }
        });
    }
}

/// A thread with its anchor in the shown text, and its range in the old text of a comparison.
type PlacedThread = (Thread, Option<(u32, u32)>);

/// A passage to highlight. The editor uses the relative positions and the reader uses the offsets.
#[derive(Serialize)]
struct ThreadMark<'a> {
    id: ThreadId,
    from: u32,
    to: u32,
    old: Option<(u32, u32)>,
    start: &'a str,
    end: &'a str,
    kind: &'static str,
    resolved: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    suggestion: Option<MarkSuggestion<'a>>,
}

/// A thread's suggestion, which the editor shows inline.
#[derive(Serialize)]
struct MarkSuggestion<'a> {
    mine: bool,
    state: SuggestionState,
    edits: Vec<MarkEdit<'a>>,
}

/// One edit of a suggestion. Its positions are empty if it is detached.
#[derive(Serialize)]
struct MarkEdit<'a> {
    start: &'a str,
    end: &'a str,
    original: &'a str,
    replacement: &'a str,
}

fn to_mark_suggestion(Suggestion { mine, state, edits, .. }: &Suggestion) -> MarkSuggestion<'_> {
    MarkSuggestion { mine: *mine, state: *state, edits: edits.iter().map(to_mark_edit).collect() }
}

fn to_mark_edit(AnchoredEdit { anchor, original, replacement }: &AnchoredEdit) -> MarkEdit<'_> {
    let (start, end) = if let Anchor::At { start, end, .. } = anchor { (start.as_str(), end.as_str()) } else { ("", "") };
    MarkEdit { start, end, original, replacement }
}

fn to_mark((Thread { id, kind, anchor, resolved, suggestion, .. }, old): &PlacedThread) -> Option<ThreadMark<'_>> {
    let (from, to, start, end) = match anchor {
        Anchor::At { from, to, start, end, .. } => (*from, *to, start.as_str(), end.as_str()),
        // A suggestion for an empty text, which the editor places itself.
        Anchor::Whole if suggestion.is_some() => (0, 0, "", ""),
        Anchor::Whole | Anchor::Detached => return None,
    };
    let suggestion = suggestion.as_ref().map(to_mark_suggestion);
    Some(ThreadMark { id: *id, from, to, old: *old, start, end, kind: kind.as_str(), resolved: resolved.is_some(), suggestion })
}

fn marks_json(threads: &[PlacedThread], conflicts: &[(ThreadId, Anchor)]) -> String {
    let mut marks: Vec<ThreadMark<'_>> = threads.iter().filter_map(to_mark).collect();
    for (id, anchor) in conflicts {
        if let Anchor::At { from, to, start, end, .. } = anchor {
            marks.push(ThreadMark {
                id: *id,
                from: *from,
                to: *to,
                old: None,
                start,
                end,
                kind: Kind::Blocking.as_str(),
                resolved: false,
                suggestion: None,
            });
        }
    }
    serde_json::to_string(&marks).unwrap_or_else(|_| "[]".into())
}
