//! The row of every list of designs, proposals and decisions.

use leptos::prelude::*;
use model::account::Person;
use time::{OffsetDateTime, UtcOffset};

use crate::components::Avatar;

#[component]
pub fn Rows(
    /// The accessible name.
    label: &'static str,
    /// `tall` shows each second line in full.
    #[prop(optional)]
    class: &'static str,
    /// [`Row`]s.
    children: Children,
) -> impl IntoView {
    view! { <ul class=format!("rows linked listing {class}") aria-label=label>{children()}</ul> }
}

#[component]
pub fn Row(
    /// Where a click anywhere on the row leads.
    #[prop(into)]
    href: Signal<String>,
    /// The link's accessible name, where the title does not say what the link is for.
    #[prop(optional)]
    name: Option<Signal<String>>,
    /// An [`author_mark`] or an icon.
    mark: AnyView,
    title: AnyView,
    /// Stands beside the title, as in "D-12 · Ada King".
    from: AnyView,
    /// The second line. A link in it needs the class `above`.
    line: AnyView,
    status: AnyView,
    when: AnyView,
    #[prop(optional)] actions: Option<AnyView>,
) -> impl IntoView {
    view! {
        <li>
            <span class="row-mark">{mark}</span>
            <div class="row-name">
                <a class="open" href=move || href.get() aria-label=move || name.map(|name| name.get())>{title}</a>
                " "
                <span class="row-from">{from}</span>
            </div>
            <div class="row-line">{line}</div>
            <span class="row-status">{status}</span>
            <span class="row-when">{when}</span>
            {actions.map(|actions| view! { <div class="row-actions">{actions}</div> })}
        </li>
    }
    .into_any()
}

/// Grey for an author without an account, and blank for an unknown one.
pub fn author_mark(author: Option<Person>) -> AnyView {
    author.map(|person| view! { <Avatar person size="small"/> }).into_any()
}

/// Shows the day, until `app/editor/src/features/page/local-times.ts` shortens it to "2 hours" or "Monday".
#[component]
pub fn RowTime(at: OffsetDateTime) -> impl IntoView {
    let at = at.to_offset(UtcOffset::UTC);
    let (year, month, day) = at.to_calendar_date();
    let machine = format!("{year:04}-{:02}-{day:02}T{:02}:{:02}:{:02}Z", u8::from(month), at.hour(), at.minute(), at.second());
    let shown = format!("{day} {:.3} {year}", month.to_string());
    view! { <time datetime=machine>{shown}</time> }
}
