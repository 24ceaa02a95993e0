//! Moves a design to another team. Each team has its own chained record, so the accepted text arrives there as a new design.

use api::team_life::MoveDesign;
use async_trait::async_trait;
use bus::Hint;
use db::attachments::Parent;
use db::locks::TeamLock;
use model::account::Caller;
use model::decision::{Decisions, Disagreement, MAX_SUMMARY, MAX_WORDS, Risk, ThreadOutcome};
use model::design::DesignState;
use model::ids::{DesignId, ProposalId, TeamId, ThreadId};
use model::lifecycle::ForeignDesign;
use model::origin::Origin;
use model::role::Permission;
use model::sentence::{say_date, truncate_quote};
use model::source::{FileFormat, ImportedFile};
use platform::clock::fresh_id;

use crate::access::{Grant, require_session};
use crate::blocking::run_cpu;
use crate::change::Change;
use crate::discussion::threads::MAX_OPEN_THREADS;
use crate::jobs::Job;
use crate::library::archives::authors::Authors;
use crate::library::arrival::{Arrival, states};
use crate::library::designs::seed;
use crate::library::history::Event;
use crate::library::readers::restrict_new;
use crate::library::references::references_in;
use crate::operating::security_events::Action;
use crate::people::samples::limits::require_real_team;
use crate::review::practices::copy_checklist;
use crate::review::revisions::sections;
use crate::{Error, Handle, Result, Service};

#[async_trait]
impl Handle<MoveDesign> for Service {
    async fn handle(&self, caller: &Caller, MoveDesign { team, number, to }: MoveDesign) -> Result<ForeignDesign> {
        require_session(caller)?;
        let (here, design) = self.authorize_design(caller, &team, number, Permission::Administer).await?;
        require_real_team(&self.db, here.team, "its designs cannot move to another team").await?;
        let there = self.authorize_admin(caller, to.trim()).await.ok().filter(|there| there.team != here.team);
        let there = there.ok_or_else(|| Error::invalid("to", "Choose another team of which you are an admin."))?;
        require_real_team(&self.db, there.team, "a real design cannot move there").await?;
        let version = require_settled(&mut self.change_design(here, design).await?.0, design).await?;
        let from = ForeignDesign { team: self.slug_of(here.team).await?, number };
        let to = self.slug_of(there.team).await?;
        let arrival = self.prepare_move((here, there), (design, version), &from).await?;
        let decisions = self.load_decisions(here, design).await?;
        let names = self.find_numbers(here, references_in([carried_words(&arrival, &decisions).as_str()])).await?;

        let (mut change, current) = self.change_design(here, design).await?;
        if require_settled(&mut change, design).await? != version {
            return Err(Error::conflict("open-proposals", "A change to this design was merged just now. Try again."));
        }
        // Taking a number updates the team's row.
        let mut change = change.confirm(there, TeamLock::Members).await?;
        let number = insert_copy(&mut change, &arrival, (here.team, design), current.state, &decisions).await?;
        let moved = ForeignDesign { team: to, number };
        db::moves::carry_names(&mut change.tx, design, arrival.design, names).await?;
        db::designs::update_moved(&mut change.tx, design, arrival.design).await?;
        db::designs::update_archived(&mut change.tx, design, true, change.at).await?;
        change.record(arrival.design, &Event::MovedHere { from: from.to_string() });
        change.record_in(here.team, design.into(), &Event::MovedAway { to: moved.to_string() });
        change.log(Action::DesignMoved, None, &format!("{from} to {moved}"));
        change.queue(Job::Index { design: arrival.design });
        change.broadcast(Hint::Designs { team: there.team });
        // In one order, or two opposite moves could wait for each other.
        for team in [here.team.min(there.team), here.team.max(there.team)] {
            db::audit::lock(&mut *change.tx, team).await?;
        }
        change.commit().await.map(|()| moved)
    }
}

impl Service {
    /// Reads the accepted text, and gives the other team its pictures.
    async fn prepare_move(
        &self,
        (here, there): (Grant, Grant),
        (design, version): (DesignId, i32),
        from: &ForeignDesign,
    ) -> Result<Arrival> {
        let accepted = db::versions::find_by_number(&self.db, design, version).await?.ok_or_else(|| Error::not_found("version"))?;
        let (text, pictures) = (accepted.text, accepted.pictures.0);
        let mapped = pictures.values().map(|picture| picture.url.clone());
        let addresses: Vec<String> = archive::export::uploaded_pictures(&text).map(str::to_owned).chain(mapped).collect();
        let proposal = db::proposals::list(&self.db, design, None, 1).await?.pop().ok_or_else(|| Error::not_found("proposal"))?.id;
        self.copy_pictures((here.team, proposal), there.team, here.account, &addresses).await?;
        let attached = db::attachments::list_of(&self.db, here.team, Parent::Design(design)).await?;
        self.require_room(there.team, attached.iter().map(|file| u64::from(file.size.unsigned_abs())).sum()).await?;
        let (state, sections, text, pictures) =
            run_cpu(text.len(), move || (seed(&text), sections(&text, &pictures), text, pictures)).await?;
        let origin = Origin {
            path: from.to_string(),
            commit: None,
            name: None,
            status: String::new(),
            date: None,
            authors: Vec::new(),
            moved: true,
        };
        Ok(Arrival {
            design: DesignId(fresh_id()),
            proposal: ProposalId(fresh_id()),
            title: accepted.title,
            file: ImportedFile { text, form: FileFormat::default() },
            pictures,
            state: state?,
            sections,
            origin,
            authors: Authors::default(),
            at: self.clock.now(),
        })
    }
}

