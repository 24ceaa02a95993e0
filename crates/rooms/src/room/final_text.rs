//! The text of a closed document. A merge leaves later edits in the log, but a merged proposal reads as the revision that was merged.

use super::Room;
use crate::document::{Damaged, Document};
use crate::event::RoomEvent;
use crate::{CommittedText, RoomError};

pub(super) enum FinalText {
    /// The text at the log's end.
    Latest,
    /// A merged revision with its seq, if the log ends with another text.
    Revision(Box<Document>, i64),
}

impl Room {
    /// Answers a request for the text or for positions in it.
    pub(super) async fn answer_from_final_text(&mut self, event: RoomEvent) -> Result<(), Damaged> {
        if self.final_text.is_none() {
            let Ok(merged) = db::log::find_merged_before_head(&self.shared.db, self.id).await else {
                event.fail(&RoomError::Unavailable);
                return Ok(());
            };
            self.final_text = Some(match merged {
                Some(merged) if merged.text != self.document.text()? => {
                    FinalText::Revision(Box::new(Document::dormant(merged.state)?), merged.seq)
                }
                _ => FinalText::Latest,
            });
        }
        let Some(FinalText::Revision(document, seq)) = &mut self.final_text else {
            return match event {
                RoomEvent::Read(reply) => self.read(reply),
                RoomEvent::Resolve(ranges, reply) => self.resolve(ranges, reply),
                RoomEvent::Anchor(seq, offsets, reply) => self.anchor(seq, &offsets, reply),
                _ => Ok(()),
            };
        };
        let text = CommittedText { text: document.text()?, seq: *seq, state: document.encoded()?.to_vec() };
        match event {
            RoomEvent::Read(reply) => drop(reply.send(Ok(text))),
            RoomEvent::Resolve(ranges, reply) => drop(reply.send(Ok((text, document.resolve(&ranges)?)))),
            RoomEvent::Anchor(at, offsets, reply) => drop(reply.send(Ok((at == *seq).then(|| document.anchor(&offsets)).transpose()?))),
            _ => {}
        }
        Ok(())
    }
}
