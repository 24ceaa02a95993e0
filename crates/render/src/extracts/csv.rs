//! Cells of CSV (RFC 4180) that stay text in a spreadsheet.

/// What begins a formula, according to <https://owasp.org/www-community/attacks/CSV_Injection>.
const FORMULA_STARTS: [char; 8] = ['=', '+', '-', '@', '＝', '＋', '－', '＠'];

/// Quotes a text, and puts an apostrophe before what a spreadsheet would compute.
pub fn cell(text: &str) -> String {
    let text = text.replace(char::is_control, " ");
    // Where lists are separated by semicolons, Excel begins a new cell at each one, whatever the quotes around a later column say.
    let parts: Vec<String> = text.split(';').map(|part| if is_formula(part) { format!("'{part}") } else { part.to_owned() }).collect();
    let mark = if is_number(&text) && !is_formula(&text) { "'" } else { "" };
    format!("\"{mark}{}\"", parts.join(";").replace('"', "\"\""))
}

fn is_formula(text: &str) -> bool {
    text.trim_start_matches(|letter: char| letter.is_whitespace() || letter == '"').starts_with(FORMULA_STARTS)
}

/// Also dates and times, such as a team named `2027-01`.
fn is_number(text: &str) -> bool {
    text.contains(|letter: char| letter.is_ascii_digit()) && !text.contains(|letter: char| letter.is_alphabetic() && !"eE".contains(letter))
}

#[cfg(test)]
mod tests {
    use super::cell;

    #[test]
    fn no_cell_is_a_formula_or_a_number_and_other_text_stays_as_it_is() {
        for (text, written) in [
            ("Zoë, \"Z\"; from a-b", r#""Zoë, ""Z""; from a-b""#),
            ("", r#""""#),
            ("=1+2\";=1+2", r#""'=1+2"";'=1+2""#),
            ("\t@SUM(A1)", r#""' @SUM(A1)""#),
            ("a;\"-2+A1", r#""a;'""-2+A1""#),
            ("＝A1", r#""'＝A1""#),
            ("a\r\n=A1", r#""a  =A1""#),
            ("007", r#""'007""#),
            ("-1", r#""'-1""#),
            ("1@example.org", r#""1@example.org""#),
        ] {
            assert_eq!(cell(text), written);
        }
    }
}
