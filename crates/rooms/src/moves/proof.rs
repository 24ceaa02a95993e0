//! Decides which copied characters still count as their first writer's. A report must not spell new words with a colleague's letters.

use super::report::Run;
use super::{CheckedMove, Letters};
use crate::document::{Damaged, Document};

/// Almost anything can be spelt with shorter pieces of a text. In UTF-16 units.
const MIN_LENGTH: u32 = 4;

/// Returns the checked runs that belong to a stretch which has kept its order, and is long enough or has stayed in its place.
pub fn proven_runs(checked: &CheckedMove, letters: &Letters<'_>, document: &mut Document) -> Result<Vec<Run>, Damaged> {
    let Some(order) = document.order()? else { return Ok(Vec::new()) };
    let continues = |run: &Run, next: &Run| {
        let last_source = (run.source.0, run.source.1 + run.length - 1);
        next.copy == (run.copy.0, run.copy.1 + run.length) && order.place(last_source) < order.place(next.source)
    };
    let has_letters = |run: &Run| {
        let mut units = letters.read(run.copy, run.length).into_iter().flatten();
        units.any(|unit| char::from_u32(unit.into()).is_none_or(char::is_alphanumeric))
    };
    let is_proven = |stretch: &&[Run]| {
        stretch.iter().map(|run| run.length).sum::<u32>() >= MIN_LENGTH
            || order.right_neighbour(stretch[0].copy) == Some(stretch[0].source)
            || !stretch.iter().any(has_letters)
    };
    Ok(checked.runs().chunk_by(continues).filter(is_proven).flatten().copied().collect())
}
