//! Compares what the bar, the checks, Home and the e-mail are given. The gate, the reviewer list and the cards know nothing of the next
//! step, so they are the witnesses.

use api::reviews::GetReviewBoard;
use model::account::Caller;
use model::gate::RequirementName as Name;
use model::home::{RowAction, Section};
use model::next_step::{MainAction, NextStep, Step};
use model::proposal::ProposalPage;
use model::review::{ReviewBoard, ReviewStatus, Verdict};
use model::status::Status;
use model::thread::{Outcome, PointState, Round, Thread};

use super::Scene;

impl Scene {
    /// Returns everybody's own step, and the number of e-mails that were compared.
    pub async fn assert_agreement(&self) -> (Vec<(&Caller, Step)>, usize) {
        let world = &self.world;
        let (mut steps, mut waits, mut emails) = (Vec::new(), Vec::new(), 0);
        for who in self.members().await {
            let page = self.page(who).await;
            let next = page.next.clone().expect("an open proposal has a next step");
            let board = world.service.call(who, GetReviewBoard { proposal: self.proposal }).await.unwrap();
            assert_button(who, &page, &next);
            assert_witnesses(who, &page, &board, &self.threads(who).await);
            emails += usize::from(self.assert_home_and_email(who, &page, &board).await);
            if next.is_yours { steps.push((who, next.step)) } else { waits.push(next) }
        }
        steps.extend(self.is_eve_invited().then_some((&world.eve, Step::Review)));
        assert!(!steps.is_empty(), "nobody has a step: {waits:?}");
        for NextStep { step, sentence, .. } in &waits {
            let named = sentence.split(" to ").next().unwrap().replace("an invited person", "Eve");
            let named: Vec<_> =
                [&world.ada, &world.bo, &world.cy, &world.di, &world.eve].into_iter().filter(|who| named.contains(&who.name)).collect();
            assert!(!named.is_empty() && *step == waits[0].step, "{waits:?}");
            for who in named {
                // Unsent drafts, of which the others know nothing, can put a step before it.
                let has_drafts = who.account != world.eve.account
                    && self.threads(who).await.iter().flat_map(|thread| &thread.comments).any(|one| one.draft);
                assert!(steps.iter().any(|(one, own)| one.account == who.account && (own == step || has_drafts)), "{sentence}");
            }
        }
        (steps, emails)
    }

    /// Returns whether an e-mail is due.
    async fn assert_home_and_email(&self, who: &Caller, page: &ProposalPage, board: &ReviewBoard) -> bool {
        let (row, email, next) = (self.row(who).await, self.email(who).await, page.next.as_ref().unwrap());
        let request = format!("asked you to review revision {}", page.newest_revision().unwrap_or_default());
        let is_asked = page.own_step() == Some(Step::Review);
        let objectors =
            board.reviews.iter().filter(|review| review.verdict == Verdict::RequestChanges && review.standing == ReviewStatus::Stands);
        let objectors: Vec<&str> = objectors.map(|review| review.by.name.as_str()).collect();
        // An e-mail says the same in other words.
        let synonyms = [
            ("You have", "Next: answer"),
            (" approves.", " approved"),
            (" approve.", " approved"),
            ("requests", "request"),
            ("request changes", "requested changes"),
        ];
        let email = email.map(|email| synonyms.iter().fold(email, |email, (own, usual)| email.replace(own, usual)));
        for told in email.iter().chain([&row.sentence]) {
            let is_draft = page.newest_revision().is_none() && told == "Your draft";
            assert!(is_draft || told.contains(&next.sentence) || (is_asked && told.contains(&request)), "{}: {next:?} in {told}", who.name);
            if let Some((before, _)) = told.split_once(" approved") {
                assert!(objectors.iter().all(|name| before.contains(name) && before.contains("requested changes")), "{told}");
            }
        }
        for owed in board.owed.iter().filter(|owed| owed.why.contains(" approved")) {
            assert!(objectors.is_empty() || owed.why.contains("requested changes"), "{owed:?}");
        }
        assert_eq!(row.status, page.status());
        assert_eq!(row.action == Some(RowAction::Review), is_asked && row.turn, "{row:?}");
        let awaited = row.status == Status::Ready && row.stage.label() == "In review";
        assert_eq!(awaited, page.status() == Status::Ready && !page.awaited.is_empty(), "{row:?}");
        assert!(!awaited || (row.section != Section::Ready && row.action != Some(RowAction::Merge)), "{row:?}");
        assert!(row.section != Section::NeedsYou || page.own_step().is_some(), "Needs you holds only steps: {row:?}");
        let is_counted = self.world.service.get_me(who).await.unwrap().needs.contains(&self.proposal);
        // Only "All my teams" shows a draft whose authors have left.
        let is_foreign_draft = row.status == Status::Draft && !page.is_author(who.account);
        assert!(is_foreign_draft || is_counted == (row.section == Section::NeedsYou), "{}'s sidebar: {row:?}", who.name);
        assert!(page.own_step() != Some(Step::Merge) || (row.section, row.action) == (Section::Ready, Some(RowAction::Merge)), "{row:?}");
        email.is_some()
    }
}

