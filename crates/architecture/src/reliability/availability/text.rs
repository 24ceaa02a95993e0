//! The sentences about a flow's availability, shared by the page and the command line.

use super::{Availability, MINUTES_PER_MONTH};
use crate::analysis::Analysis;
use crate::overview::describe_needs;
use crate::property::Property;
use crate::sentence::{agree, describe_failure, format_objective, format_range, join, list_components, list_elements};
use crate::{Element, Model, decimal};

/// How many causes of downtime are named.
const MAX_CAUSES: usize = 3;

/// Says how available a flow is, where its downtime comes from, and what the figure leaves out. Without figures, says what it needs.
pub fn describe_flow(model: &Model, analysis: &Analysis, flow: usize) -> Vec<String> {
    let Availability { at_least, at_most, accepted, unknown, has_figures, .. } = &analysis.flows[flow];
    if !has_figures {
        return vec![describe_needs(model, &analysis.components, flow).unwrap_or("It needs nothing that can fail as a whole.".into())];
    }
    let objective = model.objective(flow).map_or_default(|share| format!(" (objective: {})", format_objective(share)));
    let verb = if accepted.is_some() { "Done without delay" } else { "Available" };
    let minutes = (1.0 - at_most) * MINUTES_PER_MONTH;
    let lost = match (minutes >= 0.95, at_least < at_most) {
        (true, is_open) => {
            format!(", which leaves {}{} minutes a month without it", if is_open { "at least " } else { "" }, round(minutes))
        }
        (false, _) => String::new(),
    };
    let mut lines = vec![format!("{verb} {} of the time{objective}{lost}.", format_range((*at_least, *at_most)))];
    lines.extend(accepted.map(|range| format!("Accepted, and so done in the end, {} of the time.", format_range(range))));
    if !unknown.is_empty() {
        lines.push(format!("No availability is given for {}.", list_components(model, unknown)));
    }
    let causes = analysis.flows[flow].largest_causes(MAX_CAUSES).into_iter().filter(|(_, minutes)| *minutes >= 0.5);
    let causes: Vec<String> = causes.map(|(cause, minutes)| format!("{} ({} min)", describe_cause(model, cause), round(minutes))).collect();
    if !causes.is_empty() {
        lines.push(format!("Most of the downtime comes from {}.", join(&causes)));
    }

    let fatal_zones: Vec<usize> = (0..model.zones.len()).filter(|zone| analysis.zones[*zone].stops.contains(&flow)).collect();
    let uncounted = fatal_zones.iter().filter(|zone| !model.zones[**zone].notes.is_set(Property::Availability));
    let uncounted: Vec<Element> = uncounted.map(|zone| Element::Zone(*zone)).collect();
    if !uncounted.is_empty() {
        let (zones, works) = (agree(uncounted.len(), "zone", "zones"), agree(uncounted.len(), "works", "work"));
        lines.push(format!("That holds only while {zones} {} {works}.", list_elements(model, &uncounted)));
    }
    let stops_it = |component: &usize| analysis.components[*component].stops.binary_search(&flow).is_ok();
    if fatal_zones.is_empty() && !analysis.without_spare.iter().any(stops_it) && !analysis.is_incomplete {
        lines.push("No single failure stops this flow on paper. Failures that strike several parts at once are not counted.".into());
    }
    lines
}

/// Names a cause of downtime: a component, a zone or a takeover.
pub(crate) fn describe_cause(model: &Model, cause: Element) -> String {
    match cause {
        Element::Dependency(_) => format!("the takeover in {}", model.title(cause)),
        _ => describe_failure(model, cause),
    }
}

fn round(minutes: f64) -> String {
    decimal::format(minutes, u32::from(minutes < 10.0))
}
