//! The names of components, which must be single words and differ from each other.

use std::collections::{BTreeMap, BTreeSet};

/// The names given out so far.
pub struct Names {
    services: BTreeMap<String, String>,
    taken: BTreeSet<String>,
}

/// Returns whether a text is a name both to Compose and in a block.
pub fn is_name(text: &str) -> bool {
    !text.is_empty() && text.chars().all(is_in_name)
}

fn is_in_name(character: char) -> bool {
    character.is_alphanumeric() || matches!(character, '.' | '_' | '-')
}

impl Names {
    /// Names the services. Each keeps its own name if that is valid.
    pub fn new<'a>(services: impl Iterator<Item = &'a String>) -> Self {
        let (valid, invalid): (Vec<&String>, Vec<&String>) = services.partition(|name| is_name(name));
        let mut names = Self { services: BTreeMap::new(), taken: BTreeSet::new() };
        for service in valid.into_iter().chain(invalid) {
            let name = names.add(service, "service");
            names.services.insert(service.clone(), name);
        }
        names
    }

    /// Returns an unused name that is close to `wanted`. The noun tells it apart from a name that is taken.
    pub fn add(&mut self, wanted: &str, noun: &str) -> String {
        let mut name = if wanted.is_empty() { noun.to_owned() } else { wanted.replace(|character| !is_in_name(character), "-") };
        if self.taken.contains(&name) {
            name = format!("{name}-{noun}");
        }
        while !self.taken.insert(name.clone()) {
            name = format!("{name}-{}", self.taken.len());
        }
        name
    }

    /// Returns the name of a service that was passed to [`Names::new`].
    pub fn of(&self, service: &str) -> &str {
        &self.services[service]
    }

    /// Returns what follows an arrow to any one of these services.
    pub fn target(&self, services: &[String]) -> String {
        let names: Vec<&str> = services.iter().map(|service| self.of(service)).collect();
        if let [one] = names[..] { one.to_owned() } else { format!("any of ({})", names.join(", ")) }
    }
}
