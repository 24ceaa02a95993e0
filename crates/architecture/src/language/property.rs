//! The properties of elements. One table drives parsing, autocompletion, comparison and the reference page.

use std::fmt;
use std::time::Duration;

use serde::{Serialize, Serializer};

use crate::decimal;
use crate::sentence::format_duration;

/// A property of an element. `TABLE` describes each.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Property {
    Owner,
    On,
    Secrets,
    Metrics,
    Alerts,
    Slo,
    Within,
    Replicas,
    In,
    Availability,
    Consistency,
    Delivery,
    Backup,
    Data,
    Auth,
    Idempotent,
    Deprecated,
    Timeout,
    Retries,
    Fallback,
    Writes,
    Tls,
    Needs,
    Takeover,
    Singleton,
    Shards,
    Many,
    Shares,
    From,
    See,
    Restore,
    Tested,
    For,
    Failover,
    OnFailure,
    OnOverload,
    OnCrash,
    WhenEmpty,
    DualWrites,
    StandbyCopy,
    RolledOut,
    UsedFor,
    OutOfScope,
}

/// The type of element that a property applies to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ElementType {
    /// The system. Its value is the default for every component.
    System,
    Zone,
    Component,
    Dependency,
    Flow,
}

/// The type of a property's value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ValueType {
    /// A flag without a value.
    Nothing,
    /// A whole number with this minimum.
    Count(u32),
    /// From 1% to 100%.
    Percent,
    /// A duration with its unit.
    Time,
    /// One word, or several in quotes.
    Word,
    /// One or more words.
    Words,
    /// A month or a day.
    Date,
    /// One or more zones.
    Zones,
    /// One or more components.
    Components,
    /// One or more flows.
    Flows,
    /// One of these words.
    OneOf(&'static [&'static str]),
}

/// A property's value.
#[derive(Clone, Debug, PartialEq)]
pub enum Value {
    /// A flag that is set.
    Yes,
    Count(u32),
    Percent(f64),
    Time(Duration),
    Word(String),
    Words(Vec<String>),
}

