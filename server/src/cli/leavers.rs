//! The commands for somebody who leaves: removing, handing over, suspending and erasing.

use api::hand_over::Successors;
use clap::Args;
use model::erasure::CONSEQUENCE;
use model::error::AppError;
use model::hand_over::Holdings;
use model::ids::AccountId;
use service::{Actor, Heirs, Service};

use super::CliError;
use super::io::{confirm, print};

#[derive(Args, Debug)]
pub struct LeaverArgs {
    /// The team's slug
    #[arg(long, value_name = "SLUG")]
    team: String,
    /// E-mail address of the person who leaves or has left
    #[arg(long, value_name = "EMAIL")]
    account: String,
    /// E-mail address of the member who takes over
    #[arg(long, value_name = "EMAIL")]
    successor: Option<String>,
    /// Go ahead. Without --yes, the command only prints what would happen
    #[arg(long)]
    yes: bool,
}

#[derive(Args, Debug)]
pub struct SuccessorArgs {
    /// E-mail address of a successor, who takes over in each team that they are in. Repeat it for other teams
    #[arg(long, value_name = "EMAIL")]
    successor: Vec<String>,
}

/// Hands over in one team, and with `remove` takes the person out of it.
pub async fn hand_over(service: &Service, LeaverArgs { team, account, successor, yes }: LeaverArgs, remove: bool) -> Result<(), CliError> {
    let leaver = service.account_by_email(&account).await?;
    let holdings = service.holdings_by_slug(&team, leaver).await?;
    let heir = match &successor {
        Some(email) => Some(service.account_by_email(email).await?),
        None if remove => None,
        None => return Err(AppError::invalid("successor", format!("{}Name who takes over with --successor.", describe(&holdings))).into()),
    };
    let removal = if remove { format!("{account} leaves the team, and their reviews no longer count. ") } else { String::new() };
    let takes_over =
        successor.map_or("Nobody takes over. To name somebody, add --successor.".into(), |email| format!("{email} takes over."));
    confirm(&format!("{}{removal}{takes_over}", describe(&holdings)), yes)?;
    service.hand_over_in_team(&team, leaver, heir, remove).await?;
    print("Done.")
}

/// Asks for no confirmation, because scripts rely on it and it is often urgent.
pub async fn suspend(service: &Service, email: &str, successors: &SuccessorArgs) -> Result<(), CliError> {
    let account = service.account_by_email(email).await?;
    let (heirs, plan) = choose_heirs(service, account, &service.list_holdings(account, None).await?, successors).await?;
    service.suspend(account, true, Actor::default()).await?;
    service.hand_over_all(account, &heirs, Actor::default()).await?;
    print(&format!("{plan}{email} is suspended."))
}

pub async fn erase(service: &Service, email: &str, successors: &SuccessorArgs, yes: bool) -> Result<(), CliError> {
    let account = service.account_by_email(email).await?;
    let erasure = service.plan_erasure(account, None).await?;
    let (heirs, plan) = choose_heirs(service, account, &erasure.teams, successors).await?;
    let typed = erasure.still_named_in.join(", ");
    let typed = if typed.is_empty() {
        typed
    } else {
        format!("People have typed this person's name or e-mail address in {typed}, where it is not erased.\n")
    };
    confirm(&format!("{plan}{typed}{CONSEQUENCE}"), yes)?;
    service.erase(account, &heirs, Actor::default()).await?;
    print("The person was erased.")
}

/// Gives each team the first of the successors who is in it, and says so.
async fn choose_heirs(
    service: &Service,
    account: AccountId,
    teams: &[Holdings],
    given: &SuccessorArgs,
) -> Result<(Heirs, String), CliError> {
    let mut named = Vec::new();
    for email in &given.successor {
        named.push((service.account_by_email(email).await?, email));
    }
    let (mut successors, mut lines) = (Successors::new(), Vec::new());
    for holdings in teams {
        lines.push(describe(holdings));
        if let Some((id, email)) = named.iter().find(|(id, _)| holdings.successors.iter().any(|person| person.id == Some(*id))) {
            successors.insert(holdings.team.clone(), id.to_string());
            lines.push(format!("  {email} takes over.\n"));
        } else if !holdings.passes_on.is_empty() {
            lines.push("  Nobody takes over. Use --successor to name a member who can review.\n".into());
        }
    }
    Ok((service.choose_heirs(account, &successors).await?, lines.concat()))
}

fn describe(holdings: &Holdings) -> String {
    let lines: Vec<&str> = holdings.passes_on.iter().chain(&holdings.notes).map(String::as_str).collect();
    if lines.is_empty() { String::new() } else { format!("In {}:\n  {}\n", holdings.team, lines.join("\n  ")) }
}
