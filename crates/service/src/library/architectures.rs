//! The architecture page, and the clicks that write into a block.

use api::architectures::GetArchitecture;
use async_trait::async_trait;
use model::account::Caller;
use model::architecture::ArchitecturePage;
use model::role::Permission;
use render::architectures::page;

use crate::blocking::run_cpu;
use crate::people::account_limits::Cost;
use crate::{Handle, Result, Service};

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
