//! The architecture that a design describes in its `architecture` blocks: components, dependencies and flows.
//!
//! [`parse::parse_model`] builds a [`Model`] from a text, and [`analysis::Analysis`] analyses it. The language is documented in
//! `docs/architecture-language.md`.

mod combining;
mod conversion;
mod language;
mod reliability;
mod views;

#[cfg(test)]
mod arbitrary;

pub use combining::{compare, joined, touched};
pub use conversion::{compose, mermaid, sequence};
pub use language::{attributes, block, completion, edit, format, occurrences, parse, property, span};
pub use reliability::budget::on_progress;
pub use reliability::{analysis, availability, delivery, finding, loss, question, recovery, rules, simulation};
pub use views::{diagram, overview, report, sentence, tour};

use attributes::Attributes;
use language::{corrections, decimal, suggest, token};
use reliability::{budget, calls, faults, graph, walk, watchers};
use views::layout;

/// Everything that one text's blocks describe. Elements refer to each other by their index in these lists.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Model {
    pub system: System,
    /// Places that fail as a unit.
    pub zones: Vec<Zone>,
    pub components: Vec<Component>,
    pub dependencies: Vec<Dependency>,
    pub flows: Vec<Flow>,
    /// Words that are valid but probably not read as their author meant, each with a sentence that says so.
    pub doubts: Vec<(Element, String)>,
    /// The same text without the parser's guesses, if it made any. Only an error that this has too blocks a merge.
    pub uncorrected: Option<Box<Model>>,
}

/// `system Checkout`. Its properties are the defaults for every component.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct System {
    /// Empty if the text does not name it.
    pub name: String,
    pub notes: Attributes,
}

/// `zone eu-1 "Frankfurt"`
#[derive(Clone, Debug, PartialEq)]
pub struct Zone {
    pub name: String,
    /// The display name.
    pub label: Option<String>,
    pub notes: Attributes,
}

/// `service orders "Orders API" axum replicas 2`
#[derive(Clone, Debug, PartialEq)]
pub struct Component {
    /// The identifier that other lines use.
    pub name: String,
    pub kind: ComponentKind,
    /// The display name.
    pub label: Option<String>,
    pub technology: Option<String>,
    pub notes: Attributes,
}

/// `orders -> ledger sql timeout 500ms`
#[derive(Clone, Debug, PartialEq)]
pub struct Dependency {
    /// The dependent component.
    pub from: usize,
    /// The alternatives that it depends on; any one of them is enough.
    pub to: Vec<usize>,
    pub mode: DependencyMode,
    pub protocol: Option<String>,
    pub notes: Attributes,
}

/// `flow "Pay" web -> orders -> psp`
#[derive(Clone, Debug, PartialEq)]
pub struct Flow {
    /// What a user does, such as "Pay".
    pub name: String,
    /// The components that it passes through, in the order of the text.
    pub steps: Vec<usize>,
    /// The arrows that it walks, in the same order.
    pub hops: Vec<Hop>,
    /// In a joined model, the index of the design that describes it.
    pub system: usize,
    pub notes: Attributes,
}

/// One arrow of a flow.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Hop {
    /// The hop that leads to this one's start; `None` if it starts at the flow's first step.
    pub previous: Option<usize>,
    pub dependency: usize,
    /// The target, which is one of the dependency's alternatives.
    pub to: usize,
}

/// The kind of a component.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ComponentKind {
    /// A user's browser, app or device.
    Client,
    /// Runs our code.
    Service,
    /// Stores records.
    Database,
    /// Stores files.
    Storage,
    /// Stores copies that can be lost.
    Cache,
    /// Stores messages until they are consumed.
    Queue,
    /// Run by a third party.
    External,
}

/// Whether a dependency is synchronous or asynchronous.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum DependencyMode {
    /// `->`: calls and waits for the response.
    Call,
    /// `~>`: sends without waiting.
    Send,
}

/// A reference to an element of a model, by its index.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Element {
    System,
    Zone(usize),
    Component(usize),
    Dependency(usize),
    Flow(usize),
}

impl Element {
    /// Returns the name of its type.
    pub fn noun(self) -> &'static str {
        match self {
            Self::System => "system",
            Self::Zone(_) => "zone",
            Self::Component(_) => "component",
            Self::Dependency(_) => "dependency",
            Self::Flow(_) => "flow",
        }
    }
}

