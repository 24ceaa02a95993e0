//! Dates as people say them.

use time::{Date, Month};

/// Returns "29 December 2026".
pub fn say_date(date: Date) -> String {
    format!("{} {} {}", date.day(), date.month(), date.year())
}

/// Reads a stored date such as `2026-12-29`.
pub fn parse_stored_date(stored: &str) -> Option<Date> {
    let (year, rest) = stored.split_once('-')?;
    let (month, day) = rest.split_once('-')?;
    Date::from_calendar_date(year.parse().ok()?, Month::try_from(month.parse::<u8>().ok()?).ok()?, day.parse().ok()?).ok()
}

/// Like [`say_date`], for a stored date. Anything else is returned as it is.
pub fn say_stored_date(stored: &str) -> String {
    parse_stored_date(stored).map_or_else(|| stored.to_owned(), say_date)
}

/// Returns the shortest name that is clear today: "tomorrow", "Tuesday", "31 January".
pub fn say_day(date: Date, today: Date) -> String {
    match (date - today).whole_days() {
        -1 => "yesterday".into(),
        0 => "today".into(),
        1 => "tomorrow".into(),
        2..=6 => date.weekday().to_string(),
        // Within half a year, people assume the nearest such day.
        -180..=180 => format!("{} {}", date.day(), date.month()),
        _ => say_date(date),
    }
}

#[cfg(test)]
mod tests {
    use time::Duration;
    use time::macros::date;

    use super::*;

    #[test]
    fn a_day_gets_the_shortest_clear_name() {
        let today = date!(2026 - 12 - 27);
        let said = [-2, -1, 0, 1, 2, 7, 365].map(|days| say_day(today + Duration::days(days), today));
        assert_eq!(said, ["25 December", "yesterday", "today", "tomorrow", "Tuesday", "3 January", "27 December 2027"]);
    }

    #[test]
    fn a_stored_date_is_spelled_out() {
        assert_eq!(["2026-12-09", "2026-13-09", ""].map(say_stored_date), ["9 December 2026", "2026-13-09", ""]);
    }
}
