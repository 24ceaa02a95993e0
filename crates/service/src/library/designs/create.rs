//! Creates a design, its first proposal and that proposal's document in one transaction.

use api::designs::{CreateDesign, ImportDesign};
use async_trait::async_trait;
use bus::Hint;
use db::checkpoints::{Checkpoint, CheckpointReason};
use db::edited::IndexSource;
use db::locks::TeamLock;
use model::account::Caller;
use model::design::NewDesignIds;
use model::ids::{DesignId, ProposalId};
use model::input::text_fields;
use model::practice::DesignKind;
use model::proposal::FIRST_PROPOSAL;
use model::role::Permission;
use model::source;
use model::source::{FileFormat, ImportError, ImportedFile};
use model::template::TemplateText;
use platform::clock::fresh_id;
use rooms::log;
use rooms::log::InitialContent;

use super::seed::seed;
use super::title;
use crate::access::Grant;
use crate::blocking::{run_cpu, turn_to_store};
use crate::library::history::Event;
use crate::library::{readers, templates};
use crate::review::practices::checklist_name;
use crate::{Error, Handle, Result, Service};

/// The seq of a document's first update, which is its whole text.
pub(crate) const FIRST_SEQ: i64 = 1;

/// A design that is about to be created.
struct DesignDraft {
    title: String,
    text: String,
    /// The imported file's line endings and byte order mark.
    format: Option<FileFormat>,
    kind: Option<DesignKind>,
    restricted: bool,
    /// The text of the template that a restricted design starts from.
    template_text: Option<String>,
    event: Event,
}

/// A Markdown or Compose file to create a design from: at most 5 MB of UTF-8 without U+0000.
#[derive(Clone, Debug)]
pub struct DesignImport {
    /// If empty, the title is the front matter's `title`, else the first heading, else "Untitled design".
    pub title: String,
    /// The file's exact bytes.
    pub markdown: Vec<u8>,
    /// Whether its creator is its only reader.
    pub restricted: bool,
}

/// A design to create from a file, a template or both. With both, the template gives only its checklist.
#[derive(Clone, Debug, Default)]
pub struct DesignRequest {
    /// Can be empty with a file, as in [`DesignImport`].
    pub title: String,
    pub markdown: Option<Vec<u8>>,
    /// A template's key or name.
    pub template: Option<String>,
    /// A checklist's id or name, in place of the template's.
    pub checklist: Option<String>,
    pub restricted: bool,
}

#[async_trait]
impl Handle<ImportDesign> for Service {
    async fn handle(
        &self,
        caller: &Caller,
        ImportDesign { team, title, markdown, kind, restricted }: ImportDesign,
    ) -> Result<NewDesignIds> {
        let (markdown, checklist) = (Some(markdown.into_bytes()), kind.map(String::from));
        self.create_design(caller, &team, DesignRequest { title, markdown, template: None, checklist, restricted }).await
    }
}

#[async_trait]
impl Handle<CreateDesign> for Service {
    async fn handle(
        &self,
        caller: &Caller,
        CreateDesign { team, title, template, kind, restricted }: CreateDesign,
    ) -> Result<NewDesignIds> {
        let (template, checklist) = (Some(template), kind.map(String::from));
        self.create_design(caller, &team, DesignRequest { title, markdown: None, template, checklist, restricted }).await
    }
}

impl Service {
    pub async fn import_design(&self, caller: &Caller, team: &str, import: DesignImport) -> Result<NewDesignIds> {
        let DesignImport { title, markdown, restricted } = import;
        self.create_design(caller, team, DesignRequest { title, markdown: Some(markdown), restricted, ..DesignRequest::default() }).await
    }

    pub async fn create_design(&self, caller: &Caller, team: &str, request: DesignRequest) -> Result<NewDesignIds> {
        let grant = self.authorize_team(caller, team, Permission::Propose).await?;
        let DesignRequest { title, markdown, template, checklist, restricted } = request;
        let unknown = |what: &str, name: &str| Error::invalid(what, format!("There is no {what} “{name}”. Choose one from the list."));
        let template = match template {
            Some(name) => Some(self.find_template(grant.team, &name).await?.ok_or_else(|| unknown("template", &name))?),
            None => None,
        };
        let kind = match checklist {
            Some(name) => {
                Some(db::practices::find_by_team(&self.db, grant.team).await?.find(&name).ok_or_else(|| unknown("checklist", &name))?)
            }
            None => template.as_ref().and_then(|template| template.checklist),
        };
        let template_text = template.as_ref().filter(|_| restricted).map(|template| template.text.clone());
        let draft = match (markdown, template) {
            (Some(markdown), _) => {
                let (title, imported) = run_cpu(markdown.len(), move || read_import(&title, &markdown)).await??;
                let format = (!imported.form.is_plain()).then_some(imported.form);
                let event = Event::Imported { title: title.clone() };
                DesignDraft { title, text: imported.text, format, kind, restricted, template_text, event }
            }
            (None, Some(TemplateText { name, text, .. })) => {
                let title = text_fields::title(&title)?.to_owned();
                let (text, title) = run_cpu(text.len(), move || (templates::with_title(&text, &title), title)).await?;
                DesignDraft { title, text, format: None, kind, restricted, template_text, event: Event::Created { template: name } }
            }
            (None, None) => return Err(Error::invalid("markdown", "The body is invalid: missing field `markdown` or `template`.")),
        };
        self.insert_design(grant, draft).await
    }

