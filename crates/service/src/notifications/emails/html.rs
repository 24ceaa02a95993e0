//! An e-mail as HTML, without pictures. Its layout is in tables and inline styles, so a mail program may drop the style sheet. Pure.
//!
//! Classic Outlook pads only table cells and ignores `max-width`. Only it reads `[if mso]` comments and `mso-` properties.

use render::escape;
use render::rich_text::{Line, Mark, Span, Tone};

use crate::notifications::messages::Message;

/// The colours are those of `style/tokens.css`.
const HEAD: &str = r#"<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<style>
@media (max-width: 480px) { .card { padding: 20px 18px !important } }
@media (prefers-color-scheme: dark) {
  .page { background: #0d0f14 !important }
  .card { background: #191c23 !important; color: #e5e8ed !important }
  .card, .part, .quote { border-color: #363a44 !important }
  .muted { color: #a4a9b4 !important }
  .link { color: #97b1fa !important }
  .neutral, code { background: #2c3038 !important; color: #d0d4dc !important }
  .good { background: #14301e !important; color: #78d19a !important }
  .bad { background: #441d1b !important; color: #f7958d !important }
}
</style>
<!--[if mso]><style>td, p, h1, a, blockquote { font-family: 'Segoe UI', Arial, sans-serif !important } td { font-size: 15px }</style><![endif]-->"#;
const TABLE: &str = r#"table role="presentation" cellpadding="0" cellspacing="0""#;
/// The fixed layout makes a long word wrap instead of widening the table.
const FULL_WIDTH: &str = r#"width="100%" style="table-layout:fixed;font:inherit;color:inherit""#;
const FONT: &str = "font-family:Inter,-apple-system,'Segoe UI',Roboto,Arial,sans-serif;line-height:1.5;overflow-wrap:break-word";
const CARD: &str = "padding:28px 32px;border:1px solid #dddfe5;border-radius:10px;background:#ffffff;color:#1d222b;font-size:15px";
const MUTED: &str = "color:#585e6a;font-size:13px";
const BUTTON: &str = "display:inline-block;padding:8px 16px;color:#ffffff;font-size:15px;font-weight:600;text-decoration:none";
/// The link has the padding so that all of the button can be clicked, and the cell repeats it for Outlook.
const BUTTON_CELL: &str = "mso-padding-alt:8px 16px;border-radius:6px;background:#3858c3";
const CODE: &str = "padding:1px 3px;border-radius:3px;background:#edeff3;font:13px Menlo,Consolas,monospace;white-space:pre-wrap";
const TAG: &str = "padding:2px 6px;border-radius:4px;font-size:12px;font-weight:600;white-space:nowrap";

pub(super) fn write(messages: &[Message], reason: &str, links: &[Span]) -> String {
    // The subject never changes, so the preview beside it has to tell the news.
    let news = messages.iter().take(1).flat_map(|first| [&first.headline].into_iter().chain(&first.lead));
    let preview = news.map(|words| text(words)).collect::<Vec<_>>().join(" ");
    let cards = messages.iter().map(card).collect::<Vec<_>>().join(gap(12).as_str());
    let (reason, links) = (text(reason), links.iter().map(span).collect::<Vec<_>>().join(" · "));
    format!(
        r#"<!DOCTYPE html>
<html lang="en">
<head>{HEAD}</head>
<body class="page" style="margin:0;background:#f3f4f7">
<div style="display:none;mso-hide:all">{preview}</div>
<{TABLE} {FULL_WIDTH}><tr><td style="padding:16px 8px">
<!--[if mso]><{TABLE} width="600" align="center" style="width:600px"><tr><td><![endif]-->
<div style="max-width:600px;margin:0 auto"><{TABLE} {FULL_WIDTH}>
{cards}
<tr><td class="muted" style="padding:12px 2px;{FONT};{MUTED}">{reason} {links}</td></tr>
</table></div>
<!--[if mso]></td></tr></table><![endif]-->
</td></tr></table>
</body>
</html>
"#
    )
}

fn card(Message { context, headline, lead, action, link, sections, .. }: &Message) -> String {
    let [context, headline, link] = [context, headline, link].map(|words| text(words));
    let lead = lead.as_ref().map_or_default(|lead| format!(r#"<p style="margin:6px 0 0">{}</p>"#, text(lead)));
    let sections: String = sections.iter().map(|lines| section(lines)).collect();
    format!(
        r#"<tr><td class="card" style="{FONT};{CARD}">
<p class="muted" style="margin:0;{MUTED}">{context}</p>
<h1 style="margin:4px 0 0;font-size:20px;line-height:1.3">{headline}</h1>
{lead}
<{TABLE} {FULL_WIDTH}><tr><td style="padding-top:16px">
<{TABLE}><tr><td style="{BUTTON_CELL}"><a href="{link}" style="{BUTTON}">{action}</a></td></tr></table>
</td></tr>{sections}</table></td></tr>"#
    )
}

/// Returns an empty row of this many pixels.
fn gap(height: u8) -> String {
    format!("\n<tr><td height=\"{height}\" style=\"font-size:1px;line-height:{height}px;mso-line-height-rule:exactly\">&nbsp;</td></tr>\n")
}

fn section(lines: &[Line]) -> String {
    let lines: String = lines.iter().map(line).collect();
    let (above, style) = (gap(22), "padding-top:8px;border-top:1px solid #dddfe5");
    format!("{above}<tr><td class=\"part\" style=\"{style}\"><{TABLE} {FULL_WIDTH}>\n{lines}</table></td></tr>\n")
}

fn line(line: &Line) -> String {
    let mut words: String = line.spans.iter().map(span).collect();
    if line.depth > 0 {
        let (marker, width) = (line.marker.as_deref().unwrap_or_default(), line.depth * 22);
        let marker = format!(
            r#"<td width="{width}" align="right" valign="top" style="text-align:end;white-space:nowrap">{marker}&nbsp;&nbsp;</td>"#
        );
        words = format!(
            r#"<{TABLE} style="font:inherit;color:inherit"><tr>{marker}<td style="word-break:break-word">{words}</td></tr></table>"#
        );
    }
    if line.is_quoted {
        let above = if line.is_tight { String::new() } else { gap(16) };
        let quote = format!(r#"<blockquote dir="auto" class="muted" style="margin:0;{MUTED}">{words}</blockquote>"#);
        return format!("{above}<tr><td class=\"quote\" style=\"padding-left:10px;border-left:2px solid #dddfe5\">{quote}</td></tr>\n");
    }
    format!("<tr><td dir=\"auto\" style=\"padding-top:{}px\">{words}</td></tr>\n", if line.is_tight { 3 } else { 10 })
}

fn span(span: &Span) -> String {
    let words = span.marks.iter().fold(text(&span.text), |words, mark| match mark {
        Mark::Code => format!(r#"<code style="{CODE}">{words}</code>"#),
        Mark::Bold => format!("<strong>{words}</strong>"),
        Mark::Italic => format!("<em>{words}</em>"),
        Mark::Strike => format!("<s>{words}</s>"),
        Mark::Tag(Tone::Good) => format!(r#"<span class="good" style="{TAG};background:#dff7e5;color:#1c683f">{words}</span>"#),
        Mark::Tag(Tone::Bad) => format!(r#"<span class="bad" style="{TAG};background:#ffeae7;color:#b32322">{words}</span>"#),
        Mark::Tag(Tone::Neutral) => format!(r#"<span class="neutral" style="{TAG};background:#edeff3;color:#585e6a">{words}</span>"#),
    });
    match &span.link {
        Some(link) => format!(r#"<a class="link" style="color:#3857ba;text-decoration:none" href="{}">{words}</a>"#, text(link)),
        None => words,
    }
}

fn text(words: &str) -> String {
    let mut out = String::with_capacity(words.len());
    escape::attribute(&mut out, &Span::plain(words).text);
    out
}
