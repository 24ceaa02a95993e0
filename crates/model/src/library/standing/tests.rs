use serde_json::{Map, Value, json};

use super::*;

fn on(day: &str) -> Moment {
    Moment { at: OffsetDateTime::UNIX_EPOCH, day: day.into() }
}

fn accepted(version: i32, source: Source) -> Standing {
    let words = LeadingWords { source, text: "We never retry.".into(), when: Some(on("2027-05-14")) };
    Standing { state: DesignState::Accepted, version, versions: (1..=version).collect(), words: Some(words), ..Standing::default() }
}

fn ended(state: DesignState, successor: Option<i32>) -> Standing {
    let successor = successor.map(|number| Successor { has_ended: false, number, name: format!("D-{number}"), title: None });
    let end = End { by: None, when: Some(on("2027-07-02")), reason: "Events were lost.".into(), successor };
    Standing { state, end: Some(end), ..accepted(1, Source::Decision) }
}

#[test]
fn a_line_never_lets_old_words_pass_for_current_ones() {
    let moved = Standing { moved_to: Some(ForeignDesign { team: "risk".into(), number: 3 }), ..ended(DesignState::Withdrawn, None) };
    for (standing, label, line) in [
        (accepted(1, Source::Decision), "Accepted", "We never retry."),
        (accepted(2, Source::Summary), "Accepted", "We never retry."),
        (accepted(2, Source::Amendment), "Accepted", "Amended on 14 May 2027: We never retry."),
        (ended(DesignState::Superseded, Some(1)), "Superseded", "Replaced by D-1 on 2 July 2027. Until then: We never retry."),
        (ended(DesignState::Superseded, None), "Superseded", "Replaced on 2 July 2027. Until then: We never retry."),
        (ended(DesignState::Withdrawn, None), "Withdrawn", "Withdrawn on 2 July 2027. Events were lost."),
        (moved, "Moved", "Moved to risk/D-3. Until then: We never retry."),
    ] {
        assert_eq!((standing.stage().label(), standing.line().as_str()), (label, line));
    }
}

#[test]
fn an_earlier_decision_is_amended_unless_the_whole_design_has_ended() {
    let standing = accepted(3, Source::Summary);
    assert_eq!([2, 3].map(|version| standing.stage_of_version(version).label()), ["Amended", "Accepted"]);
    assert_eq!(Standing { version: 3, ..ended(DesignState::Withdrawn, None) }.stage_of_version(1).label(), "Withdrawn");
}

#[test]
fn an_amendment_does_not_erase_what_was_built() {
    let built = Some(Built { version: 1, when: Some(on("2027-08-02")) });
    let said = [1, 2, 3].map(|version| Standing { built: built.clone(), ..accepted(version, Source::Summary) }.say_built().unwrap());
    assert_eq!(said[0], "Built as of 2 August 2027.");
    assert_eq!(said[1], "Built as of 2 August 2027. One later amendment is not built yet.");
    assert_eq!(said[2], "Built as of 2 August 2027. 2 later amendments are not built yet.");
    let restored = Standing { built, versions: vec![1, 102], ..accepted(102, Source::Summary) };
    assert_eq!(restored.say_built().unwrap(), said[1]);
}

#[test]
fn a_distant_recheck_says_who_looks_again_and_what_is_open() {
    let recheck = Recheck { by: "2027-04-01".into(), days_left: 81 };
    let mira = Person { id: Some(crate::ids::AccountId(uuid::Uuid::nil())), name: "Mira".into(), via: None };
    assert_eq!(recheck.outlook(&mira, 1), "Mira looks again on 1 April · 1 follow-up");
    assert_eq!(recheck.outlook(&Person { id: None, ..mira }, 0), "An admin looks again on 1 April");
}

#[test]
fn a_recheck_names_its_day_as_people_would() {
    let said = [3, 1, -1, -9].map(|days_left| Recheck { by: "2027-01-08".into(), days_left }.sentence());
    let starts = [
        "The re-check is due on Friday. After",
        "The re-check is due tomorrow.",
        "The re-check was due yesterday, so",
        "The re-check was due on 8 January, so",
    ];
    assert!(said.iter().zip(starts).all(|(said, start)| said.starts_with(start)), "{said:?}");
}

/// Returns the standing of an accepted design with one version, and with these facts.
fn chosen(facts: Value) -> Standing {
    let mut all = json!({ "state": "accepted", "version": 1, "versions": [1], "archived": false });
    all.as_object_mut().unwrap().extend(serde_json::from_value::<Map<_, _>>(facts).unwrap());
    serde_json::from_value::<StandingFacts>(all).unwrap().into()
}

#[test]
fn a_summary_leads_before_the_reason_and_only_an_amendment_falls_back_on_its_title() {
    for (versions, current, merge, why, is_imported, source, text) in [
        (&[1][..], None, Some("Merge"), "Why", false, Source::Decision, "Merge"),
        (&[1], None, None, "Why", false, Source::Decision, "Why"),
        (&[1], None, None, "Imported from a.md.", true, Source::Decision, ""),
        (&[101], None, None, "", false, Source::Decision, ""),
        (&[1, 2], Some("Current"), Some("Merge"), "Why", false, Source::Summary, "Current"),
        (&[1, 2], None, Some("Merge"), "Why", false, Source::Amendment, "Merge"),
        (&[1, 2], None, None, "", false, Source::Amendment, "Title"),
    ] {
        let decision = json!({
            "title": "Title", "why": why, "merge_summary": merge, "current_summary": current, "merged_at": on("2027-05-14"),
            "is_imported": is_imported,
        });
        let words = chosen(json!({ "version": versions.last(), "versions": versions, "decision": decision })).words.unwrap();
        assert_eq!((words.source, words.text.as_str(), words.when.is_none()), (source, text, is_imported));
    }
}

#[test]
fn an_end_takes_only_its_own_change_of_state_and_tells_nothing_of_a_restricted_successor() {
    let end = |state: &str| {
        let change = json!({ "state": state, "reason": "Events were lost.", "at": on("2027-07-02") });
        let successor = json!({ "prefix": "RFC", "number": 2, "title": "Secret", "state": "withdrawn", "restricted": true });
        chosen(json!({ "state": "superseded", "state_change": change, "successor": successor })).end.unwrap()
    };
    let End { by, reason, .. } = end("superseded");
    assert_eq!((by.unwrap().name.as_str(), reason.as_str()), ("former member", "Events were lost."));
    let successor = Some(Successor { number: 2, name: "RFC-2".into(), title: None, has_ended: false });
    assert_eq!(end("implemented"), End { by: None, when: None, reason: String::new(), successor });
}

#[test]
fn a_design_names_everybody_who_disagreed_and_a_decision_only_its_own() {
    let standing = chosen(json!({ "disagreed": [[1, "Jonas"], [1, null], [3, "Jonas"], [3, "Fay"]] }));
    assert_eq!(standing.say_disagreed().unwrap(), "Jonas, former member and Fay disagreed.");
    assert_eq!([2, 3].map(|version| standing.say_disagreed_with(version)), [None, Some("Jonas and Fay disagreed.".into())]);
    assert_eq!(chosen(json!({})).say_disagreed(), None);
}
