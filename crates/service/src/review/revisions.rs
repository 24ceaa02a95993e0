//! "Send for review": creates a revision and requests reviews.

use api::proposals::{CompareSides, SendForReview};
use api::threads::PlaceThreads;
use async_trait::async_trait;
use db::context::ProposalContext;
use db::inbox::DoneFilter;
use model::account::Caller;
use model::diff::DiffMode;
use model::ids::{AccountId, ProposalId};
use model::inbox::{InboxDetail, InboxReason, WatchEvent};
use model::input::markdown_fields;
use model::numbering::next_number;
use model::picture::PictureMap;
use model::revision::ComparisonSide;
use model::section::Section;
use model::token::Scope;
use render::architectures::summary::ArchitectureSummary;
use render::content_hash;
use rooms::CommittedText;

use crate::blocking::run_cpu;
use crate::change::Change;
use crate::discussion::mentions::MentionGroup;
use crate::discussion::threads::blocking::lapse_dismissals;
use crate::discussion::threads::publish::publish_answers;
use crate::library::designs::title;
use crate::library::history::Event;
use crate::writing::pictures;
use crate::{Error, Handle, Result, Service};

mod advice;
mod architecture;
mod due;
mod mentions;
mod requests;
mod reviewers;
mod wishes;

pub(crate) use requests::ask_owners;

/// How often the text is read if a version is accepted between reading and locking. Merges are not frequent enough to need more.
const MAX_ATTEMPTS: usize = 3;

/// The content of a revision, read before the locks are taken.
struct RevisionDraft {
    live: CommittedText,
    pictures: PictureMap,
    sections: Vec<Section>,
    /// The people that it mentions for the first time.
    mentioned: Vec<MentionGroup>,
    architecture: ArchitectureSummary,
    base: i32,
}

#[async_trait]
impl Handle<SendForReview> for Service {
    async fn handle(&self, caller: &Caller, request: SendForReview) -> Result<i32> {
        let SendForReview { proposal, reviewers, due, editorial, note, sections, answers } = request;
        let grant = self.authorize_author(caller, proposal, Scope::Agent).await?;
        let reviewers = self.validate_reviewers(grant.team, proposal, reviewers).await?;
        let note = markdown_fields::optional("note", &note)?;
        wishes::validate_sections(&sections)?;
        for _ in 0..MAX_ATTEMPTS {
            let draft = self.draft_revision(proposal).await?;
            let heading = title::find_heading(&draft.live.text).await?;
            let (mut change, mut context) = self.change_proposal(grant, proposal).await?;
            if context.base != draft.base {
                // An accepted version arrived after the text was read.
                continue;
            }
            title::follow(&mut change, &mut context, heading.as_deref()).await?;
            let was_waiting = !db::review_requests::list_awaited(&mut *change.tx, proposal).await?.is_empty();
            let previous = db::revisions::find_latest(&mut *change.tx, proposal).await?;
            let before = previous.as_ref().map_or(ComparisonSide::Accepted, |previous| ComparisonSide::Revision(previous.number));
            let (number, is_new) = insert_or_find(&mut change, &context, &draft, previous.as_ref(), editorial).await?;
            let due = due::set(&mut change, &context, due, !is_new || was_waiting).await?.map(|due| due.to_string());
            let detail =
                InboxDetail { revision: Some(number), due, architecture: draft.architecture.changes.clone(), ..InboxDetail::default() };
            if is_new {
                change.record(&context, &Event::Sent { revision: number });
                announce(&mut change, proposal, &draft.mentioned, &detail).await?;
            }
            requests::request(&mut change, &context, &reviewers, &draft.architecture.touched).await?;
            requests::notify_reviewers(&mut change, proposal, is_new, &detail).await?;
            let nudges = DoneFilter { reason: Some(InboxReason::Nudged), proposal: Some(proposal), ..DoneFilter::default() };
            change.clear_notifications(nudges).await?;
            if previous.is_none() {
                change.tell_owner(&context, WatchEvent::Sent).await?;
            }
            // A token leaves the drafts alone, because its owner may still be writing them.
            let answered = if caller.token.is_none() {
                publish_answers(&mut change, &context, &detail, answers.as_deref()).await?
            } else {
                Vec::new()
            };
            wishes::save(&mut change, (proposal, number), note, &sections, answered).await?;
            change.commit().await?;
            if is_new && self.backdating.is_none() {
                self.precompute_comparison(caller, proposal, before, number);
            }
            return Ok(number);
        }
        Err(Error::conflict("base-moved", "A new amendment is being applied to this text. Check it, then send again."))
    }
}

impl Service {
    /// Caches the comparison that most reviewers open first and the map for its threads, so that they do not wait for a long text.
    fn precompute_comparison(&self, caller: &Caller, proposal: ProposalId, before: ComparisonSide, number: i32) {
        let (service, caller) = (self.clone(), caller.clone());
        self.config.tasks.spawn(async move {
            // An error here will occur again, and be shown, when someone opens the comparison.
            let _ = service
                .handle(&caller, CompareSides { proposal, from: before, to: ComparisonSide::Revision(number), view: DiffMode::Rendered })
                .await;
            let _ = service.handle(&caller, PlaceThreads { proposal, from: Some(before), to: ComparisonSide::Revision(number) }).await;
        });
    }

