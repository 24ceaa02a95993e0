//! "Send for review": freezing a revision and asking people to look at it.

use app::error::{AppError, Result};
use app::model::account::Caller;
use app::model::approval::{self, Held};
use app::model::diff::View;
use app::model::ids::{AccountId, OwnerId, ProposalId, TeamId};
use app::model::inbox::{Detail, Reason};
use app::model::owner;
use app::model::policy::Cover;
use app::model::request::{Party, Sending};
use app::model::revision::Side;
use app::model::role::Act;
use app::model::section::Section;
use sha2::{Digest, Sha256};
use sqlx::PgConnection;
use time::{Date, OffsetDateTime};

use super::blocking::heavy;
use super::fault::Shown;
use super::history::{self, Event, Verb};
use super::mentions::Mentioned;
use super::told::Told;
use super::{Service, access, standing, wording};
use crate::db;
use crate::db::ground::Ground;
use crate::db::inbox::{Done, Turn};
use crate::render;
use crate::rooms::Reading;

mod architecture;
mod due;
mod mentions;

use self::architecture::Architecture;

/// People asked at once; more is a mistake or a mailing list.
const REVIEWERS: usize = 100;

/// How often the text is read anew when an accepted version arrives between reading and freezing: versions are not merged that fast.
const READINGS: usize = 3;

/// What is to be frozen, read before the locks.
struct Draft {
    reading: Reading,
    sections: Vec<Section>,
    /// Whom it mentions that was not mentioned before.
    mentioned: Vec<Mentioned>,
    architecture: Architecture,
    base: i32,
}

impl Service {
    /// Freezes a revision of the committed text and asks reviewers. Unchanged text and title answer the revision there is, and ask again.
    pub async fn freeze_revision(&self, caller: &Caller, proposal: ProposalId, sending: impl Into<Sending>) -> Result<i32> {
        let sending = sending.into();
        let in_team = self.in_proposal(caller, proposal, Act::Write).await?;
        let due = wording::day("due", &sending.due)?;
        let sending = Sending { reviewers: self.able_reviewers(in_team.team, sending.reviewers).await?, ..sending };
        for _ in 0..READINGS {
            let draft = self.draft(proposal).await?;
            if let Some(number) = self.freeze(caller, proposal, &draft, (&sending, due)).await? {
                self.compare_ahead(caller, proposal, number);
                return Ok(number);
            }
        }
        Err(AppError::conflict("base-moved", "An accepted version is arriving in this text right now. Look at it, then send it again."))
    }

    /// Makes the comparison that most reviewers will see first, so that nobody who follows a mail to a long text waits for it.
    fn compare_ahead(&self, caller: &Caller, proposal: ProposalId, number: i32) {
        let (service, caller) = (self.clone(), caller.clone());
        let before = if number == 1 { Side::Accepted } else { Side::Revision(number - 1) };
        self.people.tasks.spawn(async move {
            // Whoever looks at it meets the error, if there is one.
            let _ = service.compare_sides(&caller, proposal, (before, Side::Revision(number)), View::Rendered).await;
        });
    }

    /// Everybody named, once, each somebody who can review, or a group of such people.
    async fn able_reviewers(&self, team: TeamId, mut named: Vec<Party>) -> Result<Vec<Party>> {
        named.sort_unstable();
        named.dedup();
        if named.len() > REVIEWERS {
            return Err(AppError::invalid("reviewers", "Ask at most 100 people at once."));
        }
        let people: Vec<AccountId> = named.iter().filter_map(|party| party.person()).collect();
        let able = db::ground::able_to_review(&self.db, team, &people).await.shown()?;
        if able.len() < people.len() {
            let unable =
                "Only commenters, editors and admins of this team can review. Choose among them, or ask an admin to change the role.";
            return Err(AppError::invalid("reviewers", unable));
        }
        if people.len() < named.len() {
            let groups = db::groups::of_team(&self.db, team).await.shown()?;
            let able = |group| groups.iter().any(|known| known.id == group && !known.members.is_empty());
            if !named.iter().filter_map(|party| party.group()).all(able) {
                return Err(AppError::invalid(
                    "reviewers",
                    "Nobody is in one of these groups. An admin can add people to it under People.",
                ));
            }
        }
        Ok(named)
    }

