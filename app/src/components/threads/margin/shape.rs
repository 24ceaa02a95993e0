//! Whether the rail is a margin, a list, a drawer or a sheet.

use leptos::ev;
use leptos::prelude::*;

use super::state::MarginState;

/// Narrower windows have a drawer, and still narrower ones a sheet. In px, as in `style/components/rail.css`.
const DRAWER_WIDTH: f64 = 1100.0;
const SHEET_WIDTH: f64 = 720.0;

#[derive(Clone, Copy, Default)]
pub struct RailShape {
    /// Whether the threads are a list even if there is room for a margin.
    pub as_list: RwSignal<bool>,
    pub drawer_open: RwSignal<bool>,
    /// Whether the window is so narrow that the rail is a drawer or a sheet.
    pub(super) is_drawer: RwSignal<bool>,
    /// Whether a phone's sheet shows the whole list.
    pub(super) sheet_expanded: RwSignal<bool>,
}

impl RailShape {
    pub(super) fn is_list(self) -> bool {
        self.as_list.get() || self.is_drawer.get()
    }
}

fn is_narrower_than(width: f64) -> bool {
    window().inner_width().ok().and_then(|own| own.as_f64()).is_some_and(|own| own < width)
}

pub fn follow_window() {
    let MarginState { shape, active, .. } = expect_context();
    let on_resize = move || {
        let is_drawer = is_narrower_than(DRAWER_WIDTH);
        if shape.is_drawer.get_untracked() != is_drawer {
            shape.is_drawer.set(is_drawer);
        }
    };
    let resized = window_event_listener(ev::resize, move |_| on_resize());
    on_cleanup(move || resized.remove());
    Effect::new(move || {
        on_resize();
        // A sheet leaves the text in view, so it can open with the first point.
        if is_narrower_than(SHEET_WIDTH) && shape.as_list.get_untracked() && active.get_untracked().is_some() {
            shape.drawer_open.set(true);
        }
    });
}
