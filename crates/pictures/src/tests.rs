use std::io::Cursor;

use image::codecs::jpeg::JpegEncoder;
use image::codecs::png::PngEncoder;
use image::codecs::webp::WebPEncoder;
use image::{DynamicImage, ImageEncoder, Rgb, RgbImage, Rgba, RgbaImage};
use proptest::collection::vec;
use proptest::prelude::*;

use super::*;

/// Two pixels wide and one high: red and blue.
fn picture() -> RgbImage {
    RgbImage::from_fn(2, 1, |x, _| if x == 0 { Rgb([255, 0, 0]) } else { Rgb([0, 0, 255]) })
}

fn file(format: ImageFormat) -> Vec<u8> {
    let mut bytes = Cursor::new(Vec::new());
    DynamicImage::from(picture()).write_to(&mut bytes, format).expect("a file");
    bytes.into_inner()
}

/// Returns EXIF data with an orientation and a private location.
fn exif(orientation: u8) -> Vec<u8> {
    let mut exif = b"II\x2a\0\x08\0\0\0\x01\0\x12\x01\x03\0\x01\0\0\0".to_vec();
    exif.extend([orientation, 0, 0, 0, 0, 0, 0, 0]);
    exif.extend(b"at home");
    exif
}

fn contains(bytes: &[u8], part: &[u8]) -> bool {
    bytes.windows(part.len()).any(|window| window == part)
}

/// Returns a small PNG whose header claims the given size.
fn bomb(width: u32, height: u32) -> Vec<u8> {
    let mut bytes = file(ImageFormat::Png);
    bytes[16..20].copy_from_slice(&width.to_be_bytes());
    bytes[20..24].copy_from_slice(&height.to_be_bytes());
    let sum = crc32(&bytes[12..29]);
    bytes[29..33].copy_from_slice(&sum.to_be_bytes());
    bytes
}

/// PNG's checksum (RFC 2083, appendix "Sample CRC code").
fn crc32(bytes: &[u8]) -> u32 {
    !bytes
        .iter()
        .fold(!0, |sum, byte| (0..8).fold(sum ^ u32::from(*byte), |sum, _| if sum & 1 == 1 { 0xedb8_8320 ^ (sum >> 1) } else { sum >> 1 }))
}

fn gif(frames: u8, width: u16, height: u16) -> Vec<u8> {
    let mut encoder = gif::Encoder::new(Vec::new(), width, height, &[255, 0, 0, 0, 0, 255]).expect("a GIF");
    encoder.set_repeat(gif::Repeat::Infinite).expect("for ever");
    encoder.write_raw_extension(gif::Extension::Comment.into(), &[b"at home"]).expect("a comment");
    for frame in 0..frames {
        let indices = vec![frame % 2; usize::from(width) * usize::from(height)];
        encoder.write_frame(&gif::Frame { delay: 7, ..gif::Frame::from_indexed_pixels(width, height, indices, None) }).expect("a frame");
    }
    encoder.into_inner().expect("a GIF")
}

#[test]
fn jpegs_stay_jpegs_and_other_formats_are_lossless() {
    let png = reencode(&file(ImageFormat::Png)).expect("a PNG");
    assert_eq!((png.format, png.width, png.height), (PictureFormat::Png, 2, 1));
    assert_eq!(image::load_from_memory(&png.bytes).expect("readable").to_rgb8(), picture());
    let mut webp = Vec::new();
    WebPEncoder::new_lossless(&mut webp).encode(&picture(), 2, 1, image::ExtendedColorType::Rgb8).expect("a WebP");
    assert_eq!(reencode(&webp), Ok(png), "the same picture is the same bytes");
    assert_eq!(reencode(&file(ImageFormat::Jpeg)).expect("a JPEG").format, PictureFormat::Jpeg);
}

#[test]
fn transparency_is_preserved() {
    let translucent = RgbaImage::from_pixel(3, 2, Rgba([1, 2, 3, 77]));
    let mut bytes = Cursor::new(Vec::new());
    translucent.write_to(&mut bytes, ImageFormat::Png).expect("a file");
    let reencoded = reencode(&bytes.into_inner()).expect("a PNG");
    assert_eq!(image::load_from_memory(&reencoded.bytes).expect("readable").to_rgba8(), translucent);
}

