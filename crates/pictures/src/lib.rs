//! Re-encodes untrusted pictures, so that only our own encoding of the pixels is stored. This removes everything else, such as location
//! metadata or an appended second file, and no reader can interpret the bytes as another format.
//!
//! A drawing's own source stays, so that it can be edited again. An SVG is all source, and is made safe by the way that it is served.
//!
//! Takes up to a second of CPU and memory for [`MAX_PIXELS`], so call it on the blocking pool, one picture at a time.

use image::ImageFormat;
use model::picture::{MAX_PIXELS, PictureFormat};

mod animated;
mod drawing;
mod http_client;
mod jpeg;
mod still;
mod store;
mod svg;
mod variation;

pub use store::{Listing, PictureStore};
pub use variation::{Variation, variation};

/// Enough for a 12-megapixel phone photograph or a screenshot of any screen.
pub const MAX_UPLOAD_BYTES: usize = 5 << 20;
/// Lossless re-encoding can make a picture larger, up to this limit of twice the upload size.
const MAX_STORED_BYTES: usize = 10 << 20;

/// A re-encoded picture, as stored and served.
#[derive(Clone, PartialEq, Eq)]
pub struct EncodedPicture {
    pub format: PictureFormat,
    /// In pixels, after rotation.
    pub width: u32,
    /// In pixels, after rotation.
    pub height: u32,
    pub bytes: Vec<u8>,
}

/// Why a picture is rejected. Each message says what to do.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum PictureError {
    /// Larger than [`MAX_UPLOAD_BYTES`].
    #[error("This picture is larger than 5 MB. Make it smaller, or save it as a JPEG, and try again.")]
    TooLarge,
    /// More than [`MAX_PIXELS`].
    #[error("This picture has more than 25 million pixels. Make it smaller and try again.")]
    TooManyPixels,
    /// Larger than [`MAX_STORED_BYTES`] after re-encoding.
    #[error("This picture would be larger than 10 MB when stored losslessly. Save it as a JPEG and try again.")]
    TooLargeToStore,
    /// The formats of some phones.
    #[error("HEIC and AVIF are not supported because not every browser shows them. Save it as a JPEG and try again.")]
    Heic,
    /// An animation that is not a GIF.
    #[error("Animated pictures must be GIFs. Save it as a GIF and try again.")]
    Animated,
    #[error("This is not a PNG, JPEG, GIF, WebP or SVG. Save it in one of these formats and try again.")]
    UnknownFormat,
    /// A supported format that cannot be decoded.
    #[error("This picture is damaged and cannot be read. Save a new copy and try again.")]
    Damaged,
}

/// How a photograph is stored. All other pictures keep their pixels.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fidelity {
    /// Upright and compressed anew, which looks the same.
    Visual,
    /// With the same pixels, because an export takes the file's place.
    Exact,
}

/// Re-encodes a picture. The format is detected from the bytes, never from the name or the declared type.
pub fn reencode(file: &[u8]) -> Result<EncodedPicture, PictureError> {
    reencode_with(file, Fidelity::Visual)
}

pub fn reencode_with(file: &[u8], fidelity: Fidelity) -> Result<EncodedPicture, PictureError> {
    if file.len() > MAX_UPLOAD_BYTES {
        return Err(PictureError::TooLarge);
    }
    let encoded = match image::guess_format(file) {
        Ok(ImageFormat::Png) => still::png(file).map(|picture| drawing::with_source(picture, file)),
        Ok(ImageFormat::Jpeg) => still::jpeg(file, fidelity),
        Ok(ImageFormat::WebP) => still::webp(file, fidelity),
        Ok(ImageFormat::Gif) => animated::gif(file),
        _ => svg::read(file).unwrap_or_else(|| Err(unsupported_format(file))),
    }?;
    if encoded.bytes.len() > MAX_STORED_BYTES { Err(PictureError::TooLargeToStore) } else { Ok(encoded) }
}

/// Returns the most helpful error for a file in an unsupported format.
fn unsupported_format(file: &[u8]) -> PictureError {
    match file.get(4..12) {
        Some(b"ftypheic" | b"ftypheix" | b"ftypmif1" | b"ftypavif") => PictureError::Heic,
        _ => PictureError::UnknownFormat,
    }
}

/// Rejects a picture with too many pixels. Call it before decoding.
fn check_dimensions(width: u32, height: u32) -> Result<(), PictureError> {
    match u64::from(width) * u64::from(height) {
        0 => Err(PictureError::Damaged),
        1..=MAX_PIXELS => Ok(()),
        _ => Err(PictureError::TooManyPixels),
    }
}

impl std::fmt::Debug for EncodedPicture {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{:?} {}x{}, {} bytes", self.format, self.width, self.height, self.bytes.len())
    }
}

#[cfg(test)]
mod tests;
