//! Designs go through random lives. After each step, every place that names a design must agree with a small model that knows no Quorum code.

use std::collections::BTreeSet;

use api::designs::{ChangeDesignState, CreateProposal, RenameDesign, SetReviewBy};
use api::proposals::MergeProposal;
use api::readers::{AddReader, SetRestricted};
use api::standing::{ConfirmDesign, CorrectSummary, MarkBuilt};
use api::team_life::MoveDesign;
use api::time_zones::SetTimeZone;
use model::design::DesignState;
use model::ids::ProposalId;
use model::review::Verdict;
use model::role::Role;
use rand::rngs::StdRng;
use rand::{RngExt, SeedableRng};
use sqlx::PgPool;
use testkit::locks::run_without_deadlock;
use testkit::world::{SLUG, TEXT, World};
use time::macros::offset;
use time::{Date, Duration, OffsetDateTime};

mod drawings;
mod places;

const DESIGNS: usize = 4;
const STEPS: usize = 14;

/// What people did to one design. All of its words begin with its [`Life::mark`].
#[derive(Clone, Debug, Default)]
struct Life {
    number: i32,
    /// The day and the words of each merge.
    merges: Vec<(Date, String)>,
    /// What was said to hold after the newest amendment.
    summary: Option<String>,
    built: Option<usize>,
    end: Option<Ending>,
    moved_to: Option<i32>,
    is_restricted: bool,
    recheck: Option<Date>,
    /// An approved amendment.
    open: Option<ProposalId>,
    /// Every reason that it was ever ended for.
    reasons: Vec<String>,
}

#[derive(Clone, Debug)]
struct Ending {
    day: Date,
    reason: String,
    successor: Option<i32>,
}

fn say(day: Date) -> String {
    format!("{} {} {}", day.day(), day.month(), day.year())
}

impl Life {
    fn mark(&self) -> String {
        format!("zq{}", ["a", "b", "c", "d", "e", "f", "g", "h", "i", "j"][usize::try_from(self.number).unwrap() % 10])
    }

    /// Returns the text of a version. Each design has a `gate`, and a component that only this version has.
    fn text(&self, version: usize) -> String {
        format!("{TEXT}\n```architecture\nsystem {}\nservice gate\nservice {}v{version}\n```\n", self.system(), self.mark())
    }

    /// Other designs name it, so unlike the mark it is no secret.
    fn system(&self) -> String {
        format!("Plant{}", self.number)
    }

    fn holds(&self) -> bool {
        self.end.is_none() && self.moved_to.is_none()
    }

    fn label(&self) -> &'static str {
        match &self.end {
            _ if self.moved_to.is_some() => "Moved",
            Some(Ending { successor: Some(_), .. }) => "Superseded",
            Some(_) => "Withdrawn",
            None if self.built == Some(self.merges.len()) => "Implemented",
            None => "Accepted",
        }
    }

    fn words(&self) -> &str {
        self.summary.as_ref().unwrap_or(&self.merges.last().unwrap().1)
    }

    fn dated_words(&self) -> String {
        let is_own = self.merges.len() > 1 && self.summary.is_none();
        if is_own { format!("Amended on {}: {}", say(self.merges.last().unwrap().0), self.words()) } else { self.words().into() }
    }

    /// `may_name` says whether the reader may learn a design's number.
    fn notice(&self, may_name: &dyn Fn(i32) -> bool) -> Option<String> {
        if let Some(number) = self.moved_to {
            return Some(format!("Moved to elsewhere/D-{number}."));
        }
        let Ending { day, successor, .. } = self.end.as_ref()?;
        Some(match successor {
            Some(number) if may_name(*number) => format!("Replaced by D-{number} on {}.", say(*day)),
            Some(_) => format!("Replaced on {}.", say(*day)),
            None => format!("Withdrawn on {}.", say(*day)),
        })
    }

    fn line(&self, may_name: &dyn Fn(i32) -> bool) -> String {
        match (self.notice(may_name), &self.end) {
            (None, _) => self.dated_words(),
            (Some(notice), Some(end)) if self.label() == "Withdrawn" => format!("{notice} {}", end.reason),
            (Some(notice), _) => format!("{notice} Until then: {}", self.dated_words()),
        }
    }
}

struct Story {
    world: World,
    now: OffsetDateTime,
    lives: Vec<Life>,
    random: StdRng,
    written: u32,
    moves: i32,
    /// A draft with the same text as all the designs, for "Decided before".
    draft: ProposalId,
}

impl Story {
    /// In the team's time zone.
    fn today(&self) -> Date {
        self.now.to_offset(offset!(+9)).date()
    }

    /// Stops the service of the earlier time, which would otherwise go on polling the database.
    async fn pass(&mut self, time: Duration) {
        self.world.service.rooms().shutdown().await;
        self.now += time;
        self.world = self.world.at(self.now);
    }

