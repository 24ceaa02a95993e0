//! The architecture page, and the clicks that write into a block.

use api::architectures::{GetAcceptedArchitecture, GetArchitecture};
use async_trait::async_trait;
use model::account::Caller;
use model::architecture::ArchitecturePage;
use model::revision::ComparisonSide;
use model::role::Permission;
use render::architectures::page;

use crate::blocking::run_cpu;
use crate::people::account_limits::Cost;
use crate::{Error, Handle, Result, Service};

mod answers;
mod findings;
mod parts;
mod sequences;
mod writing;

#[async_trait]
impl Handle<GetArchitecture> for Service {
    async fn handle(&self, caller: &Caller, GetArchitecture { proposal, text, query }: GetArchitecture) -> Result<ArchitecturePage> {
        self.authorize_proposal(caller, proposal, Permission::Read).await?;
        self.charge(caller, Cost::Analysis)?;
        let markdown = self.load_side(proposal, text).await?.markdown;
        let accepted = db::proposals::find_base_version(&self.db, proposal).await?.map_or_default(|(_, version)| version.text);
        run_cpu(accepted.len() + markdown.len(), move || page::build(&accepted, &markdown, text, &query)).await
    }
}

#[async_trait]
impl Handle<GetAcceptedArchitecture> for Service {
    async fn handle(&self, caller: &Caller, request: GetAcceptedArchitecture) -> Result<ArchitecturePage> {
        let GetAcceptedArchitecture { team, number, version, query } = request;
        let (_, design) = self.authorize_design(caller, &team, number, Permission::Read).await?;
        self.charge(caller, Cost::Analysis)?;
        let accepted = match version {
            Some(version) => db::versions::find_by_number(&self.db, design, version).await?,
            None => db::versions::find_latest(&self.db, design).await?,
        };
        let markdown = accepted.ok_or_else(|| Error::not_found("version"))?.text;
        // It changes no text, so all findings are its own. Its links name no text, like those of a latest one.
        run_cpu(markdown.len(), move || page::build("", &markdown, ComparisonSide::Live, &query)).await
    }
}