impl ComponentKind {
    /// Every kind, in the order in which a request usually meets them.
    pub const ALL: [Self; 7] = [Self::Client, Self::Service, Self::Database, Self::Storage, Self::Cache, Self::Queue, Self::External];

    /// Returns the keyword that declares it.
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Client => "client",
            Self::Service => "service",
            Self::Database => "database",
            Self::Storage => "storage",
            Self::Cache => "cache",
            Self::Queue => "queue",
            Self::External => "external",
        }
    }

    /// Returns the kind that a keyword declares.
    pub fn from_keyword(word: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|kind| kind.as_str() == word)
    }

    /// Returns a short description for autocompletion.
    pub fn description(self) -> &'static str {
        match self {
            Self::Client => "a browser, an app",
            Self::Service => "runs our code",
            Self::Database => "stores records",
            Self::Storage => "stores files",
            Self::Cache => "stores copies that can be lost",
            Self::Queue => "stores messages until they are consumed",
            Self::External => "run by a third party",
        }
    }

    /// Returns whether it is a source of truth, whose data exists nowhere else.
    pub fn is_source_of_truth(self) -> bool {
        matches!(self, Self::Database | Self::Storage)
    }

    /// Returns whether the design's authors operate it.
    pub fn is_operated_by_us(self) -> bool {
        !matches!(self, Self::Client | Self::External)
    }
}

impl DependencyMode {
    /// Returns the arrow's syntax.
    pub fn arrow(self) -> &'static str {
        match self {
            Self::Call => "->",
            Self::Send => "~>",
        }
    }
}

impl Zone {
    /// Returns its label, or its name if it has no label.
    pub fn title(&self) -> &str {
        self.label.as_deref().unwrap_or(&self.name)
    }
}

impl Component {
    /// Returns its label, or its name if it has no label.
    pub fn title(&self) -> &str {
        self.label.as_deref().unwrap_or(&self.name)
    }
}

impl Model {
    /// Returns every element: the system, then zones, components, dependencies and flows.
    pub fn elements(&self) -> impl Iterator<Item = Element> {
        std::iter::once(Element::System)
            .chain((0..self.zones.len()).map(Element::Zone))
            .chain((0..self.components.len()).map(Element::Component))
            .chain((0..self.dependencies.len()).map(Element::Dependency))
            .chain((0..self.flows.len()).map(Element::Flow))
    }

    /// Returns an element's name, which is unique among elements of its type.
    pub fn name(&self, element: Element) -> String {
        self.spell(element, |component| &component.name)
    }

    /// Returns what the diagram and sentences call an element. It has labels in place of names.
    pub fn title(&self, element: Element) -> String {
        if let Element::Zone(zone) = element { self.zones[zone].title().into() } else { self.spell(element, Component::title) }
    }

    fn spell(&self, element: Element, word: fn(&Component) -> &str) -> String {
        match element {
            Element::System => self.system.name.clone(),
            Element::Zone(zone) => self.zones[zone].name.clone(),
            Element::Component(component) => word(&self.components[component]).into(),
            Element::Flow(flow) => self.flows[flow].name.clone(),
            Element::Dependency(dependency) => {
                let Dependency { from, to, mode, notes, .. } = &self.dependencies[dependency];
                let mut to: Vec<&str> = to.iter().map(|one| word(&self.components[*one])).collect();
                // The name must not change when declarations move.
                to.sort_unstable();
                let (open, close) = if to.len() == 1 { (" ", "") } else { (" any of (", ")") };
                let flows = notes.words(property::Property::For);
                let before_flows = if flows.is_empty() { "" } else { " for " };
                [word(&self.components[*from]), " ", mode.arrow(), open, &to.join(", "), close, before_flows, &flows.join(", ")].concat()
            }
        }
    }

    /// Returns an element's properties, acceptances and position.
    pub fn notes(&self, element: Element) -> &Attributes {
        match element {
            Element::System => &self.system.notes,
            Element::Zone(zone) => &self.zones[zone].notes,
            Element::Component(component) => &self.components[component].notes,
            Element::Dependency(dependency) => &self.dependencies[dependency].notes,
            Element::Flow(flow) => &self.flows[flow].notes,
        }
    }
}
