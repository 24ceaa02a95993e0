//! What a command is about: a linked file, or a name.

use std::path::Path;

use api::designs::answers::ProposalRef;
use api::threads::answers::ThreadItem;
use serde_json::{Value, json};

use super::checkout::{Checkout, Link, Point};
use super::connection::Connection;
use super::files::Files;
use super::{identity, pictures};
use crate::api::answers::WithJson;
use crate::api::{Api, DesignRef};
use crate::name::{Name, TextName};
use crate::{Error, Result, report};

pub struct Subject {
    pub api: Api,
    pub place: DesignRef,
    pub part: Option<TextName>,
    /// The file as it was named, and its link at that time.
    pub file: Option<(String, Link)>,
}

impl Subject {
    /// A file comes before a design of the same name.
    pub async fn find(connection: &Connection, words: &str) -> Result<Self> {
        if let Some(name) = words.parse::<Name>().ok().filter(|_| !Path::new(words).is_file()) {
            let api = connection.open(None, name.team.as_deref())?;
            return Ok(Self { place: api.place(&name).await?, api, part: name.part, file: None });
        }
        if !Path::new(words).is_file() {
            return Err(Error::usage(format!("“{words}” is neither a file nor a name such as D-12 or D-12/P-4.")));
        }
        let link = identity::require_link(connection, &mut Checkout::around(Path::new(words))?, Path::new(words)).await?;
        Ok(Self { api: link.connect(connection)?, place: link.place(), part: link.name().part, file: Some((words.into(), link)) })
    }

    pub async fn proposal(&self) -> Result<ProposalRef> {
        match &self.file {
            Some((file, link)) => {
                link.proposal.ok_or_else(|| Error::usage(format!("{file} has no open proposal. To open one, edit the file and push it.")))
            }
            None => self.api.find_proposal(&self.place, self.part).await,
        }
    }

    pub fn checkout(&self) -> Result<Checkout> {
        Checkout::around(Path::new(self.file.as_ref().map_or(".", |(file, _)| file)))
    }

    /// Reads the files, and their link as it is now.
    pub fn read(&self) -> Result<Option<(Files, Link)>> {
        let Some((file, _)) = &self.file else { return Ok(None) };
        let checkout = self.checkout()?;
        let link = checkout.require(Path::new(file))?;
        Ok(Some((checkout.read(&link)?, link)))
    }

    pub fn has_unpushed(&self) -> Result<bool> {
        let Some((files, link)) = self.read()? else { return Ok(false) };
        Ok(files.text != link.base || link.unconfirmed.is_some() || pictures::has_unpushed(&link, &self.checkout()?.root, &files.joined()))
    }

    /// Numbers threads, finds their lines in the files, and returns them for people and as JSON.
    pub async fn present(&self, proposal: ProposalRef, threads: &[WithJson<ThreadItem>]) -> Result<(Vec<String>, Vec<Value>)> {
        if threads.is_empty() {
            return Ok(Default::default());
        }
        let lines: Vec<usize> = threads.iter().map(|thread| thread.line.unwrap_or(1)).collect();
        let places = match self.read()? {
            Some((files, _)) => {
                let live = self.api.proposal_text(proposal, None).await?;
                let start = |line: &usize| live.split_inclusive('\n').take(line.saturating_sub(1)).map(str::len).sum();
                files.locate(&live, &lines.iter().map(start).collect::<Vec<_>>())
            }
            None => lines.iter().map(|line| format!("line {line}")).collect(),
        };
        let point = |thread: &WithJson<ThreadItem>| Point {
            thread: thread.id,
            server: self.api.server.to_string(),
            team: self.place.team.clone(),
            about: format!("D-{}/P-{}, “{}”", self.place.design, proposal.number, first_words(thread)),
            edition: thread.suggestion.as_ref().map(|suggestion| suggestion.edition),
        };
        let numbers = self.checkout()?.number(threads.iter().map(point).collect())?;
        let present = |((thread, place), number): ((&WithJson<ThreadItem>, String), usize)| {
            let (place, mut data) = (thread.line.map(|_| place), json!(thread));
            (data["number"], data["place"]) = (json!(number), json!(place));
            (report::thread(&format!("Point {number}"), place.as_deref(), thread), data)
        };
        Ok(threads.iter().zip(places).zip(numbers).map(present).unzip())
    }
}

fn first_words(thread: &ThreadItem) -> String {
    const WORDS: usize = 8;
    let text = thread.comments.first().map_or(&thread.quote, |comment| &comment.body);
    render::strip_mentions(text).split_whitespace().take(WORDS).collect::<Vec<_>>().join(" ")
}
