//! Corrects a summary. The stored words and their hash stay, and the history names the writer.

use api::standing::CorrectSummary;
use async_trait::async_trait;
use model::account::Caller;
use model::decision::{MAX_SUMMARY, Summary};
use model::input::text_fields;
use model::role::Permission;

use crate::library::history::Event;
use crate::{Error, Handle, Result, Service};

#[async_trait]
impl Handle<CorrectSummary> for Service {
    async fn handle(&self, caller: &Caller, CorrectSummary { team, number, version, earlier, words }: CorrectSummary) -> Result<()> {
        let (grant, design) = self.authorize_design(caller, &team, number, Permission::Write).await?;
        let words = text_fields::limited("words", &words, MAX_SUMMARY)?;
        if words.is_empty() {
            return Err(Error::invalid("words", "Write the corrected summary."));
        }
        let (mut change, _) = self.change_design(grant, design).await?;
        // A browser's form sends other line ends than those that were stored.
        let is_earlier = |stored: &str| stored.trim().lines().eq(earlier.trim().lines());
        let of_merge = db::decisions::find_merge_summary(&mut *change.tx, design, version).await?.filter(|stored| is_earlier(stored));
        let summaries = db::decisions::list_summaries(&mut *change.tx, design).await?;
        let repeated = find_run(&summaries, version).filter(|run| is_earlier(&run[0].words)).unwrap_or_default();
        let Some(earlier) = repeated.first().map(|summary| &summary.words).or(of_merge.as_ref()) else {
            return Err(Error::conflict("words-changed", "The summary no longer reads like that. Reload the page to read it."));
        };
        if earlier.lines().eq(words.lines()) {
            return Ok(());
        }
        let first = repeated.first().map_or(version, |summary| summary.version);
        if of_merge.is_some() {
            db::decisions::correct_merge_summary(&mut change.tx, design, version, words).await?;
        }
        if let Some(last) = repeated.last() {
            db::decisions::correct_summaries(&mut change.tx, design, first..=last.version, words).await?;
            if first < version && !db::versions::is_amendment(&mut *change.tx, design, first).await? {
                db::decisions::correct_merge_summary(&mut change.tx, design, first, words).await?;
            }
        }
        change.record(design, &Event::SummaryCorrected { version: first, earlier: earlier.clone(), words: words.into() });
        change.commit().await
    }
}

/// Returns a version's summary with those before and after it that only confirm the same words. A mistake in one is in all.
fn find_run(summaries: &[Summary], version: i32) -> Option<&[Summary]> {
    summaries.chunk_by(|one, next| one.words == next.words).find(|run| run.iter().any(|summary| summary.version == version))
}
