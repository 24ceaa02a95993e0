//! Reads decisions, the permanent records of merges.

use api::designs::{GetDecision, ListDecisions};
use async_trait::async_trait;
use db::decode::former_member;
use model::account::{Caller, Person};
use model::decision::{Correction, Decision, DecisionSummary, Exchange, Summary, corrections_of};
use model::erasure::mask;
use model::gate::{Gate, Requirement};
use model::ids::{AccountId, DesignId, ThreadId};
use model::page::Page;
use model::proposal::RenderedText;
use model::review::ReviewStatus;
use model::role::Permission;
use model::standing::Standing;
use model::suggestion::AnchoredEdit;
use model::thread::Anchor;
use render::{ModelDifference, Targets};

use super::practices::with_evidence_links;
use crate::blocking::run_cpu;
use crate::input::keyset;
use crate::library::references::references_in;
use crate::writing::texts::Audience;
use crate::{Error, Handle, Result, Service};

mod correct;
mod declined;
pub(crate) mod disagreements;
pub(crate) mod follow_ups;
mod guests;
pub(super) mod risks;
mod standing;
pub(super) mod summary;
pub(crate) mod words;

const PAGE_SIZE: i64 = 50;

/// The replies that the record shows of each thread: enough for an answer, a doubt and a last word.
const MAX_REPLIES: i64 = 4;

#[async_trait]
impl Handle<ListDecisions> for Service {
    async fn handle(&self, caller: &Caller, ListDecisions { team, number, after }: ListDecisions) -> Result<Page<DecisionSummary>> {
        let (_, design) = self.authorize_design(caller, &team, number, Permission::Read).await?;
        let before = after.as_deref().map(keyset::parse_number).transpose()?;
        let rows = db::decisions::list(&self.db, design, before, PAGE_SIZE + 1).await?;
        let (items, next) = keyset::page(rows, PAGE_SIZE, |last| last.version.to_string());
        Ok(Page { items, next })
    }
}

#[async_trait]
impl Handle<GetDecision> for Service {
    async fn handle(&self, caller: &Caller, GetDecision { team, number, version }: GetDecision) -> Result<Decision> {
        let (grant, design) = self.authorize_design(caller, &team, number, Permission::Read).await?;
        let standing = self.find_standing(caller.account, design).await?;
        let (decision, text) = self.load_decision((design, number), version, standing).await?;
        let before = db::versions::find_by_number(&self.db, design, decision.standing.version_before(version).unwrap_or(0)).await?;
        let texts = before.iter().map(|before| before.text.as_str()).chain([text.as_str()]);
        let mut targets = self.find_design_targets(grant, references_in(texts)).await?;
        (targets.old_pictures, targets.pictures) =
            (before.as_ref().map_or_default(|before| before.pictures.0.clone()), decision.pictures.clone());
        let architecture = architecture_changes(before.as_ref().map_or("", |before| &before.text), &text).await?;
        let changes = match before {
            Some(before) => Some(text_changes(before.text, text.clone(), targets.clone()).await?),
            None => None,
        };
        let proposal = db::proposals::find_by_number(&self.db, design, decision.proposal).await?;
        Ok(Decision {
            can_correct: grant.role.may(Permission::Write) && !decision.standing.archived,
            shares: self.load_shares(grant, proposal.ok_or_else(|| Error::not_found("design"))?).await?,
            practices: with_evidence_links(decision.practices, &text).await?,
            text: self.texts.render(text, None, Audience::Readers, targets).await?,
            changes,
            architecture,
            ..decision
        })
    }
}

