//! The questions of practice 4, "Minimise dependencies".

use super::BuiltInQuestion;
use super::ModelEvidence::{Answers, Contradicts, Silent};

pub const QUESTIONS: &[BuiltInQuestion] = &[
    BuiltInQuestion {
        id: "Q401",
        high_risk: false,
        text: "Can each component be released without the others?",
        why: "Components that must be released together are really one component.",
        source: "R. Martin, Agile Software Development, 2002, “The Acyclic-Dependencies Principle”",
        model: Contradicts("call cycle", &["F401"]),
    },
    BuiltInQuestion {
        id: "Q402",
        high_risk: false,
        text: "Does it avoid unnecessary calls?",
        why: "Every call adds latency and another way to fail.",
        source: "J. Dean and L. Barroso, “The Tail at Scale”, 2013",
        model: Answers("component with too many dependencies", &["F402", "F403"]),
    },
    BuiltInQuestion {
        id: "Q403",
        high_risk: false,
        text: "Does every component have a team that knows it is the owner?",
        why: "Otherwise an outage starts with a search for someone to fix it.",
        source: "M. Skelton and M. Pais, Team Topologies, 2019",
        model: Answers("component without an owner", &["F405"]),
    },
    BuiltInQuestion {
        id: "Q404",
        high_risk: false,
        text: "Does each store belong to one team?",
        why: "Tables that several teams read become an undocumented contract.",
        source: "S. Newman, Building Microservices, 2021",
        model: Contradicts("store that several teams use", &["F404"]),
    },
    BuiltInQuestion {
        id: "Q405",
        high_risk: false,
        text: "Does it avoid everything that is deprecated?",
        why: "Every new user makes a deprecated system harder to remove.",
        source: "T. Winters and others, Software Engineering at Google, 2020, ch. 15",
        model: Contradicts("use of something deprecated", &["F406"]),
    },
    BuiltInQuestion {
        id: "Q406",
        high_risk: true,
        text: "Can all existing users keep working without changes?",
        why: "Someone depends on every observable behaviour.",
        source: "T. Winters and others, Software Engineering at Google, 2020, ch. 1, “Hyrum's Law”",
        model: Silent,
    },
    BuiltInQuestion {
        id: "Q407",
        high_risk: false,
        text: "Is there an end date for the old way, and do its users know it?",
        why: "Until the old way is retired, you pay to maintain both.",
        source: "T. Winters and others, Software Engineering at Google, 2020, ch. 15",
        model: Silent,
    },
];
