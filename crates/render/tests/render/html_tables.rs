//! The comparison of HTML tables keeps every cell under its own heading.

use super::html::{self, Piece};
use super::marks::Marks;

/// Writes rows such as "a b; c d" as HTML. A capital makes a header, and `a:2x3` spans two columns and three rows.
fn table(rows: &str) -> String {
    let cell = |cell: &str| {
        let (word, span) = cell.split_once(':').unwrap_or((cell, "1x1"));
        let (name, (columns, rows)) = (if word.starts_with(char::is_uppercase) { "th" } else { "td" }, span.split_once('x').unwrap());
        format!("<{name} colspan={columns} rowspan={rows}>{word}</{name}>")
    };
    let rows = rows.split(';').map(|row| ["<tr>", &row.split_whitespace().map(cell).collect::<String>(), "</tr>\n"].concat());
    format!("<table>\n<caption>Limits of the jobs</caption>\n{}</table>\n", rows.collect::<String>())
}

/// Reads a comparison back in the notation of [`table`], with `-` before deleted words, `+` before inserted ones and `_` for an empty cell.
fn shown(html: &str) -> String {
    let (mut rows, mut span, mut is_note) = (String::new(), String::new(), false);
    for piece in html::pieces(html.split_once("</caption>").unwrap().1) {
        match piece {
            Piece::Open(name, attributes) => {
                let get = |wanted: &str| attributes.iter().find(|(key, _)| key == wanted).map_or("1", |(_, value)| value);
                is_note = get("class").contains("diff-note");
                match name.as_str() {
                    "td" | "th" => {
                        rows.push(' ');
                        span = format!(":{}x{}", get("colspan"), get("rowspan")).replace(":1x1", "");
                    }
                    "del" => rows.push('-'),
                    "ins" => rows.push('+'),
                    _ => {}
                }
            }
            Piece::Close(name) if name == "td" || name == "th" => rows.extend([if rows.ends_with(' ') { "_" } else { "" }, &span]),
            Piece::Close(name) if name == "tr" => rows.push(';'),
            Piece::Close(_) => is_note = false,
            Piece::Text(text) => rows.push_str(if is_note { "" } else { text.trim() }),
        }
    }
    rows.trim_matches([' ', ';']).to_owned()
}

#[test]
fn cells_are_paired_by_their_columns() {
    let (jobs, wider) = ("Job Limit; purge 20; sync 5", "Job Retries Limit; purge 5 20; sync 20 5");
    let grouped = "Job:1x2 Limits:2x1; Soft Hard; purge 1 2; sync 3 4";
    for (from, to, expected, labels) in [
        (jobs, wider, "Job +Retries Limit; purge +5 20; sync +20 5", &["New column"][..]),
        (wider, jobs, "Job -Retries Limit; purge -5 20; sync -20 5", &["Removed column"]),
        (jobs, "Limit Job; 20 purge; 9 sync", "Limit Job; 20 purge; -5+9 sync", &["Moved column"]),
        (jobs, "Job Zone Limit; purge eu 20; mail us 7", "Job +Zone Limit; purge +eu 20; -sync _ -5; +mail +us +7", &["New column"]),
        ("purge yes; sync no", "purge no yes; sync yes no", "purge +no yes; sync +yes no", &["New column"]),
        ("Job Read Write; purge yes no", "Job Read Write; purge no yes", "Job Read Write; purge -yes+no -no+yes", &[]),
        (
            grouped,
            "Job:1x2 Zone:1x2 Limits:2x1; Soft Hard; purge 2 1 2; sync 4 3 4",
            "Job:1x2 +Zone:1x2 Limits:2x1; Soft Hard; purge +2 1 2; sync +4 3 4",
            &["New column"],
        ),
        ("A B C; all:99x1; a b c", "A C; all:99x1; a c", "A -B C; all:3x1; a -b c", &["Removed column"]),
    ] {
        let marks = Marks::between(&table(from), &table(to));
        html::check_both_offsets(&table(from), &table(to), &marks.html).unwrap();
        assert_eq!((shown(&marks.html).as_str(), marks.notes), (expected, labels.iter().map(ToString::to_string).collect()), "{to}");
    }
    assert_eq!(Marks::between(&table(jobs), &table(wider)).places, 1);
}

#[test]
fn a_cell_that_spans_others_covers_what_was_removed_between_them() {
    for (from, to, expected) in [
        ("Zone Job; eu:1x3 purge; mail; sync", "Zone Job; eu:1x2 purge; sync", "Zone Job; eu:1x3 purge; -mail; sync"),
        ("Job Limits:2x1; Name Soft Hard; purge 1 2", "Job Limits; Name Hard; purge 2", "Job _ Limits; Name -Soft Hard; purge -1 2"),
        ("A B C; a b c; d e f", "A B C; a b:2x1; d e f", "A B C; a b-c:2x1; d e f"),
    ] {
        assert_eq!(shown(&Marks::between(&table(from), &table(to)).html), expected);
    }
}
