//! Where each person lands: at their next step.

use super::view::{PageView, Reading};
use crate::ids::AccountId;
use crate::next_step::{MainAction, Step};
use crate::proposal::{ProposalPage, ProposalState};
use crate::revision::ComparisonSide;
use crate::thread::{Outcome, PointState, Round, Thread};

/// A proposal as one person meets it.
#[derive(Clone, Copy)]
pub struct Visit<'a> {
    pub page: &'a ProposalPage,
    pub threads: &'a [Thread],
    pub me: AccountId,
}

pub fn round(page: &ProposalPage, me: AccountId) -> Round {
    Round {
        me,
        sent: page.revisions.first().filter(|_| page.state == ProposalState::InReview).map(|newest| newest.at),
        is_author: page.is_author(me),
    }
}

/// Returns the view for an address that names none.
pub fn landing(page: &ProposalPage, me: AccountId) -> PageView {
    if matches!(page.main_action(me), Some(MainAction::Answer | MainAction::Send | MainAction::ResolveConflicts)) && page.can_write() {
        PageView::Edit
    } else if page.state == ProposalState::Draft {
        PageView::Read(Reading::plain(ComparisonSide::Live))
    } else {
        PageView::Read(Reading::for_review(page))
    }
}

/// Returns whether the user is a reviewer who has reviewed an earlier revision, but not the newest.
pub fn is_later_round(page: &ProposalPage, me: AccountId) -> bool {
    page.state == ProposalState::InReview
        && !page.is_author(me)
        && page.last_reviewed.is_some()
        && page.last_reviewed < page.newest_revision()
}

/// Returns whether the user has points to answer or to check, which the rail then lists.
pub fn has_points_in_hand(visit: Visit<'_>) -> bool {
    let round = round(visit.page, visit.me);
    let is_in_hand =
        |thread: &Thread| matches!(thread.point_state(round), PointState::ToAnswer | PointState::ToCheck | PointState::Drafted(_));
    round.sent.is_some() && visit.threads.iter().any(is_in_hand)
}

/// Returns the words of the button that leads to the user's unanswered points.
pub fn answer_label(visit: Visit<'_>) -> String {
    let round = round(visit.page, visit.me);
    match visit.threads.iter().filter(|thread| thread.point_state(round) == PointState::ToAnswer).count() {
        0 => "Answer".into(),
        count => format!("Answer {count}"),
    }
}

/// Returns whether the user sees a Done or a Won't do that is not sent yet.
pub fn has_unsent_answers(visit: Visit<'_>) -> bool {
    visit.threads.iter().any(|thread| matches!(thread.drafted_outcome(), Some(Outcome::Done | Outcome::WontDo)))
}

/// Returns what sending does now.
pub fn send_label(visit: Visit<'_>) -> String {
    match visit.page.newest_revision() {
        None => "Send for review".into(),
        Some(_) if visit.page.edited || visit.page.is_outdated() => format!("Send revision {}", visit.page.next_revision()),
        Some(_) if matches!(visit.page.own_step(), Some(Step::Answer | Step::SendAnswers | Step::Revise)) || has_unsent_answers(visit) => {
            "Send answers".into()
        }
        Some(_) => "Send again".into(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::examples::in_review;
    use crate::next_step::MainAction::{Answer, Finish, Merge, Propose, Reopen, ResolveConflicts, Send};
    use crate::next_step::NextStep;
    use crate::review::Verdict::{Approve, RequestChanges};
    use crate::role::Role;

    #[test]
    fn each_person_lands_where_their_next_step_is() {
        let author = || in_review(2);
        let reviewer = || ProposalPage { wrote: false, ..in_review(2) };
        let own = |step| Some(NextStep { step, is_yours: true, sentence: String::new() });
        let all_changes = "review?from=accepted&to=2";
        for (page, path, action) in [
            (ProposalPage { state: ProposalState::Draft, next: own(Step::Send), ..in_review(0) }, "write", Some(Send)),
            (ProposalPage { state: ProposalState::Draft, wrote: false, ..in_review(0) }, "read?text=live", None),
            (ProposalPage { last_reviewed: Some(1), verdict: Some((RequestChanges, 1)), ..reviewer() }, "review?from=1&to=2", Some(Finish)),
            (ProposalPage { mergeable: true, ..reviewer() }, all_changes, Some(Merge)),
            (ProposalPage { mergeable: true, edited: true, ..reviewer() }, all_changes, Some(Finish)),
            (ProposalPage { mergeable: true, next: own(Step::Review), ..reviewer() }, all_changes, Some(Finish)),
            (ProposalPage { base: 0, ..reviewer() }, "read?text=2", Some(Finish)),
            (ProposalPage { mergeable: true, last_reviewed: Some(2), verdict: Some((Approve, 2)), ..reviewer() }, all_changes, Some(Merge)),
            (ProposalPage { last_reviewed: Some(2), verdict: Some((Approve, 2)), ..reviewer() }, all_changes, None),
            (ProposalPage { role: Role::Viewer, ..reviewer() }, all_changes, None),
            (ProposalPage { next: own(Step::ResolveConflicts), ..author() }, "write", Some(ResolveConflicts)),
            (ProposalPage { next: own(Step::Answer), ..author() }, "write", Some(Answer)),
            (ProposalPage { next: own(Step::SendAnswers), ..author() }, "write", Some(Send)),
            (author(), all_changes, None),
            (ProposalPage { state: ProposalState::Closed, ..author() }, all_changes, Some(Reopen)),
            (ProposalPage { state: ProposalState::Merged, ..author() }, all_changes, Some(Propose)),
        ] {
            let me = AccountId(uuid::Uuid::nil());
            assert_eq!((landing(&page, me).path().as_str(), page.main_action(me)), (path, action), "{page:?}");
        }
    }

    #[test]
    fn an_unchanged_text_is_a_new_revision_after_a_version_or_a_conflict() {
        let label = |page: ProposalPage| send_label(Visit { page: &page, threads: &[], me: AccountId(uuid::Uuid::nil()) });
        let pages = [in_review(1), ProposalPage { version: 2, ..in_review(1) }, ProposalPage { resolved_after: 1, ..in_review(1) }];
        assert_eq!(pages.map(label), ["Send again", "Send revision 2", "Send revision 2"]);
    }
}
