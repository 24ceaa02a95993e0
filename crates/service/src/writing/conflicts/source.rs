//! Gives the page a conflict's passage within its text, because what a typed sign means depends on the block around it.

use api::conflicts::GetConflictSource;
use async_trait::async_trait;
use model::account::Caller;
use model::anchor::{IndexedText, utf16_len};
use model::conflict::ConflictSource;
use model::role::Permission;

use super::locate::LocatedConflict;
use super::passage_changed;
use crate::{Handle, Result, Service};

#[async_trait]
impl Handle<GetConflictSource> for Service {
    async fn handle(&self, caller: &Caller, GetConflictSource { proposal, conflict }: GetConflictSource) -> Result<ConflictSource> {
        self.authorize_proposal(caller, proposal, Permission::Read).await?;
        let rows = db::conflicts::list_open(&self.db, proposal).await?;
        let row = rows.into_iter().find(|row| row.id == conflict).ok_or_else(passage_changed)?;
        let (live, mut located) = self.locate_conflicts(proposal, vec![row]).await?;
        located.pop().and_then(|located| cut(&live.text, located)).ok_or_else(passage_changed)
    }
}

fn cut(text: &str, LocatedConflict { conflict, place }: LocatedConflict) -> Option<ConflictSource> {
    let (from, to) = place?.words();
    let indexed = IndexedText::new(text);
    Some(ConflictSource {
        before: indexed.slice(0, from)?.to_owned(),
        source: conflict.mine.filter(|mine| !mine.trim().is_empty()).unwrap_or(conflict.theirs),
        after: indexed.slice(to, utf16_len(text))?.to_owned(),
    })
}
