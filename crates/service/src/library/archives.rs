//! Archives: what a team has already, what an import would do, and where links to files and old names lead.

use api::archives::{
    AcceptedFile, DecodeFile, DecodedFile, DescribeFiles, Facts, GetInventory, Inventory, Plan, PlanImport, Source, StoredDesign, Ties,
};
use archive::dialect::Paths;
use async_trait::async_trait;
use db::sources::InventoryRow;
use model::account::Caller;
use model::role::Permission;
use model::token::Scope;

use crate::access::{Grant, has_scope};
use crate::blocking::run_cpu;
use crate::people::account_limits::Cost;
use crate::{Error, Handle, Result, Service};

mod attachments;
pub(super) mod authors;
mod correct;
mod export;
mod file;
mod identity;
mod import;
mod kept;
mod links;
mod names;
mod status;
mod ties;
mod update;

#[async_trait]
impl Handle<DecodeFile> for Service {
    async fn handle(&self, caller: &Caller, DecodeFile { team, content }: DecodeFile) -> Result<DecodedFile> {
        self.authorize_team(caller, &team, Permission::Propose).await?;
        run_cpu(content.len(), move || {
            let bytes = archive::attachment::decode(&content).ok_or_else(|| Error::invalid("content", "Give the file in base64."))?;
            let (text, warning) = archive::decode::text(&bytes);
            Ok(DecodedFile { text, warning })
        })
        .await?
    }
}

#[async_trait]
impl Handle<DescribeFiles> for Service {
    async fn handle(&self, caller: &Caller, DescribeFiles { team, files, paths }: DescribeFiles) -> Result<Vec<Facts>> {
        self.authorize_team(caller, &team, Permission::Propose).await?;
        let length = files.iter().map(|file| file.text.len() + 1_000).sum::<usize>() + 100 * paths.len();
        run_cpu(length, move || {
            let paths = (!paths.is_empty()).then(|| Paths::new(&paths));
            files.iter().map(|file| archive::describe_converted(&file.path, &file.text, paths.as_ref())).collect()
        })
        .await
    }
}

#[async_trait]
impl Handle<PlanImport> for Service {
    async fn handle(&self, caller: &Caller, PlanImport { team, entries }: PlanImport) -> Result<Plan> {
        let grant = self.authorize_team(caller, &team, Permission::Propose).await?;
        let is_too_deep = |path: &str| path.len() > 4_096 || path.matches('/').count() > model::file_path::MAX_DEPTH;
        if entries.len() > archive::MAX_ENTRIES || entries.iter().any(|entry| is_too_deep(&entry.path)) {
            return Err(Error::too_large(
                "An archive can have at most 50,000 files, in folders at most 32 levels deep. Import a part of it.",
            ));
        }
        let inventory = self.load_inventory(caller, grant, None).await?;
        run_cpu(entries.len() * 1_000, move || {
            let mut plan = archive::plan(&entries, &inventory);
            archive::link_files(&mut plan.rows, &entries, &inventory, None);
            plan
        })
        .await
    }
}

#[async_trait]
impl Handle<GetInventory> for Service {
    async fn handle(&self, caller: &Caller, GetInventory { team, repository }: GetInventory) -> Result<Inventory> {
        self.load_inventory(caller, self.authorize_team(caller, &team, Permission::Read).await?, repository.as_deref()).await
    }
}

impl Service {
    async fn load_inventory(&self, caller: &Caller, grant: Grant, repository: Option<&str>) -> Result<Inventory> {
        let Grant { team, account, role, .. } = grant;
        self.charge(caller, Cost::Analysis)?;
        let designs = db::sources::list_designs(&self.db, (team, account), 1..=i32::MAX, true, None).await?;
        let mut inventory = Inventory {
            may_accept: role.may(Permission::Administer) && has_scope(caller, Scope::Admin),
            taken: db::sources::list_taken_numbers(&self.db, team).await?,
            designs: designs.into_iter().map(stored_design).collect(),
            files: db::kept_files::list_fingerprints(&self.db, team, account).await?.into_iter().collect(),
            attachments: self.list_attachments((team, account)).await?,
            hidden: db::sources::list_hidden_paths(&self.db, team, account).await?.iter().map(archive::hash).collect(),
            restricted: db::sources::list_restricted_paths(&self.db, team).await?.iter().map(archive::hash).collect(),
            skipped: db::sources::choices::list_skipped(&self.db, team).await?,
            folders: db::sources::choices::list_folders(&self.db, team).await?,
        };
        self.add_ties(&mut inventory, grant, repository).await?;
        Ok(inventory)
    }
}

fn stored_design(row: InventoryRow) -> StoredDesign {
    let InventoryRow { number, title, restricted, version, text_hash, pictures, path, commit, fingerprint, proposal, is_open, .. } = row;
    StoredDesign {
        number,
        title,
        restricted,
        accepted: text_hash.zip(pictures).map(|(text_hash, pictures)| AcceptedFile { version, text_hash, pictures: pictures.0 }),
        source: path.map(|path| Source { path, commit, fingerprint, proposal, is_open, version: row.contained_in }),
        ties: Ties::default(),
    }
}