fn assert_button(who: &Caller, page: &ProposalPage, next: &NextStep) {
    let starts = |words: &[&str]| words.iter().any(|word| next.sentence.starts_with(&format!("Next: {word}")));
    let fits = match page.main_action(who.account) {
        Some(MainAction::Answer) => starts(&["answer"]) && !next.sentence.contains("send"),
        Some(MainAction::Send) => next.is_yours && (next.sentence.contains(" send ") || starts(&["make"])),
        Some(MainAction::ResolveConflicts) => starts(&["resolve"]),
        Some(MainAction::AskReviewer) => starts(&["ask"]),
        Some(MainAction::ShowChecks) => starts(&["do the things"]),
        Some(MainAction::Finish) if starts(&["review", "finish"]) => true,
        Some(MainAction::Merge) if starts(&["merge"]) => true,
        // The rest are offers, to somebody who waits or whose step is on the cards.
        _ => !next.is_yours || starts(&["check"]) || (starts(&["answer"]) && !page.is_author(who.account)),
    };
    assert!(fits, "{}: {:?} for {next:?}", who.name, page.main_action(who.account));
}

fn assert_witnesses(who: &Caller, page: &ProposalPage, board: &ReviewBoard, threads: &[Thread]) {
    let lacks = |names: &[Name]| board.gate.requirements.iter().any(|one| names.contains(&one.name) && !one.passes());
    let needs_revision = lacks(&[Name::InReview, Name::TextAsRevised, Name::ConflictsResolved, Name::BaseCurrent]);
    let is_awaited = board.reviewers.iter().any(|one| one.awaited && one.person.id == Some(who.account));
    let is_nobody_awaited = board.reviewers.iter().all(|one| !one.awaited);
    let round = Round { me: who.account, sent: page.revisions.first().map(|newest| newest.at), is_author: page.is_author(who.account) };
    let has = |state: PointState| threads.iter().any(|thread| thread.point_state(round) == state);
    let has_objected = page.verdict.is_some_and(|(verdict, _)| verdict == Verdict::RequestChanges);
    let is_due = match page.own_step() {
        Some(Step::ResolveConflicts) => page.conflicts > 0,
        Some(Step::Send) => needs_revision || page.is_outdated(),
        // No review of a walk is overdue or stuck.
        Some(Step::Merge) => board.gate.is_met() && is_nobody_awaited,
        Some(Step::Answer) => has(PointState::ToAnswer),
        Some(Step::SendAnswers) => has(PointState::Drafted(Outcome::Done)),
        Some(Step::Revise) => page.changes_requested,
        Some(Step::Review) => is_awaited || has_objected || threads.iter().any(Thread::has_drafts),
        Some(Step::Check) => has(PointState::ToCheck),
        Some(Step::AskReviewer) => lacks(&[Name::Approved]) && is_nobody_awaited,
        Some(Step::MeetChecks | Step::MergeLater) => !board.gate.is_met() && !lacks(&[Name::Approved]),
        None => !is_awaited && (round.sent.is_none() || !has(PointState::ToAnswer)),
    };
    assert!(is_due, "{}: {:?} with {:?}", who.name, page.next, board.needs);
    assert!(is_nobody_awaited || page.main_action(who.account) != Some(MainAction::Merge), "{}: {:?}", who.name, page.awaited);
    assert_eq!(page.status() == Status::Ready, board.gate.is_met(), "installed clients wait for `ready`");
    assert_eq!(board.needs.len(), board.things_left.len(), "the count under the outline, and the list that it opens");
    if page.is_author(who.account) {
        assert!(
            !needs_revision || matches!(page.own_step(), Some(Step::Answer | Step::Send | Step::ResolveConflicts)),
            "{:?}: {:?}",
            page.next,
            board.needs
        );
        assert_eq!(board.needs.is_empty() && is_nobody_awaited, page.own_step() == Some(Step::Merge), "{:?}: {:?}", page.next, board.needs);
    }
}
