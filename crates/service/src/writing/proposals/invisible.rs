//! Names a text's invisible characters for programs, which do not see them drawn.

use std::time::Duration;

use api::texts::InvisibleCharacters;
use model::ids::ProposalId;
use model::invisible;

use crate::blocking::run_cpu;
use crate::{Result, Service};

/// A text with more has been found out anyway.
const MAX_LISTED: usize = 100;
/// A proposal is still described while its room does not answer.
const ROOM_DEADLINE: Duration = Duration::from_secs(3);

/// Returns the runs of the title, and then those of the text.
pub(crate) fn list(title: &str, markdown: &str) -> Vec<InvisibleCharacters> {
    let item = |line: Option<usize>, run: &str| InvisibleCharacters {
        line,
        characters: invisible::describe(run),
        count: run.chars().count(),
        decoded: invisible::decode(run),
    };
    let in_title = invisible::find(title).into_iter().map(|run| item(None, &title[run]));
    let in_text = render::invisible_runs(markdown).into_iter().map(|run| item(Some(run.line), &run.characters));
    in_title.chain(in_text).take(MAX_LISTED).collect()
}

impl Service {
    /// Returns `None` if the live text cannot be read now. It asks the room only if the log has grown since the newest revision.
    pub(super) async fn list_invisible(&self, proposal: ProposalId, title: String) -> Result<Option<Vec<InvisibleCharacters>>> {
        let head = db::log::find_head(&self.db, proposal).await?;
        let text = match db::revisions::find_latest(&self.db, proposal).await? {
            Some(revision) if head.is_none_or(|head| head.seq == revision.seq) => revision.text,
            _ => match tokio::time::timeout(ROOM_DEADLINE, self.rooms.read(proposal)).await {
                Ok(Ok(live)) => live.text,
                _ => return Ok(None),
            },
        };
        run_cpu(text.len(), move || Some(list(&title, &text))).await
    }
}