/// A property with its name, value type, element types and description.
struct PropertySpec(Property, &'static str, ValueType, &'static [ElementType], &'static str);

const COMPONENT: &[ElementType] = &[ElementType::Component];
const DEPENDENCY: &[ElementType] = &[ElementType::Dependency];
const EVERY_COMPONENT: &[ElementType] = &[ElementType::System, ElementType::Component];
const COMPONENT_OR_ZONE: &[ElementType] = &[ElementType::Component, ElementType::Zone];
const COMPONENT_OR_DEPENDENCY: &[ElementType] = &[ElementType::Component, ElementType::Dependency];
const COMPONENT_OR_FLOW: &[ElementType] = &[ElementType::Component, ElementType::Flow];
const ASKED: &[ElementType] = &[ElementType::Component, ElementType::Dependency, ElementType::Flow];
const EVERY_FLOW: &[ElementType] = &[ElementType::System, ElementType::Flow];

const CONSISTENCY: ValueType = ValueType::OneOf(&["strong", "eventual"]);
const DELIVERY: ValueType = ValueType::OneOf(&["at-most-once", "at-least-once", "exactly-once"]);
const ON_FAILURE: ValueType = ValueType::OneOf(&["dead-letter", "drop", "retry"]);
const ON_OVERLOAD: ValueType = ValueType::OneOf(&["limit", "scale", "fail"]);
const ON_CRASH: ValueType = ValueType::OneOf(&["alone", "with-host"]);
const WHEN_EMPTY: ValueType = ValueType::OneOf(&["slower", "overload"]);
const DUAL_WRITES: ValueType = ValueType::OneOf(&["outbox", "reconciled", "unguarded"]);
const STANDBY_COPY: ValueType = ValueType::OneOf(&["sync", "async"]);
const ROLLED_OUT: ValueType = ValueType::OneOf(&["gradually", "at-once"]);
const USED_FOR: ValueType = ValueType::OneOf(&["operations", "product"]);

/// In the order of [`Property`].
const TABLE: [PropertySpec; 43] = [
    PropertySpec(Property::Owner, "owner", ValueType::Word, EVERY_COMPONENT, "Who owns it: @payments"),
    PropertySpec(Property::On, "on", ValueType::Word, EVERY_COMPONENT, "What runs it: kubernetes, or a component that it fails with"),
    PropertySpec(Property::Secrets, "secrets", ValueType::Word, EVERY_COMPONENT, "Where its passwords and keys are stored: vault"),
    PropertySpec(Property::Metrics, "metrics", ValueType::Words, EVERY_COMPONENT, "Which metrics it has: latency errors"),
    PropertySpec(Property::Alerts, "alerts", ValueType::Words, EVERY_COMPONENT, "Which metrics trigger an alert: errors"),
    PropertySpec(Property::Slo, "slo", ValueType::Percent, EVERY_FLOW, "The availability objective of this flow, or of all flows"),
    PropertySpec(Property::Within, "within", ValueType::Time, &[ElementType::Flow], "The longest that a user should have to wait"),
    PropertySpec(
        Property::Replicas,
        "replicas",
        ValueType::Count(1),
        COMPONENT,
        "The number of instances; by default one, or one per zone",
    ),
    PropertySpec(Property::In, "in", ValueType::Zones, COMPONENT_OR_ZONE, "The zones that it is spread across"),
    PropertySpec(Property::Availability, "availability", ValueType::Percent, COMPONENT_OR_ZONE, "The availability of one replica or zone"),
    PropertySpec(Property::Consistency, "consistency", CONSISTENCY, COMPONENT_OR_DEPENDENCY, "Whether a read sees all earlier writes"),
    PropertySpec(Property::Delivery, "delivery", DELIVERY, COMPONENT, "A queue's delivery guarantee"),
    PropertySpec(Property::Backup, "backup", ValueType::Word, COMPONENT, "How often it is backed up to a separate location: daily"),
    PropertySpec(Property::Data, "data", ValueType::Words, COMPONENT, "The classes of data it stores: personal, payment, public"),
    PropertySpec(Property::Auth, "auth", ValueType::Word, COMPONENT, "How its callers authenticate: oidc, session, none"),
    PropertySpec(Property::Idempotent, "idempotent", ValueType::Nothing, COMPONENT, "Receiving a message twice does no harm"),
    PropertySpec(Property::Deprecated, "deprecated", ValueType::Nothing, COMPONENT, "It is going to be removed"),
    PropertySpec(Property::Timeout, "timeout", ValueType::Time, DEPENDENCY, "How long one attempt may take"),
    PropertySpec(Property::Retries, "retries", ValueType::Count(0), DEPENDENCY, "How many attempts may follow the first"),
    PropertySpec(Property::Fallback, "fallback", ValueType::Word, DEPENDENCY, "What the caller does if it is down: \"queue the charge\""),
    PropertySpec(Property::Writes, "writes", ValueType::Nothing, DEPENDENCY, "The caller changes the stored data"),
    PropertySpec(Property::Tls, "tls", ValueType::Nothing, DEPENDENCY, "The connection is encrypted, even if its protocol is not"),
    PropertySpec(Property::Needs, "needs", ValueType::Count(1), COMPONENT, "How many replicas must work"),
    PropertySpec(Property::Takeover, "takeover", ValueType::Time, COMPONENT_OR_DEPENDENCY, "How long a standby needs to take over"),
    PropertySpec(Property::Singleton, "singleton", ValueType::Nothing, COMPONENT, "There must be exactly one"),
    PropertySpec(Property::Shards, "shards", ValueType::Count(1), COMPONENT, "The number of its parts, which are all needed"),
    PropertySpec(Property::Many, "many", ValueType::Nothing, COMPONENT, "It stands for thousands of outside parties"),
    PropertySpec(Property::Shares, "shares", ValueType::Zones, EVERY_COMPONENT, "What all its replicas fail with, such as an account"),
    PropertySpec(Property::From, "from", ValueType::Components, COMPONENT, "The source of its data, or a service with the same program"),
    PropertySpec(Property::See, "see", ValueType::Word, COMPONENT, "The system or design that describes it: Payments, D-12"),
    PropertySpec(Property::Restore, "restore", ValueType::Time, COMPONENT, "How long a restore takes"),
    PropertySpec(Property::Tested, "tested", ValueType::Date, COMPONENT, "When a restore was last tried"),
    PropertySpec(Property::For, "for", ValueType::Flows, DEPENDENCY, "The flows that this line holds for"),
    PropertySpec(Property::Failover, "failover", ValueType::Nothing, DEPENDENCY, "It is needed only to take over, or to start"),
    PropertySpec(Property::OnFailure, "on-failure", ON_FAILURE, COMPONENT, "What a queue does with a message that always fails"),
    PropertySpec(Property::OnOverload, "on-overload", ON_OVERLOAD, COMPONENT, "What it does when callers send too much"),
    PropertySpec(Property::OnCrash, "on-crash", ON_CRASH, COMPONENT, "Whether it crashes what it runs on"),
    PropertySpec(Property::WhenEmpty, "when-empty", WHEN_EMPTY, COMPONENT, "What an empty cache does to its source"),
    PropertySpec(Property::DualWrites, "dual-writes", DUAL_WRITES, COMPONENT, "What keeps its writes and messages in step"),
    PropertySpec(Property::StandbyCopy, "standby-copy", STANDBY_COPY, COMPONENT, "Whether a write waits for the standby"),
    PropertySpec(Property::RolledOut, "rolled-out", ROLLED_OUT, &[ElementType::Flow], "How the change that it ships spreads"),
    PropertySpec(Property::UsedFor, "used-for", USED_FOR, COMPONENT_OR_FLOW, "Whether it serves to notice or repair outages"),
    PropertySpec(Property::OutOfScope, "out-of-scope", ValueType::Nothing, ASKED, "Nothing is asked about it"),
];

impl Property {
    /// Returns every property.
    pub fn all() -> impl Iterator<Item = Self> {
        TABLE.iter().map(|row| row.0)
    }

    /// Returns the property with this name.
    pub fn from_name(word: &str) -> Option<Self> {
        // Every word of a text is looked up here, and few pass the test of the first letter.
        TABLE.iter().find(|row| row.1.as_bytes().first() == word.as_bytes().first() && row.1 == word).map(|row| row.0)
    }

    pub fn name(self) -> &'static str {
        self.row().1
    }

    pub fn value_type(self) -> ValueType {
        self.row().2
    }

    /// Returns the types of element that it applies to.
    pub fn applies_to(self) -> &'static [ElementType] {
        self.row().3
    }

    /// Returns whether its name always starts a property. The others are plain words unless a fitting value follows, because stored
    /// texts may use them, as in `metrics latency shards`.
    pub fn is_reserved(self) -> bool {
        self <= Self::Tls
    }

    pub fn description(self) -> &'static str {
        self.row().4
    }

    fn row(self) -> &'static PropertySpec {
        &TABLE[self as usize]
    }
}

