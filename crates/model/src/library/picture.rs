//! The names and URLs by which texts refer to pictures.

use std::collections::BTreeMap;
use std::fmt;
use std::ops::Range;
use std::str::FromStr;

use serde::{Deserialize, Serialize};

/// Enough for 24-megapixel photographs and 5K screens. Decoded, this takes 100 MB however small the file is.
pub const MAX_PIXELS: u64 = 25_000_000;

/// The URL path under which pictures are served.
const URL_PREFIX: &str = "/pictures/";

/// The maximum number of digits in a width or height. No accepted picture exceeds 65,535 pixels on a side.
const MAX_DIGITS: usize = 5;

/// The format in which a picture is stored.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum PictureFormat {
    /// Still images other than photographs.
    Png,
    /// Photographs.
    Jpeg,
    /// Images that may be animated.
    Gif,
    /// Drawings, which pages show only through `<img>`.
    Svg,
}

/// A picture's name: the SHA-256 of its bytes, its size in pixels and its format, `<64 digits>-1200x800.png`.
///
/// The name includes the size so that the server and the editor can reserve space without fetching the picture. Each picture has exactly
/// one name, and any other spelling is invalid.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct PictureName {
    /// SHA-256 of the bytes as they are served.
    pub hash: [u8; 32],
    /// In pixels.
    pub width: u32,
    /// In pixels.
    pub height: u32,
    pub format: PictureFormat,
}

/// Which picture each address in a text means, by [`crate::file_path::picture_key`].
pub type PictureMap = BTreeMap<String, MappedPicture>;

/// A picture that a text refers to by a path.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct MappedPicture {
    /// A [`PictureName::url`].
    pub url: String,
    /// SHA-256 of the file that was uploaded, in hex, because the stored bytes differ from it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub source: Option<String>,
}

impl MappedPicture {
    /// Returns whether a file with this SHA-256 is the picture, as uploaded or as exported.
    pub fn is_file(&self, hash: &str) -> bool {
        self.source.as_deref() == Some(hash) || self.url.strip_prefix(URL_PREFIX).is_some_and(|name| name.get(..64) == Some(hash))
    }
}

impl PictureFormat {
    pub const ALL: [Self; 4] = [Self::Png, Self::Jpeg, Self::Gif, Self::Svg];

    /// Returns the media type used in responses and the database.
    pub fn media_type(self) -> &'static str {
        match self {
            Self::Png => "image/png",
            Self::Jpeg => "image/jpeg",
            Self::Gif => "image/gif",
            Self::Svg => "image/svg+xml",
        }
    }

    fn extension(self) -> &'static str {
        match self {
            Self::Png => "png",
            Self::Jpeg => "jpg",
            Self::Gif => "gif",
            Self::Svg => "svg",
        }
    }
}

impl PictureName {
    /// Returns the URL used in texts: `/pictures/<name>`.
    pub fn url(&self) -> String {
        format!("{URL_PREFIX}{self}")
    }

    /// Parses a picture's URL. Returns `None` for any other URL.
    pub fn from_url(address: &str) -> Option<Self> {
        address.strip_prefix(URL_PREFIX)?.parse().ok()
    }
}

/// Returns the bytes of a picture's URL, up to the end of its hash, if cutting the text at `at` would split them.
pub fn url_around(text: &str, at: usize) -> Option<Range<usize>> {
    let length = URL_PREFIX.len() + 64;
    let is_url = |url: &str| url.strip_prefix(URL_PREFIX).is_some_and(|hash| hash.bytes().all(|digit| digit.is_ascii_hexdigit()));
    (at.saturating_sub(length - 1)..at).map(|start| start..start + length).find(|bytes| text.get(bytes.clone()).is_some_and(is_url))
}

impl fmt::Display for PictureName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.hash.iter().try_for_each(|byte| write!(f, "{byte:02x}"))?;
        write!(f, "-{}x{}.{}", self.width, self.height, self.format.extension())
    }
}

/// The error for an invalid picture name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct InvalidPictureName;

impl FromStr for PictureName {
    type Err = InvalidPictureName;

    fn from_str(text: &str) -> Result<Self, InvalidPictureName> {
        parse(text).ok_or(InvalidPictureName)
    }
}

fn parse(text: &str) -> Option<PictureName> {
    let (stem, extension) = text.split_once('.')?;
    let format = PictureFormat::ALL.into_iter().find(|format| format.extension() == extension)?;
    let (hash, size) = stem.split_once('-')?;
    let (width, height) = size.split_once('x')?;
    Some(PictureName { hash: parse_hash(hash)?, width: parse_dimension(width)?, height: parse_dimension(height)?, format })
}

fn parse_hash(text: &str) -> Option<[u8; 32]> {
    let small = |byte: &u8| byte.is_ascii_digit() || (b'a'..=b'f').contains(byte);
    if text.len() != 64 || !text.as_bytes().iter().all(small) {
        return None;
    }
    let mut hash = [0; 32];
    for (byte, at) in hash.iter_mut().zip((0..64).step_by(2)) {
        *byte = u8::from_str_radix(&text[at..at + 2], 16).ok()?;
    }
    Some(hash)
}

fn parse_dimension(text: &str) -> Option<u32> {
    let digits = !text.is_empty() && text.len() <= MAX_DIGITS && text.bytes().all(|byte| byte.is_ascii_digit());
    if digits && !text.starts_with('0') { text.parse().ok() } else { None }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_round_trips_through_its_url() {
        let name = PictureName { hash: [0xa7; 32], width: 1200, height: 800, format: PictureFormat::Jpeg };
        assert_eq!(name.url(), format!("/pictures/{}-1200x800.jpg", "a7".repeat(32)));
        assert_eq!(PictureName::from_url(&name.url()), Some(name));
    }

    #[test]
    fn any_other_spelling_is_invalid() {
        let hash = "a7".repeat(32);
        assert!(format!("{hash}-1x1.png").parse::<PictureName>().is_ok());
        let invalid = [
            String::new(),
            hash.clone(),
            format!("{hash}.png"),
            format!("{hash}-1x1"),
            format!("{hash}-1x1.html"),
            format!("{hash}-1x1.PNG"),
            format!("{hash}-0x1.png"),
            format!("{hash}-01x1.png"),
            format!("{hash}-+1x1.png"),
            format!("{hash}-123456x1.png"),
            format!("{hash}-1x1.png?a"),
            format!("{hash}-1x1.png#a"),
            format!("../{hash}-1x1.png"),
            format!("{}-1x1.png", hash.to_uppercase()),
            format!("{}-1x1.png", &hash[1..]),
            format!("{}é-1x1.png", &hash[2..]),
        ];
        for invalid in invalid {
            assert_eq!(invalid.parse::<PictureName>(), Err(InvalidPictureName), "{invalid}");
        }
        for elsewhere in
            [format!("{hash}-1x1.png"), format!("//pictures/{hash}-1x1.png"), format!("https://a.example/pictures/{hash}-1x1.png")]
        {
            assert_eq!(PictureName::from_url(&elsewhere), None, "{elsewhere}");
        }
    }
}
