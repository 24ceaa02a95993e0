//! Everything the gate of a proposal depends on, read in one place so that the page and the merge judge by the same rows.

use app::error::{AppError, Result};
use app::model::approval::{Accepted, Frozen, Given};
use app::model::gate::{Facts, Gate};
use app::model::ids::{AccountId, ProposalId};
use app::model::policy::Cover;
use app::model::practice::Asked;
use app::model::proposal::ProposalState;
use sqlx::PgConnection;

use super::Service;
use super::fault::Shown;
use super::practices::asked;
use super::revisions::froze;
use crate::db;
use crate::db::ground::Ground;
use crate::db::revisions::Revision;

/// A proposal's case: what was frozen, what was said of it, by whom.
pub(super) struct Case {
    /// What the rules judge by.
    pub facts: Facts,
    /// The reviews behind `facts.given`, in the same order.
    pub reviews: Vec<db::reviews::Row>,
    /// By when they are to judge the newest revision.
    pub due: Option<String>,
}

impl Case {
    /// The gate.
    pub fn gate(&self) -> Gate {
        Gate::of(&self.facts)
    }
}

/// Reads the case of a proposal; whether its text is the newest revision's, and how its questions stand, the caller knows.
pub(super) async fn case(
    db: &mut PgConnection,
    ground: &Ground,
    newest: Option<&Revision>,
    text_as_revised: bool,
    practices: Option<Vec<Asked>>,
) -> sqlx::Result<Case> {
    let proposal = ground.proposal;
    let reviews = db::reviews::all(&mut *db, proposal).await?;
    let (authors, overrides) = match newest {
        Some(newest) => {
            let authors = db::authors::until(&mut *db, proposal, newest.seq).await?;
            (authors, db::overrides::of_revision(&mut *db, proposal, newest.number).await?)
        }
        None => Default::default(),
    };
    let policy = db::policies::of_design(&mut *db, ground.design).await?.policy;
    let revisions = db::revisions::judged(&mut *db, proposal, policy.cover == Cover::BySection).await?;
    let editorial = db::revisions::editorial(&mut *db, proposal).await?;
    let owners = db::owners::of_design(&mut *db, ground.design).await?;
    let by_section = policy.cover == Cover::BySection || !owners.is_empty();
    let facts = Facts {
        policy,
        accepted: if by_section { accepted(&mut *db, ground, &revisions).await? } else { Vec::new() },
        editorial,
        owners,
        state: ground.state,
        merged_version: ground.merged_version,
        revisions,
        given: reviews.iter().map(|review| review.given.clone()).collect::<Vec<Given>>(),
        authors: authors.iter().filter_map(|author| author.id).collect::<Vec<AccountId>>(),
        asked: db::reviews::awaited(&mut *db, proposal).await?,
        blocking: db::threads::blocking(&mut *db, proposal).await?,
        practices,
        architecture_errors: newest.and_then(|newest| newest.architecture_errors.clone()),
        overrides,
        text_as_revised,
        base: ground.base,
        version: ground.version,
    };
    Ok(Case { facts, reviews, due: ground.due.map(|due| due.to_string()) })
}

/// The case of a proposal whose text is taken to be its newest revision's: what people think of it, without a look at the live text.
pub(super) async fn case_as_revised(db: &mut PgConnection, ground: &Ground, newest: &Revision) -> Result<Case> {
    let practices = asked(db, ground, &newest.text).await?;
    case(db, ground, Some(newest), true, practices).await.shown()
}

/// The accepted texts that revisions are held against.
async fn accepted(db: &mut PgConnection, ground: &Ground, revisions: &[Frozen]) -> sqlx::Result<Vec<Accepted>> {
    let versions: Vec<i32> = revisions.iter().map(|revision| revision.base).chain([ground.base]).collect();
    db::versions::outlines(db, ground.design, &versions).await
}

impl Service {
    /// The case of a proposal as it is at this moment.
    pub(super) async fn case_now(&self, proposal: ProposalId) -> Result<Case> {
        let live = self.live_text(proposal).await?;
        let mut db = crate::db::begin(&self.db).await.shown()?;
        let ground = db::ground::find(&mut *db, proposal).await.shown()?.ok_or_else(|| AppError::not_found("proposal"))?;
        let newest = db::revisions::newest(&mut *db, proposal).await.shown()?;
        let same = newest.as_ref().is_some_and(|newest| ground.state == ProposalState::Merged || froze(newest, &ground.title, &live));
        let practices = asked(&mut db, &ground, &live).await?;
        case(&mut db, &ground, newest.as_ref(), same, practices).await.shown()
    }

    /// The committed live text; read before a connection is taken, because the room may need one itself.
    async fn live_text(&self, proposal: ProposalId) -> Result<String> {
        Ok(self.rooms.read(proposal).await.shown()?.text)
    }
}