impl ElementType {
    /// Returns its name for use in a sentence.
    pub fn as_str(self) -> &'static str {
        match self {
            Self::System => "the system",
            Self::Zone => "a zone",
            Self::Component => "a component",
            Self::Dependency => "a dependency",
            Self::Flow => "a flow",
        }
    }
}

impl ValueType {
    /// Parses a word as a value of this type.
    pub fn parse(self, word: &str) -> Option<Value> {
        match self {
            Self::Count(least) => word.parse().ok().filter(|count| *count >= least).map(Value::Count),
            Self::Percent => {
                decimal::parse(word.strip_suffix('%').unwrap_or(word)).filter(|share| (1.0..=100.0).contains(share)).map(Value::Percent)
            }
            Self::Time => parse_duration(word).map(Value::Time),
            Self::Word => Some(Value::Word(word.into())),
            Self::OneOf(words) => words.contains(&word).then(|| Value::Word(word.into())),
            Self::Date => is_date(word).then(|| Value::Word(word.into())),
            Self::Nothing | Self::Words | Self::Zones | Self::Components | Self::Flows => None,
        }
    }

    /// Returns whether it takes several words.
    pub fn is_list(self) -> bool {
        matches!(self, Self::Words | Self::Zones | Self::Components | Self::Flows)
    }
}

impl fmt::Display for ValueType {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Nothing => out.write_str("nothing"),
            Self::Count(least) => write!(out, "a number from {least}"),
            Self::Percent => out.write_str("a percentage from 1% to 100%, such as 99.9%"),
            Self::Time => out.write_str("a time with its unit, such as 500ms, 2s or 1m"),
            Self::Word => out.write_str("a word, or several in quotes"),
            Self::Words => out.write_str("one or more words"),
            Self::Date => out.write_str("a month or a day, such as 2026-11 or 2026-11-30"),
            Self::Zones => out.write_str("one or more zones"),
            Self::Components => out.write_str("one or more components"),
            Self::Flows => out.write_str("the names of one or more flows"),
            Self::OneOf(words) => out.write_str(&words.join(" or ")),
        }
    }
}

fn is_date(word: &str) -> bool {
    let mut parts = word.split('-').map(|part| part.parse::<u32>().unwrap_or(0));
    let (year, month, day) = (parts.next().unwrap_or(0), parts.next().unwrap_or(0), parts.next().unwrap_or(1));
    (1970..10_000).contains(&year) && (1..=12).contains(&month) && (1..=31).contains(&day) && parts.next().is_none()
}

pub(crate) fn parse_duration(word: &str) -> Option<Duration> {
    let (amount, unit) = word.split_at(word.find(|character: char| character.is_ascii_alphabetic())?);
    let seconds = match unit {
        "ms" => 0.001,
        "s" => 1.0,
        "m" | "min" => 60.0,
        "h" => 3600.0,
        "d" => 86_400.0,
        _ => return None,
    };
    Duration::try_from_secs_f64(decimal::parse(amount)? * seconds).ok()
}

impl fmt::Display for Value {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Yes => out.write_str("yes"),
            Self::Count(count) => write!(out, "{count}"),
            Self::Percent(share) => write!(out, "{}%", decimal::format(*share, 9)),
            Self::Time(time) => out.write_str(&format_duration(*time)),
            Self::Word(word) => out.write_str(word),
            Self::Words(words) => out.write_str(&words.join(" ")),
        }
    }
}

impl Serialize for Property {
    fn serialize<S: Serializer>(&self, out: S) -> Result<S::Ok, S::Error> {
        out.serialize_str(self.name())
    }
}

/// Serialises durations as milliseconds and percentages as numbers.
impl Serialize for Value {
    fn serialize<S: Serializer>(&self, out: S) -> Result<S::Ok, S::Error> {
        match self {
            Self::Yes => out.serialize_bool(true),
            Self::Count(count) => out.serialize_u32(*count),
            Self::Percent(share) => out.serialize_f64(*share),
            Self::Time(time) => out.serialize_u64(u64::try_from(time.as_millis()).unwrap_or(u64::MAX)),
            Self::Word(word) => out.serialize_str(word),
            Self::Words(words) => words.serialize(out),
        }
    }
}
