//! The sender that `QUORUM_MAIL_FROM` names.

use lettre::message::Mailbox;

/// Also takes what RFC 5322 does not: a comma in a name without quotes, no angle brackets, and quotes that `docker --env-file` kept.
pub fn parse_sender(text: &str) -> Result<Mailbox, String> {
    if let Ok(mailbox) = text.parse() {
        return Ok(mailbox);
    }
    let text = unquoted(text);
    let bracketed = text.strip_suffix('>').and_then(|text| text.rsplit_once('<'));
    let (name, address) = bracketed.or_else(|| text.rsplit_once(' ')).unwrap_or(("", text));
    let cause = match address.trim().parse() {
        _ if !text.contains('@') => "it has no e-mail address",
        _ if name.contains('@') => "it has more than one address",
        Ok(address) if !name.contains(char::is_control) => {
            return Ok(Mailbox::new(Some(unquoted(name).to_owned()).filter(|name| !name.is_empty()), address));
        }
        _ => "it is not a name followed by an e-mail address",
    };
    Err(format!("{cause}. Use the form \"Quorum <quorum@example.org>\"; a shell needs the quotes"))
}

fn unquoted(text: &str) -> &str {
    let text = text.trim();
    ['"', '\''].into_iter().find_map(|quote| text.strip_prefix(quote)?.strip_suffix(quote)).unwrap_or(text).trim()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_sender_is_read_as_people_write_it() {
        for (text, name) in [
            ("Quorum Team q@example.org", Some("Quorum Team")),
            ("Acme, Inc. (Quorum) <q@example.org>", Some("Acme, Inc. (Quorum)")),
            ("\"Acme, Inc.\" <q@example.org>", Some("Acme, Inc.")),
            ("\"Quorum <q@example.org>\"", Some("Quorum")),
            ("\"q@example.org\"", None),
        ] {
            assert_eq!(parse_sender(text), Ok(Mailbox::new(name.map(str::to_owned), "q@example.org".parse().unwrap())), "{text}");
        }
        for text in ["Quorum", "Quorum <q@example.org", "a@example.org, b@example.org", "A,\nB <q@example.org>"] {
            assert!(parse_sender(text).is_err(), "{text}");
        }
    }
}