    /// The committed text with its sections. The room commits what it has received before it answers, the sender's last words included.
    async fn draft(&self, proposal: ProposalId) -> Result<Draft> {
        let Ground { team, base, .. } =
            db::ground::find(&self.db, proposal).await.shown()?.ok_or_else(|| AppError::not_found("proposal"))?;
        let reading = self.rooms.read(proposal).await.shown()?;
        if reading.text.trim().is_empty() {
            return Err(AppError::invalid("", "There is nothing to review yet. Write something first."));
        }
        let text = reading.text.clone();
        let sections = heavy(text.len(), move || render::sections(&text).into_iter().map(|section| section.section).collect()).await?;
        let mentioned = self.newly_mentioned(team, proposal, &reading.text).await?;
        let architecture = self.drafted_architecture(proposal, &reading.text).await?;
        Ok(Draft { reading, sections, mentioned, architecture, base })
    }

    /// Freezes the draft, under the design's lock; none when an accepted version arrived since it was read.
    async fn freeze(
        &self,
        caller: &Caller,
        proposal: ProposalId,
        draft: &Draft,
        (sending, due): (&Sending, Option<Date>),
    ) -> Result<Option<i32>> {
        let now = self.clock.now();
        let mut tx = crate::db::begin(&self.db).await.shown()?;
        let ground = db::ground::lock(&mut tx, proposal, now).await.shown()?.ok_or_else(|| AppError::not_found("proposal"))?;
        access::in_proposal(&mut *tx, caller, proposal, Act::Write).await?;
        standing::open(&ground)?;
        if ground.base != draft.base {
            return Ok(None);
        }
        let mut told = Told::of(ground.team, proposal);
        let (number, fresh) = insert_or_find(&mut tx, caller, &ground, (draft, sending.editorial), now).await.shown()?;
        let due = due::set(&mut tx, &ground, (due, fresh), now).await?;
        db::requests::ask_again(&mut *tx, proposal, &sending.reviewers).await.shown()?;
        db::reviews::request(&mut *tx, proposal, &sending.reviewers, caller.account, now).await.shown()?;
        let (due, architecture) = (due.map(|due| due.to_string()), draft.architecture.changes.clone());
        let detail = Detail { revision: Some(number), due, architecture, ..Detail::default() };
        if fresh {
            told.inboxes(record(&mut tx, caller, &ground, number, now).await.shown()?);
            for Mentioned { group, people } in &draft.mentioned {
                // Who sends knows whom they mention.
                let people = people.iter().copied().filter(|account| *account != caller.account).collect();
                let detail = Detail { group: group.clone(), ..detail.clone() };
                told.inboxes(turn_to(&mut tx, caller, &ground, (Reason::Mentioned, &detail), people, now).await.shown()?);
            }
        }
        db::owners::request_for_components(&mut tx, (ground.team, proposal), &draft.architecture.touched, now).await.shown()?;
        ask_owners(&mut tx, &ground, now).await.shown()?;
        let asked = concerned(&mut tx, caller, proposal, fresh, now).await.shown()?;
        told.inboxes(turn_to(&mut tx, caller, &ground, (Reason::ReviewRequested, &detail), asked, now).await.shown()?);
        // Who sends it again knows who declined.
        let declined = Done { account: Some(caller.account), reason: Some(Reason::Declined), proposal: Some(proposal), ..Done::default() };
        told.inboxes(db::inbox::done(&mut *tx, declined, now).await.shown()?);
        told.inboxes(db::inbox::follow_awaited(&mut tx, proposal, Some(caller.account), now).await.shown()?);
        tx.commit().await.shown()?;
        self.tell(told);
        Ok(Some(number))
    }
}

/// SHA-256 over title and text; U+0000 is in neither, so no two pairs read the same.
pub(super) fn content_hash(title: &str, text: &str) -> Vec<u8> {
    Sha256::new().chain_update(title).chain_update([0]).chain_update(text).finalize().to_vec()
}

/// Whether a revision is of exactly this title and text: what its reviewers had before them.
pub(super) fn froze(revision: &db::revisions::Revision, title: &str, text: &str) -> bool {
    revision.title == title && revision.text == text
}

