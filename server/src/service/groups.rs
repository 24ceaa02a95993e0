//! Groups: the port's methods. Each change waits for merges under way, because a group may have to approve what they merge, and is recorded.

use app::backend::Groups;
use app::error::{AppError, Result};
use app::model::account::Caller;
use app::model::group::Group;
use app::model::ids::{AccountId, GroupId, TeamId};
use app::model::role::Act;
use app::model::sentence::and_others;
use async_trait::async_trait;
use serde_json::json;
use sqlx::PgConnection;

use super::fault::Shown;
use super::{Service, access, audit, forms};
use crate::clock::fresh_id;
use crate::db;

/// What happens to a group.
#[derive(Clone, Copy)]
enum Change<'a> {
    Make(&'a str),
    Rename(&'a str),
    Remove,
    PutIn(AccountId),
    TakeOut(AccountId),
}

#[async_trait]
impl Groups for Service {
    async fn groups(&self, caller: &Caller, team: &str) -> Result<Vec<Group>> {
        let team = self.in_team(caller, team, Act::Read).await?.team;
        db::groups::of_team(&self.db, team).await.shown()
    }

    async fn make_group(&self, caller: &Caller, team: &str, name: &str) -> Result<()> {
        self.change_group(caller, team, GroupId(fresh_id()), Change::Make(name)).await
    }

    async fn rename_group(&self, caller: &Caller, team: &str, group: GroupId, name: &str) -> Result<()> {
        self.change_group(caller, team, group, Change::Rename(name)).await
    }

    async fn remove_group(&self, caller: &Caller, team: &str, group: GroupId) -> Result<()> {
        self.change_group(caller, team, group, Change::Remove).await
    }

    async fn put_in_group(&self, caller: &Caller, team: &str, group: GroupId, email: &str) -> Result<()> {
        let of = self.administered(caller, team).await?.team;
        let person = self.reviewer_named(of, "email", email).await?.person();
        let no_person = || AppError::invalid("email", "Name a person by their e-mail address: there are no groups in groups.");
        let account = person.ok_or_else(no_person)?;
        self.change_group(caller, team, group, Change::PutIn(account)).await
    }

    async fn take_out_of_group(&self, caller: &Caller, team: &str, group: GroupId, account: AccountId) -> Result<()> {
        self.change_group(caller, team, group, Change::TakeOut(account)).await
    }
}

impl Service {
    async fn change_group(&self, caller: &Caller, slug: &str, id: GroupId, change: Change<'_>) -> Result<()> {
        let team = self.administered(caller, slug).await?.team;
        let mut tx = crate::db::begin(&self.db).await.shown()?;
        db::policies::lock(&mut *tx, team).await.shown()?;
        access::in_team(&mut *tx, caller, slug, Act::Administer).await?;
        let before = db::groups::of_team(&mut *tx, team).await.shown()?;
        possible(&before, id, change)?;
        apply(&mut tx, team, id, change).await?;
        let after = db::groups::of_team(&mut *tx, team).await.shown()?;
        if after == before {
            return Ok(());
        }
        // As it is now, so that each entry says who could answer for it from then on; null: it is gone.
        let what = json!({ "id": id, "group": after.into_iter().find(|group| group.id == id) });
        let event = audit::Event { team, by: Some(caller.account), did: "group_changed", what };
        audit::append(&mut tx, event, self.clock.now()).await.shown()?;
        tx.commit().await.shown()
    }
}

/// Whether a team with these groups can have that change.
fn possible(groups: &[Group], id: GroupId, change: Change<'_>) -> Result<()> {
    if let Change::Make(_) = change {
        let full = || AppError::conflict("too-many-groups", "This team has 100 groups. Remove one that nobody needs first.");
        return if groups.len() < Group::PER_TEAM { Ok(()) } else { Err(full()) };
    }
    let group = groups.iter().find(|group| group.id == id).ok_or_else(|| AppError::not_found("group"))?;
    if matches!(change, Change::PutIn(_)) && group.members.len() >= Group::MEMBERS {
        return Err(AppError::conflict(
            "group-full",
            format!("@{} has 100 members. Take somebody out first, or make another group.", group.name),
        ));
    }
    Ok(())
}

async fn apply(tx: &mut PgConnection, team: TeamId, id: GroupId, change: Change<'_>) -> Result<()> {
    match change {
        Change::Make(typed) => {
            let name = named(typed)?;
            db::groups::insert(tx, team, id, name, || taken(name)).await.shown()
        }
        Change::Rename(typed) => {
            let name = named(typed)?;
            db::groups::rename(tx, id, name, || taken(name)).await.shown()
        }
        Change::Remove => {
            // With it a gate would silently ask for less.
            let owns = db::owners::designs_of(&mut *tx, id).await.shown()?;
            if !owns.is_empty() {
                let designs = and_others(owns.iter().map(|number| format!("D-{number}")).collect(), 0);
                return Err(AppError::conflict(
                    "owns-sections",
                    format!("The group owns sections of {designs}. Give them to somebody else first."),
                ));
            }
            db::groups::remove(tx, id).await.shown()
        }
        Change::PutIn(account) => db::groups::put_in(tx, team, id, account).await.shown(),
        Change::TakeOut(account) => db::groups::take_out(tx, id, account).await.shown(),
    }
}

/// A group's name, typed with its `@` or without.
fn named(typed: &str) -> Result<&str> {
    let name = typed.trim();
    let rules = "Use 1 to 39 lower-case letters, digits and hyphens, beginning with a letter or digit.";
    forms::slug(name.strip_prefix('@').unwrap_or(name)).map_err(|_| AppError::invalid("name", rules))
}

fn taken(name: &str) -> AppError {
    AppError::invalid("name", format!("There is a group @{name} already. Choose another name."))
}
