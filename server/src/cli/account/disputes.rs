//! The commands about an address that a provider has given to someone else.

use clap::{Args, Subcommand};
use model::error::AppError;
use model::instance::AddressDispute;
use service::{DisputeAnswer, Links, Service};

use crate::cli::io::{agrees, print};
use crate::cli::{CliError, database};
use crate::config::{AddressConfig, DatabaseConfig, MailConfig};

#[derive(Debug, Subcommand)]
pub enum DisputeCommand {
    /// List the disputes: company sign-ins by a new person who has the e-mail address of an existing account
    Disputes,
    /// Settle a dispute by giving the new person the account. This ends the account's sessions and unlinks its earlier identity at that
    /// provider. Its later votes are marked
    SamePerson(Box<SamePerson>),
    /// Dismiss a dispute, and leave the account as it is
    Dismiss(Newcomer),
    /// Suspend an account and remove its e-mail address and password, so that the next person with the address gets a new account
    Release {
        /// E-mail address of the account
        #[arg(long)]
        email: String,
        /// Do not ask for confirmation. The command asks only when it runs in a terminal
        #[arg(long)]
        yes: bool,
    },
}

/// The dispute to answer.
#[derive(Args, Debug)]
pub struct Newcomer {
    /// E-mail address of the account
    #[arg(long)]
    email: String,
    /// The person's id at the provider. Needed if several people have signed in with this e-mail address
    #[arg(long)]
    subject: Option<String>,
}

/// The dispute to settle, and how to tell the account's owner.
#[derive(Args, Debug)]
pub struct SamePerson {
    #[command(flatten)]
    newcomer: Newcomer,
    #[command(flatten)]
    address: AddressConfig,
    #[command(flatten)]
    mail: MailConfig,
}

pub async fn run(settings: &DatabaseConfig, command: DisputeCommand) -> Result<(), CliError> {
    let service = &match &command {
        DisputeCommand::SamePerson(same) => database::service_with_mail(settings, &same.address, &same.mail).await?,
        _ => database::service(settings, Links::default()).await?,
    };
    match command {
        DisputeCommand::Disputes => service.address_disputes(None).await?.iter().try_for_each(|dispute| print(&line(dispute))),
        DisputeCommand::SamePerson(same) => {
            let dispute = find(service, same.newcomer).await?;
            service.answer_dispute(dispute.id, DisputeAnswer::SamePerson).await?;
            database::finish_mail(service).await;
            print(&format!(
                "{:?} at {} now opens the account of {}. Its later votes are marked.",
                dispute.subject, dispute.provider, dispute.email
            ))
        }
        DisputeCommand::Dismiss(newcomer) => {
            let dispute = find(service, newcomer).await?;
            service.answer_dispute(dispute.id, DisputeAnswer::Dismiss).await?;
            print(&format!("{} stays with its account.", dispute.email))
        }
        DisputeCommand::Release { email, yes } => {
            let account = service.account_by_email(&email).await?;
            if !yes && !agrees(&format!("The account of {email} will be suspended, and lose its address and password. Release it?")) {
                return Err(CliError::System("Nothing was changed.".into()));
            }
            service.free_address(account).await?;
            print(&format!(
                "{email} is free, and its earlier account is suspended. Invitations to this address were cancelled, so invite its next \
                 owner again."
            ))
        }
    }
}

/// A provider chooses the subject and the name, so they are printed with escapes.
fn line(AddressDispute { email, holder, provider, subject, name, verified, .. }: &AddressDispute) -> String {
    let (name, proof) = (name.as_deref().unwrap_or_default(), if *verified { "verified" } else { "not verified" });
    format!("{email}\taccount of {holder}\t{name:?} at {provider}\tsubject {subject:?}\t{proof}")
}

async fn find(service: &Service, Newcomer { email, subject }: Newcomer) -> Result<AddressDispute, CliError> {
    let mut disputes = service.address_disputes(Some(service.account_by_email(&email).await?)).await?;
    disputes.retain(|dispute| subject.as_ref().is_none_or(|subject| *subject == dispute.subject));
    if disputes.len() > 1 {
        return Err(
            AppError::invalid("subject", format!("Several people have tried to sign in with {email}. Choose one with --subject.")).into()
        );
    }
    let none = || AppError::invalid("email", format!("There is no such dispute about {email}. “quorum account disputes” lists them."));
    Ok(disputes.pop().ok_or_else(none)?)
}
