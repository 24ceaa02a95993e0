//! `quorum check`: tries each thing that the server needs, and names the setting that mends what is wrong.

use std::time::Duration;

use clap::Args;
use tokio::time::timeout;

use super::io::print;
use super::settings::Findings;
use super::{CliError, log, source_lines};
use crate::config::{DatabaseConfig, LogConfig, ServeConfig};

mod address;
mod database;
mod lost_pictures;
mod secrets;
mod services;

/// The settings of `quorum serve`, and how to check them.
#[derive(Args, Debug)]
pub struct CheckArgs {
    /// Send a test e-mail to this address
    #[arg(long, value_name = "ADDRESS", help_heading = "Check")]
    mail_to: Option<lettre::Address>,
    /// Seconds to wait for each response
    #[arg(long, default_value_t = 15, value_name = "SECONDS", value_parser = clap::value_parser!(u64).range(1..=3600), help_heading = "Check")]
    timeout: u64,
    #[command(flatten)]
    serve: ServeConfig,
}

/// What a line says.
enum Verdict {
    Ok(String),
    /// Quorum runs, but the operator should know.
    Warning(String),
    Wrong(String),
    /// It depends on something that is wrong.
    Skipped(String),
}

/// A line of the report.
struct Subject {
    name: &'static str,
    /// The variables without which it cannot be tried. One that ends in `_` is a prefix.
    needs: &'static [&'static str],
    /// What to do if it does not answer.
    advice: &'static str,
}

const DATABASE_ADVICE: &str = "Check that PostgreSQL is running and that DATABASE_URL is correct.";
const DATABASE: Subject = Subject { name: "database", needs: &["DATABASE_URL", "DATABASE_PASSWORD"], advice: DATABASE_ADVICE };
const SCHEMA: Subject = Subject { name: "schema", needs: &[], advice: DATABASE_ADVICE };
const CLOCK: Subject = Subject { name: "clock", needs: &[], advice: DATABASE_ADVICE };
const PICTURES: Subject = Subject { name: "pictures", needs: &["QUORUM_PICTURES", "AWS_"], advice: services::BUCKET_ADVICE };
const BUS: Subject = Subject { name: "bus", needs: &["QUORUM_BUS"], advice: services::BUS_ADVICE };
const MAIL: Subject = Subject { name: "mail", needs: &["QUORUM_SMTP_", "QUORUM_MAIL_FROM"], advice: services::MAIL_ADVICE };
const SECRETS: Subject = Subject { name: "secrets", needs: &["QUORUM_SECRETS_KEY"], advice: DATABASE_ADVICE };
const ADDRESS: Subject = Subject { name: "address", needs: &["QUORUM_PUBLIC_URL", "QUORUM_LISTEN"], advice: address::ADVICE };

/// Runs the command. Returns false if a line is wrong.
pub async fn run(database: &DatabaseConfig, log: &LogConfig, findings: &Findings, check: CheckArgs) -> Result<bool, CliError> {
    let (serve, trial) = (&check.serve, Trial { findings, limit: Duration::from_secs(check.timeout) });
    let mut database = database.clone();
    database.database_wait = 0;
    let mut passed = true;
    let mut report = |subject: &str, verdict: Verdict| {
        passed &= !matches!(verdict, Verdict::Wrong(_));
        print(&source_lines::remove(&verdict.line(subject)))
    };
    for verdict in settings(findings, log) {
        report("settings", verdict)?;
    }
    // The database comes first and alone, so that the other checks do not slow down its commits.
    let mut reached = None;
    report(DATABASE.name, trial.run(&DATABASE, database::server(&database, &mut reached)).await)?;
    let fingerprint = reached.as_ref().map(|reached| reached.fingerprint.clone());
    let sign_in = timeout(trial.limit, database::sign_in(reached.as_mut(), &serve.address)).await.unwrap_or_default();
    let keys = serve.integrations.secrets_key.clone().unwrap_or_default();
    let (schema, clock, pictures, bus, mail, address, secrets) = tokio::join!(
        trial.run(&SCHEMA, database::schema(fingerprint.is_some().then_some(&database))),
        trial.run(&CLOCK, database::clock(reached)),
        trial.run(&PICTURES, services::pictures(&serve.pictures)),
        trial.run(&BUS, services::bus(serve.bus.as_deref())),
        trial.run(&MAIL, services::mail(serve, check.mail_to.as_ref())),
        trial.run(&ADDRESS, address::check(&serve.address, fingerprint.as_deref())),
        trial.run(&SECRETS, secrets::check(fingerprint.is_some().then_some(&database), keys)),
    );
    for (subject, verdict) in [(SCHEMA, schema), (CLOCK, clock), (PICTURES, pictures), (BUS, bus), (MAIL, mail), (ADDRESS, address)] {
        report(subject.name, verdict)?;
    }
    report(SECRETS.name, secrets)?;
    if fingerprint.is_some()
        && let Ok(Some(verdict)) = timeout(trial.limit, lost_pictures::find(&database, &serve.pictures)).await
    {
        report(PICTURES.name, verdict)?;
    }
    for verdict in sign_in {
        report("sign-in", verdict)?;
    }
    Ok(passed)
}

/// Returns what is wrong with the settings that belong to no other line.
fn settings(findings: &Findings, log: &LogConfig) -> Vec<Verdict> {
    let has_line = |name: &str| [DATABASE, PICTURES, BUS, MAIL, ADDRESS, SECRETS].iter().any(|subject| subject.depends_on(name));
    let invalid = findings.invalid.iter().filter(|(name, _)| !has_line(name)).map(|(_, error)| error.clone());
    let unknown = findings.unknown.iter().cloned();
    let unknown = unknown.map(|name| if name.is_mistake { Verdict::Wrong(name.message) } else { Verdict::Warning(name.message) });
    invalid.chain(log::filter(log).err()).map(|error| Verdict::Wrong(error.0)).chain(unknown).collect()
}

/// What all checks share.
struct Trial<'a> {
    findings: &'a Findings,
    limit: Duration,
}

impl Trial<'_> {
    /// Runs a check within the time limit, unless one of its settings is invalid. Its error is the text of a wrong line.
    async fn run(&self, subject: &Subject, check: impl Future<Output = Result<Verdict, String>>) -> Verdict {
        let invalid = self.findings.invalid.iter().filter(|(name, _)| subject.depends_on(name));
        let invalid: Vec<&str> = invalid.map(|(_, error)| error.0.as_str()).collect();
        if !invalid.is_empty() {
            return Verdict::Wrong(invalid.join(" "));
        }
        let late = |_| Err(format!("No response within {} s. {}", self.limit.as_secs(), subject.advice));
        timeout(self.limit, check).await.unwrap_or_else(late).unwrap_or_else(Verdict::Wrong)
    }
}

impl Subject {
    fn depends_on(&self, variable: &str) -> bool {
        self.needs.iter().any(|need| variable == *need || (need.ends_with('_') && variable.starts_with(need)))
    }
}

impl Verdict {
    fn line(&self, subject: &str) -> String {
        let (word, text) = match self {
            Self::Ok(text) => ("ok", text),
            Self::Warning(text) => ("warning", text),
            Self::Wrong(text) => ("wrong", text),
            Self::Skipped(text) => ("skipped", text),
        };
        // Other servers' messages may have several lines.
        let words: Vec<&str> =
            text.split(|letter: char| letter.is_whitespace() || letter.is_control()).filter(|word| !word.is_empty()).collect();
        format!("{word:<8} {subject:<9} {}", words.join(" "))
    }
}
