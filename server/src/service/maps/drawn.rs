//! What a team's map says, in finished sentences. Pure.

use std::cmp::Reverse;
use std::collections::BTreeSet;
use std::sync::Arc;

use app::model::map::{List, Map, Row};
use app::model::sentence::and_others;
use architecture::analysis::Analysis;
use architecture::diagram::svg;
use architecture::joined::Joined;
use architecture::loss::{Impact, Network, State};
use architecture::{Element, Model};

use crate::fold::fold;

mod component;
mod proposals;

/// Components that one picture shows: of more, nobody could read the names.
const READABLE: usize = 40;
/// Rows of a list: whoever needs another looks for it.
const ROWS: usize = 20;
/// Names in a sentence.
const NAMED: usize = 3;

/// An accepted design.
pub struct Accepted {
    /// D-12.
    pub number: i32,
    /// Its title.
    pub title: String,
    /// What it describes.
    pub model: Arc<Model>,
}

/// An open proposal.
pub struct Open {
    /// D-12.
    pub design: i32,
    /// P-2 of the design.
    pub number: i32,
    /// What it would change.
    pub title: String,
    /// What the accepted text describes.
    pub before: Arc<Model>,
    /// What the proposal's does.
    pub after: Arc<Model>,
}

/// What a team has drawn.
pub struct Drawn {
    /// Its name in links.
    pub team: String,
    /// By number.
    pub accepted: Vec<Accepted>,
    /// In the order in which they are told.
    pub open: Vec<Open>,
}

impl Drawn {
    /// What somebody sees who looks for a component by its name, or by a part of it. None: nothing is drawn.
    pub fn map(&self, like: &str) -> Option<Map> {
        let joined = Joined::of(self.accepted.iter().map(|design| &*design.model).collect());
        if joined.whole.components.is_empty() {
            return None;
        }
        let found = joined.find(like).map_or_else(|| matching(&joined.whole, like), |exactly| vec![exactly]);
        Some(match found[..] {
            [only] if !like.is_empty() => self.around(&joined, only),
            _ => self.several(&joined.whole, like, found),
        })
    }

    /// Those that were found; the ones first whose loss does most.
    fn several(&self, whole: &Model, like: &str, mut found: Vec<usize>) -> Map {
        let (impacts, _) = Network::of(whole).impacts();
        found.sort_by_key(|one| (Reverse((impacts[*one].down, impacts[*one].degraded)), *one));
        let count = counted(found.len(), "component");
        let drawn = like.is_empty() && found.len() <= READABLE;
        let (heading, says) = match found.len() {
            0 => (format!("No component is called “{like}”"), "Try fewer letters. The map has what accepted designs describe."),
            _ if !like.is_empty() => (format!("{count} called like “{like}”"), "Choose one to see what is around it."),
            _ if drawn => (count, "All that the accepted designs describe, as one."),
            _ => (count, "They are too many for one picture. Look for one to see what is around it."),
        };
        let row = |one: &usize| {
            let impact = &impacts[*one];
            self.row(whole, *one, loss(whole, impact, &counted(impact.down, "component")), Vec::new())
        };
        Map {
            heading,
            says: vec![says.into()],
            differences: Vec::new(),
            picture: drawn.then(|| picture(whole.clone(), "all accepted designs")),
            lists: listed("Those whose loss does most", &found, row).into_iter().collect(),
        }
    }

    /// A component in a list.
    fn row(&self, whole: &Model, component: usize, says: String, designs: Vec<i32>) -> Row {
        let component = &whole.components[component];
        let name: String = url::form_urlencoded::byte_serialize(component.name.as_bytes()).collect();
        Row { name: component.title().into(), link: format!("/teams/{}/map?component={name}", self.team), says, designs }
    }
}

/// The components whose name or label has these letters.
fn matching(whole: &Model, like: &str) -> Vec<usize> {
    let like = fold(like);
    let has = |text: &str| fold(text).contains(&like);
    let components = whole.components.iter().enumerate();
    components.filter(|(_, component)| has(&component.name) || has(component.title())).map(|(one, _)| one).collect()
}

/// What goes down with a component.
fn lost(network: &Network, component: usize) -> Vec<usize> {
    let outcome = network.without(&[Element::Component(component)]);
    (0..outcome.components.len()).filter(|one| *one != component && outcome.components[*one] == State::Down).collect()
}

/// How much that is: “7 components of 4 designs”.
fn extent(joined: &Joined, components: &[usize]) -> String {
    let designs: BTreeSet<usize> = components.iter().flat_map(|one| &joined.described[*one]).map(|(design, _)| *design).collect();
    format!("{} of {}", counted(components.len(), "component"), counted(designs.len(), "design"))
}

/// What a loss does; `down` says how much it takes down.
fn loss(whole: &Model, impact: &Impact, down: &str) -> String {
    let mut does = Vec::new();
    if impact.down > 0 {
        does.push(format!("takes down {down}"));
    }
    if impact.degraded > 0 {
        does.push(format!("degrades {}", counted(impact.degraded, "component")));
    }
    if !impact.stops.is_empty() {
        let flows: Vec<String> = impact.stops.iter().map(|flow| format!("“{}”", whole.flows[*flow].name)).collect();
        does.push(format!("stops {}", named(&flows)));
    }
    if does.is_empty() {
        does.push("harms nothing else".into());
    }
    format!("Its loss {}.", and_others(does, 0))
}

/// A picture of a part of the map. Badges stay away: a part says too little of itself to be judged, and its designs say what is found in them.
fn picture(mut part: Model, of: &str) -> String {
    part.system.name = of.into();
    let mut analysis = Analysis::of(&part);
    analysis.findings.clear();
    svg(&part, &analysis)
}

/// The first rows of a list; none: there is nothing in it.
fn listed<T>(title: &str, all: &[T], row: impl Fn(&T) -> Row) -> Option<List> {
    let others = all.len().saturating_sub(ROWS);
    (!all.is_empty()).then(|| List { title: title.into(), rows: all.iter().take(ROWS).map(row).collect(), others })
}

/// Some by name, and how many more there are.
fn named(names: &[String]) -> String {
    and_others(names.iter().take(NAMED).cloned().collect(), names.len().saturating_sub(NAMED))
}

/// “1 design”, “4 designs”.
fn counted(count: usize, noun: &str) -> String {
    format!("{count} {noun}{}", if count == 1 { "" } else { "s" })
}

#[cfg(test)]
mod tests;
