//! Validates the Authorization header that an admin has pasted for a connection. No message repeats it.

use crate::error::{AppError, Result};
use crate::integration::ConnectionKind;

/// Enough for a JWT, and half of what nginx takes in one header.
const MAX_HEADER_BYTES: usize = 4_000;

/// Returns the header's value, also from a whole header or from curl's option. An empty field gives `None`.
pub fn check_authorization(kind: ConnectionKind, pasted: &str) -> Result<Option<String>> {
    if pasted.trim().is_empty() {
        return Ok(None);
    }
    let header = unquote(pasted.trim().trim_end_matches(" \\").trim_start_matches("-H ").trim_start_matches("--header "));
    let named = header.split_once(':').filter(|(name, _)| ["authorization", "authorisation"].contains(&&*unquote(name).to_lowercase()));
    let value = named.map_or(header, |(_, value)| unquote(value));
    let first_word = value.split(' ').next().unwrap_or_default().to_lowercase();
    let mistake = if kind.has_token() {
        "This kind of integration sends its token in that header."
    } else if value.len() > MAX_HEADER_BYTES {
        "The header can have at most 4,000 characters."
    } else if !value.bytes().all(|byte| byte.is_ascii_graphic() || byte == b' ') {
        "A header is one line of ASCII. Check it for line breaks, curly quotes and invisible characters."
    } else if first_word.ends_with(':') || first_word.starts_with("x-") && first_word.contains(':') {
        "Quorum sends only the header named Authorization. Enter its value, such as “Bearer abc123”."
    } else if ["", "bearer", "basic", "token"].contains(&&*value.to_lowercase()) {
        "The secret is missing. Enter the whole value, such as “Bearer abc123”."
    } else {
        return Ok(Some(value.to_owned()));
    };
    Err(AppError::invalid("authorization", mistake))
}

/// Removes only a pair of quotes around the whole, because a value can end with one, as `Token token="abc"` does.
fn unquote(text: &str) -> &str {
    let text = text.trim();
    let inside = |quote: char| text.strip_prefix(quote)?.strip_suffix(quote).filter(|inside| !inside.contains(quote));
    ['"', '\'', '`'].into_iter().find_map(inside).unwrap_or(text).trim()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::integration::ConnectionKind::{Gitea, Webhook};

    #[test]
    fn a_header_as_people_paste_it_gives_its_value() {
        for pasted in [" Bearer a\n", "authorization:Bearer a", "-H 'Authorization: Bearer a' \\", r#""Authorization": "Bearer a""#] {
            assert_eq!(check_authorization(Webhook, pasted).unwrap().unwrap(), "Bearer a", "{pasted}");
        }
        for value in ["bare-key", "12:ab", r#"Token token="a""#] {
            assert_eq!(check_authorization(Webhook, value).unwrap().unwrap(), value);
        }
    }

    #[test]
    fn a_wrong_header_is_refused_with_its_cause_and_is_not_repeated() {
        for (kind, pasted, cause) in [
            (Webhook, "X-Api-Key: sesame", "only the header"),
            (Webhook, "Bearer sesame\r\nAccept: a", "one line"),
            (Webhook, "Authorization: Bearer ", "missing"),
            (Webhook, &"sesame".repeat(700), "4,000"),
            (Gitea, "Bearer sesame", "its token"),
        ] {
            let message = check_authorization(kind, pasted).unwrap_err().to_string();
            assert!(message.contains(cause) && !message.contains("sesame"), "{message}");
        }
    }
}
