//! Which component each observed part is, and which flow each entry operation.

use std::collections::BTreeSet;
use std::str::FromStr;

use architecture::property::Property;
use architecture::{Component, Flow, Model};

use crate::names::{key, operation, plain};
use crate::{Entry, Observation, ObservedComponent};

/// Products that the same drivers talk to, and so report under one name.
const FAMILIES: [&[&str]; 7] = [
    &["postgres", "postgis", "pg", "cockroach", "timescale", "aurora", "rds"],
    &["mysql", "mariadb", "vitess", "aurora", "rds"],
    &["redis", "valkey", "keydb", "dragonfly", "elasticache"],
    &["elasticsearch", "opensearch"],
    &["mssql", "sqlserver"],
    &["kafka", "redpanda", "msk"],
    &["rabbit", "amqp"],
];

/// `nginx-web-server=gateway`: a name in the file, and the component or flow that it is in the design.
#[derive(Clone, Debug)]
pub struct Pair {
    pub(super) observed: String,
    pub(super) designed: String,
}

impl FromStr for Pair {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        match text.split_once('=').map(|(left, right)| (left.trim(), right.trim())) {
            None | Some(("", _) | (_, "")) => Err("Write the observed name, “=” and the name in the design, as in “GET /=Home page”."),
            Some((observed, designed)) => Ok(Self { observed: plain(observed), designed: designed.into() }),
        }
    }
}

impl Pair {
    pub(super) fn joins_part(&self, part: &ObservedComponent, component: &Component) -> bool {
        self.observed == part.name && is_called(component, &self.designed)
    }

    pub(super) fn joins_entry(&self, seen: &Observation, entry: &Entry, flow: &Flow) -> bool {
        self.designed == flow.name && (operation(&self.observed) == entry.operation || self.observed == seen.flow_name(entry))
    }
}

pub struct Pairing {
    /// For each part, the component that it is.
    pub component: Vec<Option<usize>>,
    /// For each part, all components that it may stand for.
    pub candidates: Vec<Vec<usize>>,
    /// The components that the file names.
    pub named: BTreeSet<usize>,
    /// For each flow, its entries.
    pub entries: Vec<Vec<usize>>,
}

impl Pairing {
    pub fn new(model: &Model, seen: &Observation, pairs: &[Pair]) -> Self {
        let all = &model.components;
        let select = |fits: &dyn Fn(usize) -> bool| (0..all.len()).filter(|one| fits(*one)).collect::<Vec<_>>();
        let exact = |part: &ObservedComponent| {
            let paired = select(&|one| pairs.iter().any(|pair| pair.joins_part(part, &all[one])));
            if paired.is_empty() { select(&|one| is_called(&all[one], &part.name)) } else { paired }
        };
        let mut candidates: Vec<Vec<usize>> = seen.parts.iter().map(exact).collect();
        let taken = |candidates: &[Vec<usize>]| seen.named_parts().iter().flat_map(|part| &candidates[*part]).copied().collect();

        let named: BTreeSet<usize> = taken(&candidates);
        let keys: Vec<[String; 2]> = all.iter().map(|one| [key(&one.name), key(one.title())]).collect();
        for (part, found) in seen.parts.iter().zip(&mut candidates).filter(|(_, found)| found.is_empty()) {
            let wanted = key(&part.name);
            let database = part.product.as_ref().and_then(|product| part.name.strip_suffix(product)).map(key);
            let is_database =
                |one: usize| all[one].kind.is_source_of_truth() && database.as_ref().is_some_and(|name| keys[one].contains(name));
            *found = select(&|one| !wanted.is_empty() && !named.contains(&one) && (keys[one].contains(&wanted) || is_database(one)));
        }

        let (named, component): (_, Vec<_>) = (taken(&candidates), candidates.iter().map(|found| found.first().copied()).collect());
        for ((part, found), component) in seen.parts.iter().zip(&mut candidates).zip(&component) {
            let reports_as = |one: usize| component.is_some_and(|host| runs_in(&all[one], &all[host]));
            // A store that is known only as `redis` may be any Redis of the design.
            let is_open = component.is_none() || part.product.as_ref() == Some(&part.name);
            found.extend(select(&|one| !named.contains(&one) && (reports_as(one) || is_open && may_be_store(part, &all[one]))));
        }

        let is_flow = |flow: &Flow, entry: &Entry| {
            let has_its_name = flow.name == entry.operation && flow.steps.iter().any(|step| candidates[entry.service].contains(step));
            has_its_name || flow.name == seen.flow_name(entry) || pairs.iter().any(|pair| pair.joins_entry(seen, entry, flow))
        };
        let entries = model.flows.iter().map(|flow| (0..seen.entries.len()).filter(|at| is_flow(flow, &seen.entries[*at])).collect());
        Self { entries: entries.collect(), component, candidates, named }
    }
}

fn is_called(component: &Component, name: &str) -> bool {
    component.name == name || component.title() == name
}

fn runs_in(guest: &Component, host: &Component) -> bool {
    let names_host = |property| guest.notes.word(property) == Some(&host.name) || guest.notes.words(property).contains(&host.name);
    names_host(Property::On) || names_host(Property::From)
}

/// Traces know a store by its product, and designs by its purpose, so only a different product tells them apart.
fn may_be_store(part: &ObservedComponent, component: &Component) -> bool {
    let Some(product) = part.product.as_deref().map(key) else { return false };
    let is_product = |word: &str| {
        let word = key(word);
        let is_shared = |family: &&[&str]| family.iter().any(|one| product.contains(one)) && family.iter().any(|one| word.starts_with(one));
        word.contains(&product) || word.len() > 2 && product.contains(&word) || FAMILIES.iter().any(is_shared)
    };
    component.technology.as_deref().map_or(component.kind == part.kind, is_product) || is_product(&component.name)
}
