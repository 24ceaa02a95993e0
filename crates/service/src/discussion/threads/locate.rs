//! Converts a selection into a range of the live text and its passage.
//!
//! The text may have changed since the selection. If the range no longer holds the selected text, the quote is searched for. Unless it
//! stood once and stands once, the person must select again, because a comment on the wrong sentence is worse than a second try.
//!
//! A selection in a revision or an accepted version is anchored in that text, whatever has changed since. It is then placed or detached
//! like any older thread.

use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use db::revisions::RevisionState;
use model::anchor::{IndexedText, Passage, slice};
use model::ids::ProposalId;
use model::revision::ComparisonSide;
use model::thread::{ThreadTarget, find_unique_quote};
use render::Diagrams;
use rooms::document::Document;
use rooms::{AnchorRange, CommittedText};

use crate::blocking::run_cpu;
use crate::{Error, Result, Service};

/// An encoded relative position is a type's name or two numbers, which take under 40 bytes.
const MAX_POSITION_BYTES: usize = 256;

/// In UTF-16 units: a few pages. The quote is stored with every thread, so a longer comment should be on the whole proposal.
pub(crate) const MAX_PASSAGE_UNITS: u32 = 10_000;

/// The position of a new thread.
pub(crate) struct LocatedPassage {
    /// `None` for a thread on the whole proposal.
    pub range: Option<AnchorRange>,
    /// The quote with its context.
    pub passage: Passage,
    /// The text it was found in.
    pub text: String,
    /// The revision that `text` belongs to; `None` for the live text or an accepted text.
    pub revision: Option<i32>,
}

/// The live text, where a selection is in it, and the selection's anchors.
type MappedSelection = (CommittedText, Option<(u32, u32)>, Option<AnchorRange>);

impl Service {
    pub(crate) async fn locate(&self, proposal: ProposalId, target: &ThreadTarget, quote: &str) -> Result<LocatedPassage> {
        let (live, found, selected) = match target {
            ThreadTarget::Whole => return self.locate_whole(proposal).await,
            ThreadTarget::Live { start, end } => {
                let range = AnchorRange { start: decode_position(start)?, end: decode_position(end)? };
                let (live, found) = self.rooms.resolve(proposal, vec![range.clone()]).await?;
                // The editor quotes the source, so the text in the range must equal the quote.
                let found = found[0].filter(|(from, to)| slice(&live.text, *from, *to) == Some(quote));
                (live, found, Some(range))
            }
            ThreadTarget::Offsets { seq, from, to } => match db::revisions::find_by_seq(&self.db, proposal, *seq).await? {
                Some(revision) => return locate_in_frozen(revision.into(), (*from, *to)).await,
                None => self.map_offsets(proposal, *seq, (*from, *to)).await?,
            },
            ThreadTarget::Frozen { side, from, to } => {
                return locate_in_frozen(self.load_frozen(proposal, *side).await?, (*from, *to)).await;
            }
        };
        let found = match (found.filter(|(from, to)| from < to), find_unique_quote(&live.text, quote)) {
            (Some(found), _) => found,
            (None, Some(found)) if !self.had_twin(proposal, live.seq, selected, quote).await? => found,
            (None, _) => return Err(select_again()),
        };
        check_length(found)?;
        // Anchored again from the resolved offsets, so that only positions in this document are stored.
        let anchored = self.rooms.anchor(proposal, live.seq, vec![found]).await?;
        let range = anchored.into_iter().next().flatten().ok_or_else(select_again)?;
        located_in(live.text, range, found, None).await
    }

    async fn locate_whole(&self, proposal: ProposalId) -> Result<LocatedPassage> {
        let live = self.rooms.read(proposal).await?;
        Ok(LocatedPassage { range: None, passage: Passage::default(), text: live.text, revision: None })
    }

