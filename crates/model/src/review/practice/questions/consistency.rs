//! The questions of practice 2, "Choose consistency and availability".

use super::BuiltInQuestion;
use super::ModelEvidence::{Answers, Contradicts, Silent};

pub const QUESTIONS: &[BuiltInQuestion] = &[
    BuiltInQuestion {
        id: "Q201",
        high_risk: false,
        text: "Does every store and queue state its guarantees?",
        why: "Otherwise everyone codes against their own assumptions.",
        source: "M. Kleppmann, Designing Data-Intensive Applications, 2017, ch. 9",
        model: Answers("store or queue without stated guarantees", &["F201"]),
    },
    BuiltInQuestion {
        id: "Q202",
        high_risk: true,
        text: "Does every reader that needs the latest data get it?",
        why: "A stale read can spend the same money twice or honour a revoked permission.",
        source: "M. Kleppmann, Designing Data-Intensive Applications, 2017, ch. 5, “Problems with Replication Lag”",
        model: Contradicts("read that needs the latest data but may get stale data", &["F202"]),
    },
    BuiltInQuestion {
        id: "Q203",
        high_risk: true,
        text: "Is it safe to receive every request and message twice?",
        why: "A sender that gets no response retries, which can mean a second e-mail or a second charge.",
        source: "P. Helland, “Idempotence Is Not a Medical Condition”, 2012",
        model: Contradicts("message that may be processed twice", &["F203"]),
    },
    BuiltInQuestion {
        id: "Q204",
        high_risk: false,
        text: "Does each store have only one writer?",
        why: "Writers that do not know each other's rules overwrite each other's changes.",
        source: "M. Kleppmann, Designing Data-Intensive Applications, 2017, ch. 7, “Preventing Lost Updates”",
        model: Contradicts("store with several writers", &["F204"]),
    },
    BuiltInQuestion {
        id: "Q205",
        high_risk: false,
        text: "Is it clear which zone keeps running if the zones cannot reach each other?",
        why: "One side has to stop, or the two will give different answers.",
        source: "S. Gilbert and N. Lynch, “Brewer's Conjecture”, 2002",
        model: Contradicts("store that may stop or split", &["F205"]),
    },
    BuiltInQuestion {
        id: "Q206",
        high_risk: false,
        text: "Can its components deliver the availability it promises?",
        why: "However well it is run, a system is no more available than the parts it depends on.",
        source: "B. Treynor and others, “The Calculus of Service Availability”, 2017",
        model: Contradicts("flow that may miss its objective", &["F206", "F207"]),
    },
    BuiltInQuestion {
        id: "Q207",
        high_risk: true,
        text: "Will someone verify that the old and new data match?",
        why: "Otherwise lost data is noticed only after the old copy is gone.",
        source: "M. Kleppmann, Designing Data-Intensive Applications, 2017, ch. 12, “Trust, but Verify”",
        model: Silent,
    },
];
