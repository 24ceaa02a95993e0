//! The theme setting: light, dark or system.

use leptos::prelude::*;
use model::theme::Theme;

use crate::components::{SettingRow, use_hydrated};
use crate::editor;

/// The choice is stored in this browser by a script, so the buttons are disabled until hydration.
#[component]
pub fn ThemeRow() -> impl IntoView {
    let ready = use_hydrated();
    let chosen = RwSignal::new(None::<Theme>);
    Effect::new(move || chosen.set(root_theme()));
    let choice = move |theme: Option<Theme>, label: &'static str| {
        view! {
            <button
                type="button"
                aria-pressed=move || (ready.get() && chosen.get() == theme).to_string()
                disabled=move || !ready.get()
                on:click=move |_| {
                    editor::set_theme(theme.map_or("system", Theme::as_str));
                    chosen.set(theme);
                }
            >
                {label}
            </button>
        }
    };
    view! {
        <SettingRow label="Theme">
            <div class="segments" id="look" role="group" aria-label="Theme">
                {choice(None, "System")}
                {choice(Some(Theme::Light), "Light")}
                {choice(Some(Theme::Dark), "Dark")}
            </div>
        </SettingRow>
    }
}

fn root_theme() -> Option<Theme> {
    document().document_element()?.get_attribute("data-theme")?.parse().ok()
}
