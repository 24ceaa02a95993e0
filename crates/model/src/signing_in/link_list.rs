//! An operator's list of accounts, each with the subject at a provider that will open it.

use std::collections::HashSet;

use crate::error::AppError;

/// Reads two columns as spreadsheets save them. A subject may hold commas, as a directory's names do, but only in quotes.
pub fn parse(text: &str) -> Result<Vec<(String, String)>, AppError> {
    const SEPARATORS: [char; 3] = [',', ';', '\t'];
    let (mut people, mut seen) = (Vec::new(), HashSet::new());
    for (number, line) in (1..).zip(text.lines().map(str::trim)) {
        let is_heading = number == 1 && !line.contains('@');
        if is_heading || line.trim_matches(SEPARATORS).is_empty() {
            continue;
        }
        let refuse = |problem: &str| Err(AppError::invalid("file", format!("Line {number} {problem}")));
        let (email, subject) = line.split_once(SEPARATORS).or_else(|| line.split_once(' ')).unwrap_or((line, ""));
        let (email, subject) = (email.trim().trim_matches('"'), subject.trim());
        let quoted = subject.strip_prefix('"').and_then(|subject| subject.strip_suffix('"'));
        if quoted.map_or_else(|| subject.contains(SEPARATORS), |inner| inner.replace("\"\"", "").contains('"')) {
            return refuse("has more than two columns. Put a subject that has commas in double quotes.");
        }
        let subject = quoted.map_or_else(|| subject.to_owned(), |inner| inner.replace("\"\"", "\""));
        if !email.contains('@') || subject.is_empty() {
            return refuse("needs an e-mail address, a comma and a subject.");
        }
        if !seen.insert(email.to_lowercase()) {
            return refuse(&format!("names {email} a second time."));
        }
        people.push((email.to_owned(), subject));
    }
    if people.is_empty() { Err(AppError::invalid("file", "The file lists nobody.")) } else { Ok(people) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_list_is_read_as_spreadsheets_save_it_or_refused_by_its_line() {
        let text = "Address;Id\r\na@x.org;1\r\n;\r\n\"b@x.org\",\"cn=B, dc=x\"\r\nc@x.org\tauth0|3 \nd@x.org  4\n\n";
        let people: Vec<_> = parse(text).unwrap().iter().map(|(email, subject)| format!("{email}>{subject}")).collect();
        assert_eq!(people, ["a@x.org>1", "b@x.org>cn=B, dc=x", "c@x.org>auth0|3", "d@x.org>4"]);
        for second in ["b@x.org", "2,b@x.org", "b@x.org,2,Bo", r#""b@x.org","2","Bo""#, "A@x.org,2"] {
            assert!(parse(&format!("a@x.org,1\n{second}")).unwrap_err().to_string().starts_with("Line 2 "), "{second}");
        }
    }
}
