//! The mount point of the editor or reader, which manages its lifetime and passes calls to it.

use js_sys::Function;
use leptos::prelude::*;
use model::bridge::events::TextEvent;
use model::selection::ShownTexts;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;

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
    texts: StoredValue<ShownTexts>,
}

impl Default for MountPoint {
    fn default() -> Self {
        Self::new()
    }
}

impl MountPoint {
    pub fn new() -> Self {
        let mount_point = Self::empty();
        on_cleanup(move || mount_point.clear());
        mount_point
    }

    /// Creates the mount point of the text that the rail's threads stand beside. It takes over the reading position, and leaves its own.
    pub fn beside(margin: &MarginState, shown: ThreadedText) -> Self {
        let (mount_point, margin) = (Self::empty(), *margin);
        on_cleanup(move || {
            untrack(|| mount_point.with_mounted(|mounted| margin.position.keep(shown.to, mounted)));
            mount_point.clear();
            margin.clear_text_state();
        });
        mount_point.sync(&margin, shown);
        mount_point
    }

    fn empty() -> Self {
        Self {
            owner: StoredValue::new(Owner::current()),
            slot: StoredValue::new(None),
            is_mounted: RwSignal::new(false),
            texts: StoredValue::default(),
        }
    }

    /// Says which texts the next reader shows.
    #[must_use]
    pub fn showing(self, texts: ShownTexts) -> Self {
        self.texts.try_set_value(texts);
        self
    }

    /// Mounts an editor or reader that sends its events to `on_event`. Browser only.
    pub fn mount(self, make: impl FnOnce(&Function) -> Mounted, on_event: impl Fn(TextEvent) + 'static) {
        // The text may have gone since the frame was requested.
        if self.is_mounted.is_disposed() {
            return;
        }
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
        if self.is_mounted.try_get() != Some(true) {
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

    /// Tells the rail which text is there, and restores the reading position.
    fn sync(self, margin: &MarginState, shown: ThreadedText) {
        let margin = *margin;
        Effect::new(move || {
            let before = margin.shown.get_untracked();
            if before.to != shown.to {
                margin.diffs.set(Vec::new());
            }
            if before != shown {
                margin.shown.set(shown);
            }
        });
        Effect::new(move || self.with_mounted(|_| margin.mounted.set(Some((shown, self.texts.get_value())))));
        Effect::new(move || self.with_mounted(|mounted| margin.position.restore(shown.to, mounted)));
    }
}
