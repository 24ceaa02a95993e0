//! Tests of approval by section, by example and over random histories of texts, accepted versions and verdicts.

use std::collections::BTreeMap;

use super::*;

/// A title, and the content of each section.
type TestText = (u8, BTreeMap<u8, u8>);

fn sections(text: &TestText) -> Vec<Section> {
    let section = |(order, (heading, words)): (usize, (&u8, &u8))| Section {
        aliases: vec![],
        path: vec![format!("H{heading}")],
        occurrence: 0,
        order: u32::try_from(order).unwrap(),
        hash: format!("{heading} says {words}"),
    };
    text.1.iter().enumerate().map(section).collect()
}

/// A proposal's history: accepted versions from 1, revisions from 1 with their base versions, verdicts and authors.
#[derive(Clone, Debug, Default)]
struct ProposalHistory {
    accepted: Vec<TestText>,
    revisions: Vec<(i32, TestText)>,
    verdicts: Vec<SubmittedVerdict>,
    authors: Vec<u8>,
}

impl ProposalHistory {
    fn base(&self) -> i32 {
        i32::try_from(self.accepted.len()).unwrap()
    }

    /// Returns an accepted version's text, or `None` for version 0.
    fn version(&self, number: i32) -> Option<&TestText> {
        usize::try_from(number - 1).ok().and_then(|index| self.accepted.get(index))
    }

    /// Returns each part that needs approval, with the names behind its current and outdated approvals.
    fn covered(&self) -> Vec<(String, Vec<String>, Vec<String>)> {
        let accepted = (1..).zip(&self.accepted).map(|(version, text)| AcceptedSnapshot {
            version,
            title: text.0.to_string(),
            sections: sections(text),
        });
        let revisions = (1..).zip(&self.revisions).map(|(number, (base, text))| RevisionSnapshot {
            number,
            base: *base,
            title: text.0.to_string(),
            content_hash: format!("{text:?}"),
            sections: sections(text),
        });
        let (accepted, revisions): (Vec<_>, Vec<_>) = (accepted.collect(), revisions.collect());
        let authors: Vec<AccountId> = self.authors.iter().copied().map(account).collect();
        let input = CoverageInput {
            scope: ApprovalScope::BySection,
            revisions: &revisions,
            accepted: &accepted,
            base: self.base(),
            authors: &authors,
        };
        let names = |given: &[usize]| given.iter().map(|&index| self.verdicts[index].by.name.clone()).collect::<Vec<_>>();
        let location = |covered: &Coverage<'_>| match covered.location {
            ChangeLocation::Section(path, _) if covered.removed => format!("-{}", path[0]),
            ChangeLocation::Section(path, _) => path[0].clone(),
            ChangeLocation::Title => "title".into(),
            ChangeLocation::Whole => "whole".into(),
        };
        compute_coverage(&self.verdicts, input)
            .iter()
            .map(|covered| (location(covered), names(&covered.by), names(&covered.outdated)))
            .collect()
    }
}

fn text(title: u8, sections: &[(u8, u8)]) -> TestText {
    (title, sections.iter().copied().collect())
}

#[test]
fn each_changed_part_needs_a_reviewer_who_saw_exactly_that_part() {
    let accepted = vec![text(0, &[(1, 0), (2, 0), (3, 0)])];
    let first = (1, text(0, &[(1, 1), (2, 1), (3, 0)]));
    // (newest revision, [(part, current approvals, outdated approvals)]). P1 approved the first revision and P2 approved both.
    for (newest, expected) in [
        // Nothing changed, so everything is covered.
        (text(0, &[(1, 1), (2, 1), (3, 0)]), vec![("H1", "P1 P2", ""), ("H2", "P1 P2", "")]),
        // One section changed, and only that section loses its approvals.
        (text(0, &[(1, 1), (2, 2), (3, 0)]), vec![("H1", "P1 P2", ""), ("H2", "P2", "P1")]),
        // One section is back to the accepted text and needs no approval.
        (text(0, &[(1, 1), (2, 0), (3, 0)]), vec![("H1", "P1 P2", "")]),
        // A new section.
        (text(0, &[(1, 1), (2, 1), (3, 0), (4, 0)]), vec![("H1", "P1 P2", ""), ("H2", "P1 P2", ""), ("H4", "P2", "")]),
        // An unchanged section is removed; then a changed section is removed.
        (text(0, &[(1, 1), (2, 1)]), vec![("H1", "P1 P2", ""), ("H2", "P1 P2", ""), ("-H3", "P2", "P1")]),
        (text(0, &[(1, 1), (3, 0)]), vec![("H1", "P1 P2", ""), ("-H2", "P2", "P1")]),
        (text(1, &[(1, 1), (2, 1), (3, 0)]), vec![("title", "P2", "P1"), ("H1", "P1 P2", ""), ("H2", "P1 P2", "")]),
        (text(0, &[(1, 0), (2, 0), (3, 0)]), vec![]),
    ] {
        let given = vec![
            submitted(1, Approve, 1),
            submitted(2, Approve, 1),
            submitted(2, Approve, 2),
            submitted(3, Comment, 2),
            submitted(4, Approve, 2),
        ];
        let past =
            ProposalHistory { accepted: accepted.clone(), revisions: vec![first.clone(), (1, newest)], verdicts: given, authors: vec![4] };
        let found = past.covered();
        let found: Vec<_> = found.iter().map(|(location, by, outdated)| (location.as_str(), by.join(" "), outdated.join(" "))).collect();
        let found: Vec<_> = found.iter().map(|(location, by, outdated)| (*location, by.as_str(), outdated.as_str())).collect();
        assert_eq!(found, expected, "{:?}", past.revisions[1]);
    }
}

