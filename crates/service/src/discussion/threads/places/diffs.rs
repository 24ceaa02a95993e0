//! A point's own small diff: what became of its passage since it was made.

use std::collections::HashSet;

use api::threads::DiffPoints;
use async_trait::async_trait;
use db::threads::ThreadRow;
use model::account::Caller;
use model::anchor::{IndexedText, utf16_len};
use model::ids::ThreadId;
use model::revision::ComparisonSide;
use model::role::Permission;
use model::thread::PointDiff;
use render::{Excerpt, Targets};

use super::Ranges;
use super::carry::{Group, add_to_group};
use super::texts::ThreadTexts;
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
        rows.retain(|row| wanted.contains(&row.id));
        let Some(mut texts) = ThreadTexts::new(self, proposal, rows).await? else { return Ok(Vec::new()) };
        let shown = texts.load(to).await?;
        let (places, mut groups) = (texts.place(&shown).await?, Vec::new());
        for (index, _) in places.iter().enumerate().filter(|(_, place)| place.is_some()) {
            let origin = texts.find_origin(index).await?.filter(|(origin, _)| matches!(origin.side, ComparisonSide::Revision(_)));
            if let Some((origin, range)) = origin {
                add_to_group(&mut groups, origin, (index, range));
            }
        }
        let rows = texts.rows.clone();
        let (texts, quotes) = (groups.iter().map(|group| group.origin.text.markdown.len()), rows.iter().map(|row| row.passage.quote.len()));
        let length = shown.text.markdown.len() + texts.chain(quotes).sum::<usize>();
        run_cpu(length, move || diff_all(&rows, &shown.text.markdown, &places, groups)).await
    }
}

/// Compares each thread's revision with the shown text, or its stored quote if no revision has the passage as its starter saw it.
fn diff_all(rows: &[ThreadRow], shown: &str, places: &Ranges, groups: Vec<Group>) -> Vec<PointDiff> {
    let mut excerpts: Vec<Option<Excerpt>> = vec![None; rows.len()];
    for Group { origin, mut threads } in groups {
        let old = IndexedText::new(&origin.text.markdown);
        threads.retain(|&(index, range)| old.has_in_context(range, &rows[index].passage));
        let ranges: Vec<_> = threads.iter().map(|&(index, range)| (range, places[index].unwrap_or_default())).collect();
        let rendered = render::excerpts(&origin.text.markdown, shown, &ranges, &Targets::default());
        for ((index, _), excerpt) in threads.into_iter().zip(rendered) {
            excerpts[index] = Some(excerpt);
        }
    }
    let text = IndexedText::new(shown);
    let diffs = rows.iter().zip(places).zip(excerpts).map(|((row, place), excerpt)| {
        let bytes = place.map(|(from, to)| (text.byte_offset(from), text.byte_offset(to)));
        let Excerpt { html, changed } = excerpt.unwrap_or_else(|| diff_with_quote(&row.passage.quote, shown, bytes));
        PointDiff { thread: row.id, html, changed }
    });
    diffs.collect()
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
