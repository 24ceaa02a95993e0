//! Section owners, whose review is requested automatically when a revision changes their section.

use api::designs::{AddOwner, RemoveOwner};
use async_trait::async_trait;
use model::account::Caller;
use model::error::AppError;
use model::ids::OwnerId;
use model::owner::Owner;
use model::role::Permission;
use platform::clock::fresh_id;

use crate::library::history::Event;
use crate::{Error, Handle, Result, Service};

/// In bytes; no real heading is longer.
const MAX_HEADING_BYTES: usize = 500;

#[async_trait]
impl Handle<AddOwner> for Service {
    async fn handle(&self, caller: &Caller, AddOwner { team, number, heading, who }: AddOwner) -> Result<()> {
        let (grant, design) = self.authorize_design(caller, &team, number, Permission::Administer).await?;
        let heading = heading.trim();
        if heading.is_empty() || heading.len() > MAX_HEADING_BYTES || heading.contains('\0') {
            return Err(Error::invalid("heading", "Enter the heading as it appears in the text, without Markdown symbols."));
        }
        let party = self.resolve_reviewer(grant, "who", &who).await?;
        let (mut change, _) = self.change_design(grant, design).await?;
        let id = OwnerId(fresh_id());
        let duplicate = || AppError::invalid("who", format!("They already own “{heading}”."));
        db::owners::insert(&mut change.tx, design, (id, heading, party), duplicate).await?;
        let owners = db::owners::list_by_design(&mut *change.tx, design).await?;
        if owners.len() > Owner::MAX_PER_DESIGN {
            return Err(Error::conflict("too-many-owners", "This design has reached the limit of 100 owners. Remove one first."));
        }
        let Owner { name, .. } = find_owner(owners, id)?;
        change.record(design, &Event::OwnerChanged { heading: heading.into(), name, account: party.person(), owns: true });
        change.commit().await
    }
}

#[async_trait]
impl Handle<RemoveOwner> for Service {
    async fn handle(&self, caller: &Caller, RemoveOwner { team, number, owner }: RemoveOwner) -> Result<()> {
        let (grant, design) = self.authorize_design(caller, &team, number, Permission::Administer).await?;
        let (mut change, _) = self.change_design(grant, design).await?;
        let Owner { heading, name, .. } = find_owner(db::owners::list_by_design(&mut *change.tx, design).await?, owner)?;
        let account = db::owners::delete(&mut change.tx, owner).await?;
        change.record(design, &Event::OwnerChanged { heading, name, account, owns: false });
        change.commit().await
    }
}

fn find_owner(owners: Vec<Owner>, id: OwnerId) -> Result<Owner> {
    owners.into_iter().find(|owner| owner.id == id && !owner.label).ok_or_else(|| Error::not_found("owner"))
}
