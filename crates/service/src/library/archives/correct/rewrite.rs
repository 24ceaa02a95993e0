//! Stores an imported design as if it had arrived with its corrected facts. Its proposal and its text's log stay the same.

use api::archives::ImportedDesign;
use db::decode::parse_enum;
use db::imports::{Corrected, ImportRow};
use model::ids::{AccountId, DesignId, ProposalId};
use model::origin::Origin;
use model::source::{FileFormat, ImportedFile};
use rooms::CommittedText;

use crate::blocking::run_cpu;
use crate::change::Change;
use crate::library::archives::authors::Authors;
use crate::library::archives::import::dated;
use crate::library::arrival::{Arrival, states};
use crate::review::revisions::sections;
use crate::{Error, Result};

pub struct Rewrite<'a> {
    pub design: DesignId,
    pub proposal: ProposalId,
    pub row: ImportRow,
    pub before: &'a ImportedDesign,
    pub after: &'a ImportedDesign,
    pub successor: Option<DesignId>,
    /// Those that the correction names.
    pub authors: Authors,
    pub text: CommittedText,
}

impl Rewrite<'_> {
    /// Returns the number of the audit entry whose decision no longer holds.
    pub async fn store(mut self, change: &mut Change) -> Result<Option<i64>> {
        let arrival = self.arrival(change).await?;
        let Self { design, proposal, row, before, after, successor, .. } = self;
        let (state, closed_as) = states::outcome(after.state);
        // A state that people have set since may be none that an import makes, such as withdrawn with an accepted text.
        let (is_accepted, is_closed, closed_as) = if after.state == before.state {
            (row.version > 0, row.is_closed, row.closed_as.as_deref().map(parse_enum).transpose()?)
        } else {
            (after.state.has_accepted_text(), states::is_closed(after.state), closed_as)
        };
        let replaced = match db::audit::load_decisions(&mut *change.tx, &[(design, 1)]).await?.pop() {
            Some(decision) => Some(db::imports::set_decision_aside(&mut change.tx, change.by.team, design, &decision.fields).await?),
            None => None,
        };
        let corrected = Corrected { title: &after.title, state, is_accepted, successor, origin: &arrival.origin, at: arrival.at };
        db::imports::correct(&mut change.tx, design, corrected).await?;
        let seq = db::log::find_head(&mut *change.tx, proposal).await?.map_or(0, |head| head.seq);
        if is_accepted {
            states::decide(change, &arrival, seq, states::Carried::default()).await?;
            return Ok(replaced);
        }
        if seq == 0 {
            rooms::log::attribute(&mut change.tx, proposal, &arrival.state, change.by.account, change.at).await?;
            states::keep_first_text(change, &arrival).await?;
        }
        if replaced.is_some() || after.authors != before.authors {
            // Nobody has asked git who else changed this text, so a merge waits until an admin has named its authors.
            let members = arrival.authors.members.iter().chain(&row.members.0).filter_map(|member| member.id);
            let accounts: Vec<AccountId> = members.chain(row.importer.map(AccountId)).collect();
            db::authors::insert(&mut change.tx, proposal, &accounts, change.at).await?;
            let is_outsider = |name: &&String| arrival.authors.members.iter().all(|member| member.name != **name);
            let outsiders: Vec<String> = after.authors.iter().filter(is_outsider).cloned().collect();
            db::returned_edits::insert_outsiders(&mut change.tx, proposal, &outsiders).await?;
        }
        if is_closed {
            states::close(change, &arrival, closed_as).await?;
        }
        Ok(replaced)
    }

    async fn arrival(&mut self, change: &mut Change) -> Result<Arrival> {
        let Self { design, proposal, before, after, .. } = *self;
        let pictures = db::context::find(&mut *change.tx, proposal).await?.ok_or_else(|| Error::not_found("proposal"))?.pictures;
        let (text, state) = (std::mem::take(&mut self.text.text), std::mem::take(&mut self.text.state));
        let (sections, text, pictures) = run_cpu(text.len(), move || (sections(&text, &pictures), text, pictures)).await?;
        let mut origin = Origin { date: after.date.clone(), authors: after.authors.clone(), ..self.row.origin.0.clone() };
        if after.state != before.state {
            // The file's own words would contradict the corrected state.
            origin.status.clear();
        }
        // A member who is still named needs no address again.
        let mut authors = std::mem::take(&mut self.authors);
        let has_all = before.authors.iter().all(|name| after.authors.contains(name));
        for member in self.row.members.iter().filter(|member| has_all || after.authors.contains(&member.name)) {
            if authors.members.iter().all(|named| named.id != member.id) {
                authors.members.push(member.clone());
            }
        }
        let (file, at) = (ImportedFile { text, form: FileFormat::default() }, dated(after.date.as_deref(), self.row.imported_at));
        Ok(Arrival { design, proposal, title: after.title.clone(), file, pictures, state, sections, origin, authors, at })
    }
}
