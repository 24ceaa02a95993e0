//! `quorum send`, `reviewers`, `wait`, `status` and `conflicts`: the course of a review.

use std::cell::RefCell;
use std::io::IsTerminal;
use std::time::Duration;

use api::conflicts::answers::ConflictList;
use api::home::answers::HomeList;
use api::reviews::answers::GateState;
use archive::descent::only_adds;
use clap::{Args, ValueEnum};
use serde_json::json;
use tokio::time::timeout;
use uuid::Uuid;

use super::connection::Connection;
use super::history::Traced;
use super::output::{Exit, Output};
use super::pictures;
use super::pull::{Side, fetch};
use super::subject::Subject;
use crate::api::answers::{WithJson, is_open};
use crate::io::warn;
use crate::turn::{self, ReviewState};
use crate::{Error, Result, report, reviewers};

#[derive(Args, Debug)]
pub struct Sending {
    /// The design's file, or a proposal such as `D-12/P-4`
    #[arg(value_name = "FILE")]
    subject: String,
    /// Who should review: e-mail addresses or @groups. Separate them with commas, or repeat the option. Earlier reviewers and owners are
    /// always asked
    #[arg(long, value_name = "REVIEWER", value_delimiter = ',')]
    to: Vec<String>,
    /// What changed, and what you want to know
    #[arg(long, default_value = "", hide_default_value = true)]
    note: String,
    /// The date by which you need the reviews, such as 2027-01-31
    #[arg(long, default_value = "", hide_default_value = true, value_name = "DATE")]
    due: String,
    /// Only the wording changed, so approvers can carry their approval forward
    #[arg(long)]
    editorial: bool,
}

pub async fn send(connection: &Connection, Sending { subject, to, note, due, editorial }: Sending) -> Result<Output> {
    let found = Subject::find(connection, &subject).await?;
    if found.has_unpushed()? {
        return Err(Error::new(
            "unpushed",
            format!("{subject} has changes that reviewers would not see. Run “quorum push {subject}” first."),
        ));
    }
    let to: Vec<&str> = to.iter().map(|reviewer| reviewer.trim()).filter(|reviewer| !reviewer.is_empty()).collect();
    let body = json!({ "reviewers": to, "note": note, "due": due, "editorial": editorial });
    let (text, data) = reviewers::send(&found.api, found.proposal().await?.id, body, "--to").await?;
    Ok(Output::new(text, data))
}

#[derive(Args, Debug)]
pub struct Reviewers {
    /// The design's file, or a proposal such as `D-12/P-4`
    #[arg(value_name = "FILE")]
    subject: String,
    /// List only reviewers whose name or e-mail address contains this text
    #[arg(long)]
    like: Option<String>,
}

pub async fn reviewers(connection: &Connection, Reviewers { subject, like }: Reviewers) -> Result<Output> {
    let subject = Subject::find(connection, &subject).await?;
    let (text, data) = reviewers::list(&subject.api, subject.proposal().await?.id, like.as_deref()).await?;
    Ok(Output::new(text, data))
}

#[derive(Args, Debug)]
pub struct Wait {
    /// The design's file, or a proposal such as `D-12/P-4`
    #[arg(value_name = "FILE")]
    subject: String,
    /// What to wait for
    #[arg(long, value_enum, default_value = "turn")]
    until: Until,
    /// Give up after this many seconds
    #[arg(long, value_name = "SECONDS", value_parser = clap::value_parser!(u32).range(1..))]
    timeout: Option<u32>,
}

#[derive(Clone, Copy, Debug, PartialEq, ValueEnum)]
enum Until {
    /// A point to answer, a request for your review, a new review, a conflict, the last required approval, or the end of the review
    Turn,
    /// The merge of the proposal
    Merged,
}

