//! Files that are not in UTF-8.

use archive::decode;
use encoding_rs::{Encoding, GBK, SHIFT_JIS, WINDOWS_1251, WINDOWS_1252, WINDOWS_1253};

fn assert_converted(text: &str, encoding: &'static Encoding) {
    let (bytes, _, is_lossy) = encoding.encode(text);
    assert!(!is_lossy, "{text}");
    assert_eq!(decode::text(&bytes), (text.into(), Some(format!("Converted from {}.", encoding.name()))));
}

#[test]
fn western_text_is_windows_1252_however_short_or_long() {
    for text in [
        "Café €",
        "Le cœur du système reçoit « à peu près » 3 000 requêtes, même à Noël.",
        "Größere Änderungen müssen „öffentlich“ geprüft werden.",
        "¿Qué pasará mañana? ¡Ningún pingüino lo sabe!",
        "A configuração não é válida, e três opções estão à espera.",
        "Blåbærsyltetøy på bordet. Är kön för lång?",
        "Þessi þjónusta geymir öll gögn á Íslandi.",
        "Perché la coda è già piena? Può darsi.",
        "De geïnstalleerde versie is beëindigd.",
        "It’s a naïve plan: £5 for 20 µs ±3 — “cheap”…",
    ] {
        for text in text.split(' ').filter(|word| !word.is_ascii()).chain([text, &text.repeat(50)]) {
            assert_converted(&format!("# Plan\r\n\r\n{text}\r\n"), WINDOWS_1252);
        }
    }
}

#[test]
fn any_one_sign_in_an_english_text_is_windows_1252() {
    let bytes: Vec<u8> = (0x80..=0xff).collect();
    for sign in WINDOWS_1252.decode(&bytes).0.chars().filter(|sign| !sign.is_control()) {
        for place in ["The _ plan.", "It costs _5.", "It takes 5 _s.", "It_s late.", "The plan_ is late."] {
            assert_converted(&place.replace('_', &sign.to_string()), WINDOWS_1252);
        }
    }
}

#[test]
fn other_scripts_are_recognised() {
    assert_converted("# Очередь\n\nКаждый платёж хранится три дня, а потом удаляется.\n", WINDOWS_1251);
    assert_converted("# Ουρά\n\nΆρα κάθε πληρωμή διατηρείται για τρεις ημέρες και μετά διαγράφεται.\n", WINDOWS_1253);
    assert_converted("# 設計\n\nすべての支払いは三日間保存され、その後に削除されます。\n", SHIFT_JIS);
    assert_converted("# 设计\n\n每一笔付款都会保存三天，然后系统自动删除这些数据。\n", GBK);
}

#[test]
fn only_utf_8_keeps_its_byte_order_mark() {
    let text = "\u{feff}# Café\r\n";
    assert_eq!(decode::text(text.as_bytes()), (text.into(), None));
    let little: Vec<u8> = text.encode_utf16().flat_map(u16::to_le_bytes).collect();
    assert_eq!(decode::text(&little), ("# Café\r\n".into(), Some("Converted from UTF-16LE.".into())));
    let big: Vec<u8> = text.encode_utf16().flat_map(u16::to_be_bytes).collect();
    assert_eq!(decode::text(&big), ("# Café\r\n".into(), Some("Converted from UTF-16BE.".into())));
}

#[test]
fn what_cannot_be_converted_names_its_cause() {
    let warning = |bytes: &[u8]| archive::describe("0001-a.md", &decode::text(bytes).0).warnings.concat();
    for text in ["# Ledger\n", "# Café\n", "# Очередь\n"] {
        for order in [u16::to_le_bytes, u16::to_be_bytes] {
            let unmarked: Vec<u8> = text.encode_utf16().flat_map(order).collect();
            assert!(warning(&unmarked).contains("UTF-16. Save it as UTF-8"), "{text}");
        }
    }
    assert!(warning(b"\xef\xbb\xbf# Caf\xe9\n").contains("damaged letters"));
}
