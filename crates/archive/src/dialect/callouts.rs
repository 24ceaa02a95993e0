//! Notion's `<aside>`, Outline's `:::warning` and Obsidian's `> [!info] Title` become GitHub's alerts.

use super::Verbatim;
use crate::status::is_among;

/// GitHub's five kinds, each with the names that other programs have for it.
const KINDS: [(&str, &str); 5] = [
    ("NOTE", "note info abstract summary tldr todo question help faq example quote cite"),
    ("TIP", "tip hint success check done"),
    ("IMPORTANT", "important"),
    ("WARNING", "warning attention"),
    ("CAUTION", "caution danger error bug failure fail missing"),
];

/// A callout whose last line has yet to come.
struct Open<'a> {
    indent: &'a str,
    end: &'static str,
}

/// Also drops the lone backslash that Outline writes for an empty paragraph.
pub fn convert(text: &str) -> String {
    let (verbatim, mut lines, mut open) = (Verbatim::of(text), Vec::<String>::new(), Vec::<Open<'_>>::new());
    let [last_aside, last_fence] = ["</aside>", ":::"].map(|end| text.rfind(end).unwrap_or(0));
    let (mut at, mut skips_blank) = (0, false);
    for line in text.split('\n') {
        let (words, start) = (line.trim(), at + line.len() - line.trim_start().len());
        at += line.len() + 1;
        let indent = open.last().map_or("", |inner| inner.indent);
        let margin = open.first().map_or("", |outer| outer.indent).to_owned() + &"> ".repeat(open.len());
        let is_blank = |line: &String| line.trim_matches(['>', ' ']).is_empty();
        let own = line.strip_prefix(indent).unwrap_or(line);
        if std::mem::take(&mut skips_blank) && words.is_empty() {
            continue;
        }
        if verbatim.contains(start) {
            lines.push(margin + own);
        } else if open.pop_if(|inner| inner.end == words).is_some() {
            while lines.pop_if(|last| is_blank(last)).is_some() {}
            // The next paragraph would otherwise continue the alert.
            lines.push(margin.strip_suffix("> ").unwrap_or_default().trim_end().to_owned());
            skips_blank = true;
        } else if let Some((kind, title, end)) =
            opening(words).filter(|(.., end)| at <= if *end == ":::" { last_fence } else { last_aside })
        {
            let indent = &line[..line.len() - line.trim_start().len()];
            lines.extend(head(&[if open.is_empty() { indent } else { &margin }, "> "].concat(), kind, title));
            open.push(Open { indent, end });
            skips_blank = true;
        } else if words == "\\" && lines.last().is_none_or(is_blank) {
            skips_blank = true;
        } else if let Some((marks, kind, title)) = titled_alert(own) {
            lines.extend(head(&(margin + marks), kind, title));
        } else {
            lines.push(if words.is_empty() && !open.is_empty() { margin.trim_end().to_owned() } else { margin + own });
        }
    }
    lines.join("\n")
}

fn head(margin: &str, kind: &str, title: &str) -> Vec<String> {
    let title = (!title.is_empty()).then(|| [format!("{margin}**{title}**"), margin.trim_end().to_owned()]);
    std::iter::once(format!("{margin}[!{kind}]")).chain(title.into_iter().flatten()).collect()
}

fn kind_of(name: &str) -> Option<&'static str> {
    KINDS.iter().find(|(_, names)| is_among(&name.to_lowercase(), names)).map(|(kind, _)| *kind)
}

/// Returns the kind, the title and the closing line of the callout that a line opens.
fn opening(words: &str) -> Option<(&'static str, &str, &'static str)> {
    if words == "<aside>" {
        return Some(("NOTE", "", "</aside>"));
    }
    let rest = words.strip_prefix(":::")?.trim_start();
    let (name, title) = rest.split_at(rest.find([' ', '[']).unwrap_or(rest.len()));
    Some((kind_of(name)?, title.trim_matches([' ', '[', ']']), ":::"))
}

/// Returns the quotation's marks, the kind and the title of an alert that GitHub would show as typed.
fn titled_alert(line: &str) -> Option<(&str, &'static str, &str)> {
    let (marks, rest) = line.split_once("[!").filter(|(marks, _)| marks.contains('>') && marks.trim_matches(['>', ' ']).is_empty())?;
    let (name, title) = rest.split_once(']').filter(|(_, title)| !title.starts_with('('))?;
    let kind = kind_of(name)?;
    (!kind.eq_ignore_ascii_case(name) || !title.trim().is_empty()).then(|| (marks, kind, title.trim_start_matches(['+', '-']).trim()))
}
