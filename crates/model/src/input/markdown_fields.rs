//! Validates the Markdown of comments, review summaries and reasons.

use crate::error::{AppError, Result};

/// The schema allows no more.
const MAX_CHARS: usize = 20_000;

/// Trims and validates Markdown that may be empty.
pub fn optional<'a>(field: &str, text: &'a str) -> Result<&'a str> {
    let text = text.trim();
    if text.contains('\0') {
        return Err(AppError::invalid(field, "This contains a null character (U+0000). Remove it."));
    }
    if text.chars().count() > MAX_CHARS {
        return Err(AppError::invalid(field, "Use at most 20,000 characters. Put the details in the design itself."));
    }
    Ok(text)
}

/// Trims and validates Markdown that must not be empty.
pub fn required<'a>(field: &str, text: &'a str) -> Result<&'a str> {
    match optional(field, text)? {
        "" => Err(AppError::invalid(field, "Write something first.")),
        text => Ok(text),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn markdown_is_trimmed_and_limited() {
        assert_eq!(optional("summary", " \n"), Ok(""));
        assert_eq!(required("body", " a\nb "), Ok("a\nb"));
        assert!(required("body", " \n").is_err());
        assert!(optional("body", "a\0").is_err());
        assert!(optional("body", &"é".repeat(MAX_CHARS)).is_ok());
        assert!(optional("body", &"é".repeat(MAX_CHARS + 1)).is_err());
    }
}
