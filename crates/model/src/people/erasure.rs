//! What stands for an erased person.

/// The name of an erased account.
pub const FORMER_MEMBER: &str = "former member";

/// What follows from an erasure, for its confirmation.
pub const CONSEQUENCE: &str = "They leave all teams and can never sign in again. Their name and address go from pages, exports, search, \
    security events and waiting e-mails. What they wrote and their votes stay, as those of a “former member”, but their reviews of open \
    proposals no longer count. Decisions and old audit entries keep the name in the database, but no longer show it. \
    This cannot be undone.";

/// Replaces each of `names` after `prefix` by [`FORMER_MEMBER`], unless it is a part of a longer word.
pub fn mask(text: &str, prefix: &str, names: &[String]) -> String {
    let mut longest_first: Vec<String> = names.iter().map(|name| format!("{prefix}{name}")).collect();
    longest_first.sort_by_key(|name| std::cmp::Reverse(name.len()));
    let (mut masked, mut rest) = (String::with_capacity(text.len()), text);
    while let Some(first) = rest.chars().next() {
        let starts_word = !masked.ends_with(char::is_alphanumeric);
        let after_name = |name: &String| rest.strip_prefix(name.as_str()).filter(|after| !after.starts_with(char::is_alphanumeric));
        if let Some(after) = longest_first.iter().filter(|name| starts_word && name.len() > prefix.len()).find_map(after_name) {
            masked.extend([prefix, FORMER_MEMBER]);
            rest = after;
        } else {
            masked.push(first);
            rest = &rest[first.len_utf8()..];
        }
    }
    masked
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_whole_names_are_masked() {
        let names = ["Ann".to_owned(), "Ann Lée".to_owned(), String::new()];
        assert_eq!(
            mask("Ann Lée, Joann and Anna approved; so did Ann.", "", &names),
            "former member, Joann and Anna approved; so did former member."
        );
        assert_eq!(mask("Ann asked [@Ann](/x)", "@", &names), "Ann asked [@former member](/x)");
    }
}
