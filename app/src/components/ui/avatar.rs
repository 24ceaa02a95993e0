//! Avatars: a person's initials on a colour derived from their account id.

use leptos::prelude::*;
use model::account::{Person, initials};

/// The number of colours in `style/components/avatar.css`.
const HUES: u128 = 8;

#[component]
pub fn Avatar(
    person: Person,
    /// `small`, `large` or nothing.
    #[prop(optional)]
    size: &'static str,
) -> impl IntoView {
    let hue = person.id.map_or_else(|| "former".into(), |id| format!("hue-{}", id.0.as_u128() % HUES));
    view! { <span class=format!("avatar {size} {hue}") title=person.name.clone() aria-hidden="true">{initials(&person.name)}</span> }
}

/// Stands after a name, if what it heads came by a token.
pub fn via_token(via: Option<String>) -> impl IntoView {
    via.map(|name| view! { <span class="via">{format!("via {name}")}</span> })
}
