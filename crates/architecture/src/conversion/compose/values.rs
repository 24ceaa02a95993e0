//! Reading the values of a Compose file, whatever type they turn out to have.

use serde_json::Value;

/// Returns the items of a list, and nothing for any other value.
pub fn items(value: &Value) -> impl Iterator<Item = &Value> {
    value.as_array().into_iter().flatten()
}

/// Returns the entries of a mapping, and nothing for any other value.
pub fn entries(value: &Value) -> impl Iterator<Item = (&String, &Value)> {
    value.as_object().into_iter().flatten()
}

/// Returns a scalar as Compose reads it when no variable is set: `${TAG:-16}` becomes 16, and `${TAG}` and `$TAG` become empty.
pub fn text(value: &Value) -> String {
    match value {
        Value::String(written) => interpolate(written),
        Value::Number(_) | Value::Bool(_) => value.to_string(),
        _ => String::new(),
    }
}

/// Replaces each variable with its default, which can contain further variables.
pub fn interpolate(written: &str) -> String {
    let in_name = |character: char| character.is_ascii_alphanumeric() || character == '_';
    let (mut known, mut rest) = (String::new(), written);
    // For each open `${`, whether its text is a default in use.
    let mut open: Vec<bool> = Vec::new();
    while let Some(character) = rest.chars().next() {
        rest = &rest[character.len_utf8()..];
        let in_use = open.last() != Some(&false);
        match character {
            '$' if rest.starts_with('{') => {
                rest = rest[1..].trim_start_matches(in_name);
                let default = rest.strip_prefix(":-").or_else(|| rest.strip_prefix('-'));
                open.push(in_use && default.is_some());
                rest = default.unwrap_or(rest);
            }
            '$' if rest.starts_with(|first: char| in_name(first) && !first.is_ascii_digit()) => rest = rest.trim_start_matches(in_name),
            '$' => {
                rest = rest.strip_prefix('$').unwrap_or(rest);
                known.extend(in_use.then_some('$'));
            }
            '}' if open.pop().is_some() => {}
            _ => known.extend(in_use.then_some(character)),
        }
    }
    known
}

/// Returns a service's image without tag or digest: `registry.example:5000/shop/web`.
pub fn image(service: &Value) -> String {
    let image = text(&service["image"]);
    let image = image.split('@').next().unwrap_or_default();
    let version = image.rfind(':').filter(|colon| !image[*colon..].contains('/'));
    image[..version.unwrap_or(image.len())].to_owned()
}

/// Splits a name into words in lower case: `Cors__AllowedOrigins` becomes `cors`, `allowed`, `origins`.
pub fn words(name: &str) -> Vec<String> {
    let mut spaced = String::new();
    let mut after_lower = false;
    for character in name.chars() {
        spaced.extend((after_lower && character.is_uppercase()).then_some(' '));
        spaced.push(if character.is_alphanumeric() { character.to_ascii_lowercase() } else { ' ' });
        after_lower = character.is_lowercase();
    }
    spaced.split_whitespace().map(str::to_owned).collect()
}

/// Returns whether a word is in a list that is separated by spaces.
pub fn is_among(word: &str, list: &str) -> bool {
    list.split(' ').any(|listed| listed == word)
}

/// Returns whether any of the words is in a list that is separated by spaces.
pub fn any_among(words: &[String], list: &str) -> bool {
    words.iter().any(|word| is_among(word, list))
}
