//! The parts of sentences about a model: lists of names, durations and percentages.

use std::time::Duration;

use crate::delivery::{has_unkept_message, may_lose};
use crate::loss::Impact;
use crate::{Element, Model, decimal};

/// The number of names in a list, after which the rest are counted.
const MAX_NAMES: usize = 6;
/// The same for flows, which answer the question of who is affected.
const MAX_FLOWS: usize = 10;

/// The tolerance with which fractions of time are printed and compared: a hundredth of a second in a month.
pub(crate) const TOLERANCE: f64 = 5e-9;

/// Above this fraction of time, digits say nothing.
pub(crate) const NEARLY_ALWAYS: f64 = 0.999_999_5;

/// Lists components: “web”, “orders” and “ledger”.
pub fn list_components(model: &Model, components: &[usize]) -> String {
    list_quoted(&components.iter().map(|component| model.components[*component].title()).collect::<Vec<_>>())
}

/// Lists elements of any type.
pub fn list_elements(model: &Model, elements: &[Element]) -> String {
    let title = |(place, element): (usize, &Element)| if place <= MAX_NAMES { model.title(*element) } else { String::new() };
    let titles: Vec<String> = elements.iter().enumerate().map(title).collect();
    list_quoted(&titles.iter().map(String::as_str).collect::<Vec<_>>())
}

pub fn list_flows(model: &Model, flows: &[usize]) -> String {
    if flows.len() == model.flows.len() && flows.len() > 3 {
        return format!("all {} flows", flows.len());
    }
    list_at_most(&flows.iter().map(|flow| model.flows[*flow].name.as_str()).collect::<Vec<_>>(), MAX_FLOWS)
}

/// Lists the first names in quotes and counts the rest.
pub fn list_quoted(names: &[&str]) -> String {
    list_at_most(names, MAX_NAMES)
}

fn list_at_most(names: &[&str], most: usize) -> String {
    // “1 other” would be no shorter than the name.
    let shown = if names.len() > most + 1 { most } else { names.len() };
    let mut parts: Vec<String> = names[..shown].iter().map(|name| format!("“{name}”")).collect();
    if shown < names.len() {
        parts.push(format!("{} others", names.len() - shown));
    }
    join(&parts)
}

/// Joins parts with commas and a last “and”.
pub fn join(parts: &[String]) -> String {
    join_with(parts, "and")
}

fn join_with(parts: &[String], word: &str) -> String {
    match parts {
        [] => String::new(),
        [only] => only.clone(),
        [before @ .., last] => format!("{} {word} {last}", before.join(", ")),
    }
}

/// Returns the form of a word that fits a number of things.
pub fn agree<'a>(count: usize, one: &'a str, several: &'a str) -> &'a str {
    if count == 1 { one } else { several }
}

/// Says what happens to flows: “Pay” stops, and “Confirm” is delayed.
pub fn describe_effect(model: &Model, stops: &[usize], delays: &[usize]) -> String {
    let (losses, delays): (Vec<usize>, Vec<usize>) = delays.iter().partition(|flow| has_unkept_message(model, &model.flows[**flow]));
    describe_outcomes(model, [stops, &delays, &losses])
}

/// Says what the failure of a component does to flows, and which delayed ones may lose their work.
pub fn describe_impact(model: &Model, component: usize, Impact { stops, delays, .. }: &Impact) -> String {
    let (losses, delays): (Vec<usize>, Vec<usize>) = delays.iter().partition(|flow| may_lose(model, **flow, Element::Component(component)));
    describe_outcomes(model, [stops, &delays, &losses])
}

fn describe_outcomes(model: &Model, flows: [&[usize]; 3]) -> String {
    let verbs = [["stops", "stop"], ["is delayed", "are delayed"], ["is delayed or lost", "are delayed or lost"]];
    let parts = flows.into_iter().zip(verbs).filter(|(flows, _)| !flows.is_empty());
    let parts = parts.map(|(flows, [one, several])| format!("{} {}", list_flows(model, flows), agree(flows.len(), one, several)));
    parts.collect::<Vec<_>>().join(", and ")
}