    fn write(&mut self, life: &Life) -> String {
        self.written += 1;
        format!("{} says {}.", life.mark(), self.written)
    }

    async fn create(&mut self) {
        let (number, proposal) = self.world.create_design().await;
        let mut life = Life { number, ..Life::default() };
        let World { service, ada, bo, .. } = self.world.clone();
        service.call(&ada, RenameDesign { team: SLUG.into(), number, title: format!("Kestrel {}", life.mark()) }).await.unwrap();
        self.world.write(&ada, proposal, &life.text(1)).await;
        self.world.send(proposal).await.unwrap();
        self.world.review(&bo, proposal, 1, Verdict::Approve).await.unwrap();
        let summary = self.write(&life);
        service.call(&ada, MergeProposal { summary: summary.clone(), ..MergeProposal::new(proposal, 1) }).await.unwrap();
        life.merges.push((self.today(), summary));
        self.lives.push(life);
    }

    async fn propose(&mut self, life: &mut Life) {
        let world = self.world.clone();
        let change = CreateProposal { team: SLUG.into(), number: life.number, title: self.write(life), why: String::new() };
        let (proposal, _) = world.service.call(&world.ada, change).await.unwrap();
        world.write(&world.ada, proposal, &life.text(life.merges.len() + 1)).await;
        world.send(proposal).await.unwrap();
        world.review(&world.bo, proposal, 1, Verdict::Approve).await.unwrap();
        life.open = Some(proposal);
    }

    async fn amend(&mut self, life: &mut Life) {
        if life.open.is_none() {
            self.propose(life).await;
        }
        let (summary, built) = (self.write(life), self.random.random_bool(0.3));
        life.summary = self.random.random_bool(0.5).then(|| self.write(life));
        let (current_summary, merge) = (life.summary.clone().unwrap_or_default(), MergeProposal::new(life.open.take().unwrap(), 1));
        self.world
            .service
            .call(&self.world.ada, MergeProposal { summary: summary.clone(), current_summary, built, ..merge })
            .await
            .unwrap();
        life.merges.push((self.today(), summary));
        life.built = if built { Some(life.merges.len()) } else { life.built };
    }

    async fn change_state(&self, life: &Life, state: DesignState, successor: Option<i32>, reason: &str) {
        let step = ChangeDesignState { team: SLUG.into(), number: life.number, state, successor, reason: reason.into() };
        self.world.service.call(&self.world.di, step).await.unwrap();
    }

    async fn end(&mut self, life: &mut Life) {
        if life.open.is_none() && self.random.random_bool(0.4) {
            self.propose(life).await;
        }
        let others: Vec<i32> =
            self.lives.iter().filter(|other| other.holds() && other.number != life.number).map(|other| other.number).collect();
        let successor = others.get(self.random.random_range(0..=others.len())).copied();
        let state = if successor.is_some() { DesignState::Superseded } else { DesignState::Withdrawn };
        // No other text has its last word.
        let reason = format!("{} Because{}x.", self.write(life), self.written);
        life.reasons.push(reason.clone());
        self.change_state(life, state, successor, &reason).await;
        (life.end, life.recheck) = (Some(Ending { day: self.today(), reason, successor }), None);
    }

    async fn correct(&mut self, life: &mut Life) {
        let (words, earlier, version) = (self.write(life), life.words().to_owned(), life.merges.len().try_into().unwrap());
        let correction = CorrectSummary { team: SLUG.into(), number: life.number, version, earlier, words: words.clone() };
        self.world.service.call(&self.world.ada, correction).await.unwrap();
        *life.summary.as_mut().unwrap_or(&mut life.merges.last_mut().unwrap().1) = words;
    }

    async fn set_restricted(&self, life: &mut Life) {
        let (World { service, ada, bo, di, .. }, number) = (&self.world, life.number);
        life.is_restricted = !life.is_restricted;
        service.call(di, SetRestricted { team: SLUG.into(), number, restricted: life.is_restricted }).await.unwrap();
        for reader in [ada, bo].into_iter().filter(|_| life.is_restricted) {
            service.call(di, AddReader { team: SLUG.into(), number, who: reader.email.clone() }).await.unwrap();
        }
    }

    async fn set_recheck(&mut self, life: &mut Life) {
        let (World { service, ada, .. }, number, version) = (self.world.clone(), life.number, life.merges.len().try_into().unwrap());
        let date = Some(self.today() + Duration::days(self.random.random_range(1..4)));
        match std::mem::replace(&mut life.recheck, date) {
            Some(_) => service.call(&ada, ConfirmDesign { team: SLUG.into(), number, version, date }).await.unwrap(),
            None => service.call(&ada, SetReviewBy { team: SLUG.into(), number, date }).await.unwrap(),
        }
    }

