//! The encoding of cursors.

use proptest::prelude::*;
use service::input::keyset::{parse_design, parse_key, parse_number, parse_rank, parse_time, rank_cursor, time_cursor};
use time::OffsetDateTime;
use uuid::Uuid;

proptest! {
    #[test]
    fn a_time_round_trips_to_the_microsecond(micros in -62_000_000_000_000_000_i64..200_000_000_000_000_000, id: u128) {
        let at = OffsetDateTime::from_unix_timestamp_nanos(i128::from(micros) * 1000).unwrap();
        prop_assert_eq!(parse_time(&time_cursor(at, Uuid::from_u128(id))), Ok((at, Uuid::from_u128(id))));
    }

    #[test]
    fn a_rank_round_trips_exactly(position: (i32, i32)) {
        prop_assert_eq!(parse_rank(&rank_cursor(position)), Ok(position));
    }

    #[test]
    fn no_cursor_causes_a_panic(cursor in ".{0,60}") {
        let _ = (parse_time(&cursor), parse_rank(&cursor), parse_number(&cursor), parse_key(&cursor), parse_design(&cursor));
    }
}
