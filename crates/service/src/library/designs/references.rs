//! References to designs in texts: autocompletion, cards and backlinks.

use api::designs::{FindDesigns, GetCarriedNames, GetDesignCards, ListBacklinks};
use async_trait::async_trait;
use model::account::Caller;
use model::design::{Backlink, DesignCard};
use model::page::Page;
use model::references::CarriedNames;
use model::role::Permission;
use render::search::fold::fold;

use crate::input::keyset;
use crate::people::account_limits::Cost;
use crate::{Error, Handle, Result, Service};

/// Cards per request; no screen shows more references.
const MAX_CARDS: usize = 100;

/// Designs in the autocompletion menu.
const MAX_COMPLETIONS: i64 = 10;

/// Characters of the query that are used; no title is longer.
const MAX_QUERY_CHARS: usize = 200;

const PAGE_SIZE: i64 = 50;

#[async_trait]
impl Handle<GetDesignCards> for Service {
    async fn handle(&self, caller: &Caller, GetDesignCards { team, numbers }: GetDesignCards) -> Result<Vec<DesignCard>> {
        let grant = self.authorize_team(caller, &team, Permission::Read).await?;
        if numbers.len() > MAX_CARDS {
            return Err(Error::invalid("numbers", "Request at most 100 designs at once."));
        }
        self.cards_with_statuses(db::designs::list_cards(&self.db, grant.team, caller.account, &numbers, self.clock.now()).await?).await
    }
}

#[async_trait]
impl Handle<FindDesigns> for Service {
    async fn handle(&self, caller: &Caller, FindDesigns { team, like: search, in_effect }: FindDesigns) -> Result<Vec<DesignCard>> {
        let grant = self.authorize_team(caller, &team, Permission::Read).await?;
        self.charge(caller, Cost::Search)?;
        let typed = fold(&search.chars().take(MAX_QUERY_CHARS).collect::<String>());
        let words: Vec<String> = typed.split_whitespace().map(str::to_owned).collect();
        let number = typed.trim();
        let number = (!number.is_empty() && number.bytes().all(|byte| byte.is_ascii_digit())).then_some(number);
        self.cards_with_statuses(
            db::designs::search_cards(&self.db, grant.team, caller.account, (number, &words), in_effect, MAX_COMPLETIONS, self.clock.now())
                .await?,
        )
        .await
    }
}

#[async_trait]
impl Handle<ListBacklinks> for Service {
    async fn handle(&self, caller: &Caller, ListBacklinks { team, number, after }: ListBacklinks) -> Result<Page<Backlink>> {
        let (grant, design) = self.authorize_design(caller, &team, number, Permission::Read).await?;
        let cursor = after.as_deref().map(|cursor| cursor.split_once('.').unwrap_or((cursor, "")));
        let before = cursor.map(|(number, team)| keyset::parse_number(number).map(|number| (number, team))).transpose()?;
        let rows = db::backlinks::list(
            &self.db,
            (grant.team, design),
            caller.account,
            caller.token.is_none(),
            before,
            PAGE_SIZE + 1,
            self.clock.now(),
        )
        .await?;
        let (items, next) = keyset::page(rows, PAGE_SIZE, |Backlink { number, team, .. }| match team {
            Some(team) => format!("{number}.{team}"),
            None => number.to_string(),
        });
        Ok(Page { items, next })
    }
}

#[async_trait]
impl Handle<GetCarriedNames> for Service {
    async fn handle(&self, caller: &Caller, GetCarriedNames { team, number }: GetCarriedNames) -> Result<CarriedNames> {
        let (_, design) = self.authorize_design(caller, &team, number, Permission::Read).await?;
        Ok(db::moves::load_names(&self.db, design).await?)
    }
}
