//! Volumes: where services keep files, and who shares them.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;

use super::Services;
use super::names::is_name;
use super::values::{any_among, items, text, words};
use crate::ComponentKind;

/// Words in the name or path of a volume whose files are not the system's data.
const NOT_DATA: &str = "cache caches tmp temp log logs modules vendor venv cert certs ssl tls secrets";
/// Words in the name or path of a volume that holds a Unix socket.
const SOCKETS: &str = "run sock socket sockets";

/// A named volume or a folder of the machine, mounted in a service.
pub struct Mount {
    /// `None` for a folder.
    volume: Option<String>,
    /// The path in the container, without a final slash.
    pub target: String,
    pub writable: bool,
}

/// A named volume that services depend on.
pub struct Volume<'a> {
    pub name: String,
    /// The store that it is a part of. Without one, it is a component of its own.
    pub store: Option<&'a str>,
    /// The services that mount it and are not stores.
    pub users: BTreeSet<&'a str>,
}

/// Returns the named volumes that hold data or a store's socket.
pub fn with_data<'a>(file: &Value, services: &'a Services, kinds: &BTreeMap<&str, ComponentKind>) -> Vec<Volume<'a>> {
    let mut mounted: BTreeMap<String, Vec<(&str, Mount)>> = BTreeMap::new();
    for (name, service) in services {
        for mount in mounts(service) {
            if let Some(volume) = mount.volume.clone() {
                mounted.entry(volume).or_default().push((name, mount));
            }
        }
    }
    let volumes = mounted.into_iter().filter_map(|(name, mounts)| {
        let is_about = |list| any_among(&words(&name), list) || mounts.iter().all(|(_, mount)| any_among(&words(&mount.target), list));
        let (users, stores): (Vec<_>, Vec<_>) = mounts.iter().partition(|(service, _)| kinds[service] == ComponentKind::Service);
        let stores: BTreeSet<&str> = stores.into_iter().filter(|(_, mount)| mount.writable).map(|(store, _)| *store).collect();
        let in_memory = file["volumes"][&name]["driver_opts"]["type"] == "tmpfs";
        let counts = match stores.len() {
            0 => !is_about(NOT_DATA) && !is_about(SOCKETS) && !in_memory,
            1 => !is_about(NOT_DATA) || is_about(SOCKETS),
            // The file does not say which of the stores the others use.
            _ => false,
        };
        let users: BTreeSet<&str> = users.into_iter().map(|(user, _)| *user).collect();
        (counts && !users.is_empty()).then(|| Volume { name, store: stores.first().copied(), users })
    });
    volumes.collect()
}

/// Returns a service's mounts that outlive its container.
pub fn mounts(service: &Value) -> Vec<Mount> {
    // A later mount replaces an inherited one at the same path.
    let by_target: BTreeMap<String, Option<Mount>> = items(&service["volumes"]).map(read_mount).collect();
    by_target.into_values().flatten().collect()
}

/// Returns the path that an item of `volumes` is mounted at, and the mount unless it is anonymous or in memory.
fn read_mount(item: &Value) -> (String, Option<Mount>) {
    let (source, target, writable) = if item.is_object() {
        let source = Some(&item["source"]).filter(|source| !source.is_null() && item["type"] != "image").map(text);
        (source, text(&item["target"]), text(&item["read_only"]) != "true")
    } else {
        let line = text(item);
        // Split from the end, because a Windows path has a colon too.
        let (source, rest) = line.rfind(":/").map_or((None, &line[..]), |colon| (Some(line[..colon].to_owned()), &line[colon + 1..]));
        let (target, modes) = rest.split_once(':').unwrap_or((rest, ""));
        (source, target.to_owned(), !modes.split(',').any(|mode| mode == "ro"))
    };
    let target = target.trim_end_matches('/').to_owned();
    let is_volume = |source: &String| is_name(source) && !source.starts_with('.') && item["type"] != "bind";
    (target.clone(), source.map(|source| Mount { volume: Some(source).filter(is_volume), target, writable }))
}
