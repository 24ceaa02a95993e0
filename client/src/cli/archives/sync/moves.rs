//! Tells Quorum where the files of its designs have gone.

use archive::Inventory;

use super::super::history::History;
use super::super::send::Sender;
use super::{Outcome, Step};
use crate::Result;

/// Follows the moves to the folder that git has recognised, also those with changes.
pub(super) async fn follow_all(sender: &Sender<'_>, history: &History, inventory: &mut Inventory) -> Result<Vec<Step>> {
    let (files, mut steps) = (sender.source, Vec::new());
    for design in &mut inventory.designs {
        let Some(source) = design.source.as_mut().filter(|source| !files.has(&source.path)) else { continue };
        let Some(path) = history.moved_to(&source.path).filter(|path| path.starts_with(&files.scope) && files.has(path)) else { continue };
        match follow(sender, design.number, path).await {
            Err(error) if error.is_about_input() => {
                steps.push(Step { path: path.clone(), outcome: Outcome::Conflict, detail: error.detail });
            }
            moved => {
                steps.push(moved?);
                source.path.clone_from(path);
            }
        }
    }
    Ok(steps)
}

pub(super) async fn follow(sender: &Sender<'_>, design: i32, path: &str) -> Result<Step> {
    sender.place(design, path).await?;
    Ok(Step { path: path.into(), outcome: Outcome::Moved, detail: format!("It is now the file of D-{design}.") })
}
