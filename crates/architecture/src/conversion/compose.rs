//! Importing a Compose file as a first model: its components and their dependencies.
//!
//! Nothing else is guessed, because the findings ask for it. Format: <https://github.com/compose-spec/compose-spec>.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use serde_json::Value;

use crate::ComponentKind;
use crate::parse::{is_free_word, parse_model};
use crate::property::{ElementType, Property};
use addresses::{Directory, is_entry};
use names::{Names, is_name};
use values::{entries, image, items, text};
use volumes::Volume;

mod addresses;
mod extends;
mod kinds;
mod names;
mod values;
mod volumes;
#[cfg(feature = "yaml")]
pub mod yaml;

pub use kinds::of_name as kind_of_name;

/// The maximum number of keys and values once anchors and `extends` are expanded, which a few lines could take to millions.
pub const MAX_VALUES: usize = 100_000;
/// The maximum size of their text, because one long value can be repeated too.
pub const MAX_BYTES: usize = 4_000_000;
/// The maximum length of the name of a service or network, which every arrow repeats. A host name cannot be longer either.
const MAX_NAME_BYTES: usize = 255;

/// The services by name, with `extends` and tags applied.
type Services = BTreeMap<String, Value>;

/// Why a file cannot be imported.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ComposeError {
    NoServices,
    /// Expanded, it exceeds [`MAX_VALUES`] or [`MAX_BYTES`].
    TooLarge,
    /// The name of a service or network is too long. Holds its beginning.
    LongName(String),
    /// This service extends itself, directly or through others.
    CircularExtends(String),
    /// A service extends one that is not in the file.
    MissingBase {
        service: String,
        base: String,
    },
    /// The parser rejects the block with this message, as it does when a model has too many components.
    InvalidModel(String),
}

/// Converts a parsed Compose file to an `architecture` block that parses without problems.
///
/// A value with the tag `!reset` or `!override` is expected as a mapping from the tag's name to the value.
pub fn to_block(file: &Value) -> Result<String, ComposeError> {
    let services = extends::expand(file)?;
    let networks = services.values().flat_map(|service| entries(&service["networks"])).map(|(network, _)| network);
    if let Some(name) = services.keys().chain(networks).find(|name| name.len() > MAX_NAME_BYTES) {
        return Err(ComposeError::LongName(name.chars().take(20).collect()));
    }
    let block = format!("```architecture\n{}\n```\n", lines(file, &services)?.join("\n").trim_end());
    match parse_model(&block).problems.first() {
        Some(problem) => Err(ComposeError::InvalidModel(problem.to_string())),
        None => Ok(block),
    }
}

/// Returns the lines of the block: the system, the components by kind, and the arrows.
fn lines(file: &Value, services: &Services) -> Result<Vec<String>, ComposeError> {
    let directory = Directory::new(services);
    let used = services.values().flat_map(|service| started_after(service).into_iter().chain(host_of(service, &directory)));
    let absent: BTreeSet<String> = used.filter(|name| !services.contains_key(name)).collect();
    let mut names = Names::new(services.keys().chain(&absent));
    let kinds = kinds::of_services(services);

    let mut components = Vec::new();
    let (mut arrows, mut targets) = (BTreeSet::new(), 0);
    for (name, service) in services {
        let host = host_of(service, &directory).filter(|host| host != name);
        components.push((kinds[name.as_str()], describe(names.of(name), service, host.map(|host| names.of(&host)))));
        let called: Vec<_> = started_after(service).into_iter().map(|other| vec![other]).chain(directory.called_by(service)).collect();
        // One value can hold any number of addresses.
        targets += called.iter().map(Vec::len).sum::<usize>();
        if targets > MAX_VALUES {
            return Err(ComposeError::TooLarge);
        }
        arrows.extend(
            called.into_iter().filter(|others| !others.contains(name)).map(|others| (names.of(name).to_owned(), names.target(&others))),
        );
    }
    components.extend(absent.iter().map(|name| (kinds::of_name(name), format!("{}  # not in this file", names.of(name)))));
    for Volume { name, store, users } in volumes::with_data(file, services, &kinds) {
        let target = if let Some(store) = store { names.of(store).to_owned() } else { names.add(&name, "volume") };
        components.extend(store.is_none().then(|| (ComponentKind::Storage, format!("{target} volume"))));
        arrows.extend(users.into_iter().map(|user| (names.of(user).to_owned(), target.clone())));
    }
    let outside = names.add("outside", "client");
    let public: Vec<&str> = services.iter().filter(|(_, service)| is_entry(service)).map(|(name, _)| names.of(name)).collect();
    components.extend(public.first().map(|_| (ComponentKind::Client, outside.clone())));
    components.sort_by_key(|(kind, _)| *kind);

    let system = Some(one_line(&text(&file["name"]))).filter(|name| !name.is_empty());
    let mut lines: Vec<String> = system.map(|name| format!("system \"{name}\"")).into_iter().collect();
    lines.extend(components.into_iter().map(|(kind, description)| format!("{} {description}", kind.as_str())));
    lines.push(String::new());
    lines.extend(public.into_iter().map(|entry| format!("{outside} -> {entry}")));
    lines.extend(arrows.into_iter().map(|(from, to)| format!("{from} -> {to}")));
    Ok(lines)
}