    /// Creates a design as if the caller had typed this text, for the sample.
    pub(crate) async fn create_written_design(&self, caller: &Caller, team: &str, text: &str) -> Result<NewDesignIds> {
        let grant = self.authorize_team(caller, team, Permission::Propose).await?;
        let (title, ImportedFile { text, .. }) = read_import("", text.as_bytes())?;
        let event = Event::Created { template: String::new() };
        self.insert_design(grant, DesignDraft { title, text, format: None, kind: None, restricted: false, template_text: None, event })
            .await
    }

    async fn insert_design(&self, grant: Grant, draft: DesignDraft) -> Result<NewDesignIds> {
        let DesignDraft { title, text, format, kind, restricted, template_text, event } = draft;
        let (state, text) = run_cpu(text.len(), move || (seed(&text), text)).await?;
        let (state, imported) = (state?, format.map(serde_json::to_value).transpose()?);
        let (design, proposal) = (DesignId(fresh_id()), ProposalId(fresh_id()));
        let follows_heading = title::find_heading(&text).await?.is_some_and(|heading| heading == title);

        let _turn = turn_to_store(text.len()).await;
        // Taking a number updates the team's row.
        let mut change = self.change_team(grant, TeamLock::Members).await?;
        let (team, owner, at) = (grant.team, grant.account, change.at);
        if let Some(kind) = kind {
            // Again under the lock, because a checklist that no design has can be deleted.
            checklist_name(&db::practices::find_by_team(&mut *change.tx, team).await?, kind)?;
        }
        if let Some(template_text) = template_text {
            // The pictures of an imported template must not become this design's alone.
            db::templates::share_pictures(&mut change.tx, team, &template_text).await?;
        }
        let number = db::designs::next_number(&mut change.tx, team).await?;
        let new = db::designs::NewDesign { id: design, team, number, title: &title, owner, imported: imported.as_ref(), kind, at };
        db::designs::insert(&mut change.tx, new).await?;
        db::designs::update_title_follows(&mut change.tx, design, follows_heading).await?;
        change.record(design, &event);
        if restricted {
            // Before the text is stored, because a picture that an unrestricted design has held is the team's for good.
            readers::restrict_new(&mut change, design, &[owner]).await?;
        }
        let first =
            db::proposals::NewProposal { id: proposal, design, number: FIRST_PROPOSAL, title: &title, why: "", base: 0, by: owner, at };
        db::proposals::insert(&mut change.tx, first).await?;
        // The creator counts as the author, whoever wrote the template or the file.
        log::create(&mut change.tx, proposal, team, InitialContent::Written(&state, owner), at).await?;
        let checkpoint = Checkpoint { document: proposal, seq: FIRST_SEQ, began: at, ended: at, authors: vec![owner], text: text.clone() };
        db::checkpoints::insert_permanent(&mut *change.tx, &checkpoint, CheckpointReason::First).await?;
        change.broadcast(Hint::Designs { team });
        change.refresh_inboxes(&[proposal]).await?;
        change.commit().await?;

        let source = IndexSource { team, title, version: 0, open: Some(proposal) };
        if let Err(error) = self.index_text(design, &source, text, Some((proposal, FIRST_SEQ))).await {
            // The design exists anyway, and the indexer will retry.
            tracing::warn!(%error, "a new design is not indexed yet");
        }
        Ok(NewDesignIds { number, proposal, proposal_number: FIRST_PROPOSAL })
    }
}

/// Returns an imported file with its title, which is its first heading unless one is given.
fn read_import(title: &str, bytes: &[u8]) -> Result<(String, ImportedFile)> {
    let file = convert_compose(source::parse(bytes).map_err(import_error)?)?;
    let title = match title.trim() {
        "" => render::proposed_title(&file.text).as_deref().and_then(text_fields::title_from_heading).unwrap_or("Untitled design".into()),
        given => text_fields::title(given)?.to_owned(),
    };
    Ok((title, file))
}

/// Converts a Compose file into an architecture block, or says why it cannot. Any other text is returned unchanged.
fn convert_compose(file: ImportedFile) -> Result<ImportedFile> {
    // A text without such a line is not worth parsing as YAML.
    if !file.text.lines().any(|line| line.starts_with("services:")) {
        return Ok(file);
    }
    let has_line = |starts: [&str; 2]| file.text.lines().any(|line| starts.iter().any(|start| line.trim_start().starts_with(start)));
    let is_compose = has_line(["image:", "build:"]) && !has_line(["```", "~~~"]);
    match architecture::compose::yaml::to_block(&file.text) {
        Ok(block) => Ok(ImportedFile { text: format!("# Architecture\n\n{block}"), form: FileFormat::default() }),
        Err(refusal) if is_compose => Err(Error::invalid("file", refusal)),
        Err(_) => Ok(file),
    }
}

/// Converts an import error into an error of the form's field.
fn import_error(refusal: ImportError) -> Error {
    match refusal {
        ImportError::TooLarge(_) => Error::too_large(refusal.to_string()),
        _ => Error::invalid("markdown", refusal.to_string()),
    }
}
