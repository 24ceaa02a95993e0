//! The map and each design's architecture, compared with the model.

use api::architectures::GetAcceptedArchitecture;
use api::maps::{GetMap, ListMap};
use api::proposals::MergeProposal;
use model::architecture::ArchitectureQuery;
use model::map::MapQuery;
use model::review::Verdict;
use serde_json::json;
use service::DesignImport;
use testkit::world::SLUG;

use super::places::Reader;
use super::{Life, Story};

/// Accepts one more design for each life, whose `caller` needs that life's `gate`. Some name the design, and the others its system.
pub async fn accept_callers(story: &Story) {
    let world = &story.world;
    for life in &story.lives {
        let (number, see) = (life.number, if life.number % 2 == 0 { life.system() } else { format!("D-{}", life.number) });
        let markdown = format!("```architecture\nservice caller{number}\nservice gate see {see}\ncaller{number} -> gate\n```\n");
        let import = DesignImport { title: format!("Caller {number}"), markdown: markdown.into(), restricted: false };
        let proposal = world.service.import_design(&world.ada, SLUG, import).await.unwrap().proposal;
        world.send(proposal).await.unwrap();
        world.review(&world.bo, proposal, 1, Verdict::Approve).await.unwrap();
        world.service.call(&world.ada, MergeProposal::new(proposal, 1)).await.unwrap();
    }
}

impl Story {
    /// Returns the design that describes a life's `gate` today. The map is the same for everybody, so it follows no restricted design.
    fn heir<'a>(&'a self, life: &'a Life) -> Option<&'a Life> {
        match &life.end {
            _ if life.is_restricted || life.moved_to.is_some() => None,
            None => Some(life),
            Some(end) => self.heir(self.lives.iter().find(|other| Some(other.number) == end.successor)?),
        }
    }
}

impl Reader<'_> {
    pub async fn check_architecture(&self, life: &Life) {
        let request =
            GetAcceptedArchitecture { team: SLUG.into(), number: life.number, version: None, query: ArchitectureQuery::default() };
        let picture = self.call(request).await.picture;
        let drawn: Vec<usize> = (1..=life.merges.len() + 1).filter(|n| picture.contains(&format!(">{}v{n}<", life.mark()))).collect();
        assert_eq!(drawn, [life.merges.len()], "{life:?}");
    }

    pub async fn check_map(&self) {
        let story = self.story;
        let listed = self.call(ListMap { team: SLUG.into() }).await;
        let page = self.call(GetMap { team: SLUG.into(), query: MapQuery::default() }).await.unwrap();
        let ended = page.lists.iter().filter(|list| list.title == "References to ended designs").flat_map(|list| &list.rows);
        for life in &story.lives {
            assert!(!life.is_restricted || !json!((&listed, &page)).to_string().contains(&life.mark()), "{life:?}");
            let own = format!("{}v{}", life.mark(), life.merges.len());
            assert_eq!(listed.components.iter().any(|one| one.name == own), life.holds() && !life.is_restricted, "{life:?}");

            let call = listed.dependencies.iter().find(|call| call.from == format!("caller{}", life.number)).unwrap();
            let gate = listed.components.iter().find(|one| one.name == call.any_of[0]).unwrap();
            let describing = story.lives.iter().find(|other| gate.designs.contains(&other.number));
            let heir = story.heir(life).map(|heir| heir.number);
            assert_eq!(describing.map(|one| one.number), heir, "{life:?}");

            let notice = life.notice(&|number| story.is_open_to_all(number)).filter(|_| !life.is_restricted);
            let row = ended.clone().find(|row| row.link.ends_with(&format!("/{}", life.number)));
            assert_eq!(row.is_some(), notice.is_some(), "{life:?}");
            assert!(row.zip(notice.as_ref()).is_none_or(|(row, notice)| row.says.starts_with(notice)), "{row:?} {life:?}");
            assert_eq!(gate.notice.is_some(), notice.is_some() && heir.is_none(), "{life:?}");
        }
    }
}