    /// Names the situations that the designs are in, so that a generator which misses one is noticed.
    fn situations(&self) -> Vec<&'static str> {
        let of = |life: &Life| {
            let successor = life.end.as_ref().and_then(|end| self.lives.iter().find(|other| Some(other.number) == end.successor));
            let special = [
                ("paused", life.open.is_some() && life.end.is_some()),
                ("overdue", life.recheck.is_some_and(|date| date < self.today())),
                ("partly built", life.built.is_some_and(|built| built < life.merges.len())),
                ("restricted successor", successor.is_some_and(|successor| successor.is_restricted)),
            ];
            special.into_iter().filter(|(_, applies)| *applies).map(|(name, _)| name).chain([life.label()])
        };
        self.lives.iter().flat_map(of).collect()
    }

    /// Does one thing to a design that has not moved. It prefers what leads to a rare situation that was not `seen` yet.
    async fn step(&mut self, seen: &BTreeSet<&str>) {
        let hours = self.random.random_range(1..40);
        self.pass(Duration::hours(hours)).await;
        let here: Vec<usize> = (0..self.lives.len()).filter(|index| self.lives[*index].moved_to.is_none()).collect();
        let is_successor =
            |life: &Life| self.lives.iter().any(|other| other.end.as_ref().is_some_and(|end| end.successor == Some(life.number)));
        let to_restrict = here.iter().find(|index| is_successor(&self.lives[**index]) && !seen.contains("restricted successor"));
        let index = to_restrict.copied().unwrap_or(here[self.random.random_range(0..here.len())]);
        let mut life = self.lives[index].clone();
        let (World { service, ada, di, .. }, number) = (self.world.clone(), life.number);
        let choice = match self.random.random_range(0..13) {
            _ if to_restrict.is_some() => 1,
            _ if life.holds() && seen.contains("restricted successor") && !seen.contains("Moved") => 3,
            choice => choice,
        };
        match choice {
            4..10 if life.label() == "Implemented" => self.amend(&mut life).await,
            0 => self.correct(&mut life).await,
            1 | 2 => self.set_restricted(&mut life).await,
            3 if life.open.is_none() && here.len() > 2 => {
                service.call(&di, MoveDesign { team: SLUG.into(), number, to: "elsewhere".into() }).await.unwrap();
                self.moves += 1;
                (life.moved_to, life.recheck) = (Some(self.moves), None);
            }
            0..8 if life.end.is_some() => self.correct(&mut life).await,
            _ if life.end.is_some() => {
                let state = if life.built == Some(life.merges.len()) { DesignState::Implemented } else { DesignState::Accepted };
                self.change_state(&life, state, None, "After all.").await;
                life.end = None;
            }
            4 if life.label() == "Accepted" => {
                service.call(&ada, MarkBuilt { team: SLUG.into(), number, version: life.merges.len().try_into().unwrap() }).await.unwrap();
                life.built = Some(life.merges.len());
            }
            5 if life.open.is_none() => self.propose(&mut life).await,
            6 | 7 => self.set_recheck(&mut life).await,
            8..11 => self.end(&mut life).await,
            _ => self.amend(&mut life).await,
        }
        println!("{life:?}");
        self.lives[index] = life;
    }
}

#[testkit::test(own_database)]
async fn every_place_agrees_on_where_a_design_stands(db: PgPool) {
    let (cases, first_seed) = testkit::random::cases("QUORUM_LIVES", 3);
    let mut seen = BTreeSet::new();
    for seed in first_seed..first_seed + cases {
        println!("seed {seed}");
        run_without_deadlock(&db, "truncate teams, accounts cascade").await;
        let world = World::new(db.clone()).await;
        world.service.call(&world.di, SetTimeZone { team: SLUG.into(), time_zone: "Asia/Tokyo".into() }).await.unwrap();
        world.service.ensure_member("elsewhere", &world.di.email, Role::Admin).await.unwrap();
        let (now, draft) = (time::macros::datetime!(2090-03-01 12:00 UTC), world.draft_proposal().await);
        let mut story = Story { world, now, lives: Vec::new(), random: StdRng::seed_from_u64(seed), written: 0, moves: 0, draft };
        for _ in 0..DESIGNS {
            story.pass(Duration::HOUR).await;
            story.create().await;
        }
        drawings::accept_callers(&story).await;
        for _ in 0..STEPS {
            story.step(&seen).await;
            story.world.service.run_due_jobs().await.unwrap();
            places::check_all(&story).await;
            seen.extend(story.situations());
        }
        story.world.service.rooms().shutdown().await;
    }
    assert!((first_seed, cases) != (1, 3) || seen.len() == 9, "the generator reached only {seen:?}");
}
