//! Tests of "Approved by owners" in every state.

use super::*;

/// Builds a section's owner: a person or a group.
fn owner(heading: &str, name: &str, people: &[u8]) -> Owner {
    let accounts = people.iter().filter_map(|number| person(*number).id).collect();
    Owner { id: OwnerId(Uuid::nil()), heading: heading.into(), label: false, name: name.into(), accounts }
}

/// Builds two revisions that differ only in Rollout. Storage and Rollout differ from the accepted text; Intro does not.
fn revised(policy: Policy, owners: &[Owner], approvals: &[(u8, i32)]) -> GateFacts {
    let sections = |storage: &str, rollout: &str| vec![section("Intro", "a"), section("Storage", storage), section("Rollout", rollout)];
    GateFacts {
        policy,
        owners: owners.to_vec(),
        revisions: vec![
            RevisionSnapshot { sections: sections("b", "b"), ..snapshot(1, "a") },
            RevisionSnapshot { sections: sections("b", "c"), ..snapshot(2, "b") },
        ],
        accepted: vec![AcceptedSnapshot { version: 3, title: "Ledger".into(), sections: sections("a", "a") }],
        verdicts: approvals.iter().map(|(who, revision)| submitted(*who, Verdict::Approve, *revision)).collect(),
        ..ready()
    }
}

#[test]
fn each_owner_approves_what_changes_in_their_section() {
    let (whole, by_section) = (Policy::default(), Policy { cover: ApprovalScope::BySection, ..Policy::default() });
    let (bo, security) = (owner("Storage", "Bo", &[1]), owner("Rollout", "@security", &[0, 2, 3]));
    let both = [bo.clone(), security.clone()];
    let met = "@security and Bo approved the changes in their sections.";
    for (policy, owners, approvals, state, why) in [
        (whole, &[][..], &[][..], RequirementStatus::NotApplicable, "None of the changed sections has an owner."),
        (whole, &[owner("Intro", "Bo", &[1])], &[], RequirementStatus::NotApplicable, "None of the changed sections has an owner."),
        (whole, &both, &[], RequirementStatus::Unmet, "Not approved yet: “Storage” (owned by Bo) and “Rollout” (owned by @security)."),
        (whole, &both, &[(1, 2)], RequirementStatus::Unmet, "Not approved yet: “Rollout” (owned by @security)."),
        (whole, &both, &[(1, 2), (0, 2)], RequirementStatus::Unmet, "Not approved yet: “Rollout” (owned by @security)."),
        (whole, &both, &[(1, 2), (3, 2)], RequirementStatus::Met, met),
        (whole, &both, &[(1, 1), (3, 2)], RequirementStatus::Unmet, "Not approved yet: “Storage” (owned by Bo)."),
        (by_section, &both, &[(1, 1), (3, 2)], RequirementStatus::Met, met),
        (by_section, &both, &[(1, 1), (3, 1)], RequirementStatus::Unmet, "Not approved yet: “Rollout” (owned by @security)."),
        (
            Policy { owners: false, ..whole },
            &both,
            &[],
            RequirementStatus::NotApplicable,
            "It changes sections owned by @security and Bo. The current rules do not require their approval.",
        ),
    ] {
        assert_state(&revised(policy, owners, approvals), RequirementName::OwnersApproved, state, why);
    }
}

#[test]
fn the_requirement_names_who_can_approve_for_an_owner_or_that_an_admin_is_needed() {
    let who = |owners: &[Owner]| find_requirement(&revised(Policy::default(), owners, &[(0, 2)]), RequirementName::OwnersApproved).who;
    let (ada, gone) = (owner("Storage", "Ada", &[0]), owner("Storage", "@platform", &[]));
    assert_eq!(who(&[owner("Storage", "@security", &[0, 2])]), "@security can approve it.");
    let admin = "An admin can name another owner or override this.";
    let everyone = "Everyone in @security has written in this text, so none of them can approve it.";
    assert_eq!(who(&[owner("Storage", "@security", &[0])]), format!("{everyone} {admin}"));
    let author = "Ada wrote in this text and cannot approve it.";
    assert_eq!(who(&[ada.clone(), gone]), format!("{author} No one can approve for @platform right now. {admin}"));
    assert_eq!(who(&[ada, owner("Rollout", "Bo", &[1])]), format!("Bo can approve it. {author} {admin}"));
}
