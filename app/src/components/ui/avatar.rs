//! Avatars: a person's initials on a colour derived from their account id.

use leptos::prelude::*;
use model::account::Person;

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

/// Returns the first letters of a name's first and last word.
fn initials(name: &str) -> String {
    // An imported author may be a handle such as "@ada".
    let mut letters = name.split_whitespace().filter_map(|word| word.chars().find(|sign| !sign.is_ascii_punctuation()));
    let (first, last) = (letters.next(), letters.next_back());
    first.into_iter().chain(last).flat_map(char::to_uppercase).collect()
}

/// Stands after a name, if what it heads came by a token.
pub fn via_token(via: Option<String>) -> impl IntoView {
    via.map(|name| view! { <span class="via">{format!("via {name}")}</span> })
}

#[cfg(test)]
mod tests {
    use super::initials;

    #[test]
    fn initials_come_from_the_first_and_last_word() {
        assert_eq!(initials("Ada Byron King"), "AK");
        assert_eq!(initials("émile"), "É");
        assert_eq!(initials("@ada"), "A");
        assert_eq!(initials("  "), "");
    }
}
