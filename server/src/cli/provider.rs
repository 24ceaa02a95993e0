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
    /// Add or change a provider, and print the redirect URI to register with it
    ///
    /// Options that you omit keep their values, except that another issuer needs its own secret.
    ///
    /// A new provider needs --issuer, --client-id, --secret-file, and one of --domains,
    /// --invited-only and --everybody.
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
    #[arg(long)]
    name: Option<String>,
    /// The issuer URL as it appears in the provider's tokens, or the URL of the provider's OpenID configuration
    #[arg(long, value_name = "URL")]
    issuer: Option<String>,
    #[arg(long)]
    client_id: Option<String>,
    /// File containing the client secret, or `-` for standard input
    #[arg(long, value_name = "FILE")]
    secret_file: Option<PathBuf>,
    /// Scopes to ask for besides openid. Some providers send groups only for the scope groups. Default: profile email
    #[arg(long)]
    scopes: Option<String>,
    /// The claim that lists a person's groups. Default: groups
    #[arg(long)]
    groups_claim: Option<String>,
    /// E-mail domains whose users get an account, separated by commas
    #[arg(long)]
    domains: Option<String>,
    /// Treat e-mail addresses in those domains as verified, whatever the provider says. `--trusted=false` undoes it
    #[arg(long, num_args = 0..=1, require_equals = true, default_missing_value = "true", value_name = "BOOL")]
    trusted: Option<bool>,
    /// Create accounts only for people who have an invitation. `--invited-only=false` undoes it
    #[arg(long, num_args = 0..=1, require_equals = true, default_missing_value = "true", value_name = "BOOL")]
    invited_only: Option<bool>,
    /// Create an account for everybody who can sign in at the provider, in any domain
    #[arg(long, conflicts_with_all = ["domains", "invited_only"])]
    everybody: bool,
    #[command(flatten)]
    address: AddressConfig,
}

pub async fn run(database: &DatabaseConfig, command: ProviderCommand) -> Result<(), CliError> {
    let service = database::service(database, Links::default()).await?;
    match command {
        ProviderCommand::Set(arguments) => {
            let links = Links::new(arguments.address.public_url()?);
            let mut stored = service.sign_in_status().await?.providers.into_iter().map(|provider| provider.settings);
            let before = stored.find(|settings| settings.slug == arguments.slug.trim()).unwrap_or_else(ProviderSettings::initial);
            let settings = arguments.applied_to(before)?;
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
    fn applied_to(self, mut before: ProviderSettings) -> Result<ProviderSettings, CliError> {
        if self.everybody {
            before = ProviderSettings { domains: String::new(), makes_accounts: true, everybody: true, ..before };
        }
        Ok(ProviderSettings {
            slug: self.slug,
            name: self.name.unwrap_or(before.name),
            issuer: self.issuer.unwrap_or(before.issuer),
            client_id: self.client_id.unwrap_or(before.client_id),
            secret: self.secret_file.map(|file| read_text("secret", &file)).transpose()?.unwrap_or_default(),
            scopes: self.scopes.unwrap_or(before.scopes),
            groups_claim: self.groups_claim.unwrap_or(before.groups_claim),
            domains: self.domains.unwrap_or(before.domains),
            trusted: self.trusted.unwrap_or(before.trusted),
            makes_accounts: self.invited_only.map_or(before.makes_accounts, |invited_only| !invited_only),
            everybody: before.everybody,
        })
    }
}

fn describe(ProviderStatus { settings, problem, .. }: &ProviderStatus) -> String {
    let problem = problem.as_ref().map_or_default(|problem| format!("\t{}: {}", problem.at.date(), problem.text));
    format!("{}\t{}\t{}{problem}", settings.slug, settings.name, settings.issuer)
}
