//! Parsing and formatting of simple decimal numbers.
//!
//! The standard library's float parsing and formatting would make up a fifth of the wasm module that browsers load.

/// Parses digits with an optional decimal point. Signs, exponents, `inf` and `NaN` are rejected.
pub fn parse(word: &str) -> Option<f64> {
    let (whole, part) = word.split_once('.').unwrap_or((word, ""));
    let mut digits = whole.bytes().chain(part.bytes()).peekable();
    digits.peek()?;
    let all = digits.try_fold(0.0, |all, digit| digit.is_ascii_digit().then(|| all * 10.0 + f64::from(digit - b'0')))?;
    // Up to fifteen digits are exact so far, so the result is the nearest float to the input.
    Some(all / part.bytes().fold(1.0, |unit, _| unit * 10.0))
}

/// Formats a number with at most `digits` decimals.
pub fn format(number: f64, digits: u32) -> String {
    let unit = 10_u32.pow(digits);
    #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "minutes and percentages are positive, and small")]
    let all = (number * f64::from(unit)).round() as u64;
    let (whole, part) = (all / u64::from(unit), all % u64::from(unit));
    let written = format!("{whole}.{part:0width$}", width = digits as usize);
    written.trim_end_matches('0').trim_end_matches('.').to_owned()
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn invalid_numbers_are_rejected() {
        for word in ["", ".", "1.2.3", "-1", "1e3", "inf", "NaN", "1,5", "²"] {
            assert_eq!(parse(word), None, "{word}");
        }
        assert_eq!((parse("5."), parse(".5")), (Some(5.0), Some(0.5)));
    }

    #[test]
    fn numbers_are_printed_without_trailing_zeros() {
        for (number, digits, expected) in [(99.95, 9, "99.95"), (100.0, 9, "100"), (0.0, 3, "0"), (43.25, 1, "43.3"), (99.05, 3, "99.05")] {
            assert_eq!(format(number, digits), expected);
        }
    }

    proptest! {
        #[test]
        fn numbers_round_trip(whole in 0..10_000_u32, part in 0..1_000_000_u32) {
            let word = format!("{whole}.{part}");
            prop_assert_eq!(parse(&word), word.parse().ok());
            prop_assert_eq!(parse(&format(parse(&word).unwrap(), 9)), parse(&word));
        }
    }
}
