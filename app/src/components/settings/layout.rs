//! The layout of settings: a list of sections beside groups of rows.

use leptos::prelude::*;

/// An entry in the list of sections.
#[derive(Clone, Debug)]
pub struct SettingsSection {
    pub href: String,
    pub name: &'static str,
    /// What the section holds, in a few words.
    pub about: &'static str,
}

/// Shows the list of sections beside the groups of the current one.
#[component]
pub fn SettingsFrame(
    /// The accessible name of the list.
    label: &'static str,
    sections: Vec<SettingsSection>,
    /// The name of the current section.
    #[prop(into)]
    current: Signal<&'static str>,
    children: Children,
) -> impl IntoView {
    let link = move |SettingsSection { href, name, about }| {
        view! {
            <a href=href aria-current=move || (current.get() == name).then_some("page")>
                <span>{name}</span>
                <small>{about}</small>
            </a>
        }
    };
    view! {
        <div class="settings">
            <nav aria-label=label>{sections.into_iter().map(link).collect_view()}</nav>
            <div class="setting-groups">{children()}</div>
        </div>
    }
    .into_any()
}

/// Rows under a heading.
#[component]
pub fn SettingGroup(
    /// The anchor that links lead to.
    id: &'static str,
    #[prop(into)] title: String,
    /// A sentence under the heading.
    #[prop(optional, into)]
    about: String,
    /// A button or a menu beside the heading.
    #[prop(optional_no_strip)]
    action: Option<AnyView>,
    children: Children,
) -> impl IntoView {
    let name = title.clone();
    view! {
        <section class="setting-group" id=id aria-label=name tabindex="-1">
            <header><h2>{title}</h2> {action}</header>
            {(!about.is_empty()).then(|| view! { <p class="about">{about}</p> })}
            {children()}
        </section>
    }
    .into_any()
}

/// A label and its second line, with controls at the end.
#[component]
pub fn SettingRow(
    #[prop(into)] label: String,
    #[prop(optional, into)] detail: Signal<String>,
    /// A second line that is more than text.
    #[prop(optional_no_strip)]
    more: Option<AnyView>,
    #[prop(optional)] children: Option<Children>,
) -> impl IntoView {
    view! {
        <div class="setting">
            <div class="what">
                <span>{label}</span>
                {second_line(detail)}
                {more.map(|more| view! { <div class="detail">{more}</div> })}
            </div>
            {children.map(|children| view! { <div class="controls">{children()}</div> })}
        </div>
    }
    .into_any()
}

/// A row that unfolds its forms in place, also without scripts.
#[component]
pub fn SettingFold(
    #[prop(into)] label: Signal<String>,
    #[prop(optional, into)] detail: Signal<String>,
    /// Shown at the end of the row, before `button`.
    #[prop(optional_no_strip)]
    badge: Option<AnyView>,
    /// What the row offers while it is folded.
    #[prop(default = "Edit…")]
    button: &'static str,
    /// Follows the row and moves it. A signal from outside the data keeps the row open through a refetch.
    #[prop(optional)]
    open: RwSignal<bool>,
    children: Children,
) -> impl IntoView {
    let on_toggle = move |row: web_sys::Element| {
        let is_open = row.has_attribute("open");
        if open.try_get_untracked() == Some(!is_open) {
            open.set(is_open);
        }
    };
    view! {
        <details class="setting-fold" open=move || open.get() on:toggle=move |event| on_toggle(event_target(&event))>
            <summary class="setting">
                <span class="what"><span>{move || label.get()}</span> {second_line(detail)}</span>
                <span class="controls">{badge} <span class="button quiet compact" data-closed=button aria-hidden="true"></span></span>
            </summary>
            <div class="stack">{children()}</div>
        </details>
    }
    .into_any()
}

pub(super) fn second_line(detail: Signal<String>) -> impl IntoView {
    move || Some(detail.get()).filter(|text| !text.is_empty()).map(|text| view! { <span class="detail">{text}</span> })
}
