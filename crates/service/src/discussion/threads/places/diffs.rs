//! A point's own small diff: what became of its passage since its reviewer last looked, and the changes that its answer carries.

use std::cell::OnceCell;
use std::collections::{BTreeMap, HashSet};
use std::sync::Arc;

use api::threads::DiffPoints;
use async_trait::async_trait;
use db::threads::ThreadRow;
use model::account::Caller;
use model::anchor::{IndexedText, Passage, WHOLE_DIAGRAM, utf16_len};
use model::ids::{ProposalId, ThreadId};
use model::revision::ComparisonSide;
use model::role::Permission;
use model::thread::PointDiff;
use render::{Diagrams, Excerpt, RangePair, Targets};

use super::Ranges;
use super::texts::{AnchoredText, ThreadTexts};
use crate::blocking::run_cpu;
use crate::people::account_limits::Cost;
use crate::{Error, Handle, Result, Service};

/// All that a page lists: 500 threads and 100 drafts.
const MAX_THREADS: usize = 600;

/// What is parsed on each side of a passage that is compared with its quote, so that no thread parses the whole text.
const MAX_AROUND_BYTES: usize = 2_000;

#[async_trait]
impl Handle<DiffPoints> for Service {
    /// Leaves out ids that the caller does not see, and threads about the whole proposal whose answer carries nothing.
    async fn handle(&self, caller: &Caller, DiffPoints { proposal, to, threads }: DiffPoints) -> Result<Vec<PointDiff>> {
        self.authorize_proposal(caller, proposal, Permission::Read).await?;
        if threads.len() > MAX_THREADS {
            return Err(Error::invalid("threads", "Ask for at most 600 threads at once."));
        }
        self.charge(caller, Cost::Placement)?;
        let (wanted, (mut rows, _)) = (threads.into_iter().collect::<HashSet<ThreadId>>(), self.visible_threads(caller, proposal).await?);
        rows.retain(|row| wanted.contains(&row.id));
        let ids: Vec<ThreadId> = rows.iter().map(|row| row.id).collect();
        let mut answers = db::answer_changes::list(&self.db, &ids, Some(caller.account)).await?;
        answers.retain(|answer| !answer.is_replaced);
        let carried = self.find_carried(proposal, &rows, &answers, to).await?;
        let mut diffs = self.diff_passages(proposal, rows, to).await?;
        for one in carried {
            one.add_to(&mut diffs);
        }
        Ok(diffs)
    }
}

impl Service {
    async fn diff_passages(&self, proposal: ProposalId, rows: Vec<ThreadRow>, to: ComparisonSide) -> Result<Vec<PointDiff>> {
        let Some(mut texts) = ThreadTexts::new(self, proposal, rows).await? else { return Ok(Vec::new()) };
        let (shown, rechecked) = (texts.load(to).await?, db::reviews::list_rechecked(&self.db, proposal).await?);
        let (rows, places) = (texts.rows.clone(), texts.place_with_replacements(&shown).await?);
        let mut groups: BTreeMap<i32, Vec<(usize, bool)>> = BTreeMap::new();
        for (index, row) in rows.iter().enumerate().filter(|(index, _)| places[*index].is_some()) {
            let again = rechecked.get(&row.id).copied();
            if let Some(revision) = texts.base_of(row, again).await? {
                groups.entry(revision).or_default().push((index, again.is_some()));
            }
        }
        let mut diffs: Vec<Option<PointDiff>> = vec![None; rows.len()];
        for (revision, group) in groups.into_iter().rev() {
            if !texts.can_load(ComparisonSide::Revision(revision)) {
                continue;
            }
            let is_same = texts.load(ComparisonSide::Revision(revision)).await?.text.markdown == shown.text.markdown
                && self.load_shown_side(proposal, ComparisonSide::Revision(revision)).await?.pictures
                    == self.load_shown_side(proposal, to).await?.pictures;
            for (index, diff) in diff_with_revision(&mut texts, revision, (&shown, &places), group).await? {
                diffs[index] = Some(PointDiff { is_same_text: is_same && !diff.changed, ..diff });
            }
        }
        let length = shown.text.markdown.len() + rows.iter().map(|row| row.passage.quote.len()).sum::<usize>();
        run_cpu(length, move || {
            let text = ShownText::new(&shown.text.markdown);
            let all = rows.iter().zip(places).zip(diffs);
            all.map(|((row, place), diff)| diff.unwrap_or_else(|| to_diff(row.id, text.diff_with(&row.passage, place), None))).collect()
        })
        .await
    }
}