    /// Reads the live text and its sections. The room commits what it has received first, so the sender's last edits are included.
    async fn draft_revision(&self, proposal: ProposalId) -> Result<RevisionDraft> {
        // The pictures come first, so that whoever set one is an author at the text's seq.
        let ProposalContext { team, base, pictures, .. } = self.proposal_context(proposal).await?;
        let live = self.rooms.read(proposal).await?;
        if live.text.trim().is_empty() {
            return Err(Error::invalid("", "There is nothing to review yet. Write something first."));
        }
        let pictures = pictures::shown_in(&live.text, &pictures).await?;
        let (text, shown) = (live.text.clone(), pictures.clone());
        let sections = run_cpu(text.len(), move || sections(&text, &shown)).await?;
        let mentioned = self.newly_mentioned(team, proposal, &live.text).await?;
        let architecture = self.summarise_architecture(proposal, &live.text).await?;
        Ok(RevisionDraft { live, pictures, sections, mentioned, architecture, base })
    }
}

/// Returns what approvals cover. The hash of a section includes its pictures.
pub(crate) fn sections(text: &str, pictures: &PictureMap) -> Vec<Section> {
    render::sections_with_pictures(text, pictures).into_iter().map(|section| section.section).collect()
}

/// Returns whether a revision has exactly this text, and the proposal's title and pictures.
pub(crate) async fn has_content(revision: &db::revisions::RevisionRow, context: &ProposalContext, text: &str) -> Result<bool> {
    Ok(revision.title == context.title && revision.text == text && has_pictures(revision, context).await?)
}

/// Returns whether the paths in a revision's text still mean the same pictures.
pub(crate) async fn has_pictures(revision: &db::revisions::RevisionRow, context: &ProposalContext) -> Result<bool> {
    Ok(pictures::hash(&pictures::shown_in(&revision.text, &context.pictures).await?) == revision.pictures_hash)
}

/// Returns the revision's number and whether it is new. The newest revision is reused only if its content and base are the same: with
/// another base, its reviewers could not see what it leaves out of the newly accepted text. After a conflict it is never reused.
async fn insert_or_find(
    change: &mut Change,
    context: &ProposalContext,
    draft: &RevisionDraft,
    newest: Option<&db::revisions::RevisionRow>,
    editorial: bool,
) -> sqlx::Result<(i32, bool)> {
    let resolved_after = db::conflicts::find_facts(&mut *change.tx, context.proposal).await?.resolved_after;
    let pictures_hash = pictures::hash(&draft.pictures);
    let same = |newest: &&db::revisions::RevisionRow| {
        let has_content = newest.title == context.title && newest.text == draft.live.text && newest.pictures_hash == pictures_hash;
        newest.number > resolved_after && newest.base == context.base && has_content
    };
    if let Some(newest) = newest.filter(same) {
        return Ok((newest.number, false));
    }
    let previous = newest.map_or(0, |newest| newest.number);
    let number = next_number(previous, context.revision_floor);
    let new = db::revisions::NewRevision {
        proposal: context.proposal,
        number,
        title: &context.title,
        text: &draft.live.text,
        content_hash: &content_hash(&context.title, &draft.live.text),
        pictures: (&draft.pictures, pictures_hash.as_deref()),
        sections: &draft.sections,
        state: &draft.live.state,
        seq: draft.live.seq,
        base: context.base,
        editorial: editorial && previous > resolved_after,
        architecture_errors: draft.architecture.errors.as_deref(),
        by: change.by.account,
        at: change.at,
    };
    db::revisions::insert(&mut change.tx, new).await?;
    db::context::mark_in_review(&mut change.tx, context.proposal).await?;
    lapse_dismissals(change, context.proposal).await?;
    Ok((number, true))
}

/// Clears the notifications about the previous revision, and notifies the people that the new one mentions.
async fn announce(change: &mut Change, proposal: ProposalId, mentioned: &[MentionGroup], detail: &InboxDetail) -> Result<()> {
    change
        .clear_notifications(DoneFilter { reason: Some(InboxReason::Verdict), proposal: Some(proposal), ..DoneFilter::default() })
        .await?;
    if db::conflicts::find_facts(&mut *change.tx, proposal).await?.open == 0 {
        change
            .clear_notifications(DoneFilter { reason: Some(InboxReason::Conflict), proposal: Some(proposal), ..DoneFilter::default() })
            .await?;
    }
    for MentionGroup { group, people } in mentioned {
        let people: Vec<AccountId> = people.iter().copied().filter(|account| *account != change.by.account).collect();
        let detail = InboxDetail { group: group.clone(), ..detail.clone() };
        change.notify(&people, change.notification(proposal, InboxReason::Mentioned, &detail)).await?;
    }
    Ok(())
}
