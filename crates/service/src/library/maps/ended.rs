//! Loads the ended designs that a team's models name with `see`, and their successors.

use model::ids::TeamId;
use render::architectures::map::{DesignModel, EndedDesign, TeamModels};

use crate::{Result, Service};

impl Service {
    /// Most teams' models name only accepted designs, and then nothing is loaded.
    pub(super) async fn with_successors(&self, team: TeamId, mut models: TeamModels) -> Result<TeamModels> {
        let names = models.unknown_names();
        if names.is_empty() {
            return Ok(models);
        }
        let mut others = Vec::new();
        for db::maps::EndedDesignRow { id, number, title, version, tag } in db::maps::list_ended(&self.db, team).await? {
            let model = match tag {
                Some(tag) => self.model_of_version(id, version, tag).await?,
                None => std::sync::Arc::default(),
            };
            others.push(DesignModel { design: id, id: format!("D-{number}"), number, title, model });
        }
        let mut ended: Vec<EndedDesign> = Vec::new();
        let mut wanted: Vec<DesignModel> = others.extract_if(.., |design| names.iter().any(|name| design.is_called(name))).collect();
        while !wanted.is_empty() {
            let ids: Vec<_> = wanted.iter().map(|design| design.design.0).collect();
            // The map is the same for the whole team, so no viewer is given.
            let mut standings = db::designs::load_standings(&self.db, &ids, None, self.clock.now()).await?;
            ended.extend(
                wanted.into_iter().filter_map(|design| Some(EndedDesign { standing: standings.remove(&design.design.0)?, design })),
            );
            wanted = others.extract_if(.., |design| ended.iter().any(|earlier| earlier.successor() == Some(design.number))).collect();
        }
        models.follow_successors(&ended);
        Ok(models)
    }
}
