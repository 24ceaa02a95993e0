//! Brings back a design's file that was deleted.

use std::path::Path;

use super::super::checkout::{Checkout, Link};
use super::super::connection::Connection;
use super::super::files::locate;
use super::super::identity::site::Site;
use super::super::identity::{load_inventory, names};
use crate::name::{DesignName, Name};
use crate::{Result, io};

/// Writes a link's missing files as the last exchange left them. Returns whether there were any.
pub fn restore(checkout: &Checkout, link: &Link) -> Result<bool> {
    let was_lacking = checkout.lacks_file(link);
    for (index, file) in link.files.iter().enumerate().filter(|(_, file)| !checkout.root.join(&file.path).exists()) {
        let part = link.history.last().and_then(|last| last.parts().find(|(path, _)| *path == file.path)).map(|(_, text)| text);
        let Some(text) = part.or((link.files.len() == 1).then_some(&link.base)) else { continue };
        let text = text.strip_suffix('\n').filter(|_| file.has_gap && index + 1 < link.files.len()).unwrap_or(text);
        io::replace_shared(&locate(&checkout.root, &file.path)?, text.as_bytes())?;
    }
    Ok(was_lacking)
}

/// Returns the only design that has this missing file's path, and no file here under another name.
pub async fn find_design(connection: &Connection, checkout: &Checkout, file: &Path) -> Result<Option<Name>> {
    let (api, site) = (connection.open(None, None)?, Site::of(checkout));
    let (team, repository, path) = (api.team(None).await?, site.repository(), [site.name(&checkout.relative(file)?)]);
    let mut designs = load_inventory(&api, &team, repository.as_deref()).await?.designs;
    designs.retain(|design| {
        let names = || names(design, repository.as_deref());
        names().any(|paths| paths == path) && !names().flatten().any(|other| site.has(other))
    });
    Ok(designs.pop().filter(|_| designs.is_empty()).map(|design| Name {
        team: Some(team),
        design: DesignName::Number(design.number),
        part: None,
    }))
}
