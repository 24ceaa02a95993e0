//! `quorum unlink`: parts a file from its design. Both stay as they are.

use std::collections::BTreeSet;
use std::path::PathBuf;

use api::designs::record::DesignDetails;
use clap::Args;
use serde_json::json;

use super::checkout::{Checkout, Link};
use super::connection::Connection;
use super::files::LinkedFile;
use super::identity::find_link;
use super::identity::site::Site;
use super::output::Output;
use super::pull::deleted;
use crate::io::warn;
use crate::{Error, Result};

#[derive(Args, Debug)]
pub struct Unlink {
    /// The file, even if you have already deleted it. If the design has several files, all of them are unlinked
    file: PathBuf,
}

pub async fn run(connection: &Connection, Unlink { file }: Unlink) -> Result<Output> {
    let mut checkout = Checkout::around(&file)?;
    let link = if let Some(link) = find_link(connection, &mut checkout, &file, None).await? {
        link
    } else {
        let name = deleted::find_design(connection, &checkout, &file).await?;
        let (name, api) = (name.ok_or_else(|| Error::usage(format!("{} has no design.", file.display())))?, connection.open(None, None)?);
        Link::new(&api, vec![LinkedFile::new(checkout.relative(&file)?)], api.place(&name).await?, None, String::new())
    };
    let names = part(connection, &mut checkout, &link).await?;
    let text = format!(
        "D-{} is no longer linked to {}. No text was changed. The next push from here creates a new design.",
        link.design,
        names.join(", ")
    );
    Ok(Output::new(
        text + " Other checkouts that have pushed or pulled it keep their link.",
        json!({ "design": link.design, "files": names }),
    ))
}

/// Makes the server and the checkout forget a link. Returns the names of its files.
pub async fn part(connection: &Connection, checkout: &mut Checkout, link: &Link) -> Result<Vec<String>> {
    // An earlier name would lead back to the design.
    let site = Site::of(checkout);
    let names = site.names(link);
    let history = site.history(&names[0], names.iter().cloned().collect())?;
    let trail = site.trail(&history)?;
    let paths: BTreeSet<String> = names.iter().flat_map(|name| trail.names(name)).collect();
    let told = async {
        let (api, path) = (link.connect(connection)?, link.place().path());
        if api.get::<DesignDetails>(&path).await?.restricted {
            warn(&format!("D-{} is restricted. The whole team could read a new design, unless you push with --restricted.", link.design));
        }
        api.post::<()>(&format!("{path}/unlink"), json!({ "paths": paths })).await
    };
    match told.await {
        Err(error) if error.is_temporary() => return Err(error),
        // A deleted design has forgotten its files already.
        Err(error) if error.status != Some(404) => {
            warn(&format!("The file was unlinked only in this checkout. To create a new design, use “push --new”. {error}"));
        }
        _ => {}
    }
    checkout.unlink(link)?;
    Ok(names)
}
