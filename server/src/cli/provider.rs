//! `quorum provider`: sets up company sign-in. Running servers use a change at once.

use std::path::PathBuf;

use clap::{Args, Subcommand};
use model::instance::{ProviderSettings, ProviderStatus};
use service::{Actor, Links, Service};

use super::io::{agrees, print, read_text, warn};
use super::{CliError, database};
use crate::config::{AddressConfig, DatabaseConfig};

#[derive(Debug, Subcommand)]
pub enum ProviderCommand {
    /// Add a provider, or replace all settings of one, and print the redirect URI to register with it
    Set(Box<SetArgs>),
    /// List the providers, each with its last problem
    List,
    /// Fetch a provider's configuration and keys
    Test { slug: String },
    /// Remove a provider with its identities, sessions and rules
    ///
    /// It lists the people who would have no way left to sign in. If there are any and it runs in a terminal, it asks for confirmation.
    Remove {
        slug: String,
        /// Only list the people who could no longer sign in, and remove nothing
        #[arg(long, conflicts_with = "yes")]
        dry_run: bool,
        /// Do not ask for confirmation
        #[arg(long)]
        yes: bool,
    },
}

#[derive(Args, Debug)]
pub struct SetArgs {
    /// The provider's name in URLs, such as acme
    slug: String,
    /// The provider's name on the sign-in page. Default: the slug
    #[arg(long, default_value = "", hide_default_value = true)]
    name: String,
    /// The issuer URL as it appears in the provider's tokens, or the URL of the provider's OpenID configuration
    #[arg(long, value_name = "URL")]
    issuer: String,
    #[arg(long)]
    client_id: String,
    /// File containing the client secret, or `-` for standard input. Without it, the stored secret stays
    #[arg(long, value_name = "FILE")]
    secret_file: Option<PathBuf>,
    /// Scopes to ask for besides openid. Some providers send groups only for the scope groups
    #[arg(long, default_value = ProviderSettings::DEFAULT_SCOPES)]
    scopes: String,
    /// The claim that lists a person's groups
    #[arg(long, default_value = ProviderSettings::DEFAULT_GROUPS_CLAIM)]
    groups_claim: String,
    /// E-mail domains whose users get an account, separated by commas. Default: all domains, unless anybody can register at the provider
    #[arg(long, default_value = "", hide_default_value = true)]
    domains: String,
    /// Treat e-mail addresses in those domains as verified, whatever the provider says
    #[arg(long)]
    trusted: bool,
    /// Create accounts only for people who have an invitation
    #[arg(long)]
    invited_only: bool,
    #[command(flatten)]
    address: AddressConfig,
}

pub async fn run(database: &DatabaseConfig, command: ProviderCommand) -> Result<(), CliError> {
    let service = database::service(database, Links::default()).await?;
    match command {
        ProviderCommand::Set(arguments) => {
            let links = Links::new(arguments.address.public_url()?);
            let settings = arguments.into_settings()?;
            service.set_provider(&settings, Actor::default()).await?;
            warn_of_admission(&service, Some(settings.slug.trim())).await?;
            print(&format!("Saved {}. Register this redirect URI with it: {}", settings.slug, links.sign_in_return(&settings.slug)))
        }
        ProviderCommand::List => {
            warn_of_admission(&service, None).await?;
            service.sign_in_status().await?.providers.iter().try_for_each(|provider| print(&describe(provider)))
        }
        ProviderCommand::Test { slug } => {
            warn_of_admission(&service, Some(&slug)).await?;
            print(&service.check_provider(&slug).await?)
        }
        ProviderCommand::Remove { slug, dry_run: true, .. } => {
            let people = service.dependants_of(&slug).await?;
            print(&if people.is_empty() { format!("Nobody depends on {slug} alone.") } else { lockout(&slug, &people) })
        }
        ProviderCommand::Remove { slug, yes, .. } => {
            warn_of_lockout(&slug, &service.dependants_of(&slug).await?, yes)?;
            service.delete_provider(&slug, Actor::default()).await?;
            print(&format!("Removed {slug}."))
        }
    }
}

/// Warns of one provider or of all. Scripts read standard output, so warnings stay out of it.
async fn warn_of_admission(service: &Service, slug: Option<&str>) -> Result<(), CliError> {
    let providers = service.sign_in_status().await?.providers;
    let named = providers.iter().filter(|provider| slug.is_none_or(|slug| provider.settings.slug == slug));
    named.filter_map(|provider| provider.warning.as_deref()).for_each(warn);
    Ok(())
}

fn lockout(slug: &str, people: &[String]) -> String {
    format!(
        "Without {slug}, these people cannot sign in until they verify their e-mail address or you link them with “quorum account \
         link”:\n  {}",
        people.join("\n  ")
    )
}

fn warn_of_lockout(slug: &str, people: &[String], yes: bool) -> Result<(), CliError> {
    if people.is_empty() {
        return Ok(());
    }
    warn(&lockout(slug, people));
    if yes || agrees(&format!("Remove {slug} anyway?")) { Ok(()) } else { Err(CliError::System("Nothing was removed.".into())) }
}

impl SetArgs {
    fn into_settings(self) -> Result<ProviderSettings, CliError> {
        let Self { slug, name, issuer, client_id, secret_file, scopes, groups_claim, domains, trusted, invited_only, .. } = self;
        let secret = secret_file.map(|file| read_text("secret", &file)).transpose()?.unwrap_or_default();
        Ok(ProviderSettings {
            slug,
            name,
            issuer,
            client_id,
            secret,
            scopes,
            groups_claim,
            domains,
            trusted,
            makes_accounts: !invited_only,
        })
    }
}

fn describe(ProviderStatus { settings, problem, .. }: &ProviderStatus) -> String {
    let problem = problem.as_ref().map_or_default(|problem| format!("\t{}: {}", problem.at.date(), problem.text));
    format!("{}\t{}\t{}{problem}", settings.slug, settings.name, settings.issuer)
}
