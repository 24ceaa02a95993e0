//! A proposal's texts ("sides"): its base, its revisions, the committed live text, and the live text with all suggestions applied.

use api::proposals::{CompareSides, ReadProposal};
use api::texts::{DiffTexts, TextDiff};
use async_trait::async_trait;
use db::versions::VersionText;
use model::account::Caller;
use model::diff::Comparison;
use model::ids::ProposalId;
use model::picture::PictureMap;
use model::proposal::RenderedText;
use model::revision::ComparisonSide;
use model::role::Permission;
use model::suggestion::apply_suggestions;
use render::ModelDifference;
use rooms::log;
use rooms::log::LogError;

use crate::blocking::run_cpu;
use crate::library::references::references_in;
use crate::people::account_limits::Cost;
use crate::writing::pictures;
use crate::writing::texts::{self, Audience};
use crate::{Error, Handle, Result, Service};

#[derive(Default)]
pub(crate) struct SideText {
    /// `None` for a text without a title, such as the empty base of a new design.
    pub title: Option<String>,
    pub markdown: String,
    /// The pictures that it names by a path.
    pub pictures: PictureMap,
    /// Its seq in the proposal's document, for the live text and revisions.
    seq: Option<i64>,
    /// Its permanent reference, for revisions and versions.
    frozen: Option<ComparisonSide>,
}

#[async_trait]
impl Handle<ReadProposal> for Service {
    async fn handle(&self, caller: &Caller, ReadProposal { proposal, side }: ReadProposal) -> Result<RenderedText> {
        let grant = self.authorize_proposal(caller, proposal, Permission::Read).await?;
        let is_accepted = matches!(side, ComparisonSide::Accepted | ComparisonSide::Version(_));
        let side = self.load_shown_side(proposal, side).await?;
        let mut targets = self.find_design_targets(grant, references_in([side.markdown.as_str()])).await?;
        targets.pictures = side.pictures;
        if is_accepted {
            return self.texts.render(side.markdown, side.seq, Audience::Readers, targets).await;
        }
        self.render_for_review(grant.team, proposal, side.markdown, side.seq, targets).await
    }
}

#[async_trait]
impl Handle<CompareSides> for Service {
    async fn handle(&self, caller: &Caller, CompareSides { proposal, from, to, view }: CompareSides) -> Result<Comparison> {
        let grant = self.authorize_proposal(caller, proposal, Permission::Read).await?;
        self.charge(caller, Cost::Analysis)?;
        let from = self.compared_side(proposal, from, to).await?;
        let (from, to) = (self.load_shown_side(proposal, from).await?, self.load_shown_side(proposal, to).await?);
        let titles = from.title.zip(to.title).filter(|(from, to)| from != to);
        let (old, seq) = (from.frozen, to.seq);
        let mut targets = self.find_design_targets(grant, references_in([from.markdown.as_str(), to.markdown.as_str()])).await?;
        (targets.old_pictures, targets.pictures) = (from.pictures, to.pictures);
        let (from, to) = (from.markdown, to.markdown);
        let mut comparison = self.texts.compare(from.clone(), to.clone(), view, targets.clone()).await?;
        targets.picture_warnings = self.picture_warnings(grant.team, proposal, &comparison.html).await?;
        if !targets.picture_warnings.is_empty() {
            comparison = self.texts.compare(from.clone(), to.clone(), view, targets).await?;
        }
        if ModelDifference::is_in(&comparison.html) {
            let effects = self.effects_on_other_systems(proposal, from, to).await?;
            comparison.html = ModelDifference::add_effects_on_others(&comparison.html, &effects).into();
        }
        let viewed = self.viewed_wordings(caller, proposal).await?;
        for section in &mut comparison.sections {
            section.viewed = viewed.contains(&section.wording);
        }
        Ok(Comparison { titles, seq, old, ..comparison })
    }
}

#[async_trait]
impl Handle<DiffTexts> for Service {
    async fn handle(&self, caller: &Caller, DiffTexts { proposal, from, to }: DiffTexts) -> Result<TextDiff> {
        self.authorize_proposal(caller, proposal, Permission::Read).await?;
        self.charge(caller, Cost::Analysis)?;
        let from = self.compared_side(proposal, from, to).await?;
        let (from, to) = (self.load_shown_side(proposal, from).await?, self.load_shown_side(proposal, to).await?);
        let replaced = pictures::changed(&from.pictures, &to.pictures).into_keys();
        let lines: Vec<String> = replaced.map(|path| format!("Binary files {path} and {path} differ\n")).collect();
        let (title, from, to) = (to.title.unwrap_or_default(), from.markdown, to.markdown);
        run_cpu(from.len() + to.len(), move || TextDiff {
            diff: render::unified_diff(&from, &to) + &lines.concat(),
            invisible: super::invisible::list(&title, &to),
        })
        .await
    }
}

