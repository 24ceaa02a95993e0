//! Threads for programs, which name a passage by its words and read its place as a line.

use api::suggestions::{SuggestForQuote, SuggestReplacement};
use api::threads::{CommentOnQuote, ListPublishedThreads, StartThread};
use async_trait::async_trait;
use model::account::Caller;
use model::anchor::IndexedText;
use model::error::AppError;
use model::ids::ThreadId;
use model::role::Permission;
use model::thread::{Anchor, Kind, LocatedThread, NewThread, Thread, ThreadTarget};

use super::context::TextContext;
use crate::blocking::run_cpu;
use crate::writing::edits::clean_passage;
use crate::{Error, Handle, Result, Service};

#[async_trait]
impl Handle<ListPublishedThreads> for Service {
    async fn handle(&self, caller: &Caller, ListPublishedThreads { proposal }: ListPublishedThreads) -> Result<Vec<LocatedThread>> {
        let (threads, text) = self.placed_threads(caller, proposal).await?;
        run_cpu(text.len(), move || {
            let (index, line_ends) = (IndexedText::new(&text), text.match_indices('\n').map(|(at, _)| at).collect::<Vec<_>>());
            let context = TextContext::new(&text);
            let locate = |mut thread: Thread| {
                thread.comments.retain(|comment| !comment.draft);
                let Anchor::At { from, to, .. } = thread.anchor else {
                    return LocatedThread { thread, place: None, section: None, paragraph: None };
                };
                let start = index.byte_offset(from);
                let line = line_ends.partition_point(|end| *end < start) + 1;
                let passage = index.slice(from, to);
                let paragraph = passage.map(|passage| context.paragraph(start..start + passage.len()));
                LocatedThread { thread, place: passage.map(|passage| (line, passage.into())), section: context.section(start), paragraph }
            };
            threads.into_iter().filter(|thread| !thread.draft).map(locate).collect()
        })
        .await
    }
}

#[async_trait]
impl Handle<CommentOnQuote> for Service {
    async fn handle(&self, caller: &Caller, CommentOnQuote { proposal, quote, body, kind }: CommentOnQuote) -> Result<ThreadId> {
        self.authorize_proposal(caller, proposal, Permission::Discuss).await?;
        let quote = clean_passage("quote", &quote)?;
        let place = if quote.is_empty() { ThreadTarget::Whole } else { self.find_quote(proposal, &quote, "quote").await? };
        let thread = NewThread { proposal, place, quote, kind: kind.unwrap_or(Kind::Question), body, draft: false };
        self.handle(caller, StartThread { id: None, thread }).await
    }
}

#[async_trait]
impl Handle<SuggestForQuote> for Service {
    async fn handle(&self, caller: &Caller, SuggestForQuote { proposal, old, new, body }: SuggestForQuote) -> Result<ThreadId> {
        self.authorize_proposal(caller, proposal, Permission::Discuss).await?;
        let (old, new) = (clean_passage("old", &old)?, clean_passage("new", &new)?);
        let (place, original, replacement) = self.find_edit(proposal, &old, &new, "old").await?;
        let thread = NewThread { proposal, place, quote: original.clone(), kind: Kind::Suggestion, body, draft: false };
        self.handle(caller, SuggestReplacement { thread, original, replacement }).await.map_err(|error| match error.0 {
            AppError::Invalid { field, message } if field == "replacement" => Error::invalid("new", message),
            other => other.into(),
        })
    }
}
