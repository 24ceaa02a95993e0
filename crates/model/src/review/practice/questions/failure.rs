//! The questions of practice 1, "Design for failure".

use super::BuiltInQuestion;
use super::ModelEvidence::{Answers, Contradicts, Silent};

pub const QUESTIONS: &[BuiltInQuestion] = &[
    BuiltInQuestion {
        id: "Q101",
        high_risk: true,
        text: "Does it keep working if any one component or zone fails?",
        why: "Every machine restarts eventually, and every zone has outages.",
        source: "AWS Well-Architected Framework, Reliability Pillar",
        model: Answers("single point of failure", &["F101", "F102"]),
    },
    BuiltInQuestion {
        id: "Q102",
        high_risk: false,
        text: "Does every call have a suitable timeout?",
        why: "A call that hangs blocks everything that waits for it.",
        source: "M. Nygard, Release It!, 2018, ch. 5, “Timeouts”",
        model: Answers("call that may wait too long", &["F105", "F106"]),
    },
    BuiltInQuestion {
        id: "Q103",
        high_risk: false,
        text: "Is it clear what users get while an external service is down?",
        why: "It can fail at any time, and you cannot fix it yourself.",
        source: "M. Nygard, Release It!, 2018, ch. 4, “Integration Points”",
        model: Answers("external call without a fallback", &["F103"]),
    },
    BuiltInQuestion {
        id: "Q104",
        high_risk: true,
        text: "Can its data be restored, and has someone tested that?",
        why: "Replicas copy mistakes too, and only a restore proves that a backup works.",
        source: "B. Beyer and others, Site Reliability Engineering, 2016, ch. 26",
        model: Contradicts("store without a backup", &["F104"]),
    },
    BuiltInQuestion {
        id: "Q105",
        high_risk: false,
        text: "Do retries stop before they make an overload worse?",
        why: "Retries multiply the load on a service that is already slow, so it cannot recover.",
        source: "B. Beyer and others, Site Reliability Engineering, 2016, ch. 22, “Retries”",
        model: Answers("request multiplied by retries", &["F108"]),
    },
    BuiltInQuestion {
        id: "Q106",
        high_risk: true,
        text: "Can each step be rolled back without losing data?",
        why: "A step that cannot be rolled back has to be right the first time.",
        source: "P. Sadalage and M. Fowler, “Evolutionary Database Design”, 2016",
        model: Silent,
    },
    BuiltInQuestion {
        id: "Q107",
        high_risk: false,
        text: "Has it been tested against the failures it must survive?",
        why: "An untested recovery plan is a guess.",
        source: "Principles of Chaos Engineering, 2019",
        model: Silent,
    },
];
