//! `quorum threads`, `reply`, `accept`, `comment`, `suggest`, `review` and `withdraw`.

use std::path::{Path, PathBuf};

use api::points::Posted;
use api::threads::answers::ThreadItem;
use clap::Args;
use serde_json::json;

use super::checkout::{Checkout, Point};
use super::connection::Connection;
use super::output::Output;
use super::subject::Subject;
use crate::api::Api;
use crate::api::answers::{List, WithJson};
use crate::api::points::NewPoint;
use crate::paging::Paging;
use crate::{Error, Result, io, report};

#[derive(Args, Debug)]
pub struct Threads {
    /// The design's file, or a proposal such as `D-12/P-4`
    #[arg(value_name = "FILE")]
    subject: String,
    /// Include resolved threads
    #[arg(long)]
    all: bool,
    #[command(flatten)]
    paging: Paging,
}

pub async fn threads(connection: &Connection, Threads { subject, all, paging }: Threads) -> Result<Output> {
    let subject = Subject::find(connection, &subject).await?;
    let proposal = subject.proposal().await?;
    let mut threads = subject.api.get::<List<WithJson<ThreadItem>>>(&format!("/proposals/{}/threads", proposal.id)).await?.items;
    threads.retain(|thread| all || thread.state != "resolved" || thread.is_note_with_replies());
    let (shown, data) = subject.present(proposal, &threads).await?;
    let text = report::paragraphs(shown, "There are no open threads.");
    // Scripts rely on getting all threads.
    let text = if paging.is_asked_for() { paging.choose(&text)?.to_report() } else { text };
    Ok(Output::new(text, json!({ "items": data })))
}

#[derive(Args, Debug)]
pub struct Reply {
    /// The point's number, as `wait` or `threads` printed it
    point: usize,
    /// Your message as Markdown, or `-` for standard input
    #[arg(required_unless_present = "done")]
    words: Option<String>,
    /// Answer that it is done. The thread stays open for the person who raised it
    #[arg(long)]
    done: bool,
    /// Answer that you will not do it
    #[arg(long, conflicts_with = "done")]
    wont_do: bool,
    /// Disagree, but go ahead, after your point was declined. This resolves the thread, and the decision keeps your words
    #[arg(long, conflicts_with_all = ["done", "wont_do"])]
    disagree: bool,
    /// Changed words outside the quoted passage that are part of this answer. Repeat the option for each change
    #[arg(long = "change", value_name = "QUOTE", requires = "done")]
    changes: Vec<String>,
}

pub async fn reply(connection: &Connection, Reply { point, words, done, wont_do, disagree, changes }: Reply) -> Result<Output> {
    let (api, Point { thread, about, .. }) = find_point(connection, point)?;
    let outcome = done.then_some("done").or(wont_do.then_some("wont_do")).or(disagree.then_some("disagree"));
    let comment = api.reply(thread, &read_words(words)?, outcome, &changes).await?;
    let lead = format!("{} point {point} ({about}).", if outcome.is_some() { "Answered" } else { "Replied to" });
    Ok(Output::new(report::replied(&lead, &comment), comment))
}

#[derive(Args, Debug)]
pub struct Accept {
    /// The point's number, as `wait` or `threads` printed it
    point: usize,
}

pub async fn accept(connection: &Connection, Accept { point }: Accept) -> Result<Output> {
    let (api, Point { thread, edition, about, .. }) = find_point(connection, point)?;
    let edition = edition
        .ok_or_else(|| Error::usage(format!("Point {point} ({about}) has no suggestion to accept. Answer it with “quorum reply”.")))?;
    api.post::<()>(&format!("/threads/{thread}/accept"), json!({ "edition": edition })).await?;
    Ok(Output::new(format!("Accepted point {point} ({about}). Pull to get it into your file."), json!({ "thread": thread })))
}

fn find_point(connection: &Connection, number: usize) -> Result<(Api, Point)> {
    let point = Checkout::around(Path::new("."))?.point(number)?;
    Ok((connection.open(Some(&point.server), Some(&point.team))?, point))
}

