//! Which passwords can be chosen, and which verify.

use service::Passwords;
use service::signing_in::passwords::{MIN_ON_COMMAND_LINE, check};

#[tokio::test]
async fn only_the_exact_password_verifies() {
    let passwords = Passwords::default();
    let stored = passwords.hash("correct horse ").await.expect("hash");
    assert!(passwords.verify("correct horse ", Some(&stored)).await.expect("verify"));
    for wrong_password in ["correct horse", "Correct horse ", " correct horse ", ""] {
        assert!(!passwords.verify(wrong_password, Some(&stored)).await.expect("verify"), "{wrong_password}");
    }
}

#[tokio::test]
async fn a_long_password_is_not_truncated() {
    let passwords = Passwords::default();
    let long = "é".repeat(127);
    let stored = passwords.hash(&format!("{long}a")).await.expect("hash");
    assert!(!passwords.verify(&format!("{long}b"), Some(&stored)).await.expect("verify"));
}

#[tokio::test]
async fn verification_fails_without_an_account() {
    assert!(!Passwords::default().verify("anything at all", None).await.expect("verify"));
}

async fn is_accepted(password: &str) -> bool {
    check(password, MIN_ON_COMMAND_LINE, "ada.lovelace@example.org", "Ada Lovelace").await.is_ok()
}

#[tokio::test]
async fn length_is_counted_in_characters_and_any_characters_are_allowed() {
    let longest = "kwzjfhbq".repeat(16);
    for (password, accepted) in
        [("kwzjfhb", false), ("kwzjfhbq", true), ("ｋｗｚｊｆｈｂ", false), (&longest, true), (&format!("{longest}x"), false)]
    {
        assert_eq!(is_accepted(password).await, accepted, "{password}");
    }
}

#[tokio::test]
async fn common_and_personal_passwords_are_refused() {
    let common = "password Password1 P@ssw0rd p4ssword123 12345678 87654321 11111111 qwerty123 qwertyuiop 1q2w3e4r 1qaz2wsx iloveyou letmein! \
                  welcome1 admin123 abcd1234 quorum123 Quorum2026 changeme asdfghjkl aaaaaaaa ada.lovelace@example.org Lovelace1";
    for password in common.split(' ').chain(["        "]) {
        assert!(!is_accepted(password).await, "{password}");
    }
    for password in ["tulip anchor basil", "passworthy opinions", "quorum of seven herons", "Tr0ub4dor&3 wins"] {
        assert!(is_accepted(password).await, "{password}");
    }
}
