//! Finds the sections of a live text that still stand as a template had them.

use std::collections::HashSet;

use api::proposals::ListLeftovers;
use async_trait::async_trait;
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
