//! Rules for practice 5, "Monitor and measure": metrics, alerts, objectives and flows.

use super::{group_on_system, report_missing};
use crate::Element;
use crate::analysis::RuleInput;
use crate::finding::{Findings, Rule, Severity};
use crate::graph::distinct;
use crate::property::Property;

pub const RULES: &[Rule] = &[
    Rule {
        id: "F501",
        severity: Severity::Note,
        title: "No metrics",
        why: "Without metrics, users report the failure first and no one can tell where it started.",
        fix: "Name its metrics: metrics latency traffic errors saturation.",
        source: "B. Beyer and others, Site Reliability Engineering, 2016, ch. 6, “The Four Golden Signals”",
        find: missing_metrics,
    },
    Rule {
        id: "F502",
        severity: Severity::Note,
        title: "No alerts",
        why: "No one watches a dashboard at night.",
        fix: "Name the metrics that trigger an alert: alerts errors.",
        source: "B. Beyer and others, Site Reliability Engineering, 2016, ch. 6",
        find: missing_alerts,
    },
    Rule {
        id: "F503",
        severity: Severity::Note,
        title: "No objective",
        why: "Without an objective, people cannot agree on how much downtime is acceptable.",
        fix: "Set an availability objective for this flow or for the whole system: slo 99.9%.",
        source: "B. Beyer and others, Site Reliability Engineering, 2016, ch. 4",
        find: missing_objective,
    },
    Rule {
        id: "F504",
        severity: Severity::Note,
        title: "No flow",
        why: "Without a flow, Quorum cannot tell which failures users would notice.",
        fix: "Add something a user does and the components it passes through: flow \"Pay\" web -> orders.",
        source: "B. Beyer and others, The Site Reliability Workbook, 2018, ch. 2, “Modeling User Journeys”",
        find: missing_flows,
    },
];

fn components_on_flows(input: &RuleInput) -> Vec<usize> {
    distinct(input.model.flows.iter().flat_map(|flow| &flow.steps).copied().collect())
}

fn missing_metrics(input: &RuleInput, findings: &mut Findings) {
    report_missing(input, Property::Metrics, components_on_flows(input), ["which metrics it has", "which metrics they have"], findings);
}

fn missing_alerts(input: &RuleInput, findings: &mut Findings) {
    report_missing(input, Property::Alerts, components_on_flows(input), ["which alerts it has", "which alerts they have"], findings);
}

fn missing_objective(input: &RuleInput, findings: &mut Findings) {
    for (number, flow) in input.model.flows.iter().enumerate() {
        if input.model.objective(number).is_none() {
            findings.add(Element::Flow(number), format!("“{}” has no availability objective.", flow.name));
        }
    }
    group_on_system(input, findings, "have no availability objective");
}

fn missing_flows(input: &RuleInput, findings: &mut Findings) {
    if input.model.flows.is_empty() && !input.model.components.is_empty() {
        findings.add(Element::System, "The model does not describe any flows.".into());
    }
}