#[test]
fn a_photograph_is_rotated_and_loses_its_metadata() {
    let mut jpeg = Vec::new();
    let mut encoder = JpegEncoder::new_with_quality(&mut jpeg, 100);
    encoder.set_exif_metadata(exif(6)).expect("EXIF");
    encoder.encode_image(&DynamicImage::from(picture())).expect("a JPEG");
    let mut png = Vec::new();
    let mut encoder = PngEncoder::new(&mut png);
    encoder.set_exif_metadata(exif(6)).expect("EXIF");
    DynamicImage::from(picture()).write_with_encoder(encoder).expect("a PNG");
    for file in [jpeg, png] {
        assert!(contains(&file, b"at home"));
        let reencoded = reencode(&file).expect("a picture");
        assert_eq!((reencoded.width, reencoded.height), (1, 2), "a quarter turn");
        assert!(!contains(&reencoded.bytes, b"at home") && !contains(&reencoded.bytes, b"Exif") && !contains(&reencoded.bytes, b"eXIf"));
        let red = image::load_from_memory(&reencoded.bytes).expect("readable").to_rgb8().get_pixel(0, 0).0;
        assert!(red[0] > 200 && red[2] < 90, "clockwise, red is above: {red:?}");
    }
}

#[test]
fn a_gif_stays_animated_and_loses_its_metadata() {
    let file = gif(3, 4, 2);
    assert!(contains(&file, b"at home"));
    let reencoded = reencode(&file).expect("a GIF");
    assert_eq!((reencoded.format, reencoded.width, reencoded.height), (PictureFormat::Gif, 4, 2));
    assert!(!contains(&reencoded.bytes, b"at home"));
    let mut decoder = gif::DecodeOptions::new().read_info(reencoded.bytes.as_slice()).expect("readable");
    let mut frames = Vec::new();
    while let Some(frame) = decoder.read_next_frame().expect("a frame") {
        frames.push((frame.delay, frame.buffer[0]));
    }
    assert_eq!(frames, [(7, 0), (7, 1), (7, 0)]);
    assert!(matches!(decoder.repeat(), gif::Repeat::Infinite));
}

#[test]
fn appended_data_is_removed() {
    for format in [ImageFormat::Png, ImageFormat::Jpeg] {
        let file = [file(format), b"PK\x03\x04<script>alert(1)</script>".to_vec()].concat();
        let reencoded = reencode(&file).expect("a picture");
        assert!(!contains(&reencoded.bytes, b"script") && !contains(&reencoded.bytes, b"PK"), "{format:?}");
    }
}

#[test]
fn oversized_pictures_are_rejected_before_decoding() {
    for (width, height) in [(5_001, 5_000), (65_535, 65_535), (1 << 30, 1 << 30)] {
        assert_eq!(reencode(&bomb(width, height)), Err(PictureError::TooManyPixels), "{width}x{height}");
    }
    let mut wide = gif(1, 1, 1);
    wide[6..10].copy_from_slice(&[0xff; 4]);
    assert_eq!(reencode(&wide), Err(PictureError::TooManyPixels));
    let mut often = file(ImageFormat::Jpeg);
    for _ in 0..1_000 {
        often.extend([0xff, 0xda]);
    }
    assert_eq!(reencode(&often), Err(PictureError::Damaged), "a thousand passes");
    assert_eq!(reencode(&[file(ImageFormat::Png), vec![0; MAX_UPLOAD_BYTES]].concat()), Err(PictureError::TooLarge));
}

#[test]
fn a_refusal_says_what_to_do() {
    let cases: [(&[u8], PictureError); 7] = [
        (b"", PictureError::UnknownFormat),
        (b"<!doctype html><img src=x onerror=alert(1)>", PictureError::UnknownFormat),
        (b"%PDF-1.7", PictureError::UnknownFormat),
        (b"BM\0\0\0\0\0\0\0\0\0\0", PictureError::UnknownFormat),
        (b"\0\0\0\x18ftypheic\0\0\0\0", PictureError::Heic),
        (b"\x89PNG\r\n\x1a\nand nothing", PictureError::Damaged),
        (b"GIF89a", PictureError::Damaged),
    ];
    for (file, refusal) in cases {
        assert_eq!(reencode(file), Err(refusal), "{}", String::from_utf8_lossy(file));
    }
}

