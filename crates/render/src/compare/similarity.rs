//! How alike two blocks are, judged by the words that they share. All scores are in thousandths.

use std::mem::discriminant;

use crate::tree::{Block, BlockKind, Inline};

/// Less similar blocks count as unrelated, because a word diff of them would be noise.
pub const MIN_SIMILARITY: u32 = 350;
/// Blocks of different kinds must share more, because their kind no longer suggests that they are the same block.
pub const MIN_ACROSS_KINDS: u32 = 500;
/// A block may be a part of a larger one if this share of its words is there.
const MIN_CONTAINMENT: u32 = 600;

/// From here on come the scripts of East Asia, which put no spaces between words.
const FIRST_UNSPACED: char = '\u{2e80}';

/// The words of some blocks, as sorted hashes.
#[derive(Default)]
pub struct WordHashes(Vec<u64>);

impl WordHashes {
    pub fn of<'t, 'a: 't>(blocks: impl IntoIterator<Item = &'t Block<'a>>) -> Self {
        let mut words = Vec::new();
        for block in blocks {
            collect(block, &mut words);
        }
        words.sort_unstable();
        Self(words)
    }

    pub fn joined(parts: &[Self]) -> Self {
        let mut words: Vec<u64> = parts.iter().flat_map(|part| &part.0).copied().collect();
        words.sort_unstable();
        Self(words)
    }

    pub fn count(&self) -> usize {
        self.0.len()
    }

    /// Returns each word once, with how often it occurs.
    pub fn distinct(&self) -> impl Iterator<Item = (u64, usize)> {
        self.0.chunk_by(u64::eq).map(|same| (same[0], same.len()))
    }

    pub fn overlap(&self, other: &Self) -> Overlap {
        let (mut a, mut b, mut common) = (0, 0, 0);
        while let (Some(left), Some(right)) = (self.0.get(a), other.0.get(b)) {
            common += usize::from(left == right);
            a += usize::from(left <= right);
            b += usize::from(left >= right);
        }
        Overlap { common, sizes: (self.count(), other.count()) }
    }

    /// Returns the words that are left when the other's are taken away.
    pub fn without(&self, other: &Self) -> Self {
        let mut others = other.0.iter().peekable();
        let is_left = |word: &u64| {
            while others.next_if(|other| *other < word).is_some() {}
            others.next_if_eq(&word).is_none()
        };
        Self(self.0.iter().copied().filter(is_left).collect())
    }
}

/// One block's words as a Bloom filter, which rules out most unrelated blocks several times faster than comparing the words.
pub struct Sieve {
    bits: [u64; 64],
    count: usize,
}

impl Sieve {
    pub fn new(words: &WordHashes) -> Self {
        let mut bits = [0; 64];
        for word in &words.0 {
            bits[(word >> 58) as usize] |= 1 << (word >> 52 & 63);
        }
        Self { bits, count: words.count() }
    }

    /// Returns false only if the other block is neither similar nor a part.
    pub fn may_match(&self, other: &WordHashes) -> bool {
        let passed = other.0.iter().filter(|&word| self.bits[(word >> 58) as usize] & 1 << (word >> 52 & 63) != 0).count();
        let most = Overlap { common: passed.min(self.count), sizes: (self.count, other.count()) };
        most.similarity() >= MIN_SIMILARITY || most.may_be_part()
    }
}

/// What two sets of words have in common.
#[derive(Clone, Copy)]
pub struct Overlap {
    pub common: usize,
    pub sizes: (usize, usize),
}

impl Overlap {
    /// Returns the common share of all words (Dice's coefficient).
    pub fn similarity(self) -> u32 {
        thousandths(2 * self.common, self.sizes.0 + self.sizes.1)
    }

    /// Returns the share of the smaller set that is in the larger one.
    pub fn containment(self) -> u32 {
        thousandths(self.common, self.sizes.0.min(self.sizes.1))
    }

    pub fn may_be_part(self) -> bool {
        self.common > 1 && self.containment() >= MIN_CONTAINMENT
    }

    /// Returns the similarity of two blocks with this overlap, or 0 if they are unrelated.
    pub fn score(self, old: &BlockKind, new: &BlockKind) -> u32 {
        let similarity = self.similarity();
        match (old, new) {
            // `<details>` has only one.
            (BlockKind::Summary, BlockKind::Summary) => similarity.max(MIN_SIMILARITY),
            // A rewritten cell stays in its column.
            _ if is_html_cell(old) && is_html_cell(new) => similarity.max(MIN_SIMILARITY),
            _ if similarity < MIN_SIMILARITY => 0,
            _ if is_same_family(old, new) => similarity,
            // One less, so that a block of the same kind wins a tie.
            _ if self.common > 0 && similarity >= MIN_ACROSS_KINDS && is_prose(old) && is_prose(new) => similarity - 1,
            _ => 0,
        }
    }
}

fn thousandths(part: usize, whole: usize) -> u32 {
    (1000 * part).checked_div(whole).and_then(|share| u32::try_from(share).ok()).unwrap_or(1000)
}

/// Returns whether two kinds differ at most in a detail, such as a heading's level or a code block's language.
pub fn is_same_family(old: &BlockKind, new: &BlockKind) -> bool {
    let is_text = |kind: &BlockKind| matches!(kind, BlockKind::Paragraph | BlockKind::Plain);
    if let (BlockKind::Element(old), BlockKind::Element(new)) = (old, new) {
        return old.parents() == new.parents() && BlockKind::Element(*old).required_child() == BlockKind::Element(*new).required_child();
    }
    discriminant(old) == discriminant(new) || (is_text(old) && is_text(new))
}

fn is_html_cell(kind: &BlockKind) -> bool {
    matches!(kind.tag_name(), "td" | "th")
}

/// Returns whether a block's words can come from, or go to, a block of another kind.
pub fn is_prose(kind: &BlockKind) -> bool {
    !matches!(kind, BlockKind::FrontMatter | BlockKind::Row(_) | BlockKind::Element(_) | BlockKind::Unseen(_))
}

fn collect(block: &Block<'_>, words: &mut Vec<u64>) {
    for run in &block.runs {
        match &run.content {
            Inline::Text(text) => hash_words(&text.displayed, words),
            Inline::Picture(picture) => hash_words(&picture.alt, words),
            _ => {}
        }
    }
    for inner in &block.blocks {
        collect(inner, words);
    }
}

/// Hashes with FNV-1a, which is fast. A collision only makes two blocks seem more alike.
fn hash_words(text: &str, words: &mut Vec<u64>) {
    let mut word = None;
    for letter in text.chars().chain([' ']) {
        let counts = letter.is_alphanumeric();
        if counts {
            let hash: u64 = word.unwrap_or(0xcbf2_9ce4_8422_2325);
            word = Some((hash ^ u64::from(letter.to_ascii_lowercase())).wrapping_mul(0x0100_0000_01b3));
        }
        if (!counts || letter >= FIRST_UNSPACED)
            && let Some(hash) = word.take()
        {
            // Mixed once more, because the search for moves takes the lowest hashes for a random sample.
            words.push(hash.wrapping_mul(0x9e37_79b9_7f4a_7c15));
        }
    }
}
