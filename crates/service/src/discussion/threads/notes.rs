//! The note to reviewers is a thread, so that its question gets its answers in one place. It takes replies and nothing else.

use bus::Hint;
use db::comments::NewComment;
use db::threads::ThreadRow;
use model::ids::{CommentId, ProposalId, ThreadId};
use model::input::markdown_fields;
use model::thread::Kind;
use platform::clock::fresh_id;

use crate::change::Change;
use crate::discussion::mentions::find_mentionables;
use crate::{Error, Result};

/// Starts a note's thread. The request for the review announces it.
pub(crate) async fn post_note(change: &mut Change, proposal: ProposalId, revision: i32, note: &str) -> Result<()> {
    let team = change.by.team;
    let linked = render::link_mentions(note, &find_mentionables(&mut *change.tx, team, note).await?);
    // The links can make a long note too long, which must not stop the revision.
    let body = markdown_fields::required("note", &linked).unwrap_or(note);
    let id = fresh_id();
    let comment = NewComment { id: CommentId(id), thread: ThreadId(id), by: change.by.account, body, at: change.at };
    db::request_notes::insert_thread(&mut change.tx, proposal, revision, comment).await?;
    change.broadcast(Hint::Threads { team, id: proposal });
    Ok(())
}

/// Refuses to treat a note as a comment that is answered, resolved, assigned or marked.
pub(super) fn refuse_note(row: &ThreadRow) -> Result<()> {
    if row.kind == Kind::Note {
        return Err(Error::conflict("note", "This is the note to reviewers, which needs no answer. You can only reply to it."));
    }
    Ok(())
}

/// Only sending a revision makes a note.
pub(super) fn validate_kind(kind: Kind) -> Result<Kind> {
    if kind == Kind::Note {
        return Err(Error::invalid("kind", "Choose blocking, question, suggestion, nit or praise."));
    }
    Ok(kind)
}
