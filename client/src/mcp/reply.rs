//! A tool's answer as the client gets it: one page, and a notice of its invisible characters.

use model::invisible::spell_out;
use rmcp::model::{CallToolResult, ContentBlock};

use crate::paging::{Paging, shorten};
use crate::{Result, invisible};

pub enum Reply {
    /// Our words, with other people's quoted.
    Report(String),
    /// A text as it is, because edits quote it. The `lead` comes first, and does not count among its lines.
    Document { lead: Option<String>, text: String },
}

/// `paging` is `None` for a tool that writes, which must not be called again for another page.
///
/// A refusal is a result and not an error of the protocol, so that the model reads it and can correct itself.
pub fn present(reply: Result<Reply>, paging: Option<&Paging>) -> CallToolResult {
    match reply.and_then(|reply| blocks(reply, paging)) {
        Ok((page, notice)) => CallToolResult::success([page].into_iter().chain(notice).map(ContentBlock::text).collect()),
        Err(error) => CallToolResult::error(vec![ContentBlock::text(shorten(&error.detail))]),
    }
}

fn blocks(reply: Reply, paging: Option<&Paging>) -> Result<(String, Option<String>)> {
    let (lead, text, is_document) = match reply {
        Reply::Report(text) => (String::new(), text, false),
        Reply::Document { lead, text } => (lead.map_or_default(|lead| format!("{}\n\n", spell_out(&lead))), text, true),
    };
    let Some(paging) = paging else { return Ok((shorten(&text), invisible::notice(&text))) };
    let all = format!("{lead}{text}");
    let page = paging.choose(&all)?;
    let [start, end] = [page.range.start, page.range.end].map(|at| at.saturating_sub(lead.len()));
    let notice = invisible::notice_within(&text, text[..start].matches('\n').count() + 1..=text[..end].lines().count());
    Ok((if is_document && page.range.start >= lead.len() { page.to_document() } else { page.to_report() }, notice))
}