/// Returns the accepted version, unless a move would lose something that is under way.
async fn require_settled(change: &mut Change, design: DesignId) -> Result<i32> {
    let version = db::designs::find(&mut *change.tx, design).await?.map_or(0, |design| design.version);
    if version == 0 {
        return Err(Error::conflict("not-accepted", "Only an accepted text can move. Export this draft and import it in the other team."));
    }
    if !db::proposals::list_open(&mut *change.tx, design).await?.is_empty() {
        return Err(Error::conflict("open-proposals", "Open proposals cannot move with a design. Merge or close them first."));
    }
    let follow_ups = db::decisions::list_follow_ups(&mut *change.tx, design, Some(version), change.at, MAX_OPEN_THREADS).await?;
    if follow_ups.iter().any(|follow_up| !follow_up.done) {
        return Err(Error::conflict("open-follow-ups", "Open follow-ups cannot move with a design. Tick them off first."));
    }
    Ok(version)
}

/// Creates the new design in the change's team, and returns its number.
async fn insert_copy(
    change: &mut Change,
    arrival: &Arrival,
    (old_team, old): (TeamId, DesignId),
    state: DesignState,
    decisions: &Decisions,
) -> Result<i32> {
    let (Arrival { design, proposal, title, at, .. }, team, by) = (arrival, change.by.team, change.by.account);
    let row = db::designs::find(&mut *change.tx, old).await?.ok_or_else(|| Error::not_found("design"))?;
    let (number, kind) = (db::designs::next_number(&mut change.tx, team).await?, db::designs::find_kind(&mut *change.tx, old).await?);
    let kind = copy_checklist(change, old_team, kind).await?;
    let new = db::designs::NewDesign { id: *design, team, number, title, owner: by, imported: row.imported.as_ref(), kind, at: *at };
    db::designs::insert(&mut change.tx, new).await?;
    if db::readers::list(&mut *change.tx, old).await?.is_some() {
        // Groups belong to their team, so their members become readers one by one.
        let readers = db::readers::list_accounts(&mut *change.tx, old_team, old).await?;
        restrict_new(change, *design, &readers).await?;
        change.team_access_changed(team).await?;
    }
    if let Some(owner) = row.owner.id
        && db::access::role_in_team(&mut *change.tx, team, Some(*design), owner).await?.is_some_and(|(_, is_member)| is_member)
    {
        db::designs::update_owner(&mut change.tx, *design, owner).await?;
    }
    let first = db::proposals::NewProposal { id: *proposal, design: *design, number: 1, title, why: "", base: 0, by, at: *at };
    db::proposals::insert(&mut change.tx, first).await?;
    db::attachments::copy(&mut change.tx, old, (team, *design)).await?;
    let carry = |risk: &Risk| ThreadOutcome::risk(ThreadId(fresh_id()), shorten(&risk.words, MAX_WORDS));
    let risks: Vec<ThreadOutcome> = decisions.risks.iter().filter(|risk| risk.retired.is_none()).map(carry).collect();
    let standing = decisions.disagreements.iter().filter(|one| one.retired.is_none());
    let disagreements: Vec<Disagreement> = standing.map(|one| Disagreement { thread: None, ..one.clone() }).collect();
    states::accept(change, arrival, states::Carried { summary: &summarise(decisions), risks: &risks, disagreements: &disagreements })
        .await?;
    if state != DesignState::Accepted {
        db::designs::update_state(&mut change.tx, *design, state, None, *at).await?;
    }
    Ok(number)
}

/// Returns all the words that move, and so may refer to designs of the old team.
fn carried_words(arrival: &Arrival, decisions: &Decisions) -> String {
    let risks = decisions.risks.iter().filter(|risk| risk.retired.is_none()).map(|risk| risk.words.clone());
    let disagreements = decisions.disagreements.iter().filter(|one| one.retired.is_none()).map(Disagreement::sentence);
    let kept: Vec<String> = risks.chain(disagreements).collect();
    format!("{}\n{}\n{}\n{}", arrival.title, arrival.file.text, summarise(decisions), kept.join("\n"))
}

/// Returns the amendments since the newest summary, newest first, and then that summary, because the new design has only one decision.
/// The newest amendment holds today, so the summary gives up half of the room and the oldest amendments go first.
fn summarise(Decisions { first, summary, amendments, .. }: &Decisions) -> String {
    let (version, words) = summary.as_ref().map_or((1, first.as_ref().map_or("", |first| &first.summary)), |one| (one.version, &one.words));
    let amendments: Vec<_> = amendments.iter().filter(|one| one.version > version).collect();
    let earlier =
        &if amendments.is_empty() || words.is_empty() { words.trim().to_owned() } else { format!("Earlier summary: {}", words.trim()) };
    let reserved = earlier.chars().count().min(MAX_SUMMARY / 2);
    let (mut lines, mut room) = (Vec::new(), MAX_SUMMARY - reserved);
    for one in amendments {
        let words = one.words();
        let line = format!("Amended on {}: {words}", say_date(one.at.date()));
        let line = if lines.is_empty() { shorten(&line, room - 1) } else { line };
        // The line break counts too.
        let Some(left) = room.checked_sub(line.chars().count() + 1) else { break };
        room = left;
        lines.push(line);
    }
    lines.push(shorten(earlier, reserved + room));
    lines.join("\n").trim().to_owned()
}

/// Returns at most `limit` characters, including the ellipsis.
fn shorten(words: &str, limit: usize) -> String {
    if words.chars().count() > limit { truncate_quote(words, limit.saturating_sub(1)) } else { words.to_owned() }
}
