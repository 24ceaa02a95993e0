//! Finds the designs that a pull request names.

use std::sync::LazyLock;

use model::pull_request::{DesignName, Named};
use pulldown_cmark::{Event, Parser, Tag};
use regex::{Captures, Regex};

/// An address, or a name. The slug is lazy, so that `D-12/D-13` is two designs, and short, so that no search runs far ahead.
static NAME: LazyLock<Regex> = LazyLock::new(|| {
    let address = r"/teams/(?<at>[a-z0-9-]+)/designs/(?:d-)?(?<page>\d+)(?:/proposals/(?<subpage>\d+))?";
    let name = r"\b(?:(?<team>[a-z0-9][a-z0-9-]{0,63})/)??d-(?<number>\d+)(?:@v?(?<version>\d+)|[/ -]p-(?<proposal>\d+))?";
    pattern(&format!(r"(?i-u)(?:{address}|{name})\b"))
});

/// It can be a heading, an item of a list, or bold.
static DESIGN_LINE: LazyLock<Regex> = LazyLock::new(|| pattern(r"(?i)^(?:[\s>*#+-]|\d+[.)]|\[[ x]\])*designs?[\s*]*:"));

/// Before a slash in a title, these are kinds of work and no teams.
const KINDS: [&str; 10] = ["feat", "feature", "fix", "bugfix", "hotfix", "chore", "docs", "refactor", "perf", "test"];

/// Each is a search of its own, so that openings without an end cost only one pass.
static HIDDEN_HTML: LazyLock<[Regex; 3]> =
    LazyLock::new(|| [r"(?s)<!--.*?-->", r"(?is)<pre[ >].*?</pre>", r"(?is)<code[ >].*?</code>"].map(pattern));

fn pattern(text: &str) -> Regex {
    Regex::new(text).expect("a valid pattern")
}

/// Returns what a pull request names, for the team that has or had these slugs.
///
/// An address or `payments/D-12` counts anywhere, and `D-12` alone in the title, the branch or a line `Design: D-12`. Code and HTML
/// comments do not count.
pub fn named_designs(title: &str, body: &str, branch: &str, slugs: &[String]) -> Named {
    let mut named = Named::default();
    let (title, body) = (prose(title.trim()), prose(body));
    let lines = body.lines().map(|line| (line, DESIGN_LINE.is_match(line)));
    for (line, is_number_enough) in [(title.as_str(), true)].into_iter().chain(lines) {
        for found in NAME.captures_iter(line) {
            match found.name("at").or(found.name("team")) {
                Some(team) if slugs.iter().any(|slug| slug.eq_ignore_ascii_case(team.as_str())) => named.add(read(&found)),
                Some(kind) if is_number_enough && KINDS.contains(&kind.as_str().to_ascii_lowercase().as_str()) => named.add(read(&found)),
                Some(_) => named.has_other_team = true,
                None if is_number_enough => named.add(read(&found)),
                None => {}
            }
        }
    }
    // What precedes a slash in a branch is a person or a kind of work, as in `ada/d-12`.
    NAME.captures_iter(&branch.replace('_', " ")).for_each(|found| named.add(read(&found)));
    named
}

/// A number that is too large becomes one that nothing has, so that it holds the pull request.
fn read(found: &Captures<'_>) -> DesignName {
    let number = |group: &str| found.name(group).map(|digits| digits.as_str().parse().unwrap_or(i32::MAX));
    DesignName {
        number: number("number").or(number("page")).unwrap_or_default(),
        version: number("version"),
        proposal: number("proposal").or(number("subpage")),
    }
}

