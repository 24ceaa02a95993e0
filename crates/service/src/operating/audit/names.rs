//! Keeps people's names out of a decision's entry, which can never be erased, and yet lets it notice when one of them is changed.

use data_encoding::HEXLOWER;
use serde_json::{Map, Value};
use sha2::{Digest, Sha256};

/// The key under which an entry has the hashes. Older entries lack it, and have the fields whole.
pub(super) const HASHES: &str = "hashes";

/// The fields of a decision into which Quorum copies names.
const NAMING: [&str; 9] = ["authors", "suggesters", "votes", "gate", "practices", "risks", "settled", "imported", "via"];

/// Within those, the texts that are or can contain a name.
const WITHHELD: [&str; 7] = ["name", "via", "why", "who", "by", "body", "authors"];

/// Returns a decision's fields without names, and with the hash of each field that lost some.
pub(super) fn withhold(fields: &Value) -> Value {
    let (mut fields, mut hashes) = (fields.clone(), Map::new());
    for field in NAMING {
        let Some(value) = fields.get_mut(field) else { continue };
        value.sort_all_objects();
        hashes.insert(field.into(), HEXLOWER.encode(&Sha256::digest(value.to_string())).into());
        strip(value);
        if value.is_string() {
            *value = Value::Null;
        }
    }
    fields[HASHES] = hashes.into();
    fields
}

fn strip(value: &mut Value) {
    match value {
        Value::Array(items) => items.iter_mut().for_each(strip),
        Value::Object(fields) => {
            fields.retain(|field, value| value.is_object() || !WITHHELD.contains(&field.as_str()));
            fields.values_mut().for_each(strip);
        }
        _ => {}
    }
}
