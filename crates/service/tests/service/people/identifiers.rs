//! The checks of names, e-mail addresses and slugs.

use proptest::prelude::*;
use service::input::identifiers::{email, name, slug, slugify};

#[test]
fn names_are_trimmed_and_limited() {
    assert_eq!(name("name", "  Ada Lovelace "), Ok("Ada Lovelace"));
    assert!(name("name", "   ").is_err());
    assert!(name("name", &"é".repeat(100)).is_ok());
    assert!(name("name", &"é".repeat(101)).is_err());
    assert!(name("name", "Ada\r\nBcc: everybody").is_err());
}

#[test]
fn addresses_are_checked_for_their_shape() {
    assert_eq!(email(" ada@example.org "), Ok("ada@example.org"));
    for invalid in ["", "ada", "ada@", "@example.org", "a b@example.org", "ada@example.org\nBcc: x@y.z"] {
        assert!(email(invalid).is_err(), "{invalid}");
    }
    assert!(email(&format!("{}@example.org", "a".repeat(254))).is_err());
}

proptest! {
    #[test]
    fn every_name_makes_a_usable_slug(name in ".*") {
        let made = slugify(&name);
        prop_assert!(slug(&made).is_ok(), "{}", made);
    }
}
