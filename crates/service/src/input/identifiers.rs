//! Validates names, e-mail addresses and slugs. Pure.

use render::search::fold::fold;

use crate::{Error, Result};

/// Trims and validates the name of a person, team or token: 1 to 100 characters on one line.
pub fn name<'a>(field: &str, text: &'a str) -> Result<&'a str> {
    let name = text.trim();
    match name.chars().count() {
        0 => Err(Error::invalid(field, "Enter a name.")),
        1..=100 if !name.chars().any(char::is_control) => Ok(name),
        1..=100 => Err(Error::invalid(field, "Enter the name on one line, without control characters.")),
        _ => Err(Error::invalid(field, "Use at most 100 characters.")),
    }
}

/// Trims and validates an e-mail address.
pub fn email(text: &str) -> Result<&str> {
    let email = text.trim();
    let valid = email.len() <= 254 && email.parse::<lettre::Address>().is_ok();
    if valid { Ok(email) } else { Err(Error::invalid("email", "Enter a valid e-mail address, such as ada@example.org.")) }
}

/// Validates a slug, the name of a team in URLs.
pub fn slug(text: &str) -> Result<&str> {
    let letters = text.bytes().all(|byte| byte.is_ascii_lowercase() || byte.is_ascii_digit() || byte == b'-');
    if letters && (1..=39).contains(&text.len()) && !text.starts_with('-') {
        return Ok(text);
    }
    Err(Error::invalid("slug", "Use 1 to 39 lower-case letters, digits and hyphens, beginning with a letter or digit."))
}

/// Derives a slug from a name: `Payments & Billing` becomes `payments-billing`.
pub fn slugify(name: &str) -> String {
    let mut slug = String::new();
    for character in fold(name).chars() {
        if character.is_ascii_alphanumeric() {
            slug.push(character);
        } else if !slug.is_empty() && !slug.ends_with('-') {
            slug.push('-');
        }
    }
    slug.truncate(39);
    let slug = slug.trim_end_matches('-');
    if slug.is_empty() { "team".into() } else { slug.into() }
}
