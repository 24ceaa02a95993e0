//! The syntax of the settings file.

use server::config::file::{parse, parse_line};

#[test]
fn settings_file_values_are_read_as_people_write_them() {
    for (line, value) in [
        ("A=b", "b"),
        ("  export\tA = b c  ", "b c"),
        ("A=", ""),
        ("A= # none", ""),
        ("A=#b#c # note", "#b#c"),
        ("A=b=c$d\\e'f", "b=c$d\\e'f"),
        ("A=\" b # \\\"c\\\" \\\\ \\n\" # note", " b # \"c\" \\ \\n"),
        ("A='\"b\" \\'", "\"b\" \\"),
        ("A=b # caf\u{fffd}", "b"),
    ] {
        assert_eq!(parse_line(line.trim()), Ok(("A", value.to_owned())), "{line}");
    }
}

#[test]
fn settings_file_lines_are_counted_with_every_line_ending() {
    let (entries, faults) = parse("# note\r\n; note\rA=b\n\nA: b\r\n=b\nA=\"b\nA='b' c\nA=“b”\nexported=1");
    assert_eq!(entries.iter().map(|entry| (entry.line, entry.name.as_str())).collect::<Vec<_>>(), [(3, "A"), (10, "exported")]);
    assert_eq!(faults.iter().map(|(line, _)| *line).collect::<Vec<_>>(), [5, 6, 7, 8, 9]);
}