impl Service {
    /// Loads the one value from which pages, REST and exports describe a merge, and the accepted text as Markdown.
    /// It renders nothing, and leaves out what depends on the reader's role.
    pub(crate) async fn load_decision(
        &self,
        (design, number): (DesignId, i32),
        version: i32,
        standing: Standing,
    ) -> Result<(Decision, String)> {
        let missing = || Error::missing(format!("D-{number} has no decision v{version}."));
        let mut row = db::decisions::find(&self.db, design, version).await?.ok_or_else(missing)?;
        let briefs = db::decisions::list_briefs(&self.db, design, Some(version)).await?;
        self.anonymise_deleted(&mut row).await?;
        self.add_suggestions(&mut row).await?;
        let exchanges = self.load_exchanges(&mut row).await?;
        let assignees: Vec<AccountId> = row.outcomes.iter().filter_map(|outcome| outcome.person).collect();
        let current_summary = self.find_summary(design, version).await?;
        let mut follow_ups = self.load_follow_ups(design, Some(version)).await?;
        follow_ups.retain(|follow_up| follow_up.proposal == row.proposal);
        let decision = Decision {
            corrections: self.list_corrections((design, version), row.summary.as_deref(), current_summary.as_ref()).await?,
            declined: self.list_declined(&row).await?,
            can_correct: false,
            shares: None,
            design_number: number,
            version,
            title: row.title,
            why: row.why,
            summary: row.summary,
            credit: briefs.first().map_or_default(standing::credit_of),
            current_summary,
            proposal: row.proposal,
            revision: row.revision,
            content_hash: data_encoding::HEXLOWER.encode(&row.content_hash),
            pictures: row.pictures,
            pictures_hash: row.pictures_hash.map(|hash| data_encoding::HEXLOWER.encode(&hash)),
            imported: row.imported,
            authors: row.authors,
            suggesters: row.suggesters,
            text: RenderedText::default(),
            changes: None,
            architecture: None,
            life: db::designs::find_lifecycle(&self.db, design, self.clock.now()).await?.ok_or_else(missing)?,
            newest: standing.version,
            standing,
            votes: row.votes,
            guest_votes: self.list_guest_votes(design, row.proposal).await?,
            gate: Gate { requirements: row.gate },
            practices: row.practices,
            risks: row.risks,
            settled: row.settled,
            outcomes: row.outcomes,
            accepted_risks: self.load_risks(design, &briefs).await?,
            disagreements: self.list_disagreements(design, Some(version)).await?,
            follow_ups,
            assignees: db::decisions::list_people(&self.db, &assignees).await?,
            awaited: self.load_awaited(&row.awaited).await?,
            exchanges,
            by: row.by,
            at: row.at,
        };
        Ok((decision, row.text))
    }

    /// Lists the corrections that have led to a merge's summary and to what was said to hold after it, newest first.
    async fn list_corrections(
        &self,
        (design, version): (DesignId, i32),
        summary: Option<&str>,
        current: Option<&Summary>,
    ) -> sqlx::Result<Vec<Correction>> {
        let all = db::decisions::list_corrections(&self.db, design).await?;
        let shown = summary.into_iter().chain(current.map(|current| current.words.as_str()));
        let own: Vec<&Correction> = shown.flat_map(|words| corrections_of(&all, version, words)).collect();
        Ok(all.iter().rev().filter(|correction| own.contains(correction)).cloned().collect())
    }

    /// Loads what was said in its threads, and removes the markup there and in the record, which shows only text.
    async fn load_exchanges(&self, row: &mut db::decisions::DecisionRow) -> sqlx::Result<Vec<Exchange>> {
        let mut exchanges = db::decisions::list_exchanges(&self.db, &threads_of(row), row.at, MAX_REPLIES).await?;
        let said = exchanges.iter_mut().flat_map(|exchange| std::iter::once(&mut exchange.first).chain(&mut exchange.replies));
        let settled = row.settled.iter_mut().flat_map(|thread| [&mut thread.last.body, &mut thread.quote]);
        let others = row.risks.iter_mut().map(|risk| &mut risk.quote).chain(row.votes.iter_mut().map(|vote| &mut vote.summary));
        for text in said.map(|comment| &mut comment.body).chain(settled).chain(others) {
            *text = render::strip_markup(text);
        }
        Ok(exchanges)
    }

    /// Adds the edits that its threads suggested. The record does not store them, because they cannot change after the merge.
    async fn add_suggestions(&self, row: &mut db::decisions::DecisionRow) -> sqlx::Result<()> {
        let threads = threads_of(row);
        let (states, edits) =
            (db::suggestions::list_by_threads(&self.db, &threads).await?, db::suggestions::list_edits(&self.db, &threads).await?);
        let edits = |thread: ThreadId| {
            let own = edits.iter().filter(|(of, _)| *of == thread);
            let edit = |edit: &db::suggestions::EditRow| AnchoredEdit {
                anchor: Anchor::Detached,
                original: edit.passage.quote.clone(),
                replacement: edit.replacement.clone(),
                words: render::EditWords::read_stored(&edit.passage, &edit.replacement),
            };
            own.map(|(_, one)| edit(one)).collect()
        };
        for resolved in &mut row.settled {
            resolved.edits = edits(resolved.thread);
            resolved.outcome = states.iter().find(|suggestion| suggestion.thread == resolved.thread).map(|suggestion| suggestion.state);
        }
        for risk in &mut row.risks {
            risk.edits = edits(risk.thread);
        }
        Ok(())
    }

