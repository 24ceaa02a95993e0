//! Telling which undeclared components are people or their devices, whom nobody should ask for replicas.

use crate::property::Property;
use crate::{Component, ComponentKind, DependencyMode, Model};

/// `app`, `agent`, `operator` and `reader` are missing because they are as often programs on a server.
const CLIENTS: &str = "admin administrator android author browser buyer client customer developer employee engineer guest human ios laptop \
    member merchant mobile passenger patient people person phone player rider seller shopper staff student user viewer visitor";

/// Clients even if something calls them, as in `user -> browser`.
const DEVICES: [&str; 4] = ["browser", "laptop", "mobile-app", "phone"];

/// Makes clients of the implied components that are named and used like one. Returns whether there are any.
pub(super) fn mark_clients(model: &mut Model) -> bool {
    let mut named: Vec<Option<Number>> = model.components.iter().map(named_like_client).collect();
    if named.iter().all(Option::is_none) {
        return false;
    }
    for arrow in &model.dependencies {
        for &to in &arrow.to {
            // `api -> users` calls a service, but a person can be notified.
            let is_called =
                arrow.mode == DependencyMode::Call && !DEVICES.iter().any(|device| model.components[to].name.eq_ignore_ascii_case(device));
            named[to].take_if(|number| *number == Number::Plural || is_called);
            named[arrow.from].take_if(|_| model.components[to].kind == ComponentKind::Database);
        }
    }
    let mut hosts_and_sources: Vec<&str> = Vec::new();
    for Component { notes, .. } in &model.components {
        hosts_and_sources.extend(notes.words(Property::From).iter().map(String::as_str).chain(notes.word(Property::On)));
    }
    hosts_and_sources.sort_unstable();
    let is_client = |one: &usize| named[*one].is_some() && hosts_and_sources.binary_search(&model.components[*one].name.as_str()).is_err();
    let clients: Vec<usize> = (0..named.len()).filter(is_client).collect();
    for &client in &clients {
        model.components[client].kind = ComponentKind::Client;
    }
    !clients.is_empty()
}

#[derive(PartialEq)]
enum Number {
    Singular,
    Plural,
}

/// The last word decides: `end-user` and `mobile-app` are clients, but `user-api` is not.
fn named_like_client(component: &Component) -> Option<Number> {
    let name = component.notes.is_implied.then(|| component.name.to_ascii_lowercase())?;
    let word = name.rsplit(['-', '_']).find(|word| *word != "app")?;
    let is_listed = |word: &str| CLIENTS.split(' ').any(|client| client == word);
    if is_listed(word) { Some(Number::Singular) } else { word.strip_suffix('s').is_some_and(is_listed).then_some(Number::Plural) }
}
