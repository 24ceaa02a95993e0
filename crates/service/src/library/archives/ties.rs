//! Adds to the inventory what pushes, moves and changes of state have left.

use std::collections::{HashMap, HashSet};

use api::archives::{FileName, Inventory, StoredDesign};
use db::sources::{names, ties};

use crate::access::Grant;
use crate::{Result, Service};

impl Service {
    pub(super) async fn add_ties(&self, inventory: &mut Inventory, grant: Grant, repository: Option<&str>) -> Result<()> {
        let open = inventory.designs.iter().filter(|design| !design.restricted);
        let open: HashSet<String> = open.filter_map(|design| Some(design.source.as_ref()?.path.clone())).collect();
        let mut designs: HashMap<i32, &mut StoredDesign> = inventory.designs.iter_mut().map(|design| (design.number, design)).collect();
        for row in names::list(&self.db, grant.team).await? {
            let name = FileName { repository: row.repository, paths: row.paths };
            let is_secret = |path: &&String| row.restricted && name.may_be_in(repository) && !open.contains(*path);
            let secret: Vec<String> = name.paths.iter().filter(is_secret).map(archive::hash).collect();
            inventory.restricted.extend(secret.clone());
            match designs.get_mut(&row.number) {
                Some(design) => design.ties.names.push(name),
                None => inventory.hidden.extend(secret),
            }
        }
        for row in ties::list(&self.db, grant.team, grant.account).await? {
            let Some(StoredDesign { source, ties, .. }) = designs.remove(&row.number) else { continue };
            source.take_if(|_| row.unlinked);
            ties.exchanged = row.exchanged.filter(|_| ties.names.iter().any(|name| name.may_be_in(repository)));
            (ties.unlinked, ties.in_force, ties.ended, ties.successor) = (row.unlinked, row.in_force, row.ended, row.successor);
        }
        Ok(())
    }
}
