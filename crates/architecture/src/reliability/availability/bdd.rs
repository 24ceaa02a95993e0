//! Binary decision diagrams (R. Bryant, 1986), which give the exact probability of a formula whose parts share variables.

use crate::Element;
use crate::budget::Budget;

/// A formula, as the index of its top node.
pub type Formula = u32;

pub const NEVER: Formula = 0;
pub const ALWAYS: Formula = 1;

/// The recursion is as deep as there are variables, so this bounds the stack.
const MAX_VARIABLES: usize = 2_000;
/// The cost of one operation, in steps of the budget.
const OPERATION_STEPS: usize = 64;

/// An independent event: that a replica or zone works.
struct Variable {
    /// All variables of one element follow each other.
    owner: Element,
    /// Its probability, if known.
    up: Option<f64>,
}

/// A variable, the formula if it is false, and the formula if it is true.
type Node = [u32; 3];

/// A set of formulas. Operations return `None` once the budget is used up.
pub struct Bdd<'a> {
    variables: Vec<Variable>,
    /// Each node comes after those that it refers to.
    nodes: Vec<Node>,
    /// A hash table with open addressing, of all nodes and all results of operations. An empty slot has `NEVER` as its value.
    known: Vec<(Node, Formula)>,
    used_slots: usize,
    budget: &'a Budget,
}

impl<'a> Bdd<'a> {
    pub fn new(budget: &'a Budget) -> Self {
        Self { variables: Vec::new(), nodes: vec![[u32::MAX; 3]; 2], known: vec![([0; 3], NEVER); 64], used_slots: 0, budget }
    }

    /// Returns a new variable, which comes below all earlier ones.
    pub fn variable(&mut self, owner: Element, up: Option<f64>) -> Option<Formula> {
        self.budget.spend(OPERATION_STEPS)?;
        if up.is_some_and(|up| up >= 1.0) {
            return Some(ALWAYS);
        }
        let number = u32::try_from(self.variables.len()).ok().filter(|_| self.variables.len() < MAX_VARIABLES)?;
        self.variables.push(Variable { owner, up });
        self.node([number, NEVER, ALWAYS])
    }

    pub fn and(&mut self, one: Formula, other: Formula) -> Option<Formula> {
        self.combine(NEVER, one, other)
    }

    pub fn or(&mut self, one: Formula, other: Formula) -> Option<Formula> {
        self.combine(ALWAYS, one, other)
    }

    /// Returns the formula that at least `needed` of these are true.
    pub fn at_least(&mut self, needed: usize, formulas: &[Formula]) -> Option<Formula> {
        // For each count, whether at least that many of the later formulas are true.
        let mut reached = vec![NEVER; needed + 1];
        reached[0] = ALWAYS;
        for formula in formulas.iter().rev() {
            for count in (1..=needed).rev() {
                let with = self.and(*formula, reached[count - 1])?;
                reached[count] = self.or(reached[count], with)?;
            }
        }
        Some(reached[needed])
    }

    /// `decisive` is the constant that decides the result alone: `NEVER` for "and", `ALWAYS` for "or".
    fn combine(&mut self, decisive: Formula, one: Formula, other: Formula) -> Option<Formula> {
        self.budget.spend(OPERATION_STEPS / 4)?;
        let (one, other) = (one.min(other), one.max(other));
        if one == decisive || other == decisive {
            return Some(decisive);
        }
        if one <= ALWAYS || one == other {
            return Some(other);
        }
        let key = [u32::MAX - decisive, one, other];
        let (_, known) = self.known[self.slot(key)];
        if known != NEVER {
            return Some(known);
        }
        self.budget.spend(OPERATION_STEPS)?;
        let top = self.nodes[one as usize][0].min(self.nodes[other as usize][0]);
        let split = |formula: Formula| Some(self.nodes[formula as usize]).filter(|node| node[0] == top).unwrap_or([top, formula, formula]);
        let ([_, one_low, one_high], [_, other_low, other_high]) = (split(one), split(other));
        let (low, high) = (self.combine(decisive, one_low, other_low)?, self.combine(decisive, one_high, other_high)?);
        let result = if low == high { low } else { self.node([top, low, high])? };
        // No formula is negated, so two that can be true are never `NEVER` together.
        self.remember(key, result);
        Some(result)
    }

