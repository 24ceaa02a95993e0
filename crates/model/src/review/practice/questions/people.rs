//! The questions of practice 6, "People". They are about the review itself, so the architecture cannot answer them.

use super::BuiltInQuestion;
use super::ModelEvidence::Silent;

pub const QUESTIONS: &[BuiltInQuestion] = &[
    BuiltInQuestion {
        id: "Q601",
        high_risk: false,
        text: "Does it describe an alternative and why it was rejected?",
        why: "Otherwise someone will propose it again in a year.",
        source: "M. Ubl, “Design Docs at Google”, 2020",
        model: Silent,
    },
    BuiltInQuestion {
        id: "Q602",
        high_risk: false,
        text: "Have the people who will be on call for it read this design?",
        why: "They ask questions that the people building it do not.",
        source: "B. Beyer and others, Site Reliability Engineering, 2016, ch. 32",
        model: Silent,
    },
    BuiltInQuestion {
        id: "Q603",
        high_risk: false,
        text: "Does everyone whose work it affects know about it?",
        why: "Anyone who first hears of it on release day can stop the release.",
        source: "M. Skelton and M. Pais, Team Topologies, 2019",
        model: Silent,
    },
    BuiltInQuestion {
        id: "Q604",
        high_risk: false,
        text: "Does it say what it will not do?",
        why: "People expect anything that is not ruled out.",
        source: "M. Ubl, “Design Docs at Google”, 2020",
        model: Silent,
    },
    BuiltInQuestion {
        id: "Q605",
        high_risk: true,
        text: "Would it have prevented the incident, or made it shorter?",
        why: "A follow-up that does neither adds work without addressing the incident.",
        source: "B. Beyer and others, Site Reliability Engineering, 2016, ch. 15, “Postmortem Culture”",
        model: Silent,
    },
    BuiltInQuestion {
        id: "Q606",
        high_risk: false,
        text: "Can it be read within an hour?",
        why: "After an hour, reviewers find fewer and fewer problems.",
        source: "J. Cohen, Best Kept Secrets of Peer Code Review, 2006",
        model: Silent,
    },
    BuiltInQuestion {
        id: "Q607",
        high_risk: false,
        text: "Does it look for causes rather than someone to blame?",
        why: "People who fear blame leave out important facts.",
        source: "B. Beyer and others, Site Reliability Engineering, 2016, ch. 15, “Postmortem Culture”",
        model: Silent,
    },
];
