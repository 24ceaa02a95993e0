//! Applying `extends` and the tags `!reset` and `!override`, within the limits on size.

use std::collections::BTreeSet;

use serde_json::{Map, Value};

use super::values::{entries, interpolate, items, text};
use super::{ComposeError, MAX_BYTES, MAX_VALUES, Services};

/// Attributes that are mappings but can be written as lists.
const MAPPINGS: [&str; 3] = ["environment", "depends_on", "networks"];
/// Lists that replace the inherited list instead of continuing it.
const COMMANDS: [&str; 2] = ["command", "entrypoint"];

/// The size of everything read or copied so far.
#[derive(Default)]
struct Size {
    values: usize,
    bytes: usize,
}

/// Returns a file's services, each with what it inherits, and with the attributes in [`MAPPINGS`] as mappings.
pub fn expand(file: &Value) -> Result<Services, ComposeError> {
    let written = file["services"].as_object().ok_or(ComposeError::NoServices)?;
    let mut size = Size::default();
    size.add(file)?;
    let mut services = Services::new();
    for name in written.keys() {
        for (name, base) in unexpanded_chain(name, written, &services)?.into_iter().rev() {
            let inherited = base.map(|base| &services[base]);
            inherited.map_or(Ok(()), |inherited| size.add(inherited))?;
            let service = merge(inherited.cloned().unwrap_or_default(), "", &written[name], written);
            services.insert(name.clone(), service);
        }
    }
    services.retain(|name, _| tagged(&written[name], "reset").is_none());
    if services.is_empty() { Err(ComposeError::NoServices) } else { Ok(services) }
}

/// Returns the other file in which a service's base is.
pub fn other_file(service: &Value) -> Option<String> {
    Some(text(&service["extends"]["file"])).filter(|file| !file.is_empty())
}

/// Follows `extends` from a service until it reaches an expanded one, and returns each service on the way with its base.
fn unexpanded_chain<'a>(
    start: &'a String,
    written: &'a Map<String, Value>,
    expanded: &Services,
) -> Result<Vec<(&'a String, Option<&'a String>)>, ComposeError> {
    let (mut chain, mut seen) = (Vec::new(), BTreeSet::new());
    let mut next = Some(start);
    while let Some(name) = next.filter(|name| !expanded.contains_key(*name)) {
        if !seen.insert(name) {
            return Err(ComposeError::CircularExtends(name.clone()));
        }
        let service = tagged(&written[name], "override").unwrap_or(&written[name]);
        let extends = &service["extends"];
        let base = text(if extends.is_object() { &extends["service"] } else { extends });
        next = match written.get_key_value(&base) {
            _ if base.is_empty() || !extends["file"].is_null() => None,
            Some((base, _)) => Some(base),
            None => return Err(ComposeError::MissingBase { service: name.clone(), base }),
        };
        chain.push((name, next));
    }
    Ok(chain)
}

/// Lays a service's own value of `key` over the inherited one.
fn merge(inherited: Value, key: &str, own: &Value, services: &Map<String, Value>) -> Value {
    // A tag looks the same as waiting for one service that has the tag's name.
    let tag = |name: &str| tagged(own, name).filter(|_| key != "depends_on" || !services.contains_key(name));
    if tag("reset").is_some() {
        return Value::Null;
    }
    if let Some(own) = tag("override") {
        return merge(Value::Null, key, own, services);
    }
    match (inherited, own) {
        (inherited, Value::Array(_)) if MAPPINGS.contains(&key) => {
            let mut merged = into_mapping(inherited);
            merged.extend(items(own).map(entry));
            Value::Object(merged)
        }
        (Value::Array(mut merged), Value::Array(own)) if !COMMANDS.contains(&key) => {
            merged.extend(own.iter().cloned());
            Value::Array(merged)
        }
        (inherited, Value::Object(own)) => {
            let mut merged = into_mapping(inherited);
            for (key, own) in own {
                let value = merge(merged.remove(key).unwrap_or_default(), key, own, services);
                if !value.is_null() || own.is_null() {
                    merged.insert(key.clone(), value);
                }
            }
            Value::Object(merged)
        }
        (inherited @ (Value::Array(_) | Value::Object(_)), Value::Null) => inherited,
        _ => own.clone(),
    }
}

/// Returns what follows the tag, if the value has it.
fn tagged<'a>(value: &'a Value, tag: &str) -> Option<&'a Value> {
    value.as_object().filter(|mapping| mapping.len() == 1)?.get(tag)
}

fn into_mapping(value: Value) -> Map<String, Value> {
    if let Value::Object(mapping) = value { mapping } else { Map::new() }
}

/// Reads `key=value` or `key` from a mapping that is written as a list.
fn entry(item: &Value) -> (String, Value) {
    match item.as_str().and_then(|line| line.split_once('=')) {
        Some((key, value)) => (interpolate(key), value.into()),
        None => (text(item), Value::Null),
    }
}

impl Size {
    fn add(&mut self, value: &Value) -> Result<(), ComposeError> {
        self.count(value.as_str().unwrap_or_default())?;
        items(value).try_for_each(|item| self.add(item))?;
        entries(value).try_for_each(|(key, value)| self.count(key).and_then(|()| self.add(value)))
    }

    fn count(&mut self, text: &str) -> Result<(), ComposeError> {
        self.values += 1;
        self.bytes += text.len();
        if self.values > MAX_VALUES || self.bytes > MAX_BYTES { Err(ComposeError::TooLarge) } else { Ok(()) }
    }
}
