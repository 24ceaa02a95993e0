//! The commands about who people are at the providers.

use std::path::PathBuf;

use clap::{Args, Subcommand};
use model::link_list;
use model::provider::LinkedIdentity;
use service::Links;

use crate::cli::io::{confirm, print, read_text};
use crate::cli::{CliError, database};
use crate::config::{AddressConfig, DatabaseConfig, MailConfig};

#[derive(Debug, Subcommand)]
pub enum IdentityCommand {
    /// List an account's identity at each provider, and the groups that the provider last sent
    Identities {
        /// E-mail address of the account
        #[arg(long)]
        email: String,
    },
    /// Link accounts to identities at a provider, so that these people can sign in to them. The accounts' later votes are marked
    Link(Box<LinkArgs>),
}

/// Whom to link.
#[derive(Args, Debug)]
pub struct LinkArgs {
    /// The provider's slug
    #[arg(long)]
    provider: String,
    /// E-mail address of the account
    #[arg(long, required_unless_present = "file", requires = "subject")]
    email: Option<String>,
    /// The person's id at the provider, which the provider sends in the claim `sub`
    #[arg(long, requires = "email", allow_hyphen_values = true)]
    subject: Option<String>,
    /// File with an e-mail address, a comma and a subject on each line, or `-` for standard input. If one line fails, nothing is linked
    #[arg(long, value_name = "FILE", conflicts_with_all = ["email", "subject"])]
    file: Option<PathBuf>,
    /// Go ahead. Without --yes, the command only prints what would happen
    #[arg(long)]
    yes: bool,
    #[command(flatten)]
    address: AddressConfig,
    #[command(flatten)]
    mail: MailConfig,
}

pub async fn run(settings: &DatabaseConfig, command: IdentityCommand) -> Result<(), CliError> {
    match command {
        IdentityCommand::Identities { email } => {
            let service = database::service(settings, Links::default()).await?;
            let identities = service.identities_of(service.account_by_email(&email).await?).await?;
            if identities.is_empty() {
                return print(&format!("{email} has no company sign-in."));
            }
            identities.iter().try_for_each(|identity| print(&line(identity)))
        }
        IdentityCommand::Link(arguments) => link(settings, *arguments).await,
    }
}

/// A provider chooses the subject and the groups, so they are printed with escapes.
fn line(LinkedIdentity { provider, subject, groups, signed_in }: &LinkedIdentity) -> String {
    let when = signed_in.map_or_else(|| "not used yet".to_owned(), |at| format!("last sign-in {}", at.date()));
    format!("{provider}\tsubject {subject:?}\t{when}\tgroups {groups:?}")
}

async fn link(
    settings: &DatabaseConfig,
    LinkArgs { provider, email, subject, file, yes, address, mail }: LinkArgs,
) -> Result<(), CliError> {
    let service = database::service_with_mail(settings, &address, &mail).await?;
    let people = match file {
        Some(file) => link_list::parse(&read_text("list", &file)?)?,
        None => email.zip(subject).into_iter().collect(),
    };
    let mut links = Vec::new();
    for (email, subject) in people {
        links.push((service.account_by_email(&email).await?, subject));
    }
    let preview = service.link_identities(&provider, &links, false).await?;
    if preview.is_empty() {
        return print("These links exist already; nothing was changed.");
    }
    let effect = "Their sessions and earlier sign-ins at this provider end, and their later votes are marked.";
    confirm(&format!("{}\nThese subjects at {provider} will open these accounts. {effect}", preview.join("\n")), yes)?;
    let count = service.link_identities(&provider, &links, true).await?.len();
    database::finish_mail(&service).await;
    print(&format!("Linked {count} account{}.", if count == 1 { "" } else { "s" }))
}
