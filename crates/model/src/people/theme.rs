//! The user's choice of a light or dark theme.

/// The cookie that stores the choice, so that the server's first response already has the right theme.
pub const COOKIE: &str = "theme";

/// A chosen theme. Without a choice, the system's theme applies.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Theme {
    Light,
    Dark,
}

impl Theme {
    /// Returns the value used in the cookie and in `data-theme`.
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Light => "light",
            Self::Dark => "dark",
        }
    }
}

impl std::str::FromStr for Theme {
    type Err = String;

    fn from_str(word: &str) -> Result<Self, String> {
        match word {
            "light" => Ok(Self::Light),
            "dark" => Ok(Self::Dark),
            _ => Err(format!("“{word}” is not a theme: choose light or dark")),
        }
    }
}
