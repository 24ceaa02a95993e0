//! A team whose Quorum sends its e-mail to a server that misbehaves.

use mail::Mailer;
use model::ids::TeamId;
use model::instance::InstanceStatus;
use model::mailing::Delivery;
use model::role::Role;
use model::team::Invitation;
use sqlx::PgPool;
use time::Duration;
use tokio_util::sync::CancellationToken;

use crate::common::{Person, Server, ServerOptions};
use crate::notifications::mail_server::{Encryption, MailServer};

pub struct Office {
    pub server: Server,
    pub mail: MailServer,
    pub team: TeamId,
    /// An admin, and the operator.
    pub ada: Person,
}

impl Office {
    pub async fn open(db: PgPool) -> Self {
        let mail = MailServer::start(Encryption::Off).await;
        Self::open_with(db, mail.clone(), mail.mailer()).await
    }

    pub async fn open_with(db: PgPool, mail: MailServer, mailer: Mailer) -> Self {
        let server = Server::start_with(db, ServerOptions { mailer: Some(mailer), ..ServerOptions::default() }).await;
        let team = server.create_team("payments").await;
        let ada = server.create_member(team, "ada", Role::Admin).await;
        server.make_operator(&ada).await;
        // Only a closed tracker can be waited for. It still runs new tasks.
        server.service.tasks().close();
        Self { server, mail, team, ada }
    }

    /// Waits until the attempts that have begun are over.
    pub async fn settle(&self) {
        self.server.service.tasks().wait().await;
    }

    /// Advances the clock, makes the attempts that are due, and returns how many succeeded.
    pub async fn retry_after(&self, time: Duration) -> usize {
        self.settle().await;
        self.server.advance_clock(time);
        self.server.service.send_due_mail(&CancellationToken::new()).await.unwrap()
    }

    /// Returns the secret of the link that the inviter is shown.
    pub async fn invite(&self, email: &str) -> String {
        let link = self.ada.invite("payments", email, "viewer").await;
        assert!(link.mailed);
        link.link.rsplit('/').next().unwrap().into()
    }

    pub async fn invitations(&self) -> Vec<Invitation> {
        self.ada.rpc("teams/invitations", &[("team", "payments")]).await.json()
    }

    /// Returns what the newest invitation's row says of its e-mail.
    pub async fn delivery(&self) -> Option<Delivery> {
        self.invitations().await[0].mail
    }

    pub async fn status(&self) -> InstanceStatus {
        self.ada.rpc("operator/status", &[]).await.json()
    }

    pub async fn forget_password(&self, email: &str) -> (u16, String) {
        let answer = self.server.browser().rpc("accounts/forget_password", &[("email", email)]).await;
        (answer.status, answer.text)
    }
}
