//! Scans a diagram for the editor, whose text may be ahead of the server's.

use api::architectures::ListDiagramParts;
use async_trait::async_trait;
use model::account::Caller;
use model::architecture_edit::DiagramParts;
use model::role::Permission;

use crate::blocking::run_cpu;
use crate::people::account_limits::Cost;
use crate::{Handle, Result, Service};

#[async_trait]
impl Handle<ListDiagramParts> for Service {
    async fn handle(&self, caller: &Caller, ListDiagramParts { proposal, block }: ListDiagramParts) -> Result<DiagramParts> {
        self.authorize_proposal(caller, proposal, Permission::Read).await?;
        self.charge(caller, Cost::Placement)?;
        run_cpu(block.len(), move || DiagramParts { parts: render::mermaid_parts(&block) }).await
    }
}
