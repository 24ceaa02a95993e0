//! Answers a finding's question or accepts the finding, by writing into the block.

use api::architectures::{AcceptFinding, AnswerFinding};
use architecture::Model;
use architecture::analysis::Analysis;
use architecture::edit::{self, Edit};
use architecture::finding::Finding;
use architecture::parse::parse_model;
use async_trait::async_trait;
use model::account::Caller;
use model::architecture_edit::{ArchitectureEdit, FindingName};

use crate::{Error, Handle, Result, Service};

/// In characters. The reason becomes one line of a block.
const MAX_REASON: usize = 500;

#[async_trait]
impl Handle<AnswerFinding> for Service {
    async fn handle(&self, caller: &Caller, AnswerFinding { proposal, finding, words }: AnswerFinding) -> Result<ArchitectureEdit> {
        let plan = move |text: &str| edit_for(text, &finding, &|model, found| edit::answer(text, model, found, &words));
        self.edit_or_suggest(caller, proposal, plan).await
    }
}

#[async_trait]
impl Handle<AcceptFinding> for Service {
    async fn handle(&self, caller: &Caller, AcceptFinding { proposal, finding, reason }: AcceptFinding) -> Result<ArchitectureEdit> {
        let plan = move |text: &str| {
            let reason = one_line(&reason)?;
            edit_for(text, &finding, &|model, found| edit::accept(text, model, found, &reason))
        };
        self.edit_or_suggest(caller, proposal, plan).await
    }
}

/// Finds an open finding again in the current text, which may differ from the one that the caller saw.
fn edit_for(text: &str, name: &FindingName, edit: &dyn Fn(&Model, &Finding) -> Option<Edit>) -> Result<Edit> {
    let model = parse_model(text).model;
    let is_named = |found: &&Finding| {
        found.accepted.is_none()
            && found.rule.id == name.rule
            && found.element.noun() == name.noun
            && model.name(found.element) == name.element
    };
    Analysis::new(&model).findings.iter().filter(is_named).find_map(|found| edit(&model, found)).ok_or_else(|| {
        Error::conflict("finding-gone", "The latest text no longer has this finding. Somebody may have answered, accepted or fixed it.")
    })
}

fn one_line(reason: &str) -> Result<String> {
    let line = reason.replace(char::is_control, " ").split_whitespace().collect::<Vec<_>>().join(" ");
    match line.chars().count() {
        0 => Err(Error::invalid("reason", "Say why this risk is acceptable.")),
        1..=MAX_REASON => Ok(line),
        _ => Err(Error::invalid("reason", "A reason can have at most 500 characters. Explain the rest in the text.")),
    }
}
