//! A team's map. This file loads the models, and `render` describes them.

use std::sync::Arc;

use api::architectures::answers::{MapComponent, MapDependency, TeamMap};
use api::maps::{GetMap, ListMap};
use architecture::Model;
use architecture::compare::{FailureChange, effects_on_others};
use architecture::joined::JoinedModel;
use architecture::parse::parse_model;
use async_trait::async_trait;
use model::account::Caller;
use model::ids::{DesignId, ProposalId, TeamId};
use model::map::MapView;
use model::role::Permission;
use render::architectures::map::{DesignModel, ProposalModels, TeamModels};

use crate::blocking::run_cpu;
use crate::people::account_limits::Cost;
use crate::{Handle, Result, Service};

mod cache;
mod ended;

pub(crate) use cache::ModelCache;

#[async_trait]
impl Handle<GetMap> for Service {
    async fn handle(&self, caller: &Caller, GetMap { team, query }: GetMap) -> Result<Option<MapView>> {
        let id = self.authorize_team(caller, &team, Permission::Read).await?.team;
        self.charge(caller, Cost::Analysis)?;
        let models = TeamModels::new(team, self.accepted_models(id).await?, self.open_models(id).await?);
        let models = self.with_successors(id, models).await?;
        let length = models.accepted.iter().map(|design| text_length(&design.model)).sum();
        run_cpu(length, move || models.map(&query)).await
    }
}

#[async_trait]
impl Handle<ListMap> for Service {
    async fn handle(&self, caller: &Caller, ListMap { team }: ListMap) -> Result<TeamMap> {
        let id = self.authorize_team(caller, &team, Permission::Read).await?.team;
        self.charge(caller, Cost::Analysis)?;
        let models = self.with_successors(id, TeamModels::new(team, self.accepted_models(id).await?, Vec::new())).await?;
        run_cpu(models.accepted.iter().map(|design| text_length(&design.model)).sum(), move || list_elements(&models)).await
    }
}

fn list_elements(models: &TeamModels) -> TeamMap {
    let accepted = &models.accepted;
    let JoinedModel { model, component_sources, .. } = JoinedModel::new(accepted.iter().map(DesignModel::as_design).collect(), &[]);
    let name = |component: &usize| model.components[*component].name.clone();
    let components = model.components.iter().zip(component_sources).map(|(component, sources)| MapComponent {
        name: component.name.clone(),
        kind: component.kind.as_str().into(),
        notice: models.notice(&sources),
        designs: sources.into_iter().map(|(design, _)| accepted[design].number).collect(),
    });
    let dependencies =
        model.dependencies.iter().map(|one| MapDependency { from: name(&one.from), any_of: one.to.iter().map(name).collect() });
    TeamMap { components: components.collect(), dependencies: dependencies.collect() }
}

impl Service {
    /// Returns what a change to a proposal's text does to the flows of the team's other designs. The caller has checked access.
    pub(crate) async fn effects_on_other_systems(&self, proposal: ProposalId, from: String, to: String) -> Result<Vec<FailureChange>> {
        let info = self.proposal_info(proposal).await?;
        let accepted = self.accepted_models(info.team).await?;
        if accepted.iter().all(|one| one.design == info.design || one.model.flows.is_empty()) {
            return Ok(Vec::new());
        }
        let length = from.len() + to.len() + accepted.iter().map(|one| text_length(&one.model)).sum::<usize>();
        let [before, after] = run_cpu(from.len() + to.len(), move || [from, to].map(|text| Arc::new(parse_model(&text).model))).await?;
        let change = ProposalModels { before, after, ..ProposalModels::default() };
        let models = self.with_successors(info.team, TeamModels::new(String::new(), accepted, vec![change])).await?;
        run_cpu(length, move || {
            let (own, others): (Vec<_>, Vec<_>) = models.accepted.iter().partition(|one| one.design == info.design);
            let others: Vec<_> = others.into_iter().map(DesignModel::as_design).collect();
            // A design is on the map under its number only once it is accepted.
            let id = own.first().map_or("this design", |own| &own.id);
            effects_on_others(&others, id, &models.open[0].before, &models.open[0].after)
        })
        .await
    }

    /// Loads the models of a team's accepted texts.
    async fn accepted_models(&self, team: TeamId) -> Result<Vec<DesignModel>> {
        let mut accepted = Vec::new();
        for db::maps::AcceptedDesign { id, number, title, version, tag } in db::maps::list_accepted(&self.db, team).await? {
            let model = self.model_of_version(id, version, tag).await?;
            accepted.push(DesignModel { design: id, id: format!("D-{number}"), number, title, model });
        }
        Ok(accepted)
    }

    /// Loads the models before and after each open proposal.
    async fn open_models(&self, team: TeamId) -> Result<Vec<ProposalModels>> {
        let mut open = Vec::new();
        for db::maps::OpenProposalRow { id, number, title, design, design_number, seq, base, base_tag } in
            db::maps::list_open(&self.db, team).await?
        {
            let text = db::maps::find_saved_text(&self.db, id, seq);
            if let Some(after) = self.models.get_or_parse((id.0, seq), text).await? {
                let before = self.model_of_version(design, base, base_tag).await?;
                open.push(ProposalModels { design: design_number, number, title, before, after });
            }
        }
        Ok(open)
    }

    /// Loads the model of an accepted version. It is empty for version 0, and for a design that was just deleted.
    async fn model_of_version(&self, design: DesignId, version: i32, tag: i64) -> Result<Arc<Model>> {
        if version == 0 {
            return Ok(Arc::default());
        }
        let text = async { Ok(db::versions::find_by_number(&self.db, design, version).await?.map(|version| version.text)) };
        Ok(self.models.get_or_parse((design.0, tag), text).await?.unwrap_or_default())
    }
}

/// Returns about how many bytes a model's text has.
fn text_length(model: &Model) -> usize {
    model.elements().map(|element| model.notes(element).span).map(|span| span.to - span.from).sum()
}
