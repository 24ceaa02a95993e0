//! The commands about who people are at the providers.

use std::collections::HashSet;
use std::path::PathBuf;

use clap::{Args, Subcommand};
use model::error::AppError;
use model::provider::LinkedIdentity;
use service::Links;

use crate::cli::io::{confirm, print, read_text};
use crate::cli::{CliError, database};
use crate::config::{AddressConfig, DatabaseConfig, MailConfig};

#[derive(Debug, Subcommand)]
pub enum IdentityCommand {
    /// List who an account is at each provider, and the groups that the provider last sent
    Identities {
        /// E-mail address of the account
        #[arg(long)]
        email: String,
    },
    /// Let a person at a provider open an account, or many people theirs. Later votes of these accounts are marked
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
    /// The person's id at the provider, as it sends it in the claim sub
    #[arg(long, requires = "email", allow_hyphen_values = true)]
    subject: Option<String>,
    /// File with an address, a comma and a subject on each line, or `-` for standard input. All are linked, or none
    #[arg(long, value_name = "FILE", conflicts_with_all = ["email", "subject"])]
    file: Option<PathBuf>,
    /// Link them. Without it, only prints what would follow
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
        Some(file) => parse(&read_text("list", &file)?)?,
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

/// Reads two columns as spreadsheets save them. A subject may hold commas, as a directory's names do, but only in quotes.
fn parse(text: &str) -> Result<Vec<(String, String)>, AppError> {
    const SEPARATORS: [char; 3] = [',', ';', '\t'];
    let (mut people, mut seen) = (Vec::new(), HashSet::new());
    for (number, line) in (1..).zip(text.lines().map(str::trim)) {
        let is_heading = number == 1 && !line.contains('@');
        if is_heading || line.trim_matches(SEPARATORS).is_empty() {
            continue;
        }
        let refuse = |problem: &str| Err(AppError::invalid("file", format!("Line {number} {problem}")));
        let (email, subject) = line.split_once(SEPARATORS).or_else(|| line.split_once(' ')).unwrap_or((line, ""));
        let (email, subject) = (email.trim().trim_matches('"'), subject.trim());
        let quoted = subject.strip_prefix('"').and_then(|subject| subject.strip_suffix('"'));
        if quoted.map_or_else(|| subject.contains(SEPARATORS), |inner| inner.replace("\"\"", "").contains('"')) {
            return refuse("has more than two columns. Put a subject that has commas in double quotes.");
        }
        let subject = quoted.map_or_else(|| subject.to_owned(), |inner| inner.replace("\"\"", "\""));
        if !email.contains('@') || subject.is_empty() {
            return refuse("needs an e-mail address, a comma and a subject.");
        }
        if !seen.insert(email.to_lowercase()) {
            return refuse(&format!("names {email} a second time."));
        }
        people.push((email.to_owned(), subject));
    }
    if people.is_empty() { Err(AppError::invalid("file", "The file lists nobody.")) } else { Ok(people) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_list_is_read_as_spreadsheets_save_it_or_refused_by_its_line() {
        let text = "Address;Id\r\na@x.org;1\r\n;\r\n\"b@x.org\",\"cn=B, dc=x\"\r\nc@x.org\tauth0|3 \nd@x.org  4\n\n";
        let people: Vec<_> = parse(text).unwrap().iter().map(|(email, subject)| format!("{email}>{subject}")).collect();
        assert_eq!(people, ["a@x.org>1", "b@x.org>cn=B, dc=x", "c@x.org>auth0|3", "d@x.org>4"]);
        for second in ["b@x.org", "2,b@x.org", "b@x.org,2,Bo", r#""b@x.org","2","Bo""#, "A@x.org,2"] {
            assert!(parse(&format!("a@x.org,1\n{second}")).unwrap_err().to_string().starts_with("Line 2 "), "{second}");
        }
    }
}
