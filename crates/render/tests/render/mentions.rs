//! Mentions of people by name in comments.

use model::ids::AccountId;
use model::references::Mentionable;
use model::request::Party;
use uuid::Uuid;

const PERSON_URL: &str = "/teams/payments/people#person-00000000-0000-0000-0000-000000000001";

/// Links the mentions in a comment, where all of these names belong to the same person.
fn link_mentions(text: &str, names: &[&str]) -> String {
    let party = Party::Person(AccountId(Uuid::from_u128(1)));
    let called: Vec<Mentionable> = names.iter().map(|name| Mentionable { party, name: (*name).into(), team: "payments".into() }).collect();
    render::link_mentions(text, &called)
}

#[test]
fn a_name_after_an_at_sign_becomes_a_mention_ignoring_case_and_longest_first() {
    let names = ["Ada", "Ada Lovelace"];
    assert_eq!(link_mentions("@ada lovelace, @Ada!", &names), format!("[@Ada Lovelace]({PERSON_URL}), [@Ada]({PERSON_URL})!"));
    assert_eq!(link_mentions("é **@Ada**\n\n- (@Ada)", &names), format!("é **[@Ada]({PERSON_URL})**\n\n- ([@Ada]({PERSON_URL}))"));
    assert_eq!(link_mentions("@A [b]", &["A [b]"]), format!("[@A \\[b\\]]({PERSON_URL})"));
}

#[test]
fn unknown_names_and_names_in_code_or_links_stay_unchanged() {
    for text in ["@Adam", "mail@Ada", "`@Ada`", "[@Ada](https://a.example)", "```\n@Ada\n```", "@ Ada", "@", "$@Ada$"] {
        assert_eq!(link_mentions(text, &["Ada"]), text);
    }
}