    /// Hides the names of deleted and erased accounts, but keeps their votes. All other names stay as they were at the merge.
    pub(crate) async fn anonymise_deleted(&self, row: &mut db::decisions::DecisionRow) -> sqlx::Result<()> {
        mask_erased_names(row);
        let voters = row.votes.iter_mut().flat_map(|vote| [Some(&mut vote.by), dismisser(&mut vote.standing)]).flatten();
        let commenters = row.settled.iter_mut().flat_map(|thread| [&mut thread.by, &mut thread.resolver, &mut thread.last.by]);
        let overriders = row.gate.iter_mut().flat_map(named_in_overrides);
        let answers = row.practices.iter_mut().flat_map(|question| &mut question.answers).map(|answer| &mut answer.by);
        let writers = row.authors.iter_mut().chain(&mut row.suggesters);
        let mut named: Vec<&mut Person> = voters.chain(commenters).chain(writers).chain(overriders).chain(answers).collect();
        let accounts: Vec<AccountId> = named.iter().filter_map(|person| person.id).collect();
        let still_there = db::accounts::filter_existing(&self.db, &accounts).await?;
        for person in &mut named {
            if person.id.is_none_or(|account| !still_there.contains(&account)) {
                **person = former_member();
            }
            // Whoever continued as a sample person is named here.
            person.via = person.via.take().map(|via| mask(&via, "", &row.erased_names));
        }
        let threads: Vec<ThreadId> = row.risks.iter().map(|risk| risk.thread).collect();
        let orphaned = db::threads::filter_orphaned(&self.db, &threads).await?;
        for risk in row.risks.iter_mut().filter(|risk| orphaned.contains(&risk.thread)) {
            risk.by = former_member().name;
        }
        Ok(())
    }
}

/// Masks names where the record has no id beside them.
fn mask_erased_names(row: &mut db::decisions::DecisionRow) {
    let sentences = row.gate.iter_mut().flat_map(|requirement| [&mut requirement.why, &mut requirement.who]);
    for text in sentences.chain(row.imported.iter_mut().flat_map(|origin| &mut origin.authors)) {
        *text = mask(text, "", &row.erased_names);
    }
    let last_words = row.settled.iter_mut().map(|thread| &mut thread.last.body);
    for text in last_words.chain(row.outcomes.iter_mut().map(|outcome| &mut outcome.words)) {
        *text = mask(text, "@", &row.erased_names);
    }
}

fn threads_of(row: &db::decisions::DecisionRow) -> Vec<ThreadId> {
    row.settled.iter().map(|one| one.thread).chain(row.risks.iter().map(|one| one.thread)).collect()
}

fn named_in_overrides(requirement: &mut Requirement) -> impl Iterator<Item = &mut Person> {
    let dismissed = requirement.dismissed.iter_mut().flat_map(|comment| [&mut comment.starter, &mut comment.dismissal.by]);
    dismissed.chain(requirement.overridden.as_mut().map(|overridden| &mut overridden.by))
}

/// Returns who dismissed a vote, if anyone did.
fn dismisser(status: &mut ReviewStatus) -> Option<&mut Person> {
    match status {
        ReviewStatus::Dismissed { by, .. } => Some(by),
        _ => None,
    }
}

/// Renders the changes to the architecture.
async fn architecture_changes(from: &str, to: &str) -> Result<Option<String>> {
    let (from, to) = (from.to_owned(), to.to_owned());
    run_cpu(from.len() + to.len(), move || ModelDifference::between(&from, &to).map(ModelDifference::open)).await
}

async fn text_changes(from: String, to: String, targets: Targets) -> Result<String> {
    run_cpu(from.len() + to.len(), move || render::compare_without_ids(&from, &to, &targets)).await
}
