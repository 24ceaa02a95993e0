//! Starts the history of files that this checkout has never exchanged.

use std::path::Path;

use api::designs::answers::ProposalRef;
use archive::ExchangedText;
use archive::descent::{file_hash, lacks_changes};

use super::git::{GitState, Writes};
use super::mistakes;
use super::proof::{Candidates, as_written};
use crate::Result;
use crate::cli::checkout::Link;
use crate::cli::files::Files;
use crate::cli::identity::link::find_proposal;
use crate::cli::pictures;

impl Link {
    /// Sets the proposal from the texts that the server has, of which there is at least one, and also the base if it can be proven.
    pub fn resume(&mut self, root: &Path, known: &[ExchangedText]) -> Result<()> {
        let local = Files::read(root, &self.files, &known[known.len() - 1].text)?;
        let (files, git) = (local.joined(), GitState::read(root, &self.files)?);
        let proof = Candidates::new(&[], known, &files, ["", ""]).prove(root, &self.files, &git, &Writes::Any)?;
        let found = proof.map(|proof| proof.version).filter(|found| mistakes::find(&found.files, &files).is_none());
        let proposal = found.as_ref().and_then(|found| found.proposal).or_else(|| find_proposal(known, &files.text));
        let own = || known.iter().filter(|known| known.proposal == proposal);
        self.proposal = proposal.zip(own().find_map(|known| known.number)).map(|(id, number)| ProposalRef { id, number });
        let texts: Vec<String> = own().map(|known| as_written(&known.text, &files)).collect();
        match found {
            Some(found) => {
                let newest = newest_after(&texts, found.base(), proposal.is_none());
                self.set_base(root, &local, git, [found.base(), newest], None)?;
            }
            None => self.base = texts.last().cloned().unwrap_or_default(),
        }
        pictures::recognise(self, root, &files, known);
        Ok(())
    }
}

/// Returns the newest text that has gone on from `base`. A proposal's later text may come from a branch that lacked the base's changes.
fn newest_after<'a>(texts: &'a [String], base: &'a str, is_accepted: bool) -> &'a str {
    let hash = file_hash(base);
    let at = texts.iter().position(|text| file_hash(text) == hash);
    let before = at.and_then(|at| at.checked_sub(1)).filter(|_| !is_accepted).map(|before| &texts[before]);
    let follows = |text: &&String| before.is_none_or(|before| !lacks_changes(before, base, text));
    texts[at.map_or(0, |at| at + 1)..].iter().rfind(follows).map_or(base, String::as_str)
}
