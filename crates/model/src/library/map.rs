//! The view model of a team's map, which joins the architectures of its accepted designs. The server sends finished sentences.

use serde::{Deserialize, Serialize};

use super::architecture::ArchitectureLink;
use crate::name_list::NameList;

/// The state of the map page, as its URL has it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct MapQuery {
    /// A component's name or a part of it; empty for the whole map.
    pub component: String,
    /// The components and zones to switch off.
    pub without: NameList,
    /// The names that stand for one component whatever their systems; `*` for all.
    pub join: NameList,
}

/// The map page, for one component or for the whole team.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct MapView {
    /// The component's name, or the number of components.
    pub heading: String,
    /// Sentences about the component or the map.
    pub says: Vec<String>,
    /// The points on which designs disagree about it.
    pub differences: Vec<String>,
    /// Links that switch components and zones off, or join namesakes.
    pub switches: Vec<ArchitectureLink>,
    /// SVGs of the component's neighbours, or of all components if they are few enough: one for each set of connected systems.
    pub pictures: Vec<String>,
    /// Related components, designs and proposals.
    pub lists: Vec<MapList>,
}

/// A titled list on the map page.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct MapList {
    pub title: String,
    /// The most important rows; never empty.
    pub rows: Vec<MapRow>,
    /// The number of rows left out.
    pub others: usize,
}

/// A component, a design or a proposal.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct MapRow {
    pub name: String,
    pub link: String,
    /// A sentence about it.
    pub says: String,
    /// The numbers of the designs that this comes from.
    pub designs: Vec<i32>,
}
