//! Updates a design's title and backlinks after editing pauses, so that writing never waits for it. Marking a text as indexed also
//! queues it for the search's indexer.

use bus::Hint;
use db::edited::IndexSource;
use model::ids::{DesignId, ProposalId};
use model::references;
use rooms::RoomError;
use time::Duration;

use crate::blocking::run_cpu;
use crate::{Result, Service};

/// A text is indexed when no one has edited it for this long.
const QUIET_PERIOD: Duration = Duration::seconds(5);

/// It is also indexed when an edit has waited this long, even if editing continues.
const MAX_DELAY: Duration = Duration::seconds(60);

/// Documents per round: a few seconds of work at most, so that shutdown is not delayed.
const BATCH_SIZE: i64 = 50;

/// Backlinks stored per text; a text with more is a list of numbers.
const MAX_BACKLINKS: usize = 1_000;

/// Attempts to index a design that keeps changing. After that, the next change indexes it.
const MAX_ATTEMPTS: usize = 3;

/// A live document and the seq at which it was read.
type LivePosition = (ProposalId, i64);

impl Service {
    /// Indexes the edited texts that are due, and returns how many.
    pub async fn index_due_texts(&self) -> Result<usize> {
        let now = self.clock.now();
        let behind = db::edited::list_unindexed(&self.db, now - QUIET_PERIOD, now - MAX_DELAY, BATCH_SIZE).await?;
        for behind in &behind {
            self.index_design(behind.design).await?;
            // Even if it is not the newest proposal or could not be read, it is skipped until it changes again.
            let mut change = self.change_design_in_job(behind.design).await?;
            db::edited::mark_indexed(&mut change.tx, behind.document, behind.head, now).await?;
            change.commit().await?;
        }
        Ok(behind.len())
    }

    /// Brings the title and backlinks of one design up to date.
    pub(crate) async fn index_design(&self, design: DesignId) -> Result<()> {
        for _ in 0..MAX_ATTEMPTS {
            let Some(source) = db::edited::find_source(&self.db, design).await? else { return Ok(()) };
            let Some((text, live)) = self.text_to_index(design, &source).await? else { return Ok(()) };
            if self.index_text(design, &source, text, live).await? {
                return Ok(());
            }
        }
        Ok(())
    }

    /// Returns the text to index and its position in the live document, or `None` if it is damaged, which its room has logged.
    async fn text_to_index(&self, design: DesignId, source: &IndexSource) -> Result<Option<(String, Option<LivePosition>)>> {
        let Some(document) = source.open else {
            let accepted = db::versions::find_latest(&self.db, design).await?;
            return Ok(Some((accepted.map_or_default(|version| version.text), None)));
        };
        match self.rooms.read(document).await {
            Ok(live) => Ok(Some((live.text, Some((document, live.seq))))),
            Err(RoomError::Damaged | RoomError::NotFound) => Ok(None),
            Err(error) => Err(error.into()),
        }
    }

    /// Indexes a text that was read earlier. Does nothing and returns false if the design has changed since.
    pub(crate) async fn index_text(
        &self,
        design: DesignId,
        source: &IndexSource,
        text: String,
        live: Option<LivePosition>,
    ) -> Result<bool> {
        if let Some((document, _)) = live {
            self.follow_heading(document, &text).await?;
        }
        let named = run_cpu(text.len(), move || referenced_designs(&text)).await?;
        // A reference that the proposal removes is still in the accepted text.
        let accepted = if live.is_some() && source.version > 0 { Some(self.accepted_references(design).await?) } else { None };
        // Under the lock, an older text cannot overwrite a newer one.
        let mut change = self.change_design_in_job(design).await?;
        if db::edited::find_source(&mut *change.tx, design).await?.as_ref() != Some(source) {
            return Ok(false);
        }
        if let Some((document, seq)) = live {
            if db::edited::find_indexed_seq(&mut *change.tx, document).await? > seq {
                return Ok(true);
            }
            db::edited::mark_indexed(&mut change.tx, document, seq, self.clock.now()).await?;
        }
        let (accepted, proposed) = match accepted {
            Some(accepted) => (accepted, named),
            None if live.is_some() => (Vec::new(), named),
            None => (named, Vec::new()),
        };
        db::backlinks::replace(&mut change.tx, source.team, design, &accepted, &proposed).await?;
        change.broadcast(Hint::Designs { team: source.team });
        change.commit().await?;
        Ok(true)
    }

    /// Returns the designs that the accepted text refers to.
    async fn accepted_references(&self, design: DesignId) -> Result<Vec<i32>> {
        let text = db::versions::find_latest(&self.db, design).await?.map_or_default(|version| version.text);
        run_cpu(text.len(), move || referenced_designs(&text)).await
    }
}

/// Returns the designs that a text refers to.
fn referenced_designs(text: &str) -> Vec<i32> {
    // A cheap scan first, to avoid parsing a text that has no references.
    if references::design_references(text).next().is_none() {
        return Vec::new();
    }
    render::references(text).designs.into_iter().take(MAX_BACKLINKS).collect()
}
