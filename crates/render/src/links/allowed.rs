//! The URLs that a document may link to.

use crate::structure::slugs;

/// The URL schemes allowed in links.
pub const SCHEMES: [&str; 3] = ["http", "https", "mailto"];

/// Returns the `href` for a link destination, if it has an allowed scheme or is a path or a fragment.
///
/// Strips white space and control characters, which browsers ignore before and inside a scheme (URL Standard, "basic URL parser").
pub fn href(destination: &str) -> Option<String> {
    let bare: String = destination.chars().filter(|c| !c.is_ascii_control() && !c.is_whitespace()).collect();
    if let Some(fragment) = bare.strip_prefix('#') {
        return Some(slugs::target(fragment));
    }
    match scheme(&bare) {
        Some(scheme) => SCHEMES.iter().any(|allowed| scheme.eq_ignore_ascii_case(allowed)).then_some(bare),
        None if bare.is_empty() => None,
        None => Some(bare),
    }
}

/// Returns whether a URL is on another host, which the browser may follow as a link but not load as an image.
pub fn is_remote(href: &str) -> bool {
    scheme(href).is_some() || href.starts_with("//")
}

/// Returns the text before the first colon, unless that colon is part of a path, query or fragment.
fn scheme(address: &str) -> Option<&str> {
    let (head, _) = address.split_once(':')?;
    (!head.contains(['/', '?', '#'])).then_some(head)
}

#[cfg(test)]
mod tests {
    use super::href;

    #[test]
    fn only_safe_schemes_are_allowed() {
        for good in
            ["https://a.example/x?y=javascript:1", "HTTP://a.example", "mailto:a@b.example", "/teams/a", "../b.md", "a?b:c", "//a.example"]
        {
            assert_eq!(href(good).as_deref(), Some(good));
        }
        let bad = [
            "javascript:alert(1)",
            " java\nscript:alert(1)",
            "JaVaScRiPt:x",
            "data:text/html,x",
            "vbscript:x",
            "\u{1}javascript:x",
            "file:///etc",
            "blob:x",
            ":x",
            "",
        ];
        for bad in bad {
            assert_eq!(href(bad), None, "{bad:?}");
        }
    }

    #[test]
    fn a_fragment_link_gets_the_anchor_prefix() {
        assert_eq!(href("#goals").as_deref(), Some("#s-goals"));
    }
}
