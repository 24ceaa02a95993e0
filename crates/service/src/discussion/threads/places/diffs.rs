//! A point's own small diff: what became of its passage and its section since its reviewer last looked.

use std::cell::OnceCell;
use std::collections::{BTreeMap, HashSet};
use std::sync::Arc;

use api::threads::DiffPoints;
use async_trait::async_trait;
use model::account::Caller;
use model::anchor::{IndexedText, Passage, WHOLE_DIAGRAM, utf16_len};
use model::ids::{ProposalId, ThreadId};
use model::revision::ComparisonSide;
use model::role::Permission;
use model::thread::{OtherChanges, PointDiff};
use render::{Diagrams, Excerpt, RangePair, Targets};

use super::Ranges;
use super::texts::{AnchoredText, MAX_TEXTS, ThreadTexts};
use crate::blocking::run_cpu;
use crate::people::account_limits::Cost;
use crate::{Error, Handle, Result, Service};

/// All that a page lists: 500 threads and 100 drafts.
const MAX_THREADS: usize = 600;

/// What is parsed on each side of a passage that is compared with its quote, so that no thread parses the whole text.
const MAX_AROUND_BYTES: usize = 2_000;

#[async_trait]
impl Handle<DiffPoints> for Service {
    /// Leaves out threads about the whole proposal, and ids that the caller does not see.
    async fn handle(&self, caller: &Caller, DiffPoints { proposal, to, threads }: DiffPoints) -> Result<Vec<PointDiff>> {
        self.authorize_proposal(caller, proposal, Permission::Read).await?;
        if threads.len() > MAX_THREADS {
            return Err(Error::invalid("threads", "Ask for at most 600 threads at once."));
        }
        self.charge(caller, Cost::Placement)?;
        let (wanted, (mut rows, _)) = (threads.into_iter().collect::<HashSet<ThreadId>>(), self.visible_threads(caller, proposal).await?);
        rows.retain(|row| wanted.contains(&row.id) || row.kind.is_point());
        let Some(mut texts) = ThreadTexts::new(self, proposal, rows).await? else { return Ok(Vec::new()) };
        let (shown, rechecked) = (texts.load(to).await?, db::reviews::list_rechecked(&self.db, proposal).await?);
        let (rows, places) = (texts.rows.clone(), texts.place(&shown).await?);
        let mut groups: BTreeMap<i32, Vec<(usize, bool)>> = BTreeMap::new();
        for (index, row) in rows.iter().enumerate() {
            if !wanted.contains(&row.id) || places[index].is_none() {
                continue;
            }
            let origin = match texts.find_origin(index).await?.map(|(origin, _)| origin.side) {
                Some(ComparisonSide::Revision(number)) => Some(number),
                _ => None,
            };
            let again = rechecked.get(&row.id).copied();
            if let Some(revision) = again.or(origin).or_else(|| texts.revision_of(row)) {
                groups.entry(revision).or_default().push((index, again.is_some()));
            }
        }
        let mut diffs: Vec<Option<PointDiff>> = vec![None; rows.len()];
        for (revision, group) in groups.into_iter().rev().take(MAX_TEXTS) {
            let mut elsewhere = None;
            for (index, mut diff) in diff_with_revision(&mut texts, revision, (&shown, &places), group).await? {
                if !diff.changed && diff.others == OtherChanges::Unsaid {
                    if elsewhere.is_none() {
                        elsewhere = Some(self.changes_elsewhere(proposal, revision, to).await?);
                    }
                    diff.others = elsewhere.clone().unwrap_or_default();
                }
                diffs[index] = Some(diff);
            }
        }
        let length = shown.text.markdown.len() + rows.iter().map(|row| row.passage.quote.len()).sum::<usize>();
        run_cpu(length, move || {
            let text = ShownText::new(&shown.text.markdown);
            let all = rows.iter().zip(places).zip(diffs).filter(|((row, _), _)| wanted.contains(&row.id));
            let or_by_quote = all.map(|((row, place), diff)| {
                diff.unwrap_or_else(|| {
                    let Excerpt { html, changed, .. } = text.diff_with(&row.passage, place);
                    PointDiff { thread: row.id, html, changed, others: OtherChanges::Unsaid, shown: None }
                })
            });
            or_by_quote.collect()
        })
        .await
    }
}

impl Service {
    async fn changes_elsewhere(&self, proposal: ProposalId, revision: i32, to: ComparisonSide) -> Result<OtherChanges> {
        let (old, new) =
            (self.load_shown_side(proposal, ComparisonSide::Revision(revision)).await?, self.load_shown_side(proposal, to).await?);
        if old.markdown == new.markdown && old.pictures == new.pictures {
            return Ok(OtherChanges::Nothing);
        }
        let targets = Targets { pictures: new.pictures, old_pictures: old.pictures, ..Targets::default() };
        let outline = self.texts.outline(Some(old.markdown), new.markdown, targets).await?;
        let changed = outline.into_iter().filter(|entry| entry.change.is_some()).take(OtherChanges::MAX_SECTIONS + 1);
        Ok(OtherChanges::Elsewhere(changed.map(|entry| (entry.heading, entry.from)).collect()))
    }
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
    let points: Vec<RangePair> = (0..rows.len()).filter(|index| !texts.was_settled(&rows[*index], revision)).map(pair).collect();
    let ranges: Vec<RangePair> = group.iter().map(|(index, _)| pair(*index)).collect();
    run_cpu(old.text.markdown.len() + shown.text.markdown.len(), move || {
        let (was, is) = (IndexedText::new(&old.text.markdown), ShownText::new(&shown.text.markdown));
        let excerpts = render::excerpts_among(&old.text.markdown, &shown.text.markdown, &ranges, &points, &Targets::default());
        let diffs = group.into_iter().zip(ranges).zip(excerpts).map(|(((index, is_rechecked), (from, to)), excerpt)| {
            let (row, Excerpt { mut html, mut changed, section, nearby, shown: own, shown_nearby: mut blocks }) = (&rows[index], excerpt);
            if is_rechecked || (old.placements[index].unchanged().is_some() && was.has_in_context(from, &row.passage)) {
                blocks.add(&own);
            } else {
                Excerpt { html, changed, .. } = is.diff_with(&row.passage, Some(to));
            }
            let others = if nearby.is_empty() { OtherChanges::Unsaid } else { OtherChanges::Nearby(section, nearby) };
            (index, PointDiff { thread: row.id, html, changed, others, shown: Some((revision, blocks)) })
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
