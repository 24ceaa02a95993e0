//! Where each person lands, and the one thing that the page asks of them.

use model::ids::AccountId;
use model::proposal::{ProposalPage, ProposalState};
use model::revision::ComparisonSide;
use model::role::Permission;
use model::thread::{Outcome, PointState, Round, Thread};

use super::view::{PageView, Reading};

/// What the filled button does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum MainAction {
    Send,
    Finish,
    Merge,
    Reopen,
    Propose,
}

/// A proposal as one person meets it.
#[derive(Clone, Copy)]
pub(super) struct Visit<'a> {
    pub page: &'a ProposalPage,
    pub threads: &'a [Thread],
    pub me: AccountId,
}

pub(super) fn is_author(page: &ProposalPage, me: AccountId) -> bool {
    page.wrote || page.by.id == Some(me)
}

pub(super) fn may(page: &ProposalPage, permission: Permission) -> bool {
    page.role.may(permission) && !page.archived
}

pub(super) fn round(page: &ProposalPage, me: AccountId) -> Round {
    Round { me, sent: page.revisions.first().filter(|_| page.state == ProposalState::InReview).map(|newest| newest.at) }
}

pub(super) fn main_action(visit: Visit<'_>) -> Option<MainAction> {
    let Visit { page, threads, me } = visit;
    let (is_author, is_editor) = (is_author(page, me), may(page, Permission::Write));
    let has_judged = page.verdict.is_some_and(|(_, number)| Some(number) == page.newest_revision());
    let owes_review = !is_author && may(page, Permission::Discuss) && (!has_judged || threads.iter().any(Thread::has_drafts));
    match page.state {
        ProposalState::Merged => is_editor.then_some(MainAction::Propose),
        ProposalState::Closed => is_editor.then_some(MainAction::Reopen),
        ProposalState::Draft => (is_author && is_editor).then_some(MainAction::Send),
        ProposalState::InReview if owes_review => Some(MainAction::Finish),
        ProposalState::InReview if page.mergeable => Some(MainAction::Merge),
        ProposalState::InReview => {
            let is_answering =
                |thread: &Thread| matches!(thread.point_state(round(page, me)), PointState::ToAnswer | PointState::Drafted(_));
            let is_pending = page.edited
                || (page.changes_requested && !has_sent_answers(visit))
                || page.conflicts > 0
                || threads.iter().any(is_answering);
            (is_author && is_editor && is_pending).then_some(MainAction::Send)
        }
    }
}

/// Returns whether the user has answered points of the newest revision without changing the text, which leaves the request for changes
/// standing while it is the reviewer's turn.
fn has_sent_answers(Visit { page, threads, me }: Visit<'_>) -> bool {
    let sent = round(page, me).sent;
    let mut comments = threads.iter().flat_map(|thread| &thread.comments);
    comments.any(|comment| {
        comment.mine && !comment.draft && comment.outcome.is_some_and(|outcome| !outcome.is_from_meeting()) && Some(comment.at) > sent
    })
}

/// Returns the view for an address that names none.
pub(super) fn landing(visit: Visit<'_>) -> PageView {
    if main_action(visit) == Some(MainAction::Send) && visit.page.can_write() {
        PageView::Edit
    } else if visit.page.state == ProposalState::Draft {
        PageView::Read(Reading::plain(ComparisonSide::Live))
    } else {
        PageView::Read(Reading::for_review(visit.page))
    }
}

/// Returns whether the user has points to answer or to check, which the rail then lists.
pub(super) fn has_points_in_hand(visit: Visit<'_>) -> bool {
    let round = round(visit.page, visit.me);
    let is_in_hand =
        |thread: &Thread| matches!(thread.point_state(round), PointState::ToAnswer | PointState::ToCheck | PointState::Drafted(_));
    round.sent.is_some() && visit.threads.iter().any(is_in_hand)
}

/// Returns what sending does now.
pub(super) fn send_label(visit: Visit<'_>) -> String {
    let is_answer = |thread: &Thread| matches!(thread.drafted_outcome(), Some(Outcome::Done | Outcome::WontDo));
    match visit.page.newest_revision() {
        None => "Send for review".into(),
        Some(newest) if visit.page.edited => format!("Send revision {}", newest + 1),
        Some(_) if visit.page.changes_requested || visit.threads.iter().any(is_answer) => "Send answers".into(),
        Some(_) => "Send again".into(),
    }
}

#[cfg(test)]
mod tests {
    use model::review::Verdict::{Approve, RequestChanges};
    use model::role::Role;

    use super::super::view::tests::in_review;
    use super::MainAction::{Finish, Merge, Propose, Reopen, Send};
    use super::*;

    #[test]
    fn each_person_lands_where_their_next_step_is() {
        let author = || in_review(2);
        let reviewer = || ProposalPage { wrote: false, ..in_review(2) };
        let all_changes = "review?from=accepted&to=2";
        for (page, path, action) in [
            (ProposalPage { state: ProposalState::Draft, ..in_review(0) }, "write", Some(Send)),
            (ProposalPage { state: ProposalState::Draft, wrote: false, ..in_review(0) }, "read?text=live", None),
            (ProposalPage { last_reviewed: Some(1), verdict: Some((RequestChanges, 1)), ..reviewer() }, "review?from=1&to=2", Some(Finish)),
            (ProposalPage { mergeable: true, ..reviewer() }, all_changes, Some(Finish)),
            (ProposalPage { base: 0, ..reviewer() }, "read?text=2", Some(Finish)),
            (ProposalPage { mergeable: true, last_reviewed: Some(2), verdict: Some((Approve, 2)), ..reviewer() }, all_changes, Some(Merge)),
            (ProposalPage { last_reviewed: Some(2), verdict: Some((Approve, 2)), ..reviewer() }, all_changes, None),
            (ProposalPage { role: Role::Viewer, ..reviewer() }, all_changes, None),
            (ProposalPage { edited: true, ..author() }, "write", Some(Send)),
            (ProposalPage { changes_requested: true, ..author() }, "write", Some(Send)),
            (author(), all_changes, None),
            (ProposalPage { state: ProposalState::Closed, ..author() }, all_changes, Some(Reopen)),
            (ProposalPage { state: ProposalState::Merged, ..author() }, all_changes, Some(Propose)),
        ] {
            let visit = Visit { page: &page, threads: &[], me: AccountId(uuid::Uuid::nil()) };
            assert_eq!((landing(visit).path().as_str(), main_action(visit)), (path, action), "{page:?}");
        }
    }
}
