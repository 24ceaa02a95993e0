//! Cursors for keyset pagination. A cursor is the opaque sort key of the last row of a page. Pure.

use base64::prelude::{BASE64_URL_SAFE_NO_PAD, Engine};
use db::designs::SortKey;
use time::OffsetDateTime;
use uuid::Uuid;

use crate::{Error, Result};

/// Truncates rows to a page and returns the next cursor. The caller fetches one extra row, which shows whether there is a next page.
pub(crate) fn page<T>(mut rows: Vec<T>, limit: i64, key: impl Fn(&T) -> String) -> (Vec<T>, Option<String>) {
    let limit = usize::try_from(limit).unwrap_or_default();
    let more = rows.len() > limit;
    rows.truncate(limit);
    let next = if more { rows.last().map(key) } else { None };
    (rows, next)
}

/// Encodes a cursor of time and id.
pub fn time_cursor(at: OffsetDateTime, id: Uuid) -> String {
    // Microseconds, as PostgreSQL stores them.
    format!("{}.{}", at.unix_timestamp_nanos() / 1000, id.simple())
}

/// Decodes a [`time_cursor`].
pub fn parse_time(cursor: &str) -> Result<(OffsetDateTime, Uuid)> {
    let read = || {
        let (at, id) = cursor.split_once('.')?;
        Some((OffsetDateTime::from_unix_timestamp_nanos(at.parse::<i128>().ok()?.checked_mul(1000)?).ok()?, id.parse().ok()?))
    };
    read().ok_or_else(invalid_cursor)
}

/// Encodes a cursor of time and a key of letters, digits, spaces and hyphens.
pub fn key_cursor(at: OffsetDateTime, cursor: &str) -> String {
    format!("{}.{cursor}", at.unix_timestamp_nanos() / 1000)
}

/// Decodes a [`key_cursor`].
pub fn parse_key(cursor: &str) -> Result<(OffsetDateTime, String)> {
    let read = || {
        let (at, key) = cursor.split_once('.')?;
        let at = OffsetDateTime::from_unix_timestamp_nanos(at.parse::<i128>().ok()?.checked_mul(1000)?).ok()?;
        let is_valid = key.len() <= 60 && key.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b' ' || byte == b'-');
        is_valid.then(|| (at, key.to_owned()))
    };
    read().ok_or_else(invalid_cursor)
}

/// Encodes a cursor of a design's rank and number.
pub fn rank_cursor((rank, number): (i32, i32)) -> String {
    format!("{rank}.{number}")
}

/// Decodes a [`rank_cursor`].
pub fn parse_rank(cursor: &str) -> Result<(i32, i32)> {
    let (rank, number) = cursor.split_once('.').ok_or_else(invalid_cursor)?;
    Ok((parse_number(rank)?, parse_number(number)?))
}

/// Encodes a design's place in any order of a team's list.
pub fn design_cursor(SortKey { number, active_at, title }: &SortKey) -> String {
    format!("{number}.{}.{}", active_at.unix_timestamp_nanos() / 1000, BASE64_URL_SAFE_NO_PAD.encode(title))
}

/// Decodes a [`design_cursor`].
pub fn parse_design(cursor: &str) -> Result<SortKey> {
    let read = || {
        let [number, micros, title]: [&str; 3] = cursor.split('.').collect::<Vec<_>>().try_into().ok()?;
        let active_at = OffsetDateTime::from_unix_timestamp_nanos(micros.parse::<i128>().ok()?.checked_mul(1000)?).ok()?;
        let title = String::from_utf8(BASE64_URL_SAFE_NO_PAD.decode(title).ok()?).ok()?;
        // PostgreSQL has neither such times nor such texts.
        (active_at.year() >= 0 && !title.contains('\0')).then_some(SortKey { number: number.parse().ok()?, active_at, title })
    };
    read().ok_or_else(invalid_cursor)
}

/// Decodes a cursor that is a number.
pub fn parse_number(cursor: &str) -> Result<i32> {
    cursor.parse().map_err(|_| invalid_cursor())
}

fn invalid_cursor() -> Error {
    Error::invalid("after", "This page link is not valid. Start again from the first page.")
}
