//! Starts the history of files that another checkout has exchanged.

use std::path::Path;

use archive::descent::{SEAM, has_changes, nearest_with_past};
use archive::{ExchangedText, export};
use model::picture::PictureMap;

use super::git::Tracked;
use super::wording::{Wording, is_related, passages};
use super::{Version, mistakes};
use crate::Result;
use crate::api::Api;
use crate::api::answers::{Proposal, ProposalRef};
use crate::cli::checkout::Link;
use crate::cli::files::{Files, JoinedText};
use crate::cli::identity::site::Site;
use crate::cli::pictures;

impl Link {
    /// Sets the base and the proposal from the texts that the server has, of which there is at least one.
    pub async fn resume(&mut self, api: &Api, root: &Path, known: &[ExchangedText]) -> Result<()> {
        let files = Files::read(root, &self.files, &known[known.len() - 1].text)?.joined();
        let past: Vec<String> = Site::at(root).committed(&self.files)?.into_iter().map(|files| files.text).collect();
        // Files that a commit had exactly as they were exchanged descend from no older text.
        let was_committed = as_written(known.iter().map(|known| &known.text), &files).iter().any(|text| past.contains(text));
        let older = if was_committed { None } else { self.find_older_commit(api, root, &known[0]).await? };
        // The files follow an amendment only if they have its changes.
        let accepted = known.iter().rfind(|known| known.proposal.is_none());
        let is_own = |known: &&ExchangedText| {
            known.proposal.is_none() || accepted.is_none_or(|accepted| has_changes(&accepted.text, &known.text, &files.text))
        };
        let known: Vec<ExchangedText> = older.into_iter().chain(known.iter().filter(is_own).cloned()).collect();
        let texts = as_written(known.iter().map(|known| &known.text), &files);
        // What the files lack of the staged text, their author has deleted.
        let staged = Tracked::open(root, &self.files).and_then(|tracked| tracked.staged());
        let (mut own, mut found) = (Vec::new(), 0);
        let working = Wording::of(&files);
        for files in staged.into_iter().chain([files.clone()]) {
            let base = found.max(find_base(&texts, &files, &working, &past));
            if mistakes::find(&JoinedText::whole(&texts[base]), &files).is_none() {
                found = base;
                own.push((files, base));
            }
        }
        let proposal = known[found].proposal;
        let earlier = (0..=found).filter(|index| known[*index].proposal.is_none() || known[*index].proposal == proposal);
        for (files, index) in earlier.map(|index| (JoinedText::whole(&texts[index]), index)).chain(own) {
            // Any of these texts may have brought other people's words.
            let pulls = u32::try_from(index + 1).unwrap_or(u32::MAX);
            self.history.add(Version::new(files, &texts[index], pulls, known[index].proposal));
        }
        self.base.clone_from(&texts[found]);
        self.proposal = proposal.zip(known[found].number).map(|(id, number)| ProposalRef { id, number });
        // A later text may come from a checkout that lacked this one's changes, and is then no step ahead.
        let follows = |index: usize| found == 0 || has_changes(&texts[found - 1], &texts[found], &texts[index]);
        self.history.ahead =
            (found..texts.len()).rfind(|index| known[*index].proposal == proposal && follows(*index)).map(|index| texts[index].clone());
        self.history.first_commit.clone_from(&self.repository);
        pictures::recognise(self, root, &files, &known);
        Ok(())
    }

    /// Returns the files as they were committed before the design began, because the first push may have had uncommitted changes.
    async fn find_older_commit(&self, api: &Api, root: &Path, oldest: &ExchangedText) -> Result<Option<ExchangedText>> {
        let Some(first) = api.list_proposals(&self.place()).await?.pop() else { return Ok(None) };
        let committed = first.created.and_then(|created| Tracked::open(root, &self.files)?.before(created));
        let Some(files) = committed.filter(|files| files.text != oldest.text && is_related(&files.text, &oldest.text)) else {
            return Ok(None);
        };
        // An imported design is older than its first proposal.
        let is_origin =
            oldest.proposal.is_some() || api.get::<Proposal>(&format!("/proposals/{}", first.id)).await?.merged_version == Some(1);
        Ok(is_origin.then(|| ExchangedText { text: files.text, ..oldest.clone() }))
    }
}

/// Returns the server's texts in the form of `files`, because `sync` gives uploaded pictures relative addresses, which is no change.
pub fn as_written<'a>(texts: impl IntoIterator<Item = &'a String>, files: &JoinedText) -> Vec<String> {
    let is_written = export::as_stored(&files.text, |_| true) != files.text;
    texts.into_iter().map(|text| if is_written { export::as_file("", text, &PictureMap::new()).0 } else { text.clone() }).collect()
}

/// Returns the index of the text that `files` descend from. A text whose new words only the `working` files have came later.
fn find_base(texts: &[String], files: &JoinedText, working: &Wording, past: &[String]) -> usize {
    let own = Wording::of(files);
    let is_later = |index: usize| {
        let [before, text] = [index - 1, index].map(|index| Wording::of(&JoinedText::whole(&texts[index])));
        passages(&text.parts, |phrase| before.has(phrase) || own.has(phrase) || !working.has(phrase)).iter().any(|new| new.len() > SEAM)
    };
    (1..=nearest_with_past(texts, &files.text, past).unwrap_or_default()).rfind(|index| !is_later(*index)).unwrap_or_default()
}
