//! Says what somebody would leave behind. Of a design that the viewer cannot read, it gives only the number.

use api::hand_over::{GetHoldings, ListHoldings, ListLeavers};
use async_trait::async_trait;
use db::connections::ConnectionRow;
use db::holdings::HeldDesign;
use db::teams::TeamRow;
use model::account::{Caller, Person};
use model::hand_over::Holdings;
use model::ids::{AccountId, TeamId};
use model::integration::Purpose;
use model::role::Role;
use model::sentence::join_with_others;

use crate::access::require_operator;
use crate::{Error, Handle, Result, Service};

/// Keeps a sentence readable.
const MAX_NAMED: usize = 20;

#[async_trait]
impl Handle<GetHoldings> for Service {
    async fn handle(&self, caller: &Caller, GetHoldings { team, account }: GetHoldings) -> Result<Holdings> {
        let team = self.authorize_admin(caller, &team).await?.team;
        let team = db::teams::find_by_id(&self.db, team).await?.ok_or_else(|| Error::not_found("team"))?;
        self.load_holdings(team, account, Some(caller.account)).await
    }
}

#[async_trait]
impl Handle<ListHoldings> for Service {
    async fn handle(&self, caller: &Caller, ListHoldings { account }: ListHoldings) -> Result<Vec<Holdings>> {
        require_operator(caller)?;
        self.list_holdings(account, Some(caller.account)).await
    }
}

#[async_trait]
impl Handle<ListLeavers> for Service {
    async fn handle(&self, caller: &Caller, ListLeavers { team }: ListLeavers) -> Result<Vec<Person>> {
        Ok(db::holdings::list_leavers(&self.db, self.authorize_admin(caller, &team).await?.team).await?)
    }
}

impl Service {
    /// Lists what somebody holds in each team where that is anything. Without a `viewer`, designs have only numbers.
    pub async fn list_holdings(&self, account: AccountId, viewer: Option<AccountId>) -> Result<Vec<Holdings>> {
        let mut all = Vec::new();
        for team in db::holdings::list_teams(&self.db, account).await? {
            all.push(self.load_holdings(team, account, viewer).await?);
        }
        all.retain(|holdings| !holdings.passes_on.is_empty() || !holdings.notes.is_empty());
        Ok(all)
    }

    /// Returns what somebody holds in one team, for the command line.
    pub async fn holdings_by_slug(&self, slug: &str, account: AccountId) -> Result<Holdings> {
        let team = db::teams::find_by_id(&self.db, self.team_by_slug(slug).await?).await?;
        self.load_holdings(team.ok_or_else(|| Error::not_found("team"))?, account, None).await
    }

    async fn load_holdings(&self, team: TeamRow, account: AccountId, viewer: Option<AccountId>) -> Result<Holdings> {
        let designs = db::holdings::list_designs(&self.db, (team.id, account), viewer, self.clock.now()).await?;
        let labels = db::holdings::list_labels(&self.db, team.id, account).await?;
        let named = |has: fn(&HeldDesign) -> bool| designs.iter().filter(|design| has(design)).map(name).collect();
        let passes_on = sentences([
            ("Owns {}.", named(|design| design.owns)),
            ("Owns sections of {}.", named(|design| design.owns_section)),
            ("Owns the changes labelled {}.", labels.iter().map(|label| format!("#{label}")).collect()),
            ("Is the only reader of {}.", named(|design| design.is_only_reader)),
            ("Has drafts or open proposals in {}.", named(|design| design.has_proposals)),
            ("Has open comments or follow-ups in {}.", named(|design| design.has_points)),
            ("Is asked to review {}.", named(|design| design.has_reviews)),
        ]);
        let mut notes = sentences([
            ("A successor becomes a reader of the restricted {}.", named(|design| design.restricted && is_theirs(design))),
            ("Their guest links stop working: {}.", designs.iter().filter(|design| !design.guests.is_empty()).map(with_guests).collect()),
            ("Their blocking comments in {} stay open until somebody resolves them.", named(|design| design.blocks)),
        ]);
        notes.extend(self.describe_connections(team.id, account, viewer).await?);
        let successors = if passes_on.is_empty() { Vec::new() } else { db::holdings::list_successors(&self.db, team.id, account).await? };
        Ok(Holdings { team: team.slug, team_name: team.name, passes_on, notes, successors })
    }

    /// No successor gets a connection, because only an admin who knows where it leads should take it over.
    async fn describe_connections(&self, team: TeamId, account: AccountId, viewer: Option<AccountId>) -> Result<Vec<String>> {
        let sees_names = match viewer {
            Some(viewer) => db::teams::find_role(&self.db, team, viewer).await? == Some(Role::Admin),
            None => true,
        };
        let name = |row: &ConnectionRow| {
            let place = format!("{} at {}", row.kind.title(), row.label);
            row.name.as_ref().filter(|_| sees_names).map_or_else(|| place.clone(), |name| format!("“{name}” ({place})"))
        };
        let rows = db::connections::list(&self.db, Some(team), None).await?;
        let (hosts, others): (Vec<_>, Vec<_>) =
            rows.iter().filter(|row| row.keeper() == Some(account)).partition(|row| row.kind.purpose() == Purpose::CodeHost);
        Ok(sentences([
            (
                "Once they have left, these integrations are off until an admin takes them over under Integrations: {}.",
                others.into_iter().map(name).collect(),
            ),
            (
                "These code hosts go on setting statuses with their token, so an admin should replace it under Integrations: {}.",
                hosts.into_iter().map(name).collect(),
            ),
        ]))
    }
}

/// Returns whether a design needs a successor.
pub(super) fn is_theirs(design: &HeldDesign) -> bool {
    design.owns || design.owns_section || design.is_only_reader
}

fn name(design: &HeldDesign) -> String {
    design.title.as_ref().map_or_else(|| format!("D-{}", design.number), |title| format!("D-{} “{title}”", design.number))
}

fn with_guests(design: &HeldDesign) -> String {
    if design.title.is_some() { format!("{} ({})", name(design), design.guests.join(", ")) } else { name(design) }
}

/// Puts each list into its sentence, and leaves out the empty ones.
fn sentences<const N: usize>(lists: [(&str, Vec<String>); N]) -> Vec<String> {
    let sentence = |(pattern, mut names): (&str, Vec<String>)| {
        let others = names.split_off(names.len().min(MAX_NAMED)).len();
        pattern.replace("{}", &join_with_others(names, others))
    };
    lists.into_iter().filter(|(_, names)| !names.is_empty()).map(sentence).collect()
}
