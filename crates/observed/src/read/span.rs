//! One span in OTLP JSON, and what OpenTelemetry's semantic conventions say about it. Renamed attributes are read in both spellings.

use std::hash::{DefaultHasher, Hasher};

use architecture::ComponentKind;
use architecture::compose::kind_of_name;
use serde::Deserialize;
use serde_json::Value;

use crate::{ObservedComponent, names};

#[derive(Default, Deserialize)]
pub struct Resource {
    #[serde(default)]
    attributes: Attributes,
}

#[derive(Deserialize)]
pub struct Span {
    #[serde(rename = "traceId", alias = "trace_id")]
    trace: String,
    #[serde(rename = "spanId", alias = "span_id")]
    id: String,
    #[serde(rename = "parentSpanId", alias = "parent_span_id")]
    parent: Option<String>,
    name: Option<String>,
    /// A number in OTLP, but a name where a Protobuf library wrote the JSON.
    #[serde(default)]
    kind: Value,
    #[serde(default)]
    attributes: Attributes,
}

#[derive(Default, Deserialize)]
struct Attributes(Option<Vec<Attribute>>);

#[derive(Deserialize)]
struct Attribute {
    #[serde(default)]
    key: String,
    value: Option<AnyValue>,
}

#[derive(Deserialize)]
struct AnyValue {
    #[serde(rename = "stringValue", alias = "string_value")]
    text: Option<String>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Kind {
    Internal,
    Server,
    Client,
    Producer,
    Consumer,
}

impl Attributes {
    fn first(&self, keys: &[&str]) -> Option<&str> {
        let text = |key: &&str| self.0.iter().flatten().find(|one| one.key == *key)?.value.as_ref()?.text.as_deref();
        keys.iter().filter_map(text).find(|text| !text.is_empty())
    }
}

impl Resource {
    pub fn service(&self) -> &str {
        self.attributes.first(&["service.name"]).unwrap_or("unknown_service")
    }
}

impl Span {
    /// Returns hashes of the ids of its trace, itself and its parent, so hex and Base64 both work. Zero stands for none.
    pub fn ids(&self) -> [u64; 3] {
        [&self.trace, &self.id, self.parent.as_deref().unwrap_or_default()].map(|id| {
            let mut hasher = DefaultHasher::new();
            hasher.write(id.to_ascii_lowercase().as_bytes());
            if id.bytes().all(|digit| digit == b'0') { 0 } else { hasher.finish() }
        })
    }

    pub fn kind(&self) -> Kind {
        let is = |number: u8, name: &str| self.kind == number || self.kind == name;
        if is(2, "SPAN_KIND_SERVER") {
            Kind::Server
        } else if is(3, "SPAN_KIND_CLIENT") {
            match self.attributes.first(&["messaging.operation.type", "messaging.operation"]) {
                Some("receive" | "process" | "settle") => Kind::Consumer,
                Some("send" | "publish" | "create") => Kind::Producer,
                _ => Kind::Client,
            }
        } else if is(4, "SPAN_KIND_PRODUCER") {
            Kind::Producer
        } else if is(5, "SPAN_KIND_CONSUMER") {
            Kind::Consumer
        } else {
            Kind::Internal
        }
    }

    pub fn operation(&self) -> String {
        let name = self.name.as_deref().unwrap_or_default();
        // Some drivers name a span after the whole statement, with its values.
        names::operation(if self.store().is_some() { name.split_whitespace().next().unwrap_or_default() } else { name })
    }

    fn store(&self) -> Option<&str> {
        self.attributes.first(&["db.system.name", "db.system"])
    }

    /// Returns what the span says is at its other end.
    pub fn peer(&self) -> Option<ObservedComponent> {
        let named = self.attributes.first(&["service.peer.name", "peer.service"]);
        let part = |name: &str, kind, product: Option<&str>| {
            Some(ObservedComponent {
                name: names::plain(named.unwrap_or(name)),
                kind,
                is_address: false,
                product: product.map(names::plain),
            })
        };
        match (self.kind(), self.attributes.first(&["messaging.system"]), self.store()) {
            (Kind::Client | Kind::Producer | Kind::Consumer, Some(broker), _) => part(broker, ComponentKind::Queue, Some(broker)),
            (Kind::Client, _, Some(store)) if kind_of_name(store) == ComponentKind::Cache => part(store, ComponentKind::Cache, Some(store)),
            (Kind::Client, _, Some(store)) => {
                // A file's path is no name.
                let database = self.attributes.first(&["db.namespace", "db.name"]).filter(|name| !name.contains(['/', '\\']));
                part(&database.map_or(store.into(), |name| format!("{name}-{store}")), ComponentKind::Database, Some(store))
            }
            (Kind::Client | Kind::Producer, ..) if let Some(name) = named => part(name, ComponentKind::Service, None),
            (Kind::Client, ..) => {
                let in_url = || self.attributes.first(&["url.full", "http.url"]).and_then(names::address_in);
                let host = names::host(self.attributes.first(&["server.address", "net.peer.name"]).or_else(in_url).unwrap_or_default());
                Some(ObservedComponent { name: host.into(), kind: ComponentKind::Service, is_address: true, product: None })
            }
            _ => None,
        }
    }
}
