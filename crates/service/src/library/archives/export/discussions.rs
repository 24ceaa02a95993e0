//! The pages of an export that hold the designs' discussions: what was published, as every reader of the design sees it.

use std::collections::HashMap;

use api::archives::ExportedFiles;
use archive::export::{self, Discussion};
use db::exports::{GuestVerdict, ProposalRow, SentRevision};
use db::reviews::ReviewRow;
use db::sources::InventoryRow;
use model::approval::VerdictOutcome;
use model::ids::{DesignId, ProposalId};
use model::picture::PictureMap;
use model::proposal::ClosedAs;
use model::review::Verdict;

use super::threads::ExportedThread;
use super::{PAGE_DESIGNS, add_text, is_full, numbers_from, revisions};
use crate::access::Grant;
use crate::blocking::run_cpu;
use crate::{Result, Service};

/// Starts the cursor of such a page. A design's number follows.
pub(super) const CURSOR: &str = "discussions-";

/// All that was said about one design.
struct Said {
    proposals: Vec<ProposalRow>,
    revisions: Vec<SentRevision>,
    reviews: HashMap<ProposalId, Vec<ReviewRow>>,
    guests: Vec<GuestVerdict>,
    threads: Vec<ExportedThread>,
}

impl Service {
    pub(super) async fn export_discussions(&self, grant: Grant, only: Option<i32>, first: i32) -> Result<ExportedFiles> {
        let mut page = ExportedFiles { next: Some(revisions::cursor([0; 3])), ..ExportedFiles::default() };
        let rows = db::sources::list_designs(&self.db, (grant.team, grant.account), numbers_from(first, only), false, Some(PAGE_DESIGNS));
        for InventoryRow { id, number, title, .. } in rows.await? {
            let said = self.load_said(DesignId(id)).await?;
            let text = run_cpu(said.threads.iter().map(ExportedThread::bytes).sum(), move || said.write(number, &title)).await?;
            add_text(&mut page.items, &export::discussion_path(number), &text, &PictureMap::new());
            page.next = Some(format!("{CURSOR}{}", number.saturating_add(1)));
            if is_full(&page) {
                break;
            }
        }
        Ok(page)
    }

    async fn load_said(&self, design: DesignId) -> Result<Said> {
        // The threads are read first, so that each finds its proposal.
        let threads = self.load_exported_threads(design).await?;
        let proposals = db::exports::list_proposals(&self.db, design).await?;
        let ids: Vec<ProposalId> = proposals.iter().map(|proposal| proposal.id).collect();
        Ok(Said {
            reviews: db::reviews::list_by_proposals(&self.db, &ids).await?,
            guests: db::exports::list_guest_verdicts(&self.db, design).await?,
            revisions: db::exports::list_sent(&self.db, design).await?,
            proposals,
            threads,
        })
    }
}

impl Said {
    fn write(&self, number: i32, title: &str) -> String {
        let mut file = Discussion::new(number, title);
        for proposal in &self.proposals {
            write_proposal(&mut file, proposal);
            for revision in self.revisions.iter().filter(|revision| revision.proposal == proposal.id) {
                self.write_revision(&mut file, proposal, revision);
            }
            let own = self.threads.iter().filter(|thread| thread.proposal() == Some(proposal.id));
            let (late, early) = own.partition(|thread| proposal.merged.is_some_and(|(_, at)| thread.row.created > at));
            write_threads(&mut file, (3, "Comments"), early, proposal.merged.is_some());
            write_threads(&mut file, (3, "Asked after the merge"), late, true);
        }
        write_threads(&mut file, (2, "Other comments"), self.threads.iter().filter(|thread| thread.proposal().is_none()).collect(), true);
        file.finish()
    }

    fn write_revision(&self, file: &mut Discussion, proposal: &ProposalRow, revision: &SentRevision) {
        let number = revision.number;
        file.heading(3, &format!("Revision {number}"));
        file.link_revision(proposal.number, number, &revision.title);
        file.speaker(&revision.by, &format!("sent revision {number}"), revision.at);
        for review in self.reviews.get(&proposal.id).into_iter().flatten().filter(|review| review.submitted.revision == number) {
            write_review(file, review);
        }
        for GuestVerdict { approved, step, .. } in self.guests.iter().filter(|one| (one.proposal, one.revision) == (proposal.id, number)) {
            let verdict = if *approved { Verdict::Approve } else { Verdict::RequestChanges };
            file.speaker(&step.by, &format!("{} revision {number} as a guest", verdict.past_tense()), step.at);
            file.words(&step.words);
        }
    }
}

fn write_proposal(file: &mut Discussion, ProposalRow { number, title, state, closed_as, opened, closed, merged, .. }: &ProposalRow) {
    file.heading(2, &format!("P-{number}: {title}"));
    let state = closed_as.map_or(state.label(), ClosedAs::label);
    file.sentence(
        &merged.map_or_else(|| format!("State: {state}."), |(version, _)| format!("State: {state}. It became version {version}.")),
    );
    for (step, label) in [(Some(opened), "opened it"), (closed.as_ref(), "closed it")] {
        if let Some(step) = step {
            file.speaker(&step.by, label, step.at);
            file.words(&step.words);
        }
    }
}

fn write_review(file: &mut Discussion, review: &ReviewRow) {
    let (submitted, carried) =
        (&review.submitted, review.carried_from.map_or_default(|from| format!(", carried over from revision {from}")));
    let label = format!("{} revision {}{carried}", submitted.verdict.past_tense(), submitted.revision);
    file.speaker(&submitted.by.clone().via(review.via.clone()), &label, review.at);
    file.words(&review.summary);
    match submitted.outcome {
        VerdictOutcome::Withdrawn => file.sentence("This review was withdrawn."),
        VerdictOutcome::ReviewerLeft | VerdictOutcome::Ineligible(_) => file.sentence("This review no longer counts."),
        VerdictOutcome::Active | VerdictOutcome::Dismissed => {}
    }
    if let Some(dismissal) = &review.dismissed {
        file.speaker(&dismissal.by, "dismissed this review", dismissal.at);
        file.words(&dismissal.reason);
    }
}

fn write_threads(file: &mut Discussion, (level, heading): (usize, &str), threads: Vec<&ExportedThread>, is_merged: bool) {
    if !threads.is_empty() {
        file.heading(level, heading);
    }
    for thread in threads {
        thread.write(file, level + 1, is_merged);
    }
}
