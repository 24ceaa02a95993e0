//! What a guest's page shows: one revision and their own threads, and nothing else of the team.

use db::shares::ShareRow;
use model::ids::ThreadId;
use model::share::ShareKind;
use render::Targets;
use time::OffsetDateTime;

use super::{ended, guest_challenge};
use crate::blocking::run_cpu;
use crate::signing_in::challenges::Challenge;
use crate::{Result, Service};

#[derive(Debug)]
pub enum GuestPage {
    /// The browser must prove the guest's address first.
    Locked {
        is_code_sent: bool,
        /// Why the code has not arrived, if that is known.
        problem: Option<&'static str>,
    },
    Open(Box<GuestText>),
}

#[derive(Debug)]
pub struct GuestText {
    pub title: String,
    pub revision: i32,
    pub html: String,
    /// The name of the person who shared it.
    pub by: String,
    pub expires: OffsetDateTime,
    pub kind: ShareKind,
    /// Whether its revision is the one under review, or the one that was merged.
    pub is_current: bool,
    /// The headings that a question can be about.
    pub sections: Vec<String>,
    pub threads: Vec<GuestThread>,
    /// Whether the guest approved, and their words.
    pub answer: Option<(bool, String)>,
}

#[derive(Debug)]
pub struct GuestThread {
    pub id: ThreadId,
    /// The heading that it is about; empty for the whole text.
    pub section: String,
    /// Each author's name with their comment as HTML.
    pub comments: Vec<(String, String)>,
}

impl Service {
    pub async fn get_guest_page(&self, link: &str, cookie: &str) -> Result<GuestPage> {
        let share = self.find_share(link).await?;
        if !self.has_pass(&share, cookie).await? {
            let (challenge, named) = (self.find_challenge(&guest_challenge(cookie)).await?, share.guest.map(|guest| guest.account));
            let is_code_sent = matches!(challenge, Some(Challenge::Guest { guest }) if Some(guest) == named);
            let problem = if is_code_sent { self.find_code_problem(&guest_challenge(cookie)).await? } else { None };
            return Ok(GuestPage::Locked { is_code_sent, problem });
        }
        // Whoever has a link counts against its maker's limit.
        let _permit = self.admit_request(share.guest.as_ref().map_or(share.by, |guest| guest.account)).await?;
        let (revision, _) = db::versions::find_revision(&self.db, share.proposal, share.revision).await?.ok_or_else(ended)?;
        let targets = Targets { pictures: revision.pictures.0, ..Targets::default() };
        let rendered = self.render_for_review(share.team, share.proposal, revision.text.clone(), None, targets).await?;
        let text = if share.guest.is_some() { revision.text } else { String::new() };
        let sections =
            run_cpu(text.len(), move || super::questions::headings(&text).into_iter().map(|(heading, _)| heading).collect()).await?;
        Ok(GuestPage::Open(Box::new(GuestText {
            threads: self.guest_threads(&share).await?,
            title: revision.title,
            revision: share.revision,
            html: rendered.html.to_string(),
            by: share.by_name,
            expires: share.expires,
            kind: share.kind,
            is_current: share.is_current,
            sections,
            answer: share.answer,
        })))
    }

    async fn guest_threads(&self, share: &ShareRow) -> Result<Vec<GuestThread>> {
        let Some(guest) = &share.guest else { return Ok(Vec::new()) };
        let threads = db::shares::list_threads(&self.db, share.proposal, guest.account).await?;
        let comments = db::comments::list_by_threads(&self.db, &threads.iter().map(|(id, _)| *id).collect::<Vec<_>>()).await?;
        run_cpu(comments.iter().map(|comment| comment.body.len()).sum(), move || {
            let thread = |(id, quote): (ThreadId, String)| {
                let own = comments.iter().filter(|comment| comment.thread == id);
                let comments =
                    own.map(|comment| (comment.by.name.clone(), render::comment(&render::strip_mentions(&comment.words())))).collect();
                GuestThread { id, section: quote.trim_matches(['#', ' ']).into(), comments }
            };
            threads.into_iter().map(thread).collect()
        })
        .await
    }
}
