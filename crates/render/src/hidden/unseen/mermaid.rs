//! The source of a Mermaid diagram that its drawing may not show: comments, and labels that a style hides.

use std::collections::BTreeSet;
use std::sync::LazyLock;

use regex::Regex;

use self::cascade::Target;
use super::colours::Shade;
use super::maths;
use crate::hidden::invisible::invisible_runs;

mod cascade;

/// A statement that holds CSS, in lower case.
static STYLE: LazyLock<Regex> = LazyLock::new(|| regex(r"(?m)^[ \t]*(style|classdef|linkstyle)[ \t]+(.*)"));
/// Such a statement after another on its line.
static NEXT_STYLE: LazyLock<Regex> = LazyLock::new(|| regex(r";[ \t]*((?:style|classdef|linkstyle)[ \t])"));
/// A property of CSS, a setting, or an argument of a C4 style.
static SETTING: LazyLock<Regex> = LazyLock::new(|| regex(r#"([a-z0-9-]+)["']?[ \t]*[:=][ \t]*["']?([^\s,;"'})]*)"#));
/// The theme's colours for words whose names do not say "text color" or the like.
static OTHER_TEXT: LazyLock<Regex> = LazyLock::new(|| {
    regex(
        r"^json(key|string|number|boolean|null|summary)color$|(comment|viewdescription|rulename|linkink)color$|textink$|(column|leaf)label\d+$",
    )
});
/// The same for the grounds behind words.
static OTHER_FILL: LazyLock<Regex> =
    LazyLock::new(|| regex(r"(bkg|kanbancolumn)\d+$|(slot|section|leaf|block|terminal|special)fill(\d*|color)$"));
/// Mermaid writes `#8238;` for `&#8238;`, and `#zwj;` for `&zwj;`.
static ENTITY: LazyLock<Regex> = LazyLock::new(|| regex(r"&?#(?:([0-9]+|x[[:xdigit:]]+)|([a-zA-Z]+));"));

/// The colours of labels and of nodes in `app/editor/src/embeds/diagrams/mermaid-frame/theme.ts`. A bare fill is always drawn light.
const LIGHT_TEXT: [u8; 3] = [0x1d, 0x22, 0x30];
const NODES: [[u8; 3]; 2] = [[0xee, 0xf1, 0xfb], [0x26, 0x2d, 0x42]];
/// In pixels or points.
const MIN_FONT_SIZE: f64 = 8.0;
/// A wider outline covers the letters of a label.
const MAX_STROKE_WIDTH: f64 = 10.0;
const MIN_OPACITY: f64 = 0.3;

/// Returns a label with all of the source if a part may be hidden, or else with its comments, if it has any.
pub fn unseen(source: &str) -> Option<(&'static str, String)> {
    if may_hide_label(source) {
        return Some(("Part of this diagram may be hidden", source.trim().to_owned()));
    }
    let is_comment =
        |line: &&str| line.strip_prefix("%%").is_some_and(|rest| !rest.starts_with('{') && rest.contains(char::is_alphanumeric));
    let comments: Vec<&str> = source.lines().map(str::trim).filter(is_comment).collect();
    (!comments.is_empty()).then(|| ("This diagram has comments that are not shown", comments.join("\n")))
}

pub fn may_hide_label(source: &str) -> bool {
    let entity = |found: &regex::Captures<'_>| match found.get(1) {
        Some(number) => format!("&#{};", number.as_str()),
        None => format!("&{};", &found[2]),
    };
    // On one line and without backticks, none of it is code to the Markdown parser.
    let labels = ENTITY.replace_all(source, entity).replace(['`', '~', '\n', '\t'], " ");
    !invisible_runs(labels.trim_start_matches(' ')).is_empty()
        || source.split("$$").skip(1).step_by(2).any(|tex| maths::hidden_part(tex).is_some())
        || has_hiding_style(&source.to_lowercase())
}

fn has_hiding_style(source: &str) -> bool {
    let source = NEXT_STYLE.replace_all(source, "\n$1");
    let css = STYLE.captures_iter(&source).map(|found| found.extract::<2>());
    let mut styles: Vec<_> = css.map(|(_, [keyword, rest])| (Target::of_statement(keyword, rest), Colours::of_css(rest))).collect();
    let (calls, others): (Vec<&str>, Vec<&str>) = source.lines().partition(|line| line.contains('$'));
    styles.extend(calls.into_iter().map(|line| (Target::of_call(line), Colours::of_settings(line))));
    styles.push((Target::Classes("default"), Colours::of_settings(&others.join("\n"))));
    let styles: Option<Vec<_>> = styles.into_iter().map(|(target, colours)| Some((target, colours?))).collect();
    styles.is_none_or(|styles| {
        hides_alone(&styles.iter().map(|(_, colours)| colours).collect::<Vec<_>>()) || cascade::hides_together(&source, &styles)
    })
}

fn hides_alone(groups: &[&Colours]) -> bool {
    // A label without a fill of its own can be on any.
    let any_fill: BTreeSet<Shade> = groups.iter().flat_map(|group| &group.fills).copied().chain(NODES.map(Shade::of)).collect();
    groups.iter().any(|Colours { texts, fills, .. }| {
        let is_lost = |text: Shade, fills: &BTreeSet<Shade>| fills.iter().any(|&fill| text.is_lost_on(fill));
        (texts.is_empty() && is_lost(Shade::of(LIGHT_TEXT), fills))
            || texts.iter().any(|&text| is_lost(text, if fills.is_empty() { &any_fill } else { fills }))
    })
}

/// The colours that are set together.
#[derive(Default)]
struct Colours {
    texts: BTreeSet<Shade>,
    fills: BTreeSet<Shade>,
    /// Whether the page shows through the fill.
    is_clear: bool,
}

impl Colours {
    /// Returns `None` unless every property is known to leave a label readable.
    fn of_css(css: &str) -> Option<Self> {
        let mut colours = Self::default();
        for (_, [name, value]) in SETTING.captures_iter(css).map(|found| found.extract()) {
            match name {
                "color" => _ = colours.texts.insert(Shade::parse(value)?),
                "fill" if matches!(value, "none" | "transparent") => colours.is_clear = true,
                "fill" => _ = colours.fills.insert(Shade::parse(value)?),
                "font-size" if is_readable_size(value) => {}
                "opacity" | "fill-opacity" if value.parse().is_ok_and(|opacity: f64| opacity >= MIN_OPACITY) => {}
                "stroke-width" if pixels(value).is_some_and(|width| width <= MAX_STROKE_WIDTH) => {}
                "stroke" | "stroke-dasharray" | "stroke-dashoffset" | "stroke-opacity" | "rx" | "ry" | "text-align" | "font-weight"
                | "font-style" | "font-family" | "text-decoration" => {}
                // The only animation that Mermaid defines moves the dashes of a line.
                "animation" if value == "dash" => {}
                _ => return None,
            }
        }
        // An escape or a comment can disguise a property.
        (!css.replace("\\,", ",").contains(['\\', '*'])).then_some(colours)
    }

    /// Returns `None` if a setting can hide a label. Other words before a colon are a label's own.
    fn of_settings(text: &str) -> Option<Self> {
        let mut colours = Self::default();
        for (_, [name, value]) in SETTING.captures_iter(text).map(|found| found.extract()) {
            let ends = |endings: &[&str]| endings.iter().any(|ending| name.ends_with(ending));
            if name == "themecss" || (ends(&["fontsize"]) && !is_readable_size(value)) {
                return None;
            } else if ends(&["textcolor", "fontcolor", "labelcolor", "titlecolor"]) || OTHER_TEXT.is_match(name) {
                colours.texts.insert(Shade::parse(value)?);
            } else if ends(&["bgcolor", "primarycolor", "bkg", "bkgcolor", "labelbackground"]) || OTHER_FILL.is_match(name) {
                colours.fills.extend(Shade::parse(value));
            }
        }
        Some(colours)
    }
}

fn is_readable_size(size: &str) -> bool {
    let relative = size.strip_suffix("em").and_then(|em| em.trim_end_matches('r').parse().ok()).map(|em: f64| em * 16.0);
    relative.or_else(|| pixels(size)).is_some_and(|size| size >= MIN_FONT_SIZE)
}

fn pixels(length: &str) -> Option<f64> {
    length.trim_end_matches("px").trim_end_matches("pt").parse().ok()
}

fn regex(pattern: &str) -> Regex {
    Regex::new(pattern).expect("the pattern is valid")
}
