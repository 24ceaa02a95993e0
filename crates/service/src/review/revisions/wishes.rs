//! What a request asks for besides a verdict: its note, and the sections for each reviewer.

use model::ids::{AccountId, ProposalId};
use model::inbox::MentionContext;
use model::request::ReadingList;

use crate::change::Change;
use crate::discussion::threads::notes::post_note;
use crate::{Error, Result};

/// Twice the reviewers that one request can name, because groups and owners add more.
const MAX_LISTS: usize = 200;

/// Whoever should read more sections than this should read everything.
const MAX_SECTIONS: usize = 100;

/// A path has at most six headings, and this is far more than they need.
const MAX_PATH_BYTES: usize = 2_000;

pub(super) fn validate_sections(lists: &[ReadingList]) -> Result<()> {
    if lists.len() > MAX_LISTS || lists.iter().any(|list| list.sections.len() > MAX_SECTIONS) {
        return Err(Error::invalid("sections", "Choose sections for at most 200 reviewers, and at most 100 sections for each reviewer."));
    }
    let is_path = |path: &Vec<String>| path.len() <= 6 && path.iter().map(String::len).sum::<usize>() <= MAX_PATH_BYTES;
    if !lists.iter().flat_map(|list| &list.sections).all(|path| is_path(path) && !path.iter().any(|heading| heading.contains('\0'))) {
        return Err(Error::invalid("sections", "The headings of a chosen section are too long or not valid. Choose another section."));
    }
    Ok(())
}

/// Stores both, and tells the people whom a new note mentions, unless they are awaited or already `notified`.
pub(super) async fn save(
    change: &mut Change,
    (proposal, revision): (ProposalId, i32),
    note: &str,
    lists: &[ReadingList],
    mut notified: Vec<AccountId>,
) -> Result<()> {
    for list in lists {
        db::reading_lists::upsert(&mut change.tx, proposal, list).await?;
    }
    if !note.is_empty() && db::request_notes::update(&mut change.tx, proposal, revision, note, change.by.account).await? {
        post_note(change, proposal, revision, note).await?;
        notified.extend(db::review_requests::list_awaited(&mut *change.tx, proposal).await?);
        change.notify_named(proposal, MentionContext::Reason, note, &notified).await?;
    }
    Ok(())
}
