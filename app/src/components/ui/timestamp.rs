//! Timestamps, rendered in UTC.
//! `app/editor/src/features/page/local-times.ts` converts them to local or relative times and keeps them current.

use leptos::prelude::*;
use time::{Duration, OffsetDateTime, UtcOffset};

#[component]
pub fn Timestamp(
    at: OffsetDateTime,
    /// Shows the whole date, time and zone instead of "5 min ago", for records that are printed or read years later.
    #[prop(optional)]
    record: bool,
) -> impl IntoView {
    let (day, minute) = date_and_time(at);
    // The script knows a record by the space, which is as valid in HTML as the "T".
    let machine = format!("{day}{}{minute}:{:02}Z", if record { ' ' } else { 'T' }, at.second());
    view! { <time datetime=machine>{format_utc(at)}</time> }
}

/// Shows the start and end, or only the end if they are less than a minute apart.
#[component]
pub fn TimeRange(began: Option<OffsetDateTime>, at: OffsetDateTime) -> impl IntoView {
    let since = began.filter(|began| at - *began >= Duration::MINUTE).map(|began| view! { <Timestamp at=began/> " to " });
    view! { {since} <Timestamp at/> }
}

/// Formats a time in UTC to the minute, for attributes and other plain text.
pub fn format_utc(at: OffsetDateTime) -> String {
    let (day, minute) = date_and_time(at);
    format!("{day} {minute} UTC")
}

/// Formats by hand because the `time` crate's formatter would add 1% to the page's wasm.
fn date_and_time(at: OffsetDateTime) -> (String, String) {
    let at = at.to_offset(UtcOffset::UTC);
    (format!("{:04}-{:02}-{:02}", at.year(), u8::from(at.month()), at.day()), format!("{:02}:{:02}", at.hour(), at.minute()))
}
