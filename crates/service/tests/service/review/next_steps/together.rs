//! What must hold once Di writes too, and Eve is asked before she has joined. The tables are the witnesses.

use api::accounts::AcceptInvitation;
use api::designs::GetHistory;
use api::invitations::InvitePeople;
use api::proposals::RefreshProposal;
use api::reviews::GetReviewBoard;
use api::sharing::AskInvited;
use model::account::Caller;
use model::error::Result;
use model::revision::ComparisonSide::Live;
use model::role::Role;
use model::token::Scope;
use testkit::world::{SLUG, used_token};
use uuid::Uuid;

use super::Scene;

impl Scene {
    pub fn is_eve_invited(&self) -> bool {
        self.invitation.lock().unwrap().is_some()
    }

    pub async fn members(&self) -> Vec<&Caller> {
        let world = &self.world;
        let has_joined = world.service.call(&world.eve, GetReviewBoard { proposal: self.proposal }).await.is_ok();
        [&world.ada, &world.bo, &world.cy, &world.di, &world.vi].into_iter().chain(has_joined.then_some(&world.eve)).collect()
    }

    pub async fn invite_or_join(&self) -> Result<()> {
        let (world, secret) = (&self.world, self.invitation.lock().unwrap().take());
        if let Some(invitation) = secret {
            world.service.call(&world.eve, AcceptInvitation { invitation }).await.unwrap();
            let page = self.page(&world.eve).await;
            assert_eq!((page.asked, page.asked_to_look), (page.state.is_open(), !page.state.is_open()));
            return Ok(());
        }
        let email = world.eve.email.clone();
        let invited = world.service.call(&world.di, InvitePeople { team: SLUG.into(), emails: email.clone(), role: Role::Editor }).await?;
        *self.invitation.lock().unwrap() = invited[0].link.as_ref().map(|new| new.link.rsplit('/').next().unwrap().to_owned());
        world.service.call(&world.ada, AskInvited { team: SLUG.into(), number: self.design, proposal: Some(2), email, review: true }).await
    }

    /// Returns each draft's words and writer, whether it is shared, and who started its thread.
    pub async fn drafts(&self) -> Vec<(String, Uuid, bool, Option<Uuid>)> {
        let all = "select body, account, is_shared, (select created_by from threads where id = thread) from drafts where proposal = $1";
        sqlx::query_as(all).bind(self.proposal.0).fetch_all(&self.world.db).await.unwrap()
    }

    /// Returns how many answers of another author's were seen.
    pub async fn assert_drafts_are_private(&self) -> usize {
        let (world, proposal, drafts, mut shared) = (&self.world, self.proposal, self.drafts().await, 0);
        for who in self.members().await.into_iter().filter(|who| drafts.iter().any(|(_, writer, ..)| *writer != who.account.0)) {
            let token = Caller { token: Some(used_token(world.team, Scope::Write)), ..who.clone() };
            let page = world.service.call(who, RefreshProposal { proposal, from: None, to: Some(Live), me: true }).await.unwrap();
            let history = world.service.call(who, GetHistory { team: SLUG.into(), number: self.design, after: None }).await.unwrap();
            let indexed: Vec<String> = sqlx::query_scalar("select body from remarks").fetch_all(&world.db).await.unwrap();
            let elsewhere = format!("{:?}", (self.threads(&token).await, self.row(who).await, self.email(who).await, history, indexed));
            for (words, _, is_shared, starter) in drafts.iter().filter(|(_, writer, ..)| *writer != who.account.0) {
                let may_see = *is_shared && page.page.is_author(who.account) && *starter != Some(who.account.0);
                assert_eq!(serde_json::to_string(&page).unwrap().contains(words), may_see, "{} and {words}", who.name);
                assert!(!elsewhere.contains(words), "{} finds {words}", who.name);
                shared += usize::from(may_see);
            }
        }
        shared
    }

    pub async fn assert_every_awaited_approval_would_count(&self) {
        let (world, proposal) = (&self.world, self.proposal);
        let seq = db::revisions::find_latest(&world.db, proposal).await.unwrap().map_or(0, |newest| newest.seq);
        let board = world.service.call(&world.vi, GetReviewBoard { proposal }).await.unwrap();
        let facts =
            db::next_steps::load(&world.db, &[proposal], world.vi.account, world.service.clock().now()).await.unwrap().remove(0).facts;
        for author in db::authors::list_up_to(&world.db, proposal, seq).await.unwrap() {
            assert!(
                !facts.awaited.contains(&author) && board.reviewers.iter().all(|one| !one.awaited || one.person != author),
                "{author:?}"
            );
        }
    }
}
