//! Finds the nodes that get their label's colour from one style and their fill from another.

use std::collections::{BTreeSet, HashMap};
use std::sync::LazyLock;

use regex::Regex;

use super::{Colours, NODES, regex};
use crate::hidden::unseen::colours::Shade;

static QUOTED: LazyLock<Regex> = LazyLock::new(|| regex(r#""[^"]*""#));
/// `class A,B name`.
static CLASS: LazyLock<Regex> = LazyLock::new(|| regex(r"(?m)(?:^|;)[ \t]*class[ \t]+([^;\n]+)[ \t]+([\w,-]+)"));
/// `A[label]:::name`, with any shape.
static INLINE_CLASS: LazyLock<Regex> = LazyLock::new(|| regex(r"(\w+)(?:@?[\[({>]+[^\[\](){}\n]*[\])}]+)?:::(\w+(?:-\w+)*)"));

/// No honest node has more pairs of colours, so more are not compared.
const MAX_PAIRS: usize = 64;

/// What a style applies to, as names with commas between them.
#[derive(Clone, Copy)]
pub enum Target<'a> {
    Classes(&'a str),
    Nodes(&'a str),
    Links,
}

impl<'a> Target<'a> {
    pub fn of_statement(keyword: &str, rest: &'a str) -> Self {
        let names = rest.split_whitespace().next().unwrap_or_default();
        match keyword {
            "classdef" => Self::Classes(names),
            "style" => Self::Nodes(names),
            _ => Self::Links,
        }
    }

    /// Reads the first argument of a C4 style.
    pub fn of_call(line: &'a str) -> Self {
        let arguments = line.split_once("updateelementstyle").and_then(|(_, rest)| rest.split(',').next());
        arguments.map_or(Self::Links, Self::Nodes)
    }
}

/// The colours of styles that have the same precedence.
#[derive(Default)]
struct Layer {
    texts: BTreeSet<Shade>,
    /// Only those that are set without a colour for the label.
    bare_fills: BTreeSet<Shade>,
    has_fill: bool,
}

impl Layer {
    fn of(Colours { texts, fills, is_clear }: &Colours) -> Self {
        let fills: BTreeSet<Shade> = fills.iter().copied().chain(NODES.map(Shade::of).into_iter().filter(|_| *is_clear)).collect();
        Self { texts: texts.clone(), has_fill: !fills.is_empty(), bare_fills: if texts.is_empty() { fills } else { BTreeSet::new() } }
    }

    fn union<'a>(layers: impl Iterator<Item = &'a Self>) -> Self {
        let mut all = Self::default();
        layers.for_each(|layer| all.add(layer));
        all
    }

    fn add(&mut self, other: &Self) {
        self.texts.extend(&other.texts);
        self.bare_fills.extend(&other.bare_fills);
        self.has_fill |= other.has_fill;
    }
}

/// A node's own styles come before its classes, and those before the default.
pub(super) fn hides_together(source: &str, styles: &[(Target<'_>, Colours)]) -> bool {
    let source = QUOTED.replace_all(source, "");
    let mut classes: HashMap<&str, Layer> = HashMap::new();
    let mut nodes: HashMap<&str, [Layer; 2]> = HashMap::from([("", Default::default())]);
    for (target, colours) in styles {
        let layer = Layer::of(colours);
        match *target {
            Target::Classes(names) => names.split(',').for_each(|name| classes.entry(name).or_default().add(&layer)),
            Target::Nodes(names) => ids(names).for_each(|id| nodes.entry(id).or_default()[0].add(&layer)),
            Target::Links => {}
        }
    }
    let default = classes.remove("default").unwrap_or_default();
    for (_, [names, used]) in CLASS.captures_iter(&source).chain(INLINE_CLASS.captures_iter(&source)).map(|found| found.extract::<2>()) {
        let layer = Layer::union(used.split(',').filter_map(|name| classes.get(name)));
        ids(names).for_each(|id| nodes.entry(id).or_default()[1].add(&layer));
    }
    // A class that is given in a way not understood here can be on any node.
    if source.contains("cssclass") || INLINE_CLASS.find_iter(&source).count() != source.matches(":::").count() {
        let all = Layer::union(classes.values());
        for [_, of_classes] in nodes.values_mut() {
            of_classes.add(&all);
        }
    }
    nodes.values().any(|[own, of_classes]| is_lost([own, of_classes, &default]))
}

/// An id counts by its last word, which is all that [`INLINE_CLASS`] reads of it.
fn ids(names: &str) -> impl Iterator<Item = &str> {
    names.split(',').filter_map(|name| name.rsplit(|sign: char| !sign.is_alphanumeric() && sign != '_').find(|word| !word.is_empty()))
}

fn is_lost(layers: [&Layer; 3]) -> bool {
    let texts = layers.into_iter().map(|layer| &layer.texts).find(|texts| !texts.is_empty());
    let fills = layers.into_iter().find(|layer| layer.has_fill).map(|layer| &layer.bare_fills);
    texts.zip(fills).is_some_and(|(texts, fills)| {
        texts.len() * fills.len() > MAX_PAIRS || texts.iter().any(|text| fills.iter().any(|fill| text.is_lost_on(*fill)))
    })
}