/// Returns what follows the kind in a service's line.
fn describe(name: &str, service: &Value, host: Option<&str>) -> String {
    let mut words = vec![name.to_owned()];
    let image = image(service);
    let technology = image.rsplit('/').next().filter(|word| *word != name && is_name(word) && is_free_word(word, ElementType::Component));
    // For a locally built service, the image is only a name and not a technology.
    words.extend(technology.filter(|_| service["build"].is_null()).map(str::to_owned));
    let counts = [&service["deploy"]["replicas"], &service["scale"]].map(|count| text(count).parse::<u32>().ok());
    words.extend(counts.into_iter().flatten().find(|count| *count > 0).map(|count| format!("replicas {count}")));
    words.extend(host.map(|host| if Property::from_name(host).is_some() { format!("on \"{host}\"") } else { format!("on {host}") }));
    words.extend(items(&service["secrets"]).next().map(|_| "secrets compose".to_owned()));
    words.extend(extends::other_file(service).map(|file| format!(" # extends a service in {}, which was not read", one_line(&file))));
    words.join(" ")
}

/// Returns the services that Compose starts before this one and that keep running.
fn started_after(service: &Value) -> Vec<String> {
    let awaited = entries(&service["depends_on"]).filter(|(_, wait)| !kinds::awaits_completion(wait)).map(|(other, _)| other.clone());
    let linked = items(&service["links"]).chain(items(&service["volumes_from"])).map(text);
    // `container:` names a container that Compose does not manage.
    let linked = linked.filter(|link| !link.starts_with("container:")).filter_map(|link| link.split(':').next().map(str::to_owned));
    awaited.chain(linked).filter(|other| !other.is_empty()).collect()
}

/// Returns the service whose network, processes or shared memory this one lives in.
fn host_of(service: &Value, directory: &Directory) -> Option<String> {
    ["network_mode", "pid", "ipc"].into_iter().find_map(|key| match text(&service[key]).split_once(':')? {
        ("service", name) if !name.is_empty() => Some(name.to_owned()),
        ("container", name) => directory.container(name).map(str::to_owned),
        _ => None,
    })
}

/// Removes what would end a quoted text or a comment.
fn one_line(text: &str) -> String {
    text.replace('"', "").split_whitespace().collect::<Vec<_>>().join(" ")
}

impl fmt::Display for ComposeError {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::NoServices => out.write_str("The file has no services. Choose a Compose file, such as compose.yaml."),
            Self::TooLarge => write!(
                out,
                "The file is too large: with its anchors and “extends” expanded, it has more than {},000 values or {} MB of text. \
                 Remove the services or settings that the design does not need.",
                MAX_VALUES / 1_000,
                MAX_BYTES / 1_000_000
            ),
            Self::LongName(name) => {
                write!(out, "The name “{name}…” is longer than {MAX_NAME_BYTES} bytes. Shorten it and import it again.")
            }
            Self::CircularExtends(service) => {
                write!(out, "The service “{service}” extends itself, directly or through others. Remove one “extends” and import it again.")
            }
            Self::MissingBase { service, base } => {
                write!(out, "The service “{service}” extends “{base}”, which is not in the file. Fix that and import it again.")
            }
            Self::InvalidModel(problem) => write!(out, "The file does not fit in one model. {problem}"),
        }
    }
}

impl std::error::Error for ComposeError {}

#[cfg(test)]
mod tests;
