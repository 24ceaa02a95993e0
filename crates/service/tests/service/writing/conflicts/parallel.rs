//! Random proposals change one design's words, numbers, pictures and title side by side, and people try every way to merge them.

use std::fmt::Write;

use api::designs::RenameDesign;
use api::reviews::CarryApproval;
use model::error::{AppError, Result};
use model::ids::DesignId;
use rand::rngs::StdRng;
use rand::{RngExt, SeedableRng};

use self::content::{Content, FORMS, UPLOADED, bodies, frozen, markdown};
use super::pictures::{replace, upload};
use super::*;

mod checks;
mod content;

const STEPS: usize = 60;
const PARALLEL: usize = 3;

/// So few that two proposals often make the same change, or bring back an old value.
const VALUES: usize = 4;

/// An approval, a carried approval or an override that the service has taken.
struct Approval {
    proposal: ProposalId,
    /// The index of the newest version when its revision was sent.
    against: usize,
    content: Content,
}

/// What the cases have reached, so that the test cannot pass by merging nothing.
#[derive(Debug, Default)]
struct Tally {
    merges: usize,
    replaced_changes: usize,
    conflicts: usize,
    picture_conflicts: usize,
}

struct Play<'a> {
    world: &'a World,
    pictures: &'a [String; VALUES],
    rng: StdRng,
    cover: ApprovalScope,
    design: i32,
    id: DesignId,
    /// The sections that this case changes.
    parts: [usize; 3],
    versions: Vec<Content>,
    open: Vec<ProposalId>,
    approvals: Vec<Approval>,
    story: String,
}

/// Returns whether the service did it. People may try anything, so it may refuse.
#[track_caller]
fn is_done<T: std::fmt::Debug>(answer: Result<T>) -> bool {
    assert!(matches!(answer, Ok(_) | Err(AppError::Conflict { .. })), "{answer:?}");
    answer.is_ok()
}

impl<'a> Play<'a> {
    async fn new(world: &'a World, pictures: &'a [String; VALUES], seed: u64) -> Self {
        let cover = if seed.is_multiple_of(2) { ApprovalScope::Whole } else { ApprovalScope::BySection };
        world.service.call(&world.di, set_policy(SLUG, Policy { cover, ..Policy::default() })).await.unwrap();
        let first: Vec<String> = (0..FORMS.len()).map(|part| fill(part, 0, pictures)).collect();
        let import =
            DesignImport { title: "Title 0".into(), markdown: markdown(first.iter().map(String::as_str)).into(), restricted: false };
        let created = world.service.import_design(&world.ada, SLUG, import).await.unwrap();
        for path in ["img/flow1.svg", "img/map1.svg"] {
            replace(world, (created.number, created.proposal), path, &pictures[0]).await.unwrap();
        }
        merge(world, created.proposal).await;
        let id = db::context::find(&world.db, created.proposal).await.unwrap().unwrap().design;
        let mut rng = StdRng::seed_from_u64(seed);
        let parts = [0..FORMS.len(), 0..UPLOADED, UPLOADED + 1..FORMS.len()].map(|among| rng.random_range(among));
        let (story, design) = (format!("seed {seed}, {cover:?}\n"), created.number);
        let mut play = Self { world, pictures, rng, cover, design, id, parts, versions: vec![], open: vec![], approvals: vec![], story };
        play.versions = vec![play.version(1).await];
        play
    }

    async fn step(&mut self, tally: &mut Tally) {
        let World { service, ada, bo, di, .. } = self.world;
        while self.open.len() < PARALLEL {
            let new = CreateProposal { team: SLUG.into(), number: self.design, title: "A change".into(), why: String::new() };
            self.open.push(service.call(ada, new).await.unwrap().0);
            self.edit(self.open[self.open.len() - 1]).await;
        }
        let (proposal, action) = (self.open[self.rng.random_range(0..PARALLEL)], self.rng.random_range(0..20));
        let newest = db::revisions::find_latest(&self.world.db, proposal).await.unwrap().map(|newest| newest.number);
        writeln!(self.story, "{proposal}: action {action} with revision {newest:?}").unwrap();
        match (action, newest) {
            (0..=2, _) => self.edit(proposal).await,
            (3, _) => {
                let title = format!("Title {}", self.rng.random_range(0..2));
                service.call(ada, RenameDesign { team: SLUG.into(), number: self.design, title }).await.unwrap();
            }
            (4..=8, _) | (_, None) => self.send(proposal).await,
            (9, Some(revision)) => {
                self.approve(proposal, revision, self.world.review(bo, proposal, revision, Verdict::Approve).await).await;
            }
            (10, Some(revision)) => {
                let urgent = OverrideRequirement { proposal, revision, requirement: Approved, reason: "Urgent.".into() };
                self.approve(proposal, revision, service.call(di, urgent).await).await;
            }
            (11, Some(newest)) => {
                let text = ComparisonSide::Revision(self.rng.random_range(1..=newest));
                service.call(ada, RestoreText { proposal, text }).await.unwrap();
            }
            (12..=13, _) => self.resolve(proposal).await,
            (_, Some(revision)) => {
                let merged = if action < 17 {
                    service.call(di, MergeProposal::new(proposal, revision)).await
                } else {
                    service.call(di, MergeRevisionOnly::new(proposal, revision)).await
                };
                if is_done(merged) {
                    self.story.push_str("merged\n");
                    self.open.retain(|open| *open != proposal);
                    self.check_merge(proposal, tally).await;
                    self.check_arrival(tally).await;
                }
            }
        }
    }

