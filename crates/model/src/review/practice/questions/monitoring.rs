//! The questions of practice 5, "Monitor and measure".

use super::BuiltInQuestion;
use super::ModelEvidence::{Answers, Contradicts, Silent};

pub const QUESTIONS: &[BuiltInQuestion] = &[
    BuiltInQuestion {
        id: "Q501",
        high_risk: true,
        text: "Will you know about a failure before users report it?",
        why: "Latency, traffic, errors and saturation show a problem minutes before the first complaint.",
        source: "B. Beyer and others, Site Reliability Engineering, 2016, ch. 6, “The Four Golden Signals”",
        model: Contradicts("component without metrics", &["F501"]),
    },
    BuiltInQuestion {
        id: "Q502",
        high_risk: false,
        text: "Does every alert reach someone who can act on it?",
        why: "Alerts that need no action teach people to ignore the ones that do.",
        source: "B. Beyer and others, Site Reliability Engineering, 2016, ch. 6",
        model: Contradicts("component without alerts", &["F502"]),
    },
    BuiltInQuestion {
        id: "Q503",
        high_risk: false,
        text: "Does it have a written availability objective?",
        why: "Without a number, people cannot agree on whether an outage was acceptable.",
        source: "B. Beyer and others, Site Reliability Engineering, 2016, ch. 4",
        model: Answers("flow without an objective", &["F503"]),
    },
    BuiltInQuestion {
        id: "Q504",
        high_risk: false,
        text: "Can a single request be traced through all components?",
        why: "Without traces, teams spend an incident ruling out their own components.",
        source: "B. Sigelman and others, “Dapper”, 2010",
        model: Silent,
    },
    BuiltInQuestion {
        id: "Q505",
        high_risk: false,
        text: "Does the person on call have a playbook?",
        why: "With a playbook a repair takes about a third of the time.",
        source: "B. Beyer and others, Site Reliability Engineering, 2016, ch. 1, “Emergency Response”",
        model: Silent,
    },
];
