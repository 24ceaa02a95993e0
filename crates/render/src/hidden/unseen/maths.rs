//! Whether KaTeX may draw less of a formula than its source says.

use std::collections::HashSet;
use std::sync::LazyLock;

use regex::Regex;

use super::colours::Shade;

mod limits;

/// A command, a comment with words, a length, or a letter or digit.
static TOKEN: LazyLock<Regex> =
    LazyLock::new(|| regex(r"\\(?:[a-zA-Z@]+|(?s:.))|%[ \t]*\S|[0-9.]+\s*(?:e[mx]|mu|p[tx]|bp|[mc]m|in)|[[:alnum:]]"));

const FAINT: &str = "Part of this formula may be too faint to read";
const COVERED: &str = "Parts of this formula may cover each other";
const INCOMPLETE: &str = "This formula may not show all of its source";

/// The commands that can hide something, with what a reviewer is told. The colours with a capital letter are KaTeX's palette.
static HIDING: LazyLock<[(Regex, &str); 6]> = LazyLock::new(|| {
    [
        ("[hv]?phantom", "Part of this formula is invisible"),
        ("tiny | sixptsize", "Part of this formula is too small to read"),
        ("(?:math)?reflectbox", "Part of this formula is mirrored"),
        ("(?:math)?[lrc]lap | smash | tmspace", COVERED),
        ("f?colorbox | (?:blue|teal|green|gold|red|maroon|purple|mint|gray)[A-I] | kaBlue", FAINT),
        (
            "char | [gex]?def | (?:future)?let | (?:new|renew|provide)command | mathchoice | TextOrMath | (?:err)?message | show | .*@.*
            | href | url | includegraphics | html[A-Z].*",
            INCOMPLETE,
        ),
    ]
    .map(|(names, label)| (regex(&format!("(?x)^(?:{names})$")), label))
});

static LENGTH: LazyLock<Regex> = LazyLock::new(|| regex(r"^[*\s]*[{\[]?\s*([-+]?)\s*([0-9.]+)\s*([a-z]{2})"));

/// The page's background in the light and the dark theme: `--surface` in `style/tokens.css`.
const BACKGROUNDS: [[u8; 3]; 2] = [[0xfc, 0xfd, 0xfe], [0x12, 0x15, 0x1a]];
/// In em. A digit is half an em wide, so a longer step back prints over it.
const MAX_STEP_BACK: f64 = 0.4;
/// In em. What is raised further can leave the formula's box, which cuts it off.
const MAX_RAISE: f64 = 1.0;

/// Returns a label that says what may be hidden.
pub fn hidden_part(tex: &str) -> Option<&'static str> {
    let (mut back, mut limits) = (0.0, HashSet::new());
    for token in TOKEN.find_iter(tex) {
        let rest = &tex[token.end()..];
        let Some(command) = token.as_str().strip_prefix('\\') else {
            if token.as_str().starts_with('%') {
                return Some("This formula has a comment that is not shown");
            }
            if token.len() == 1 {
                back = 0.0;
            }
            continue;
        };
        limits.extend(limits::clapped(command, rest));
        match command {
            "color" | "textcolor" if !is_readable(rest) => return Some(FAINT),
            "raisebox" if length(rest).is_none_or(|height| height.abs() > MAX_RAISE) => return Some(INCOMPLETE),
            "\\" if rest.starts_with('[') && length(rest).is_none_or(|gap| gap < -MAX_STEP_BACK) => return Some(COVERED),
            "kern" | "mkern" | "hskip" | "mskip" | "hspace" => back -= length(rest).unwrap_or(f64::NEG_INFINITY).min(0.0),
            "!" | "negthinspace" => back += 3.0 / 18.0,
            "negmedspace" | "negthickspace" => back += 5.0 / 18.0,
            // Integral signs lean, and are commonly set close together.
            "int" => back = -MAX_STEP_BACK,
            "mathclap" | "clap" if limits.contains(&rest.len()) => {}
            _ => {
                if let Some((_, label)) = HIDING.iter().find(|(names, _)| names.is_match(command)) {
                    return Some(label);
                }
            }
        }
        if back > MAX_STEP_BACK {
            return Some(COVERED);
        }
    }
    None
}

/// Takes what follows a colour command.
fn is_readable(rest: &str) -> bool {
    let shade = rest.trim_start().strip_prefix('{').and_then(|rest| Shade::parse(rest.split_once('}')?.0.trim()));
    shade.is_some_and(|shade| !BACKGROUNDS.iter().any(|&background| shade.is_lost_on(Shade::of(background))))
}

/// Returns the length that a text starts with, in em.
fn length(text: &str) -> Option<f64> {
    let (_, [sign, number, unit]) = LENGTH.captures(text)?.extract();
    let em = match unit {
        "em" => 1.0,
        "ex" => 0.431,
        "mu" => 1.0 / 18.0,
        "pt" | "px" | "bp" => 0.1,
        "mm" => 0.285,
        "cm" => 2.85,
        "in" => 7.23,
        _ => return None,
    };
    Some(number.parse::<f64>().ok()? * if sign == "-" { -em } else { em })
}

fn regex(pattern: &str) -> Regex {
    Regex::new(pattern).expect("the pattern is valid")
}