    /// Loads a revision or an accepted text.
    async fn load_frozen(&self, proposal: ProposalId, side: ComparisonSide) -> Result<FrozenText> {
        match side {
            ComparisonSide::Revision(number) => {
                Ok(db::revisions::find_by_number(&self.db, proposal, number).await?.ok_or_else(|| Error::not_found("revision"))?.into())
            }
            ComparisonSide::Version(number) => {
                let design = self.proposal_info(proposal).await?.design;
                let version = db::versions::find_by_number(&self.db, design, number).await?;
                let state = db::versions::find_state(&self.db, design, number).await?;
                let (version, state) = version.zip(state).ok_or_else(|| Error::not_found("version"))?;
                Ok(FrozenText { revision: None, text: version.text, state })
            }
            _ => Err(Error::invalid("place", "Choose a revision or an accepted text. Other texts can still change.")),
        }
    }

    /// Maps offsets in the text at `seq` to the current text, or to `None` if they cannot be traced. The quote is not compared, because the
    /// reader quotes rendered text without markup.
    async fn map_offsets(&self, proposal: ProposalId, seq: i64, (from, to): (u32, u32)) -> Result<MappedSelection> {
        require_selection((from, to))?;
        let anchored = self.rooms.anchor(proposal, seq, vec![(from, to)]).await?;
        let range: Vec<AnchorRange> = anchored.into_iter().flatten().collect();
        let (live, found) = self.rooms.resolve(proposal, range.clone()).await?;
        Ok((live, found.into_iter().next().flatten(), range.into_iter().next()))
    }
}

/// Decodes a relative position from the editor.
pub(crate) fn decode_position(encoded: &str) -> Result<Vec<u8>> {
    let decoded = if encoded.len() > MAX_POSITION_BYTES { None } else { BASE64_STANDARD.decode(encoded).ok() };
    decoded.filter(|bytes| !bytes.is_empty()).ok_or_else(|| Error::invalid("place", "This is not a valid position in the text."))
}

/// An immutable text with its Yjs state.
struct FrozenText {
    /// `None` for an accepted text.
    revision: Option<i32>,
    text: String,
    state: Vec<u8>,
}

impl From<RevisionState> for FrozenText {
    fn from(RevisionState { number, text, state }: RevisionState) -> Self {
        Self { revision: Some(number), text, state }
    }
}

/// Anchors offsets in an immutable text. Positions identify characters, so they are valid in the live text too.
async fn locate_in_frozen(FrozenText { revision, text, state }: FrozenText, (from, to): (u32, u32)) -> Result<LocatedPassage> {
    require_selection((from, to))?;
    check_length((from, to))?;
    let anchored = run_cpu(state.len(), move || Document::open([state.as_slice()])?.anchor(&[(from, to)])).await??;
    let range = anchored.into_iter().next().flatten().ok_or_else(select_again)?;
    located_in(text, range, (from, to), revision).await
}

async fn located_in(text: String, range: AnchorRange, (from, to): (u32, u32), revision: Option<i32>) -> Result<LocatedPassage> {
    run_cpu(text.len(), move || {
        let index = IndexedText::new(&text);
        let part = Diagrams::of(&text).name_at(&(index.byte_offset(from)..index.byte_offset(to))).map(str::to_owned);
        let passage = index.passage_at(from, to).in_part(part);
        LocatedPassage { range: Some(range), passage, text, revision }
    })
    .await
}

fn require_selection((from, to): (u32, u32)) -> Result<()> {
    if from >= to {
        return Err(Error::invalid("place", "Select some text to comment on, or comment on the whole text."));
    }
    Ok(())
}

fn check_length((from, to): (u32, u32)) -> Result<()> {
    if to - from > MAX_PASSAGE_UNITS {
        return Err(Error::invalid("place", "Select a shorter passage, or comment on the whole text."));
    }
    Ok(())
}

pub(crate) fn select_again() -> Error {
    Error::conflict("passage-changed", "The text you selected has changed. Select it again; your comment is still here.")
}
