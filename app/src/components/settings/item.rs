//! A row in a list of people or things, such as members, sessions and tokens.

use leptos::prelude::*;

/// Stands in a `<ul class="plain">`.
#[component]
pub fn SettingItem(
    #[prop(into)] label: String,
    /// The anchor that links lead to.
    #[prop(optional)]
    id: Option<String>,
    /// An avatar.
    #[prop(optional)]
    mark: Option<AnyView>,
    /// Follow the label.
    #[prop(optional)]
    badges: Option<AnyView>,
    /// The second line.
    detail: AnyView,
    /// Notices, which take a line of their own, or a `SettingForm`.
    #[prop(optional_no_strip)]
    extra: Option<AnyView>,
    /// The controls.
    #[prop(optional)]
    children: Option<Children>,
) -> impl IntoView {
    view! {
        <li class="setting setting-item" id=id>
            {mark}
            <div class="what">
                <div class="item-label"><span>{label}</span> {badges}</div>
                <div class="detail">{detail}</div>
            </div>
            {extra}
            {children.map(|children| view! { <div class="controls">{children()}</div> })}
        </li>
    }
    .into_any()
}

/// Renders rows as a list, or the sentence `empty` in its place.
pub fn item_list(rows: Vec<AnyView>, empty: &'static str) -> AnyView {
    if rows.is_empty() {
        return view! { <p class="setting muted">{empty}</p> }.into_any();
    }
    view! { <ul class="plain">{rows}</ul> }.into_any()
}
