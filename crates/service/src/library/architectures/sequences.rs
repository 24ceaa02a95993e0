//! Starts a model from a Mermaid sequence diagram.

use api::architectures::{AddSequenceFlow, AnalyseSequence};
use architecture::analysis::Analysis;
use architecture::diagram;
use architecture::edit::Edit;
use architecture::overview::lead;
use architecture::parse::parse_model;
use architecture::sequence::{Candidate, Choice, Conversion, convert, find_diagram};
use async_trait::async_trait;
use model::account::Caller;
use model::architecture_edit::{ArchitectureEdit, SequenceAnalysis, SequenceChoice, SequenceParticipant};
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

#[async_trait]
impl Handle<AddSequenceFlow> for Service {
    async fn handle(&self, caller: &Caller, AddSequenceFlow { proposal, diagram }: AddSequenceFlow) -> Result<ArchitectureEdit> {
        let plan = move |text: &str| {
            let place = find_diagram(text, &diagram).ok_or_else(|| {
                Error::conflict(
                    "diagram-gone",
                    "The latest text does not have this diagram, or has it in a quotation. Start the model in the editor.",
                )
            })?;
            let block = convert_in(text, &diagram, Choice::default())?.block;
            let block = block.ok_or_else(|| Error::conflict("flow-exists", "The latest text already has this flow."))?;
            Ok(Edit { from: place.end, to: place.end, insert: place.insertion(&block) })
        };
        self.edit_or_suggest(caller, proposal, plan).await
    }
}

/// Analyses the text as it would be with the diagram's flow, so that what its blocks state counts. The diagram may not be saved yet.
fn analyse(markdown: &str, source: &str, choice: Option<&SequenceChoice>) -> Result<SequenceAnalysis> {
    let end = find_diagram(markdown, source).map(|place| place.end);
    let choice = choice.map_or_default(|one| Choice { flow: &one.flow, separate: Some(one.separate.as_slice()) });
    let Conversion { block, left_out, title, candidates, .. } = convert_in(markdown, source, choice)?;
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

fn convert_in(markdown: &str, diagram: &str, choice: Choice) -> Result<Conversion> {
    convert(diagram, choice, markdown).map_err(|refusal| Error::invalid("diagram", refusal.to_string()))
}