/// Names a component or zone that fails: “ledger”, zone “b”.
pub fn describe_failure(model: &Model, element: Element) -> String {
    format!("{}“{}”", if matches!(element, Element::Zone(_)) { "zone " } else { "" }, model.title(element))
}

/// Names what may fail: “web” or “ledger”.
pub fn list_any_of(model: &Model, components: &[usize]) -> String {
    list_failures(model, &components.iter().copied().map(Element::Component).collect::<Vec<_>>())
}

/// The same for components and zones: “web” or zone “b”.
pub fn list_failures(model: &Model, failures: &[Element]) -> String {
    let shown = if failures.len() > MAX_NAMES + 1 { MAX_NAMES } else { failures.len() };
    let mut parts: Vec<String> = failures[..shown].iter().map(|failure| describe_failure(model, *failure)).collect();
    parts.extend((shown < failures.len()).then(|| format!("any of {} others", failures.len() - shown)));
    join_with(&parts, "or")
}

/// Formats a chain of calls: web -> orders -> ledger.
pub fn format_chain(model: &Model, path: &[usize]) -> String {
    path.iter().map(|component| model.components[*component].title()).collect::<Vec<_>>().join(" -> ")
}

/// Formats a duration as the language writes it, in the largest unit that divides it.
pub fn format_duration(time: Duration) -> String {
    let whole = |(seconds, _): &(u64, &str)| time.subsec_nanos() == 0 && time.as_secs() > 0 && time.as_secs().is_multiple_of(*seconds);
    match [(86_400, "d"), (3_600, "h"), (60, "m"), (1, "s")].into_iter().find(whole) {
        Some((seconds, unit)) => format!("{}{unit}", time.as_secs() / seconds),
        None if time.as_secs() == 0 => format!("{}ms", decimal::format(time.as_secs_f64() * 1_000.0, 6)),
        None => format!("{}s", decimal::format(time.as_secs_f64(), 6)),
    }
}

/// Formats a computed fraction as a percentage such as 99.9498%, rounding down. Nothing works 100% of the time.
pub fn format_percent(share: f64) -> String {
    if share > NEARLY_ALWAYS {
        return "over 99.9999%".into();
    }
    format!("{}%", decimal::format(((share + TOLERANCE) * 1e6).floor() / 1e4, 4))
}

/// Formats a range of fractions, as one percentage if both ends read the same. One that starts at zero is only an upper bound.
pub fn format_range((least, most): (f64, f64)) -> String {
    if least == 0.0 && most > 0.0 {
        return if most > NEARLY_ALWAYS { "an unknown part".into() } else { format!("at most {}", format_percent(most)) };
    }
    let (least, most) = (format_percent(least), format_percent(most));
    if least == most { most } else { format!("between {least} and {most}") }
}

/// Formats an objective as its author wrote it.
pub fn format_objective(share: f64) -> String {
    format!("{}%", decimal::format(share * 100.0, 9))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::property::parse_duration;

    #[test]
    fn a_percentage_is_cut_and_never_reaches_a_hundred() {
        for (share, expected) in
            [(0.9995, "99.95%"), (0.949_999_05, "94.9999%"), (0.999_999, "99.9999%"), (1.0, "over 99.9999%"), (0.0, "0%")]
        {
            assert_eq!(format_percent(share), expected);
        }
    }

    #[test]
    fn durations_are_printed_as_they_are_written() {
        for word in ["0ms", "0.5ms", "500ms", "1.5s", "90s", "2m", "4h", "36h", "7d"] {
            assert_eq!(format_duration(parse_duration(word).unwrap()), word);
        }
    }

    #[test]
    fn a_long_list_counts_the_rest() {
        assert_eq!(list_quoted(&["a", "b", "c"]), "“a”, “b” and “c”");
        assert!(list_quoted(&["a"; 7]).ends_with("“a” and “a”") && list_quoted(&["a"; 8]).ends_with("“a” and 2 others"));
    }
}