/// The newest revision's number when it has this content, else that of a new one; and whether it is new. What was accepted since makes it another:
/// its readers could not see what it leaves out of that.
async fn insert_or_find(
    tx: &mut PgConnection,
    caller: &Caller,
    ground: &Ground,
    (draft, editorial): (&Draft, bool),
    at: OffsetDateTime,
) -> sqlx::Result<(i32, bool)> {
    let newest = db::revisions::newest(&mut *tx, ground.proposal).await?;
    let same = |newest: &&db::revisions::Revision| newest.base == ground.base && froze(newest, &ground.title, &draft.reading.text);
    if let Some(newest) = newest.as_ref().filter(same) {
        return Ok((newest.number, false));
    }
    let number = newest.map_or(1, |newest| newest.number + 1);
    let new = db::revisions::NewRevision {
        proposal: ground.proposal,
        number,
        title: &ground.title,
        text: &draft.reading.text,
        content_hash: &content_hash(&ground.title, &draft.reading.text),
        sections: &draft.sections,
        state: &draft.reading.state,
        seq: draft.reading.seq,
        base: ground.base,
        editorial: editorial && number > 1,
        architecture_errors: draft.architecture.errors.as_deref(),
        by: caller.account,
        at,
    };
    db::revisions::insert(&mut *tx, new).await?;
    db::ground::in_review(tx, ground.proposal).await?;
    Ok((number, true))
}

/// Who is told of a revision. Of a fresh one everybody it waits for, and it asks again whose verdict on an older one stands; of one that was there,
/// those who are asked again `at` this moment.
async fn concerned(
    tx: &mut PgConnection,
    caller: &Caller,
    proposal: ProposalId,
    fresh: bool,
    at: OffsetDateTime,
) -> sqlx::Result<Vec<AccountId>> {
    if !fresh {
        let again = db::reviews::asked(&mut *tx, proposal, at).await?;
        return Ok(db::requests::awaited(tx, proposal).await?.into_iter().filter(|account| again.contains(account)).collect());
    }
    let given: Vec<_> = db::reviews::all(&mut *tx, proposal).await?.into_iter().map(|review| review.given).collect();
    let givers: Vec<AccountId> = approval::standing(&given).filter_map(|given| given.by.id).filter(|by| *by != caller.account).collect();
    db::requests::keep_asking(&mut *tx, proposal, &givers, caller.account, at).await?;
    db::requests::awaited(tx, proposal).await
}

/// Asks whoever owns a section that the newest revision changes, or one of the design's labels, and no other owner.
pub(super) async fn ask_owners(tx: &mut PgConnection, ground: &Ground, at: OffsetDateTime) -> sqlx::Result<()> {
    let owners = db::owners::of_design(&mut *tx, ground.design).await?;
    if owners.is_empty() {
        return db::owners::request(tx, ground.proposal, &[], at).await;
    }
    let revisions = db::revisions::judged(&mut *tx, ground.proposal, false).await?;
    let accepted = db::versions::outlines(&mut *tx, ground.design, &[ground.base]).await?;
    let held = Held { cover: Cover::BySection, revisions: &revisions, accepted: &accepted, base: ground.base, authors: &[] };
    let concerned: Vec<OwnerId> = owner::concerned(&owners, held).into_iter().map(|owner| owner.id).collect();
    db::owners::request(tx, ground.proposal, &concerned, at).await
}

/// The new revision in the history; verdicts on the one before have been dealt with. Answers whose inboxes changed.
async fn record(tx: &mut PgConnection, caller: &Caller, ground: &Ground, number: i32, at: OffsetDateTime) -> sqlx::Result<Vec<AccountId>> {
    let Ground { team, design, proposal, .. } = *ground;
    let sent = Event { team, design, proposal: Some(proposal), by: Some(caller), verb: Verb::Sent { revision: number } };
    history::record(&mut *tx, sent, at).await?;
    let answered = Done { reason: Some(Reason::Verdict), proposal: Some(proposal), ..Done::default() };
    db::inbox::done(tx, answered, at).await
}

/// Makes it the turn of these people, because of a revision; answers who they are.
async fn turn_to(
    tx: &mut PgConnection,
    caller: &Caller,
    ground: &Ground,
    (reason, detail): (Reason, &Detail),
    mut people: Vec<AccountId>,
    at: OffsetDateTime,
) -> sqlx::Result<Vec<AccountId>> {
    // One statement cannot renew the same entry twice.
    people.sort_unstable();
    people.dedup();
    let Ground { team, proposal, .. } = *ground;
    let turn = Turn { reason, team, proposal, thread: None, actor: caller.account, detail, at };
    db::inbox::put(tx, &people, turn).await
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    proptest! {
        #[test]
        fn title_and_text_cannot_be_shifted_into_each_other(a in "[ab]{0,4}", b in "[ab]{0,4}", c in "[ab]{0,4}", d in "[ab]{0,4}") {
            prop_assert_eq!(content_hash(&a, &b) == content_hash(&c, &d), a == c && b == d);
        }
    }
}
