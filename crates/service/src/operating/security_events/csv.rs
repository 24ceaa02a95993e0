//! Security events as CSV (RFC 4180) whose cells stay text in a spreadsheet. Pure.

use db::security_events::SecurityEventRow;
use render::csv::cell;
use time::format_description::well_known::Rfc3339;

/// Without the byte order mark, Excel reads the file in the system's code page.
pub(super) const HEAD: &str = "\u{feff}time,action,description,actor,actor_email,subject,subject_email,ip_address,detail\r\n";

pub(super) fn line(row: &SecurityEventRow, words: &str) -> String {
    let time = row.at.replace_nanosecond(0).unwrap_or(row.at).format(&Rfc3339).unwrap_or_default();
    let people = [&row.actor, &row.actor_email, &row.subject, &row.subject_email].map(|text| cell(text.as_deref().unwrap_or_default()));
    let address = row.address.as_deref().unwrap_or_default();
    format!("{time},{},{},{},{address},{}\r\n", cell(&row.action), cell(words), people.join(","), cell(&row.detail))
}