    fn node(&mut self, node: Node) -> Option<Formula> {
        let (_, mut formula) = self.known[self.slot(node)];
        if formula == NEVER {
            formula = u32::try_from(self.nodes.len()).ok()?;
            self.nodes.push(node);
            self.remember(node, formula);
        }
        Some(formula)
    }

    /// Returns the slot that has a key, or the empty slot where it belongs.
    fn slot(&self, key: Node) -> usize {
        let hash = key.iter().fold(0_u32, |hash, part| (hash.rotate_left(13) ^ part).wrapping_mul(0x9e37_79b1));
        let mut slot = (hash >> (32 - self.known.len().trailing_zeros())) as usize;
        while self.known[slot].1 != NEVER && self.known[slot].0 != key {
            slot = (slot + 1) & (self.known.len() - 1);
        }
        slot
    }

    fn remember(&mut self, key: Node, formula: Formula) {
        self.used_slots += 1;
        if self.used_slots * 2 > self.known.len() {
            let larger = vec![([0; 3], NEVER); self.known.len() * 4];
            for entry in std::mem::replace(&mut self.known, larger).into_iter().filter(|entry| entry.1 != NEVER) {
                let slot = self.slot(entry.0);
                self.known[slot] = entry;
            }
        }
        let slot = self.slot(key);
        self.known[slot] = (key, formula);
    }

    /// Returns the probability of every formula, with `unknown` for the variables that have none.
    pub fn probabilities(&self, unknown: f64) -> Vec<f64> {
        let mut found = vec![0.0, 1.0];
        for [variable, low, high] in &self.nodes[2..] {
            let up = self.variables[*variable as usize].up.unwrap_or(unknown);
            found.push(up * found[*high as usize] + (1.0 - up) * found[*low as usize]);
        }
        found
    }

    /// Returns for each owner how much a formula's probability would rise if all its variables were true. Unknown ones count as true.
    pub fn gains(&self, formula: Formula, probabilities: &[f64]) -> Vec<(Element, f64)> {
        let owner = |formula: Formula| self.variables.get(self.nodes[formula as usize][0] as usize).map(|variable| variable.owner);
        // For each node, the probability of getting there, and of getting there from another owner's node.
        let (mut reached, mut entered) = (vec![0.0; self.nodes.len()], vec![0.0; self.nodes.len()]);
        (reached[formula as usize], entered[formula as usize]) = (1.0, 1.0);
        // For each node, where its owner's variables lead if they are all true.
        let mut perfect = vec![NEVER, ALWAYS];
        for (node, [_, _, high]) in (0..).zip(&self.nodes).skip(2) {
            perfect.push(if owner(*high) == owner(node) { perfect[*high as usize] } else { *high });
        }
        let mut gains = vec![0.0; self.variables.len()];
        for node in (2..=formula).rev() {
            let (at, [variable, low, high]) = (node as usize, self.nodes[node as usize]);
            let up = self.variables[variable as usize].up.unwrap_or(1.0);
            gains[variable as usize] += entered[at] * (probabilities[perfect[at] as usize] - probabilities[at]);
            for (next, share) in [(low, 1.0 - up), (high, up)] {
                reached[next as usize] += reached[at] * share;
                entered[next as usize] += if owner(next) == owner(node) { 0.0 } else { reached[at] * share };
            }
        }
        let mut by_owner: Vec<(Element, f64)> = Vec::new();
        for (variable, gain) in self.variables.iter().zip(gains) {
            match by_owner.last_mut() {
                Some((owner, sum)) if *owner == variable.owner => *sum += gain,
                _ => by_owner.push((variable.owner, gain)),
            }
        }
        by_owner
    }
}