/// Returns a file of each format.
fn files() -> [Vec<u8>; 4] {
    let mut webp = Vec::new();
    WebPEncoder::new_lossless(&mut webp).encode(&picture(), 2, 1, image::ExtendedColorType::Rgb8).expect("a WebP");
    [file(ImageFormat::Png), file(ImageFormat::Jpeg), webp, gif(2, 3, 3)]
}

#[test]
fn a_truncated_picture_never_panics() {
    for whole in files() {
        for length in 0..whole.len() {
            let _ = reencode(&whole[..length]);
        }
    }
}

proptest! {
    #[test]
    fn corrupt_bytes_never_panic(which in 0..4_usize, damage in vec((any::<prop::sample::Index>(), any::<u8>()), 1..4)) {
        let mut file = files()[which].clone();
        for (at, byte) in damage {
            let at = at.index(file.len());
            file[at] = byte;
        }
        if let Ok(reencoded) = reencode(&file) {
            prop_assert!(reencode(&reencoded.bytes).is_ok(), "what is kept can be read: {reencoded:?}");
        }
    }
}

#[test]
fn an_svg_stays_as_it_is_and_gets_its_size() {
    let sized = |attributes: &str| {
        let file =
            format!("\u{feff}<?xml version=\"1.0\"?>\r\n<!-- draw.io --><svg xmlns=\"http://www.w3.org/2000/svg\" {attributes}><g/></svg>");
        let stored = reencode(file.as_bytes()).unwrap();
        assert_eq!((stored.format, &stored.bytes[..]), (PictureFormat::Svg, file.as_bytes()));
        (stored.width, stored.height)
    };
    assert_eq!(sized(r#"width="30pt" height="20px""#), (40, 20));
    assert_eq!(sized(r#"width="100%" viewBox="-0.5 -0.5 641, 200""#), (641, 200));
    assert_eq!(sized(r#"width="1e8" height="NaN""#), (5_000, 2_500));
    assert_eq!(reencode(b"<svg xmlns=\"http://www.w3.org/2000/svg\"><g>"), Err(PictureError::Damaged));
}

#[test]
fn an_svg_in_latin_1_is_read_like_one_in_utf_8() {
    let file =
        b"<?xml version='1.0' encoding='iso-8859-1'?><!-- \xa9 --><svg xmlns='http://www.w3.org/2000/svg'><text>Z\xfcrich</text></svg>";
    assert_eq!(reencode(file).unwrap().bytes, file);
    assert_eq!(crate::variation(file), None);
}

#[test]
fn a_png_keeps_its_drawings_source_and_no_other_words() {
    for (keyword, is_kept) in [("mxfile", true), ("application/vnd.excalidraw+json", true), ("Author", false)] {
        let (mut png, named) = (file(ImageFormat::Png), format!("tEXt{keyword}\0the source").into_bytes());
        let chunk = [&u32::try_from(named.len() - 4).unwrap().to_be_bytes(), &named[..], &crc32(&named).to_be_bytes()].concat();
        let end = png.len() - 12;
        png.splice(end..end, chunk.clone());
        let stored = reencode(&png).unwrap().bytes;
        assert_eq!((contains(&stored, &chunk), image::load_from_memory(&stored).unwrap().to_rgb8()), (is_kept, picture()));
    }
}

#[test]
fn an_exact_jpeg_keeps_its_pixels_and_loses_its_private_data() {
    let (mut photo, noise) = (Vec::new(), RgbImage::from_fn(16, 16, |x, y| Rgb([(x * 37 + y * 91).to_le_bytes()[0], 9, 200])));
    let mut encoder = JpegEncoder::new_with_quality(&mut photo, 60);
    encoder.set_exif_metadata(exif(1)).unwrap();
    encoder.encode_image(&noise).unwrap();
    photo.extend(b"at home");
    let stored = reencode_with(&photo, Fidelity::Exact).unwrap().bytes;
    assert!(!contains(&stored, b"at home"));
    assert_eq!(image::load_from_memory(&stored).unwrap(), image::load_from_memory(&photo).unwrap());
}
