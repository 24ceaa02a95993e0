//! Starts a model from a Mermaid sequence diagram.

use api::architectures::AnalyseSequence;
use architecture::analysis::Analysis;
use architecture::diagram;
use architecture::overview::lead;
use architecture::parse::parse_model;
use architecture::sequence::{Candidate, Choice, Conversion, convert, diagram_end};
use async_trait::async_trait;
use model::account::Caller;
use model::architecture_edit::{SequenceAnalysis, SequenceChoice, SequenceParticipant};
use model::role::Permission;

use crate::blocking::run_cpu;
use crate::people::account_limits::Cost;
use crate::{Error, Handle, Result, Service};

#[async_trait]
impl Handle<AnalyseSequence> for Service {
    async fn handle(
        &self,
        caller: &Caller,
        AnalyseSequence { proposal, text, diagram, choice }: AnalyseSequence,
    ) -> Result<SequenceAnalysis> {
        self.authorize_proposal(caller, proposal, Permission::Read).await?;
        self.charge(caller, Cost::Analysis)?;
        let markdown = self.load_side(proposal, text).await?.markdown;
        run_cpu(markdown.len() + diagram.len(), move || analyse(&markdown, &diagram, choice.as_ref())).await?
    }
}

/// Analyses the text as it would be with the diagram's flow, so that what its blocks state counts. The diagram may not be saved yet.
fn analyse(markdown: &str, source: &str, choice: Option<&SequenceChoice>) -> Result<SequenceAnalysis> {
    let end = diagram_end(markdown, source);
    let choice = choice.map_or_default(|one| Choice { flow: &one.flow, separate: Some(one.separate.as_slice()) });
    let Conversion { block, left_out, title, candidates, .. } =
        convert(source, choice, markdown).map_err(|refusal| Error::invalid("diagram", refusal.to_string()))?;
    let offer = |Candidate { id, title, can_fail, is_in_model }| SequenceParticipant { id, title, can_fail, is_in_model };
    let (before, after) = markdown.split_at(end.unwrap_or(0));
    let model = parse_model(&format!("{before}\n{}\n{after}", block.as_deref().unwrap_or_default())).model;
    Ok(SequenceAnalysis {
        picture: diagram::svg(&model),
        lead: lead(&model, &Analysis::new(&model)),
        left_out: format!("Left out: {}.", left_out.join("; ")),
        block,
        title,
        participants: candidates.into_iter().map(offer).collect(),
    })
}