/// `revision` is the one that the excerpt compares the shown text with, unless it compares a stored quote.
fn to_diff(thread: ThreadId, Excerpt { html, changed, shown }: Excerpt, revision: Option<i32>) -> PointDiff {
    let shown = revision.map(|revision| (revision, shown));
    PointDiff { thread, html, changed, is_same_text: false, shown, carried: Vec::new() }
}

/// Compares a revision with the shown text for some threads, each with whether its starter said "Not yet" to that revision. Any other
/// passage that the revision does not have as its starter saw it is compared with its stored quote.
async fn diff_with_revision(
    texts: &mut ThreadTexts<'_>,
    revision: i32,
    (shown, places): (&Arc<AnchoredText>, &Ranges),
    group: Vec<(usize, bool)>,
) -> Result<Vec<(usize, PointDiff)>> {
    let (old, shown, rows) = (texts.load(ComparisonSide::Revision(revision)).await?, shown.clone(), texts.rows.clone());
    let before = texts.place(&old).await?;
    let pair = |index: usize| (before[index].unwrap_or_default(), places[index].unwrap_or_default());
    let ranges: Vec<RangePair> = group.iter().map(|(index, _)| pair(*index)).collect();
    run_cpu(old.text.markdown.len() + shown.text.markdown.len(), move || {
        let (was, is) = (IndexedText::new(&old.text.markdown), ShownText::new(&shown.text.markdown));
        let excerpts = render::excerpts(&old.text.markdown, &shown.text.markdown, &ranges, &Targets::default());
        let diffs = group.into_iter().zip(ranges).zip(excerpts).map(|(((index, is_rechecked), (from, to)), excerpt)| {
            let row = &rows[index];
            if is_rechecked || (old.placements[index].unchanged().is_some() && was.has_in_context(from, &row.passage)) {
                (index, to_diff(row.id, excerpt, Some(revision)))
            } else {
                (index, to_diff(row.id, is.diff_with(&row.passage, Some(to)), None))
            }
        });
        diffs.collect()
    })
    .await
}

/// A text that stored passages are compared with.
struct ShownText<'t> {
    markdown: &'t str,
    index: IndexedText<'t>,
    diagrams: OnceCell<Diagrams>,
}

impl<'t> ShownText<'t> {
    fn new(markdown: &'t str) -> Self {
        Self { markdown, index: IndexedText::new(markdown), diagrams: OnceCell::new() }
    }

    fn diff_with(&self, passage: &Passage, place: Option<(u32, u32)>) -> Excerpt {
        let bytes = place.map(|(from, to)| (self.index.byte_offset(from), self.index.byte_offset(to)));
        let name = || bytes.and_then(|(start, end)| self.diagrams.get_or_init(|| Diagrams::of(self.markdown)).name_at(&(start..end)));
        let renamed = passage.part().filter(|old| *old != WHOLE_DIAGRAM).map(|old| Excerpt::of_part(old, name().unwrap_or_default()));
        renamed.filter(|excerpt| excerpt.changed).unwrap_or_else(|| diff_with_quote(&passage.quote, self.markdown, bytes))
    }
}

/// `bytes` is the passage in the shown text; a detached thread's quote appears as deleted.
fn diff_with_quote(quote: &str, shown: &str, bytes: Option<(usize, usize)>) -> Excerpt {
    let (around, range) = bytes.map_or(("", (0, 0)), |(start, end)| {
        let near = shown.ceil_char_boundary(start.saturating_sub(MAX_AROUND_BYTES))..shown.floor_char_boundary(end + MAX_AROUND_BYTES);
        let first = near.start + shown[near.start..start].rfind("\n\n").unwrap_or(0);
        let last = shown[end..near.end].find("\n\n").map_or(near.end, |at| end + at);
        (&shown[first..last], (utf16_len(&shown[first..start]), utf16_len(&shown[first..end])))
    });
    render::excerpts(quote, around, &[((0, utf16_len(quote)), range)], &Targets::default()).pop().unwrap_or_default()
}