#[derive(Args, Debug)]
pub struct Comment {
    /// The design's file, or a proposal such as `D-12/P-4`
    #[arg(value_name = "FILE")]
    subject: String,
    /// Your message as Markdown, or `-` for standard input
    words: String,
    /// The passage, quoted as Markdown. It must occur exactly once in the proposal
    #[arg(long, default_value = "", hide_default_value = true, allow_hyphen_values = true)]
    quote: String,
    /// The kind of thread. An open `blocking` thread prevents the merge
    #[arg(long, default_value = "question", value_parser = ["question", "blocking", "suggestion", "nit", "praise"])]
    kind: String,
}

pub async fn comment(connection: &Connection, Comment { subject, words, quote, kind }: Comment) -> Result<Output> {
    start_thread(connection, &subject, NewPoint { quote, body: read_words(Some(words))?, kind: Some(kind), replacement: None }).await
}

#[derive(Args, Debug)]
pub struct Suggest {
    /// The design's file, or a proposal such as `D-12/P-4`
    #[arg(value_name = "FILE")]
    subject: String,
    /// A comment as Markdown, or `-` for standard input
    words: Option<String>,
    /// The passage, quoted as Markdown. It must occur exactly once in the proposal
    #[arg(long, allow_hyphen_values = true)]
    old: String,
    /// The text that replaces the passage
    #[arg(long, allow_hyphen_values = true)]
    new: String,
}

pub async fn suggest(connection: &Connection, Suggest { subject, words, old, new }: Suggest) -> Result<Output> {
    start_thread(connection, &subject, NewPoint { quote: old, body: read_words(words)?, kind: None, replacement: Some(new) }).await
}

async fn start_thread(connection: &Connection, subject: &str, point: NewPoint) -> Result<Output> {
    let posted = post(connection, subject, &[point]).await?;
    Ok(Output::new(report::started(&posted), posted.first()))
}

#[derive(Args, Debug)]
pub struct Review {
    /// The design's file, or a proposal such as `D-12/P-4`
    #[arg(value_name = "FILE")]
    subject: String,
    /// A JSON file with a list of comments, or `-` for standard input. Each comment can have the fields `quote`, `body`, `kind` and
    /// `replacement`
    comments: PathBuf,
}

pub async fn review(connection: &Connection, Review { subject, comments }: Review) -> Result<Output> {
    let points: Vec<NewPoint> = serde_json::from_str(&io::read_text(&comments)?.text).map_err(|error| Error::reading(&comments, error))?;
    let posted = post(connection, &subject, &points).await?;
    Ok(Output::new(report::started(&posted), json!({ "items": posted })))
}

async fn post(connection: &Connection, subject: &str, points: &[NewPoint]) -> Result<Vec<Posted>> {
    let subject = Subject::find(connection, subject).await?;
    subject.api.post_points(subject.proposal().await?.id, points).await
}

#[derive(Args, Debug)]
pub struct Withdraw {
    /// The design's file, or a proposal such as `D-12/P-4`
    #[arg(value_name = "FILE")]
    subject: String,
    /// The id that was printed for the thread or the reply, or a point's number
    id: String,
    /// Withdraw only your disagreement in this thread
    #[arg(long)]
    disagreement: bool,
}

pub async fn withdraw(connection: &Connection, Withdraw { subject, id, disagreement }: Withdraw) -> Result<Output> {
    let subject = Subject::find(connection, &subject).await?;
    let id = match id.parse() {
        Ok(number) => subject.checkout()?.point(number)?.thread,
        Err(_) => id.parse().map_err(|_| Error::usage(format!("“{id}” is neither an id nor a point's number.")))?,
    };
    subject.api.withdraw(id, disagreement).await?;
    Ok(Output::new("Withdrawn.", json!({ "id": id })))
}

fn read_words(words: Option<String>) -> Result<String> {
    if words.as_deref() == Some("-") { Ok(io::read_text(Path::new("-"))?.text) } else { Ok(words.unwrap_or_default()) }
}
