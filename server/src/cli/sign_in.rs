//! `quorum sign-in`: who may use a password, and whether a passkey must follow it.

use clap::{Subcommand, ValueEnum};
use model::sign_in::PasswordPolicy;
use service::{Actor, Links};

use super::io::print;
use super::{CliError, database};
use crate::config::{AddressConfig, DatabaseConfig};

#[derive(Debug, Subcommand)]
pub enum SignInCommand {
    /// Choose who may sign in with a password. Operators always may, at /sign-in?password
    Passwords { who: Who },
    /// Choose whether a passkey must follow every password. Company sign-ins and tokens are not affected
    SecondFactor {
        need: Need,
        #[command(flatten)]
        address: AddressConfig,
    },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub enum Need {
    Required,
    Optional,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub enum Who {
    /// Also people whose account is linked to a provider
    Everybody,
    /// People whose account is linked to no provider. This is the default
    Unlinked,
    /// Nobody else. People's tokens then need a company sign-in every seven days
    Operators,
}

pub async fn run(database: &DatabaseConfig, command: SignInCommand) -> Result<(), CliError> {
    match command {
        SignInCommand::Passwords { who } => allow_passwords(database, who).await,
        SignInCommand::SecondFactor { need, address } => set_second_factor(database, need, &address).await,
    }
}

async fn set_second_factor(database: &DatabaseConfig, need: Need, address: &AddressConfig) -> Result<(), CliError> {
    let service = database::service(database, Links::new(address.public_url()?)).await?;
    service.set_second_factor_required(need == Need::Required, Actor::default()).await?;
    print(match need {
        Need::Required => {
            "A passkey must now follow every password. Everybody who signed in with a password alone was signed out, and adds a passkey \
             when they sign in again."
        }
        Need::Optional => "A password is enough, except for accounts that have a passkey.",
    })
}

async fn allow_passwords(database: &DatabaseConfig, who: Who) -> Result<(), CliError> {
    let service = database::service(database, Links::default()).await?;
    let (policy, outcome) = match who {
        Who::Everybody => (PasswordPolicy::Everybody, "Everybody may use a password."),
        Who::Unlinked => (
            PasswordPolicy::Unlinked,
            "Only operators and people without a company sign-in may sign in with a password. Everybody else who did was signed out.",
        ),
        Who::Operators => {
            (PasswordPolicy::Operators, "Only operators may use a password. Everybody else who signed in with a password was signed out.")
        }
    };
    service.set_password_policy(policy, Actor::default()).await?;
    print(outcome)?;
    if who != Who::Operators {
        return Ok(());
    }
    let status = service.sign_in_status().await?;
    status.unlinked.iter().try_for_each(|person| print(&format!("Has not used company sign-in yet: {person}")))?;
    status.tokens.iter().try_for_each(|token| print(&format!("Token paused until its owner uses company sign-in: {token}")))
}
