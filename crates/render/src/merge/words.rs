//! Measures how many words two passages share.

use std::hash::{DefaultHasher, Hash, Hasher};

use unicode_segmentation::UnicodeSegmentation;

use super::cells;
use super::units::{Kind, Unit};

/// The distinct words of some units, as sorted hashes.
pub struct Words(Vec<u64>);

impl Words {
    pub fn of<'a>(units: impl IntoIterator<Item = &'a Unit<'a>>) -> Self {
        let mut words = Vec::new();
        for unit in units {
            // All rows have the same tags.
            let content = (unit.kind == Kind::HtmlRow).then(|| cells::without_tags(unit.body));
            words.extend(content.as_deref().unwrap_or(&unit.key).unicode_words().map(|word| hash(&word.to_lowercase())));
        }
        words.sort_unstable();
        words.dedup();
        Self(words)
    }

    pub fn count(&self) -> usize {
        self.0.len()
    }

    /// Returns the Sørensen–Dice coefficient, from 0 to 1.
    #[expect(clippy::cast_precision_loss, reason = "a ratio needs no exact counts")]
    pub fn similarity(&self, other: &Self) -> f32 {
        let (mut one, mut two, mut common) = (0, 0, 0_usize);
        while let (Some(first), Some(second)) = (self.0.get(one), other.0.get(two)) {
            common += usize::from(first == second);
            one += usize::from(first <= second);
            two += usize::from(second <= first);
        }
        (2 * common) as f32 / (self.count() + other.count()).max(1) as f32
    }
}

pub fn hash(text: &str) -> u64 {
    let mut hasher = DefaultHasher::new();
    text.hash(&mut hasher);
    hasher.finish()
}
