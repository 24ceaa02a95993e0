//! `quorum events`: lists security events, or exports them as CSV.

use clap::Args;
use futures::TryStreamExt;
use model::sign_in::{EventFilter, SecurityEvent};
use service::{Links, Service};
use time::format_description::well_known::Rfc3339;

use super::io::{print, warn};
use super::{CliError, database};
use crate::config::DatabaseConfig;

/// The events to show.
#[derive(Args, Debug)]
pub struct EventsArgs {
    /// Only this action, such as `sign_in_refused`
    #[arg(long)]
    action: Option<String>,
    /// Only events by or about people whose name or e-mail address contains this text
    #[arg(long, value_name = "TEXT")]
    person: Option<String>,
    /// The first day, in UTC, such as 2027-01-31
    #[arg(long, value_name = "DAY")]
    from: Option<String>,
    /// The last day, in UTC
    #[arg(long, value_name = "DAY")]
    to: Option<String>,
    /// Only events whose description or IP address contains this text
    #[arg(long)]
    text: Option<String>,
    /// How many events to list, newest first
    #[arg(long, default_value_t = 50, value_name = "NUMBER")]
    limit: usize,
    /// Print all matching events as CSV for a spreadsheet
    #[arg(long, conflicts_with = "limit")]
    csv: bool,
}

pub async fn run(settings: &DatabaseConfig, arguments: EventsArgs) -> Result<(), CliError> {
    let EventsArgs { action, person, from, to, text, limit, csv } = arguments;
    let [action, person, from, to, text] = [action, person, from, to, text].map(Option::unwrap_or_default);
    let (filter, service) = (EventFilter { action, person, from, to, text }, database::service(settings, Links::default()).await?);
    if !csv {
        return list(&service, &filter, limit).await;
    }
    let mut parts = service.export_events(None, &filter).await?;
    while let Some(part) = parts.try_next().await? {
        print(&part)?;
    }
    Ok(())
}

async fn list(service: &Service, filter: &EventFilter, limit: usize) -> Result<(), CliError> {
    let (mut after, mut printed) = (None, 0);
    loop {
        let page = service.find_events(filter, after).await?;
        for event in page.items {
            if printed == limit {
                warn("There are older events. Raise --limit, or use --csv.");
                return Ok(());
            }
            print(&line(event))?;
            printed += 1;
        }
        after = page.next;
        if after.is_none() {
            return Ok(());
        }
    }
}

/// Other people choose the names, so nothing in them may control the terminal.
fn line(SecurityEvent { action, text, actor, subject, address, at }: SecurityEvent) -> String {
    let time = at.replace_nanosecond(0).unwrap_or(at).format(&Rfc3339).ok();
    let cells = [time, Some(action), actor, subject, address, Some(text)];
    cells.map(|cell| cell.as_deref().unwrap_or("-").replace(char::is_control, " ")).join("\t")
}
