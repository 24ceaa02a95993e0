//! Which digits in a name are a design's number, where only the other designs can tell.

use std::collections::{BTreeSet, HashMap};

use super::own_names::OwnNames;
use crate::Facts;
use crate::names::{self, Numbered};

/// With this many different ones, numbers that look like years are a series.
const MIN_YEARS_IN_SERIES: usize = 20;

pub struct Series<'a> {
    /// The words that many names have before their digits, such as `eip`.
    prefixes: BTreeSet<&'a str>,
    /// The numbers of the team, and those of the archive that are unlikely as years.
    numbers: BTreeSet<i32>,
    own_names: OwnNames<'a>,
}

impl<'a> Series<'a> {
    /// Takes each design's path, the name of its file or folder and its facts, and the team's numbers.
    pub fn new(designs: &[(&'a str, &'a str, &'a Facts)], taken: &[i32]) -> Self {
        let stems: Vec<&str> = designs.iter().map(|(_, stem, _)| *stem).collect();
        let mut by_prefix: HashMap<&str, BTreeSet<i32>> = HashMap::new();
        for found in stems.iter().filter_map(|stem| names::split(stem)) {
            by_prefix.entry(found.prefix).or_default().insert(found.number);
        }
        // Among other designs, `phase-1` to `phase-3` are no series.
        by_prefix.retain(|_, numbers| numbers.len() >= 3 && (numbers.len() * 2 > stems.len() || numbers.first() >= Some(&1_000)));
        let mut series = Self {
            prefixes: by_prefix.into_keys().collect(),
            numbers: taken.iter().copied().collect(),
            own_names: OwnNames::learn(designs),
        };
        let numbers = stems.iter().filter_map(|stem| Some(series.in_name(stem)?.number));
        let (years, others): (BTreeSet<i32>, BTreeSet<i32>) = numbers.partition(|number| (2000..=2040).contains(number));
        series.numbers.extend(others.iter().chain(years.iter().filter(|_| years.len() >= MIN_YEARS_IN_SERIES)));
        series
    }

    pub fn in_name<'n>(&self, stem: &'n str) -> Option<Numbered<'n>> {
        names::numbered(stem).or_else(|| names::split(stem).filter(|found| self.prefixes.contains(found.prefix)))
    }

    /// Returns a design's number and its name, such as `KEP-38`.
    pub fn number(&self, path: &str, stem: &str, facts: &Facts) -> (Option<i32>, Option<String>) {
        let in_name = self.in_name(stem).filter(|found| found.number > 0).map(|found| (found.number, found.name));
        let in_text = facts.number.or_else(|| self.own_names.number(path, stem, facts));
        let found = in_name.into_iter().chain(in_text.map(|number| (number, None)));
        let mut named = found.map(|(number, name)| (number, name.or_else(|| self.own_names.name(path, stem, facts, number))));
        let (number, name) = named.find(|(number, name)| name.as_deref().is_some_and(names::is_series) || !self.is_year(*number)).unzip();
        (number, name.flatten())
    }

    /// Returns whether a number could be a year, and the other numbers do not reach it.
    fn is_year(&self, number: i32) -> bool {
        if !(1990..2100).contains(&number) || self.numbers.range(number + 1..9_000).next().is_some() {
            return false;
        }
        // An archive that numbers by pull request leaves wide gaps, so a gap is ordinary if an equally wide span below has few numbers.
        let is_near = |highest: &i32| number - highest <= 100 || self.numbers.range(highest - (number - highest)..number).nth(20).is_none();
        !self.numbers.range(1_000..number).next_back().is_some_and(is_near)
    }
}