impl Service {
    /// Returns the Markdown of one of a proposal's texts.
    pub async fn read_side(&self, caller: &Caller, proposal: ProposalId, side: ComparisonSide) -> Result<String> {
        self.authorize_proposal(caller, proposal, Permission::Read).await?;
        Ok(self.load_side(proposal, side).await?.markdown)
    }

    pub async fn export_proposal(&self, caller: &Caller, proposal: ProposalId, as_imported: bool) -> Result<Vec<u8>> {
        self.authorize_proposal(caller, proposal, Permission::Read).await?;
        let live = self.rooms.read(proposal).await?;
        texts::export_bytes(live.text, self.proposal_info(proposal).await?.imported, as_imported)
    }

    /// Returns the side that `from` stands for in a comparison with `to`.
    pub(crate) async fn compared_side(&self, proposal: ProposalId, from: ComparisonSide, to: ComparisonSide) -> Result<ComparisonSide> {
        Ok(match (from, to) {
            // Against a later version, the revision would seem to undo that version's changes.
            (ComparisonSide::Accepted, ComparisonSide::Revision(number)) => {
                db::revisions::find_base(&self.db, proposal, number).await?.map_or(from, ComparisonSide::Version)
            }
            _ => from,
        })
    }

    /// Like [`Self::load_side`], and a text that is not frozen gets the pictures that the proposal has now.
    pub(crate) async fn load_shown_side(&self, proposal: ProposalId, side: ComparisonSide) -> Result<SideText> {
        let mut text = self.load_side(proposal, side).await?;
        if text.frozen.is_none() && !text.markdown.is_empty() {
            text.pictures = pictures::shown_in(&text.markdown, &self.proposal_context(proposal).await?.pictures).await?;
        }
        Ok(text)
    }

    /// The caller has checked access.
    pub(crate) async fn load_side(&self, proposal: ProposalId, side: ComparisonSide) -> Result<SideText> {
        match side {
            ComparisonSide::Accepted => {
                let version = db::proposals::find_base_version(&self.db, proposal).await?;
                Ok(version.map_or_else(SideText::default, |(number, version)| frozen_side(version, ComparisonSide::Version(number))))
            }
            ComparisonSide::Revision(number) => {
                let revision = db::versions::find_revision(&self.db, proposal, number).await?;
                let (revision, seq) = revision.ok_or_else(|| Error::not_found("revision"))?;
                Ok(SideText { seq: Some(seq), ..frozen_side(revision, side) })
            }
            ComparisonSide::Suggested => {
                let (text, changes) = self.open_replacements(proposal).await?;
                let markdown = run_cpu(text.len(), move || apply_suggestions(&text, changes)).await?;
                Ok(SideText { title: Some(self.proposal_info(proposal).await?.title), markdown, ..SideText::default() })
            }
            ComparisonSide::Version(0) => Ok(SideText::default()),
            ComparisonSide::Version(number) => {
                let version =
                    db::versions::find_by_proposal(&self.db, proposal, number).await?.ok_or_else(|| Error::not_found("version"))?;
                Ok(frozen_side(VersionText { title: version.title, text: version.text, pictures: version.pictures }, side))
            }
            ComparisonSide::At(seq) => Ok(SideText { markdown: self.text_at(proposal, seq).await?, ..SideText::default() }),
            ComparisonSide::Live => {
                let live = self.rooms.read(proposal).await?;
                let title = Some(self.proposal_info(proposal).await?.title);
                Ok(SideText { title, markdown: live.text, seq: Some(live.seq), ..SideText::default() })
            }
        }
    }
}

impl Service {
    /// Returns the text at a seq, from a checkpoint or else from the log. A short session's checkpoint may have been merged into a longer
    /// session since someone linked to it.
    async fn text_at(&self, proposal: ProposalId, seq: i64) -> Result<String> {
        if let Some(text) = db::checkpoints::find_text(&self.db, proposal, seq).await? {
            return Ok(text);
        }
        let mut connection = self.db.acquire().await?;
        match log::intact_document_at(&mut connection, proposal, seq).await {
            Ok(mut document) => {
                run_cpu(document.state_bound(), move || document.text()).await?.map_err(|damaged| Error::internal(&damaged))
            }
            Err(LogError::Damaged | LogError::Missing) => {
                Err(Error::missing("This text is now part of a longer editing session. Find it in the timeline."))
            }
            Err(error) => Err(error.into()),
        }
    }
}

fn frozen_side(version: VersionText, side: ComparisonSide) -> SideText {
    SideText { title: Some(version.title), markdown: version.text, pictures: version.pictures.0, seq: None, frozen: Some(side) }
}
