//! Who is mentioned by words that name people and groups, and telling them.

use std::collections::BTreeSet;

use app::model::account::Caller;
use app::model::ids::{AccountId, ProposalId, TeamId};
use app::model::inbox::{Detail, Reason, Within};
use app::model::named::Called;
use app::model::request::Party;
use sqlx::{PgConnection, PgExecutor};
use time::OffsetDateTime;

use crate::db;
use crate::db::inbox::Turn;
use crate::render;

/// So many people are told at once; a text that names more is a list of people.
const MOST: usize = 100;

/// People who are mentioned alike.
pub(super) struct Mentioned {
    /// The name of the group that they are mentioned as; none: each alone.
    pub group: Option<String>,
    /// Who they are.
    pub people: Vec<AccountId>,
}

/// Everybody who is mentioned, once: alone, or as one of the first of their groups.
pub(super) async fn mentioned(db: impl PgExecutor<'_>, team: TeamId, parties: &BTreeSet<Party>) -> sqlx::Result<Vec<Mentioned>> {
    let mut mentioned = vec![Mentioned { group: None, people: parties.iter().filter_map(|party| party.person()).collect() }];
    if parties.iter().any(|party| party.group().is_some()) {
        let groups = db::groups::of_team(db, team).await?.into_iter();
        mentioned.extend(groups.filter(|group| parties.contains(&Party::Group(group.id))).map(|group| Mentioned {
            group: Some(group.name),
            people: group.members.into_iter().filter_map(|member| member.id).collect(),
        }));
    }
    let mut told = BTreeSet::new();
    for Mentioned { people, .. } in &mut mentioned {
        people.retain(|account| told.len() < MOST && told.insert(*account));
    }
    mentioned.retain(|mentioned| !mentioned.people.is_empty());
    Ok(mentioned)
}

/// Those of a team whose name stands behind an `@` in these words.
pub(super) async fn called(db: impl PgExecutor<'_>, team: TeamId, words: &str) -> sqlx::Result<Vec<Called>> {
    if words.contains('@') { db::mentions::called(db, team, words).await } else { Ok(Vec::new()) }
}

/// A summary or a reason, which is kept as it was written.
pub(super) struct Words<'a> {
    pub team: TeamId,
    pub proposal: ProposalId,
    pub within: Within,
    pub text: &'a str,
}

/// Tells whom they call by name, but for those who are `told_anyway`; answers whose inboxes changed.
pub(super) async fn tell_named(
    tx: &mut PgConnection,
    caller: &Caller,
    Words { team, proposal, within, text }: Words<'_>,
    told_anyway: &[AccountId],
    at: OffsetDateTime,
) -> sqlx::Result<Vec<AccountId>> {
    let addressed = render::addressed(text, &called(&mut *tx, team, text).await?);
    let detail = Detail::mention(within, &render::unaddressed(text));
    let turn = Turn { reason: Reason::Mentioned, team, proposal, thread: None, actor: caller.account, detail: &detail, at };
    tell(tx, &addressed, told_anyway, turn).await
}

/// Makes it the turn of whom a Markdown text mentions, but not its writer's and not theirs who are `told_anyway`; answers whose it is.
pub(super) async fn tell(tx: &mut PgConnection, markdown: &str, told_anyway: &[AccountId], turn: Turn<'_>) -> sqlx::Result<Vec<AccountId>> {
    let mut told = Vec::new();
    for Mentioned { group, mut people } in mentioned(&mut *tx, turn.team, &render::names(markdown).mentioned).await? {
        people.retain(|account| *account != turn.actor && !told_anyway.contains(account));
        let detail = Detail { group, ..turn.detail.clone() };
        told.extend(db::inbox::put(&mut *tx, &people, Turn { detail: &detail, ..turn }).await?);
    }
    Ok(told)
}
