//! `quorum account address`: corrects an account's e-mail address, or vouches for it.

use clap::Args;

use crate::cli::io::print;
use crate::cli::{CliError, database};
use crate::config::{AddressConfig, DatabaseConfig, MailConfig};

/// The address to correct.
#[derive(Args, Debug)]
pub struct AddressArgs {
    /// E-mail address that the account has now
    #[arg(long)]
    email: String,
    /// The new e-mail address
    #[arg(long, value_name = "EMAIL", required_unless_present = "vouch")]
    to: Option<String>,
    /// Mark the address as confirmed, if you know that it belongs to the person. Use this on a server that sends no e-mail
    #[arg(long)]
    vouch: bool,
    #[command(flatten)]
    address: AddressConfig,
    #[command(flatten)]
    mail: MailConfig,
}

pub async fn run(settings: &DatabaseConfig, AddressArgs { email, to, vouch, address, mail }: AddressArgs) -> Result<(), CliError> {
    let service = database::service_with_mail(settings, &address, &mail).await?;
    let account = service.account_by_email(&email).await?;
    let is_changed = service.correct_address(account, to.as_deref(), vouch).await?;
    let new = to.as_deref().unwrap_or(&email).trim();
    database::finish_mail(&service).await;
    if is_changed {
        let notice = if mail.smtp_url.is_some() { "is told by e-mail" } else { "is not told, because this command has no mail settings" };
        print(&format!(
            "The account now has the address {new}. {email} {notice}.\nIf the account is opened with a password link or a mailed code \
             before its owner has confirmed the address in Settings, its later votes are marked."
        ))?;
    }
    if vouch { print(&format!("{new} counts as confirmed.")) } else { Ok(()) }
}
