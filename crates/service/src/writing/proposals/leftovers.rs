//! Finds and removes the sections of a live text that still stand as a template had them.

use std::collections::HashSet;

use api::proposals::{ListLeftovers, RemoveLeftovers};
use async_trait::async_trait;
use db::context::ProposalContext;
use model::account::Caller;
use model::revision::ComparisonSide;
use model::role::Permission;

use crate::blocking::run_cpu;
use crate::library::templates;
use crate::people::account_limits::Cost;
use crate::{Handle, Result, Service};

#[async_trait]
impl Handle<ListLeftovers> for Service {
    async fn handle(&self, caller: &Caller, ListLeftovers { proposal }: ListLeftovers) -> Result<Vec<String>> {
        let team = self.authorize_proposal(caller, proposal, Permission::Read).await?.team;
        self.charge(caller, Cost::Placement)?;
        let text = self.load_side(proposal, ComparisonSide::Live).await?.markdown;
        // A design does not remember its template, and parts of any template can be pasted into it.
        let templates: Vec<String> = templates::list(&mut *self.db.acquire().await?, team).await?.into_iter().map(|one| one.text).collect();
        run_cpu(text.len() + templates.iter().map(String::len).sum::<usize>(), move || find(&text, &templates)).await
    }
}

#[async_trait]
impl Handle<RemoveLeftovers> for Service {
    async fn handle(&self, caller: &Caller, RemoveLeftovers { proposal }: RemoveLeftovers) -> Result<()> {
        let grant = self.authorize_proposal(caller, proposal, Permission::Write).await?;
        self.charge(caller, Cost::Analysis)?;
        self.require_editable(proposal).await?;
        let (context, base) = (self.proposal_context(proposal).await?, self.rooms.read(proposal).await?.text);
        let (text, _) = self.without_leftovers(&context, base.clone()).await?;
        self.merge_text(grant, proposal, base, text).await
    }
}

impl Service {
    /// Returns the text without what is unused of a template, and the headings of those sections. An accepted text is left alone.
    pub(crate) async fn without_leftovers(&self, context: &ProposalContext, text: String) -> Result<(String, Vec<String>)> {
        if context.base > 0 {
            return Ok((text, Vec::new()));
        }
        let templates: Vec<String> =
            templates::list(&mut *self.db.acquire().await?, context.team).await?.into_iter().map(|one| one.text).collect();
        run_cpu(text.len() + templates.iter().map(String::len).sum::<usize>(), move || strip(&text, &templates)).await
    }
}

/// Removes only what a template has under the same heading, so no word of the writer's goes. The first heading stays, as the title.
fn strip(text: &str, templates: &[String]) -> (String, Vec<String>) {
    let (known, sections): (Vec<_>, _) =
        (templates.iter().flat_map(|template| render::sections(template)).collect(), render::sections(text));
    let title = sections.iter().position(|one| !one.heading.is_empty());
    let (mut kept, mut headings, mut depth_below) = (Vec::new(), Vec::new(), 0);
    for (index, section) in sections.iter().enumerate().rev() {
        let models: Vec<&str> =
            known.iter().filter(|one| Some(index) > title && one.heading == section.heading).map(|one| one.text).collect();
        let examples = models.iter().flat_map(|model| model.split("```").skip(1).step_by(2));
        let rest = examples.fold(section.text.to_owned(), |rest, example| rest.replace(&format!("\n```{example}```\n"), "\n"));
        let depth = section.section.path.len();
        let is_unused = !models.is_empty() && depth > 0 && depth_below <= depth && parts(&render::without_prompts(&rest)).next().is_none();
        if is_unused || rest != section.text {
            headings.push(section.heading.clone());
        }
        if !is_unused {
            depth_below = depth;
            kept.push(rest);
        }
    }
    headings.reverse();
    (kept.into_iter().rev().collect(), headings)
}

/// Returns the anchors of the sections that have a prompt, the whole text of a template's section, or one of its fenced examples.
///
/// A single paragraph does not count, because many templates have labels and standard sentences that are meant to stay.
fn find(text: &str, templates: &[String]) -> Vec<String> {
    let known: HashSet<&str> = templates.iter().flat_map(|template| render::sections(template)).flat_map(|one| parts(one.text)).collect();
    let is_left = |source: &str| parts(source).any(|part| known.contains(part)) || render::without_prompts(source) != source;
    render::sections_with_anchors(text).into_iter().filter(|(section, _)| is_left(section.text)).filter_map(|(_, anchor)| anchor).collect()
}

/// Returns a section's text below its heading, and each fenced block in it that is not empty.
fn parts(section: &str) -> impl Iterator<Item = &str> {
    let body = section.split_once('\n').map_or("", |(_, body)| body);
    let fenced = body.split("```").skip(1).step_by(2).filter(|block| block.trim_end().contains('\n'));
    fenced.chain([body]).map(str::trim).filter(|part| !part.is_empty())
}