    async fn edit(&mut self, proposal: ProposalId) {
        let (part, value) = (self.parts[self.rng.random_range(0..self.parts.len())], self.rng.random_range(0..VALUES));
        let (text, new) = (self.world.text(proposal).await, fill(part, value, self.pictures));
        let mut bodies = bodies(&text);
        if let Some(path) = render::picture_keys(bodies[part]).first().filter(|_| self.rng.random_bool(0.8)) {
            writeln!(self.story, "{proposal}: {path} shows {}", self.pictures[value]).unwrap();
            is_done(replace(self.world, (self.design, proposal), path, &self.pictures[value]).await);
        } else {
            writeln!(self.story, "{proposal}: {new}").unwrap();
            bodies[part] = &new;
            self.world.write(&self.world.ada, proposal, &markdown(bodies.into_iter())).await;
        }
    }

    /// Mostly resolves the conflicts first, and has the revision approved or an approval carried to it.
    async fn send(&mut self, proposal: ProposalId) {
        let (World { service, ada, bo, .. }, editorial) = (self.world, self.rng.random_bool(0.3));
        if self.rng.random_bool(0.8) {
            self.resolve(proposal).await;
        }
        let sending =
            SendForReview { proposal, reviewers: vec![], due: None, editorial, note: String::new(), sections: vec![], answers: None };
        let revision = service.call(ada, sending).await.unwrap();
        if editorial {
            self.approve(proposal, revision, service.call(bo, CarryApproval { proposal, revision }).await).await;
        } else {
            self.approve(proposal, revision, self.world.review(bo, proposal, revision, Verdict::Approve).await).await;
        }
    }

    async fn resolve(&mut self, proposal: ProposalId) {
        for Conflict { id, mine, .. } in conflicts(self.world, proposal).await {
            let resolution = if mine.is_some() && self.rng.random_bool(0.4) { Resolution::Theirs } else { Resolution::Mine };
            writeln!(self.story, "{proposal}: {resolution:?} for {mine:?}").unwrap();
            is_done(self.world.service.call(&self.world.ada, ResolveConflict { proposal, conflict: id, resolution, mine }).await);
        }
    }

    async fn approve<T: std::fmt::Debug>(&mut self, proposal: ProposalId, revision: i32, answer: Result<T>) {
        if is_done(answer) {
            let base = db::revisions::find_base(&self.world.db, proposal, revision).await.unwrap().unwrap();
            let (sent, _) = db::versions::find_revision(&self.world.db, proposal, revision).await.unwrap().unwrap();
            self.approvals.push(Approval { proposal, against: usize::try_from(base - 1).unwrap(), content: frozen(&sent) });
        }
    }
}

fn fill(part: usize, value: usize, pictures: &[String; VALUES]) -> String {
    FORMS[part].replace('#', &if part == UPLOADED { pictures[value].clone() } else { (value + 1).to_string() })
}

#[testkit::test]
async fn no_merge_removes_an_accepted_change_without_a_later_approval(db: PgPool) {
    let (world, mut tally) = (World::new(db).await, Tally::default());
    let pictures = upload(&world).await;
    let (count, first) = cases("QUORUM_PARALLEL", 12);
    for seed in first..first + count {
        let mut play = Play::new(&world, &pictures, seed).await;
        for _ in 0..STEPS {
            play.step(&mut tally).await;
        }
    }
    println!("{tally:?}");
    let least = usize::try_from(count).unwrap();
    assert!(tally.merges >= 2 * least && tally.replaced_changes.min(tally.conflicts) >= least / 2 && tally.picture_conflicts >= least / 12);
}
