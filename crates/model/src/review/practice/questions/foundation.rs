//! The questions of practice 3, "Solid foundation".

use super::BuiltInQuestion;
use super::ModelEvidence::{Answers, Contradicts, Silent};

pub const QUESTIONS: &[BuiltInQuestion] = &[
    BuiltInQuestion {
        id: "Q301",
        high_risk: true,
        text: "Are callers authenticated and given only the access they need?",
        why: "If a browser can call it, anyone can.",
        source: "OWASP Top 10, 2021, A01 and A07",
        model: Contradicts("entry point without authentication", &["F302"]),
    },
    BuiltInQuestion {
        id: "Q302",
        high_risk: false,
        text: "Is all data encrypted in transit?",
        why: "One break-in is enough to put an attacker on your internal network.",
        source: "NIST SP 800-207, Zero Trust Architecture, 2020, tenet 2",
        model: Contradicts("unencrypted call", &["F301"]),
    },
    BuiltInQuestion {
        id: "Q303",
        high_risk: false,
        text: "Can its passwords and keys be rotated within an hour?",
        why: "A secret will leak eventually, and then every minute counts.",
        source: "OWASP Secrets Management Cheat Sheet",
        model: Contradicts("component that does not say where its secrets are stored", &["F303"]),
    },
    BuiltInQuestion {
        id: "Q304",
        high_risk: false,
        text: "Is it clear which personal data it stores, and for how long?",
        why: "That determines who may read it and how serious a leak would be.",
        source: "GDPR, Article 30",
        model: Contradicts("store that does not say what data it holds", &["F304"]),
    },
    BuiltInQuestion {
        id: "Q305",
        high_risk: false,
        text: "Is it restarted and moved automatically?",
        why: "Manual recovery has to wait until someone wakes up.",
        source: "A. Wiggins, The Twelve-Factor App, 2011",
        model: Answers("service that does not say what runs it", &["F305"]),
    },
    BuiltInQuestion {
        id: "Q306",
        high_risk: false,
        text: "Can all of it be rebuilt from version control?",
        why: "Anything set up by hand ends up different the next time.",
        source: "K. Morris, Infrastructure as Code, 2020",
        model: Silent,
    },
];
