//! Short names for a person and for their browser.

/// Returns the first letters of a name's first and last word.
pub fn initials(name: &str) -> String {
    // An imported author may be a handle such as "@ada".
    let mut letters = name.split_whitespace().filter_map(|word| word.chars().find(|sign| !sign.is_ascii_punctuation()));
    let (first, last) = (letters.next(), letters.next_back());
    first.into_iter().chain(last).flat_map(char::to_uppercase).collect()
}

/// Returns a name such as "Firefox on Linux". User agents name other browsers too, so the order matters.
pub fn browser_name(user_agent: &str) -> String {
    let first =
        |patterns: &[(&str, &'static str)]| patterns.iter().find(|(pattern, _)| user_agent.contains(pattern)).map(|(_, name)| *name);
    let name = first(&[("Edg", "Edge"), ("OPR/", "Opera"), ("Firefox/", "Firefox"), ("Chrome/", "Chrome"), ("Safari/", "Safari")]);
    let system = first(&[
        ("Android", "Android"),
        ("iPhone", "iPhone"),
        ("iPad", "iPad"),
        ("Windows", "Windows"),
        ("Mac OS", "macOS"),
        ("Linux", "Linux"),
    ]);
    match (name, system) {
        (Some(name), Some(system)) => format!("{name} on {system}"),
        (Some(name), None) => name.into(),
        _ if user_agent.is_empty() => "Unknown browser".into(),
        _ => user_agent.chars().take(60).collect(),
    }
}

#[cfg(test)]
mod tests {
    use super::{browser_name, initials};

    #[test]
    fn initials_come_from_the_first_and_last_word() {
        assert_eq!(initials("Ada Byron King"), "AK");
        assert_eq!(initials("émile"), "É");
        assert_eq!(initials("@ada"), "A");
        assert_eq!(initials("  "), "");
    }

    #[test]
    fn browsers_are_recognised_although_their_user_agents_name_others() {
        let edge = "Mozilla/5.0 (Windows NT 10.0; Win64; x64) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/141.0 Safari/537.36 Edg/141.0";
        assert_eq!(browser_name(edge), "Edge on Windows");
        let safari = "Mozilla/5.0 (iPhone; CPU iPhone OS 26_0 like Mac OS X) AppleWebKit/605.1.15 Version/26.0 Mobile Safari/604.1";
        assert_eq!(browser_name(safari), "Safari on iPhone");
        assert_eq!(browser_name("curl/8"), "curl/8");
    }
}
