//! `quorum team invite`: invites a list of addresses, or sends their invitations again.

use std::path::Path;

use clap::Args;
use model::role::Role;
use model::team::Invited;

use crate::cli::io::{print, read_text, warn};
use crate::cli::{CliError, database};
use crate::config::{AddressConfig, DatabaseConfig, MailConfig};

/// The people to invite.
#[derive(Args, Debug)]
pub struct InviteArgs {
    /// E-mail addresses, plain or as `Name <address>`, separated by commas, semicolons or line breaks. `-` reads them from standard input
    #[arg(required = true, value_name = "ADDRESS")]
    invitees: Vec<String>,
    /// The team's slug
    #[arg(long, value_name = "SLUG")]
    team: String,
    /// E-mail address of the team admin who invites. The invitations show this person's name, and stop working if the person is no longer
    /// an admin
    #[arg(long, value_name = "EMAIL")]
    by: String,
    /// viewer, commenter, editor or admin
    #[arg(long, required_unless_present = "again")]
    role: Option<Role>,
    /// Resend these people's open invitations, valid for seven more days. The links that were shown before stop working
    #[arg(long, conflicts_with = "role")]
    again: bool,
    #[command(flatten)]
    address: AddressConfig,
    #[command(flatten)]
    mail: MailConfig,
}

/// Prints one line for each invitation: its address, its link and whether an e-mail was queued.
pub async fn run(settings: &DatabaseConfig, arguments: InviteArgs) -> Result<(), CliError> {
    let InviteArgs { invitees, team, by, role, address, mail, .. } = arguments;
    let list = if invitees == ["-"] { read_text("addresses", Path::new("-"))? } else { invitees.join("\n") };
    let service = database::service_with_mail(settings, &address, &mail).await?;
    let invited = match role {
        Some(role) => service.invite_for(&by, &team, &list, role).await?,
        None => service.resend_for(&by, &team, &list).await?,
    };
    let printed = invited.into_iter().try_for_each(report);
    database::finish_mail(&service).await;
    printed
}

fn report(Invited { email, link, skipped, .. }: Invited) -> Result<(), CliError> {
    let Some(new) = link else {
        warn(&skipped.unwrap_or_default());
        return Ok(());
    };
    print(&format!("{}\t{}\t{}", email.unwrap_or_default(), new.link, if new.mailed { "e-mail queued" } else { "not e-mailed" }))
}
