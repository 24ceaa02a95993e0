//! What must hold when a proposal is merged, and when its version reaches the others.

use super::content::{TITLE, body, content, frozen};
use super::*;

impl Play<'_> {
    /// Every part that the merge changes needs an approval that was given against what the merge replaces.
    pub async fn check_merge(&mut self, proposal: ProposalId, tally: &mut Tally) {
        let after = self.version(self.versions.len() + 1).await;
        let (newest, before) = (self.versions.len() - 1, &self.versions[self.versions.len() - 1]);
        for part in (0..=TITLE).filter(|part| before[*part] != after[*part]) {
            let covers = |approval: &Approval| match self.cover {
                ApprovalScope::Whole => approval.against == newest && approval.content == after,
                ApprovalScope::BySection => self.versions[approval.against][part] == before[part] && approval.content[part] == after[part],
            };
            let is_approved = self.approvals.iter().any(|approval| approval.proposal == proposal && covers(approval));
            assert!(is_approved, "{:?} became {:?} without an approval of that\n{}", before[part], after[part], self.story);
            tally.replaced_changes += usize::from(before[part] != self.versions[0][part]);
        }
        tally.merges += 1;
        self.versions.push(after);
    }

    /// Lets the newest version arrive. Each side's changes must be in the result, unless a conflict asks a person.
    pub async fn check_arrival(&self, tally: &mut Tally) {
        let [.., base, theirs] = &self.versions[..] else { return };
        let mut before = Vec::new();
        for proposal in &self.open {
            before.push(self.live(*proposal).await);
        }
        self.world.service.run_due_jobs().await.unwrap();
        for (proposal, mine) in self.open.iter().zip(before) {
            let (merged, mut found) = (self.live(*proposal).await, conflicts(self.world, *proposal).await);
            found.retain(|conflict| usize::try_from(conflict.version) == Ok(self.versions.len()));
            // If both have brought in a path, the accepted picture takes the place of one that the proposal did not choose.
            let is_filled = |part: usize| {
                body(&mine[part]) != body(&base[part]) && body(&mine[part]) == body(&theirs[part]) && merged[part] == theirs[part]
            };
            let chose = |part: usize| mine[part] != base[part] && !is_filled(part);
            let expected: Vec<&String> = (0..TITLE).map(|part| if chose(part) { &mine[part] } else { &theirs[part] }).collect();
            // The same path without a picture is no rival to the proposal's picture.
            let differs = |part: usize| theirs[part] != mine[part] && theirs[part] != body(&mine[part]);
            let rivals = (0..TITLE).filter(|part| chose(*part) && theirs[*part] != base[*part] && differs(*part)).count();
            assert_eq!((merged[..TITLE].iter().collect::<Vec<_>>(), found.len()), (expected, rivals), "{found:?}\n{}", self.story);
            tally.conflicts += found.len();
            tally.picture_conflicts += found.iter().filter(|conflict| conflict.picture.is_some()).count();
        }
    }

    pub async fn version(&self, number: usize) -> Content {
        frozen(&db::versions::find_by_number(&self.world.db, self.id, number.try_into().unwrap()).await.unwrap().unwrap())
    }

    async fn live(&self, proposal: ProposalId) -> Content {
        let context = db::context::find(&self.world.db, proposal).await.unwrap().unwrap();
        content(&context.title, &self.world.text(proposal).await, &context.pictures)
    }
}
