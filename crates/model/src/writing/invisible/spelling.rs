//! The joiners, selectors and fillers that scripts and emoji are spelled with.

/// England, Scotland and Wales: the only emoji that are made of tag characters.
const FLAGS: [&str; 3] = [
    "\u{1f3f4}\u{e0067}\u{e0062}\u{e0065}\u{e006e}\u{e0067}\u{e007f}",
    "\u{1f3f4}\u{e0067}\u{e0062}\u{e0073}\u{e0063}\u{e0074}\u{e007f}",
    "\u{1f3f4}\u{e0067}\u{e0062}\u{e0077}\u{e006c}\u{e0073}\u{e007f}",
];
const FLAG_LENGTH: usize = 7;

/// Returns how many characters at the start are one of these flags.
pub fn flag_length(rest: &[char]) -> usize {
    if FLAGS.iter().any(|flag| flag.chars().eq(rest.iter().copied().take(FLAG_LENGTH))) { FLAG_LENGTH } else { 0 }
}

/// Returns whether the neighbours of an invisible character need it.
pub fn needs(line: &[char], at: usize) -> bool {
    let code = |index: Option<usize>| index.and_then(|index| line.get(index)).map_or(0, |&character| u32::from(character));
    let (before, after) = (code(at.checked_sub(1)), code(Some(at + 1)));
    let beside = |is_meant: fn(u32) -> bool| is_meant(before) || is_meant(after);
    match u32::from(line[at]) {
        0x200d if is_symbol(after) && is_symbol(if before == 0xfe0f { code(at.checked_sub(2)) } else { before }) => true,
        0x200c | 0x200d | 0x34f => beside(is_shaped),
        0x200b | 0x2060 => beside(is_unspaced),
        // A keycap is a digit, `#` or `*`, this selector and U+20E3.
        0xfe0e | 0xfe0f => is_symbol(before) || (matches!(before, 0x23 | 0x2a | 0x30..=0x39) && after == 0x20e3),
        0xfe00..=0xfe02 => is_han(before) || matches!(before, 0x1000..=0x109f | 0x2200..=0x22ff | 0x2a00..=0x2aff | 0x3001 | 0x3002),
        // An ideograph's variants count from the first selector, so the later selectors only carry bytes.
        0xe_0100..=0xe_011f => is_han(before),
        0x180b..=0x180f => matches!(before, 0x1820..=0x18aa) || matches!(after, 0x1820..=0x18aa),
        0x115f => matches!(after, 0x1161..=0x11a7),
        0x1160 => matches!(before, 0x1100..=0x115e),
        0x2800 => beside(|code| matches!(code, 0x2801..=0x28ff)),
        _ => false,
    }
}

/// The blocks from Hebrew to Sinhala, Tibetan, Myanmar, Khmer, Mongolian and Arabic's presentation forms, whose letters join or combine.
fn is_shaped(code: u32) -> bool {
    matches!(code, 0x590..=0x61b | 0x61d..=0xdff | 0xf00..=0x109f | 0x1780..=0x17b3 | 0x17b6..=0x17ff | 0x1820..=0x18aa | 0xfb1d..=0xfdff | 0xfe70..=0xfefc)
}

/// Thai, Lao, Tibetan, Myanmar and Khmer, which have no spaces between words.
fn is_unspaced(code: u32) -> bool {
    matches!(code, 0xe00..=0x109f | 0x1780..=0x17b3 | 0x17b6..=0x17ff)
}

/// The blocks that have emoji.
fn is_symbol(code: u32) -> bool {
    matches!(code, 0xa9 | 0xae | 0x203c | 0x2049 | 0x2100..=0x27ff | 0x2900..=0x2bff | 0x3030 | 0x303d | 0x3297 | 0x3299 | 0x1_f000..=0x1_faff)
}

fn is_han(code: u32) -> bool {
    matches!(code, 0x3400..=0x9fff | 0xf900..=0xfaff | 0x2_0000..=0x3_ffff)
}
