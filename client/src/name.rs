//! How people name a design, one of its versions or one of its proposals.

use std::fmt;
use std::str::FromStr;

use url::Url;

/// Such as `payments/D-12`, `D-12@v3`, `D-12/P-4`, `PAY-6`, or the address of a page.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Name {
    pub team: Option<String>,
    pub design: DesignName,
    pub part: Option<TextName>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum DesignName {
    Number(i32),
    /// Such as `PAY-6`, whose number only the server knows.
    Other(String),
}

/// One of a design's texts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TextName {
    Version(i32),
    Proposal(i32),
}

impl FromStr for Name {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let name = Url::parse(text).map_or_else(|_| from_words(text.trim()), |url| from_path(url.path()));
        name.ok_or_else(|| "use the form payments/D-12, payments/D-12@v3 or payments/D-12/P-4".into())
    }
}

impl fmt::Display for Name {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Some(team) = &self.team {
            write!(f, "{team}/")?;
        }
        match &self.design {
            DesignName::Number(number) => write!(f, "D-{number}")?,
            DesignName::Other(name) => f.write_str(name)?,
        }
        match self.part {
            Some(TextName::Version(version)) => write!(f, "@v{version}"),
            Some(TextName::Proposal(proposal)) => write!(f, "/P-{proposal}"),
            None => Ok(()),
        }
    }
}

fn from_words(text: &str) -> Option<Name> {
    let (text, part) = match (text.rsplit_once('@'), text.rsplit_once('/')) {
        (Some((design, version)), _) => (design, Some(TextName::Version(number(version, "v")?))),
        (None, Some((design, last))) if last.to_ascii_lowercase().starts_with("p-") => {
            (design, Some(TextName::Proposal(number(last, "p-")?)))
        }
        _ => (text, None),
    };
    let (team, design) = match text.split_once('/') {
        Some((team, design)) => (Some(slug(team)?), design),
        None => (None, text),
    };
    // With one letter, it is more likely a proposal or a version that lacks its design.
    let is_other = model::references::name_key(design).is_some_and(|key| key.rfind('-') > Some(1));
    let design = if is_other { DesignName::Other(design.into()) } else { DesignName::Number(number(design, "d-")?) };
    Some(Name { team, design, part })
}

fn from_path(path: &str) -> Option<Name> {
    let parts: Vec<&str> = path.split('/').collect();
    let ["", "teams", team, "designs", design, rest @ ..] = &parts[..] else { return None };
    let part = if let ["proposals", proposal, ..] = rest { Some(TextName::Proposal(number(proposal, "")?)) } else { None };
    Some(Name { team: Some(slug(team)?), design: DesignName::Number(number(design, "")?), part })
}

/// Only these characters, because a slug becomes a part of an address.
pub(crate) fn slug(text: &str) -> Option<String> {
    (!text.is_empty() && text.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'-')).then(|| text.to_owned())
}

fn number(text: &str, prefix: &str) -> Option<i32> {
    let text = text.to_ascii_lowercase();
    text.strip_prefix(prefix).unwrap_or(&text).parse().ok().filter(|number| *number > 0)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_and_addresses_are_read() {
        for (text, expected) in [
            ("payments/D-12", "payments/D-12"),
            ("pay-ments/12", "pay-ments/D-12"),
            ("d-12@V3", "D-12@v3"),
            ("D-12/P-4", "D-12/P-4"),
            ("payments/PAY-0006", "payments/PAY-0006"),
            ("pay6/p-4", "pay6/P-4"),
            ("payments/d-12/p-4", "payments/D-12/P-4"),
            ("https://quorum.example.org/teams/payments/designs/12", "payments/D-12"),
            ("https://quorum.example.org/teams/payments/designs/12/proposals/4/read?to=2#goals", "payments/D-12/P-4"),
        ] {
            assert_eq!(text.parse::<Name>().unwrap().to_string(), expected);
        }
    }

    #[test]
    fn anything_else_is_refused() {
        for text in
            ["P-4", "payments", "/D-12", "a/b/D-12", "payments/D-0", "payments/D-", "pay?ments/D-1", "D-1@", "D-1/P-2@v1", "docs/ledger.md"]
        {
            assert!(text.parse::<Name>().is_err(), "{text}");
        }
    }
}
