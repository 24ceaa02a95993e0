//! Renames a design. Links use its number, so they keep working.

use api::designs::RenameDesign;
use async_trait::async_trait;
use model::account::Caller;
use model::role::Permission;

use crate::input::text_fields;
use crate::jobs::Job;
use crate::library::history::Event;
use crate::{Handle, Result, Service};

#[async_trait]
impl Handle<RenameDesign> for Service {
    async fn handle(&self, caller: &Caller, RenameDesign { team, number, title }: RenameDesign) -> Result<()> {
        let (grant, design) = self.authorize_design(caller, &team, number, Permission::Write).await?;
        let title = text_fields::title(&title)?;
        let (mut change, current) = self.change_design(grant, design).await?;
        if current.title == title {
            return Ok(());
        }
        db::designs::update_title(&mut change.tx, design, title, change.at).await?;
        db::designs::update_title_follows(&mut change.tx, design, false).await?;
        db::search::upsert_sections(&mut change.tx, grant.team, design, 0, &[db::search::IndexSection { heading: title, body: "" }])
            .await?;
        // The indexer notices if the new title equals the first heading.
        change.queue(Job::Index { design });
        change.record(design, &Event::Renamed { from: current.title, to: title.into() });
        change.commit().await
    }
}