pub async fn wait(connection: &Connection, Wait { subject, until, timeout: seconds }: Wait) -> Result<Output> {
    let subject = Subject::find(connection, &subject).await?;
    let proposal = subject.proposal().await?;
    let seen = subject.checkout()?.seen();
    let next_step = RefCell::new(None);
    let is_over = |standing: &ReviewState| {
        let is_over = if until == Until::Merged { standing.has_ended() } else { standing.has_news(&seen) };
        let step = report::turn::next_step(standing);
        if next_step.replace(step.clone()) != step && standing.is_stalled() && !is_over {
            warn(&format!("The proposal is waiting for you. {}", step.unwrap_or_default()));
        }
        is_over
    };
    if std::io::stderr().is_terminal() {
        warn(&format!("Waiting for D-{}/P-{}…", subject.place.design, proposal.number));
    }
    let waiting = turn::wait(&subject.api, (&subject.place.team, proposal.id), is_over, |error| warn(&format!("{error} Trying again.")));
    let Ok(standing) = timeout(seconds.map_or(Duration::MAX, |seconds| Duration::from_secs(seconds.into())), waiting).await else {
        let text = report::paragraphs(["Nothing yet.".into()].into_iter().chain(next_step.take()), "");
        return Ok(Output::new(text, json!({ "timed_out": true })).exit(Exit::TimedOut));
    };
    let standing = standing?;
    let (shown, points) = subject.present(proposal, &standing.points).await?;
    subject.checkout()?.see(standing.reviews.iter().map(|review| review.id).collect())?;
    let exit = if standing.proposal.state == "closed" || standing.proposal.paused { Exit::No } else { Exit::Done };
    let data = json!({ "timed_out": false, "proposal": standing.proposal, "reviews": standing.reviews, "points": points, "notes": standing.notes });
    Ok(Output::new(report::turn::standing(&standing, shown), data).exit(exit))
}

#[derive(Args, Debug)]
pub struct Status {
    /// The design's file, or a proposal such as `D-12/P-4`
    #[arg(value_name = "FILE")]
    subject: Option<String>,
}

pub async fn status(connection: &Connection, Status { subject }: Status) -> Result<Output> {
    let Some(subject) = subject else {
        let api = connection.open(None, None)?;
        let home: WithJson<HomeList> = api.get("/home").await?;
        return Ok(Output::new(report::home(&api.server.to_string(), &home.items), &home));
    };
    let (subject, mut lines, mut data) = (Subject::find(connection, &subject).await?, Vec::new(), json!({}));
    let local = subject.read()?;
    if local.as_ref().is_some_and(|(_, link)| link.proposal.is_none()) {
        lines.push(format!("The file follows the accepted text of D-{}.", subject.place.design));
    } else {
        let id = subject.proposal().await?.id;
        let standing = ReviewState::load(&subject.api, id).await?;
        let proposal = &standing.proposal;
        lines.extend([report::proposal(proposal)].into_iter().chain(report::turn::next_step(&standing)));
        if is_open(&proposal.state) {
            let gate: WithJson<GateState> = subject.api.get(&format!("/proposals/{id}/gate")).await?;
            lines.push(format!("Open threads: {}. {}", proposal.open_threads, report::missing(&gate)));
            data["gate"] = json!(gate);
        }
        data["proposal"] = json!(proposal);
    }
    if let Some((_, mut link)) = local {
        let root = subject.checkout()?.root;
        let Traced { files, is_proven, mistake } = link.trace(&subject.api, &root, false).await?;
        let unpushed = files.text != link.base || pictures::has_unpushed(&link, &root, &files.joined());
        let theirs = fetch(&subject.api, &link).await?.0;
        let unpulled = if is_proven { theirs != link.base } else { !only_adds(&theirs, &files.text) };
        lines.extend(mistake.map(|mistake| mistake.detail).or_else(|| unpushed.then(|| "You have changes to push.".into())));
        lines.extend(unpulled.then(|| "There are changes to pull.".into()));
        (data["unpushed"], data["unpulled"]) = (json!(unpushed), json!(unpulled));
    }
    Ok(Output::new(lines.join("\n"), data))
}

#[derive(Args, Debug)]
pub struct Conflicts {
    /// The design's file, or a proposal such as `D-12/P-4`
    #[arg(value_name = "FILE")]
    subject: String,
    /// Resolve the conflict with this id
    #[arg(long, value_name = "ID", requires = "keep")]
    resolve: Option<Uuid>,
    /// Which text to keep: the proposal's (`mine`) or the accepted text (`theirs`)
    #[arg(long, value_enum, requires = "resolve")]
    keep: Option<Side>,
}

pub async fn conflicts(connection: &Connection, Conflicts { subject, resolve, keep }: Conflicts) -> Result<Output> {
    let subject = Subject::find(connection, &subject).await?;
    let path = format!("/proposals/{}/conflicts", subject.proposal().await?.id);
    if let Some((conflict, side)) = resolve.zip(keep) {
        let resolution = if matches!(side, Side::Mine) { "mine" } else { "theirs" };
        subject.api.post::<()>(&format!("{path}/{conflict}/resolve"), json!({ "resolution": resolution })).await?;
    }
    let left: WithJson<ConflictList> = subject.api.get(&path).await?;
    let shown = left.items.iter().map(|conflict| report::conflict(&conflict.id.to_string(), conflict));
    Ok(Output::new(report::paragraphs(shown, "There are no conflicts."), &left))
}