#[test]
fn an_approval_does_not_cover_the_removal_of_a_section_accepted_later() {
    let leaner = text(0, &[(1, 1)]);
    let mut past = ProposalHistory {
        accepted: vec![text(0, &[(1, 0)]), text(0, &[(1, 0), (2, 0)])],
        revisions: vec![(1, leaner.clone())],
        verdicts: vec![submitted(1, Approve, 1)],
        authors: vec![],
    };
    let covered = |by: &[&str]| by.iter().map(|by| (*by).to_owned()).collect::<Vec<_>>();
    assert_eq!(past.covered(), [("H1".to_owned(), covered(&["P1"]), vec![]), ("-H2".to_owned(), vec![], vec![])]);
    past.revisions.push((2, leaner));
    past.verdicts.push(submitted(2, Approve, 2));
    assert_eq!(past.covered(), [("H1".to_owned(), covered(&["P1", "P2"]), vec![]), ("-H2".to_owned(), covered(&["P2"]), vec![])]);
}

/// Something that can happen to a proposal.
#[derive(Clone, Debug)]
enum SectionStep {
    Write(u8, u8, Option<u8>),
    Rename(u8),
    Send,
    Accept(u8, Option<u8>),
    Say(u8, Verdict, usize),
    Lose(usize, VerdictOutcome),
}

fn event() -> impl Strategy<Value = SectionStep> {
    let verdict = prop::sample::select(Verdict::ALL.to_vec());
    let outcome = prop::sample::select(vec![VerdictOutcome::Withdrawn, VerdictOutcome::Dismissed, VerdictOutcome::ReviewerLeft]);
    let words = || prop::option::of(0..3_u8);
    prop_oneof![
        3 => (0..4_u8, 0..4_u8, words()).prop_map(|(who, section, words)| SectionStep::Write(who, section, words)),
        1 => (0..2_u8).prop_map(SectionStep::Rename),
        3 => Just(SectionStep::Send),
        1 => (0..4_u8, words()).prop_map(|(section, words)| SectionStep::Accept(section, words)),
        5 => (0..8_u8, verdict, any::<usize>()).prop_map(|(who, verdict, on)| SectionStep::Say(who, verdict, on)),
        1 => (any::<usize>(), outcome).prop_map(|(which, outcome)| SectionStep::Lose(which, outcome)),
    ]
}

fn put(text: &mut TestText, section: u8, words: Option<u8>) {
    match words {
        Some(words) => text.1.insert(section, words),
        None => text.1.remove(&section),
    };
}

/// Replays a history. Changes accepted from other proposals reach the live text immediately.
fn play(events: &[SectionStep]) -> ProposalHistory {
    let (mut past, mut live) = (ProposalHistory::default(), TestText::default());
    for event in events {
        match event {
            SectionStep::Write(who, section, words) => {
                past.authors.push(*who);
                put(&mut live, *section, *words);
            }
            SectionStep::Rename(title) => live.0 = *title,
            SectionStep::Send => past.revisions.push((past.base(), live.clone())),
            SectionStep::Accept(section, words) => {
                let mut next = past.accepted.last().cloned().unwrap_or_default();
                put(&mut next, *section, *words);
                put(&mut live, *section, *words);
                past.accepted.push(next);
            }
            SectionStep::Say(who, verdict, on) if !past.revisions.is_empty() => {
                past.verdicts.push(submitted(*who, *verdict, i32::try_from(on % past.revisions.len()).unwrap() + 1));
            }
            SectionStep::Lose(which, outcome) if !past.verdicts.is_empty() => {
                let index = which % past.verdicts.len();
                past.verdicts[index].outcome = *outcome;
            }
            SectionStep::Say(..) | SectionStep::Lose(..) => {}
        }
    }
    past
}

/// Returns whether a revision makes the same change to a section as the newest revision.
fn shows(past: &ProposalHistory, revision: i32, section: u8) -> bool {
    let (base, text) = &past.revisions[usize::try_from(revision - 1).unwrap()];
    let says = |text: Option<&TestText>| text.and_then(|text| text.1.get(&section)).copied();
    let newest = says(past.revisions.last().map(|(_, text)| text));
    says(Some(text)) == newest && says(past.version(*base)) == says(past.version(past.base()))
}

proptest! {
    #[test]
    fn no_approval_counts_for_a_section_that_the_reviewer_could_not_have_seen(events in prop::collection::vec(event(), 0..60)) {
        let past = play(&events);
        let Some((_, newest)) = past.revisions.last() else { return Ok(()) };
        let accepted = past.version(past.base()).cloned();
        let found = past.covered();
        for section in 0..4_u8 {
            let before = accepted.as_ref().and_then(|text| text.1.get(&section));
            let now = newest.1.get(&section);
            let name = if now.is_some() { format!("H{section}") } else { format!("-H{section}") };
            let covered = found.iter().find(|(location, ..)| *location == name);
            prop_assert_eq!(covered.is_some(), before != now, "{} needs approval exactly when it differs", name);
            let Some((_, by, _)) = covered else { continue };
            // Every non-author with a current approval of a revision that has this content.
            let mut expected: Vec<String> = Vec::new();
            for who in (0..8_u8).filter(|who| !past.authors.contains(who)) {
                let approves = |word: &&SubmittedVerdict| word.verdict == Approve && shows(&past, word.revision, section);
                if expected_current(&past.verdicts, who).iter().any(approves) {
                    expected.push(format!("P{who}"));
                }
            }
            let mut by = by.clone();
            by.sort_unstable();
            by.dedup();
            prop_assert_eq!(by, expected, "{}", name);
        }
        let renamed = accepted.map(|text| text.0) != Some(newest.0);
        prop_assert_eq!(found.iter().any(|(location, ..)| location == "title"), renamed);
    }
}
