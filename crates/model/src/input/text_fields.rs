//! Validates titles, descriptions, reasons and dates.

use crate::error::{AppError, Result};

/// The schema allows no more.
const MAX_TITLE_CHARS: usize = 200;

/// For a description or a reason: a few pages, not a second document.
const MAX_TEXT_CHARS: usize = 10_000;

/// Trims and validates a title: 1 to 200 characters on one line.
pub fn title(text: &str) -> Result<&str> {
    let title = text.trim();
    match title.chars().count() {
        0 => Err(AppError::invalid("title", "Enter a title.")),
        1..=MAX_TITLE_CHARS if !title.chars().any(char::is_control) => Ok(title),
        1..=MAX_TITLE_CHARS => Err(AppError::invalid("title", "Enter the title on one line, without control characters.")),
        _ => Err(AppError::invalid("title", "Use at most 200 characters.")),
    }
}

/// Trims and validates the name of a template or a checklist.
pub fn short_name(text: &str) -> Result<&str> {
    let (name, max) = (text.trim(), crate::template::MAX_NAME_CHARS);
    let is_valid =
        name.chars().any(crate::section::is_legible) && name.chars().count() <= usize::from(max) && !name.contains(char::is_control);
    is_valid.then_some(name).ok_or_else(|| AppError::invalid("name", format!("Enter a name of up to {max} characters, on one line.")))
}

/// Turns a heading from a text into a valid title, or `None` if nothing is left of it.
pub fn title_from_heading(heading: &str) -> Option<String> {
    let line: String = heading.chars().map(|char| if char.is_control() { ' ' } else { char }).collect();
    let cut: String = line.trim().chars().take(MAX_TITLE_CHARS).collect();
    let cut = cut.trim_end();
    (!cut.is_empty()).then(|| cut.to_owned())
}

/// Validates a proposal's description, which may be empty.
pub fn why(text: &str) -> Result<&str> {
    long_text("why", text)
}

/// Validates a reason that may be empty.
pub fn optional_reason(text: &str) -> Result<&str> {
    long_text("reason", text)
}

/// Validates a reason that must not be empty.
pub fn reason(text: &str) -> Result<&str> {
    let reason = long_text("reason", text)?;
    if reason.is_empty() { Err(AppError::invalid("reason", "Give a short reason.")) } else { Ok(reason) }
}

/// Validates a text that may be empty and has at most `max` characters.
pub fn limited<'a>(field: &str, text: &'a str, max: usize) -> Result<&'a str> {
    if text.trim().chars().count() > max {
        return Err(AppError::invalid(field, format!("Use at most {max} characters.")));
    }
    long_text(field, text)
}

fn long_text<'a>(field: &str, text: &'a str) -> Result<&'a str> {
    let prose = text.trim();
    if prose.contains('\0') {
        return Err(AppError::invalid(field, "This contains a null character (U+0000). Remove it."));
    }
    if prose.chars().count() > MAX_TEXT_CHARS {
        return Err(AppError::invalid(field, "Use at most 10,000 characters. Put the details in the design itself."));
    }
    Ok(prose)
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn a_title_is_one_line_of_up_to_200_characters() {
        assert_eq!(title("  Ledger "), Ok("Ledger"));
        assert!(title(" \n ").is_err());
        assert!(title("a\nb").is_err());
        assert!(title(&"é".repeat(200)).is_ok());
        assert!(title(&"é".repeat(201)).is_err());
    }

    #[test]
    fn a_reason_is_required_and_a_rationale_is_optional() {
        assert!(reason("  ").is_err());
        assert_eq!(why("  "), Ok(""));
        assert!(why("a\0b").is_err());
    }

    proptest! {
        #[test]
        fn any_heading_becomes_a_valid_title(heading in ".{0,400}") {
            if let Some(made) = title_from_heading(&heading) {
                prop_assert_eq!(title(&made), Ok(made.as_str()));
            }
        }
    }
}