/// Returns Markdown without its code and comments, and with plain hyphens and spaces.
fn prose(markdown: &str) -> String {
    let source = markdown.trim_start_matches('\u{feff}').replace("\r\n", "\n").replace('\r', "\n");
    let (mut text, mut from) = (String::new(), 0);
    for (event, range) in Parser::new(&source).into_offset_iter() {
        let gap = match event {
            Event::Code(_) => ' ',
            Event::Start(Tag::CodeBlock(_)) => '\n',
            _ => continue,
        };
        text.push_str(source.get(from..range.start).unwrap_or_default());
        text.push(gap);
        from = range.end;
    }
    text.push_str(&source[from..]);
    let text = HIDDEN_HTML.iter().fold(text, |text, hidden| hidden.replace_all(&text, " ").into_owned());
    text.replace(['\u{2010}', '\u{2011}', '\u{2013}'], "-").replace(['_', '\u{a0}'], " ")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn names(title: &str, body: &str, branch: &str) -> String {
        let named = named_designs(title, body, branch, &["payments".into(), "pay-old".into()]);
        let all = named.designs.iter().map(ToString::to_string).chain(named.has_other_team.then(|| "other".into()));
        all.collect::<Vec<_>>().join(" ")
    }

    #[test]
    fn a_description_needs_the_team_an_address_or_a_design_line() {
        for (body, expected) in [
            ("As in D-12.", ""),
            ("As in payments/D-12, and (Pay-Old/d-13@v3).", "D-12 D-13@v3"),
            ("See [D-12](https://q.example.org/teams/payments/designs/12/proposals/4/review?to=2#a).", "D-12/P-4"),
            ("<a href=\"https://q.example.org/teams/pay-old/designs/12?details=open\">it</a>", "D-12"),
            ("Why\r\n\r\nDesign: D-12/P-4\r\nNot D-13\r\n", "D-12/P-4"),
            ("\u{feff}- **Designs:** _D\u{2011}12_,\u{a0}D-13 P-2", "D-12 D-13/P-2"),
            ("1. Design: D-12\n- [X] Design: D-13", "D-12 D-13"),
            ("Design: D-12, D-12@v2, D-12", "D-12@v2"),
            ("Design: D-12/P-99999999999", "D-12/P-2147483647"),
            ("Design: risk/D-12 and /teams/risk/designs/13", "other"),
            ("pre-payments/D-12", "other"),
        ] {
            assert_eq!(names("", body, ""), expected, "{body}");
        }
    }

    #[test]
    fn code_and_comments_do_not_count() {
        for body in [
            "<!--\r\nDesign: D-12\r\n\r\npayments/D-12\r\n-->",
            "Design: <!-- such as D-12 -->",
            "`payments/D-12`",
            "```\nDesign: D-12\n```",
            "Run:\n\n    quorum gate payments/D-12",
            "<code>payments/D-12</code>",
        ] {
            assert_eq!(names("", &format!("{body}\n\nDesign: D-1"), ""), "D-1", "{body}");
        }
        assert_eq!(names("", "`<!--`\nDesign: D-1\n`-->`", ""), "D-1");
    }

    #[test]
    fn a_title_or_a_branch_needs_only_the_number() {
        for (title, expected) in [
            ("[D-12] Ledger", "D-12"),
            ("Feat/D-12: ledger", "D-12"),
            ("risk/D-12", "other"),
            ("D-12/D-13: both", "D-12 D-13"),
            ("ID-12, 3D-12 and D-12x", ""),
        ] {
            assert_eq!(names(title, "", ""), expected, "{title}");
        }
        for (branch, expected) in [("d-12-ledger", "D-12"), ("ada/D-12_ledger", "D-12"), ("fix-d-12-p-4", "D-12/P-4"), ("build-12", "")] {
            assert_eq!(names("", "", branch), expected, "{branch}");
        }
    }

    #[test]
    fn it_keeps_one_name_more_than_the_limit() {
        let body: Vec<String> = (1..2_000).map(|number| format!("<!-- <code></code> payments/D-{number}")).collect();
        assert_eq!(names("", &body.join("\n"), "").split(' ').count(), model::pull_request::MAX_NAMED + 1);
    }
}
