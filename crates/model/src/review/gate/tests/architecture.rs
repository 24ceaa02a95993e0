//! Tests of "No error in the architecture" in every state.

use super::*;

#[test]
fn errors_are_named_until_they_are_fixed_or_accepted() {
    let (strict, loose) = (Policy::default(), Policy { architecture: false, ..Policy::default() });
    for (policy, errors, state, why) in [
        (strict, None, RequirementStatus::NotApplicable, "The text does not describe an architecture."),
        (strict, Some(0), RequirementStatus::Met, "The architecture has no open errors."),
        (strict, Some(1), RequirementStatus::Unmet, "Not fixed or accepted yet: F1."),
        (strict, Some(5), RequirementStatus::Unmet, "Not fixed or accepted yet: F1, F2, F3 and 2 others."),
        (
            loose,
            Some(1),
            RequirementStatus::NotApplicable,
            "Not fixed or accepted yet: F1. Under the current rules, this does not block the merge.",
        ),
    ] {
        let architecture_errors = errors.map(|count: u8| (1..=count).map(|number| format!("F{number}")).collect());
        let facts = GateFacts { policy, architecture_errors, ..ready() };
        assert_state(&facts, RequirementName::NoArchitectureError, state, why);
    }
    let draft = GateFacts { revisions: Vec::new(), ..ready() };
    assert_state(&draft, RequirementName::NoArchitectureError, RequirementStatus::NotApplicable, "There is no revision to check yet.");
}

#[test]
fn pages_name_errors_without_the_ids_of_their_rules() {
    let errors = ["No backup (F104, ledger (old))", "No flows (F206)", "No timeout (F301, A320)"].map(String::from);
    let facts = GateFacts { architecture_errors: Some(errors.into()), ..ready() };
    let requirement = find_requirement(&facts, RequirementName::NoArchitectureError);
    assert!(requirement.why.contains("(F104, ledger"), "{}", requirement.why);
    let shown = requirement.for_page();
    assert_eq!(shown.why, "Not fixed or accepted yet: No backup (ledger (old)), No flows and No timeout (A320).");
    assert!(!shown.who.contains("F101"), "{}", shown.who);
    let left = Gate::evaluate(&facts).things_left(&facts, person(0).id.unwrap(), true);
    assert_eq!(left[0].detail, "No backup (ledger (old)) and 2 others.");
}
