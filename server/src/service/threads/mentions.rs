//! People and groups that comments address: `@Ada Lovelace` becomes the mention that the editor's menu would write, and she is told.

use app::error::Result;
use app::model::account::Caller;
use app::model::ids::{AccountId, CommentId, TeamId, ThreadId};
use app::model::inbox::{Detail, Reason};
use app::model::named;
use sqlx::PgConnection;
use time::OffsetDateTime;

use crate::db;
use crate::db::ground::Ground;
use crate::db::inbox::Turn;
use crate::render;
use crate::service::fault::Shown;
use crate::service::mentions::{called, mentioned, tell};
use crate::service::{Service, prose};

impl Service {
    /// A comment as it is kept: checked, and with mentions where it addresses somebody of the team.
    pub(super) async fn worded(&self, team: TeamId, body: &str) -> Result<String> {
        let body = prose::required("body", body)?;
        let called = called(&self.db, team, body).await.shown()?;
        prose::required("body", &render::addressed(body, &called)).map(str::to_owned)
    }
}

/// Tells whom the caller's words of this moment in a thread mention, but for those who are `told_anyway`; answers whose inboxes changed.
pub(super) async fn tell_mentioned(
    tx: &mut PgConnection,
    caller: &Caller,
    thread: ThreadId,
    told_anyway: &[AccountId],
    at: OffsetDateTime,
) -> sqlx::Result<Vec<AccountId>> {
    let words = db::comments::written(&mut *tx, thread, caller.account, at).await?;
    tell_in_thread(tx, caller, thread, &words, told_anyway, at).await
}

/// Tells whom a comment mentions with these words and did with none of its earlier ones; answers whose inboxes changed.
pub(super) async fn tell_newly_mentioned(
    tx: &mut PgConnection,
    caller: &Caller,
    (team, thread, comment): (TeamId, ThreadId, CommentId),
    words: &str,
    at: OffsetDateTime,
) -> sqlx::Result<Vec<AccountId>> {
    let wordings = db::wordings::of(&mut *tx, comment).await?;
    let mentioning = wordings.iter().filter(|wording| named::may_mention(&wording.body));
    let before = mentioning.flat_map(|wording| render::names(&wording.body).mentioned).collect();
    let told: Vec<AccountId> = mentioned(&mut *tx, team, &before).await?.into_iter().flat_map(|mentioned| mentioned.people).collect();
    tell_in_thread(tx, caller, thread, words, &told, at).await
}

async fn tell_in_thread(
    tx: &mut PgConnection,
    caller: &Caller,
    thread: ThreadId,
    words: &str,
    told_anyway: &[AccountId],
    at: OffsetDateTime,
) -> sqlx::Result<Vec<AccountId>> {
    if !named::may_mention(words) {
        return Ok(Vec::new());
    }
    let row = db::threads::find(&mut *tx, thread).await?;
    let Some((home, row)) = row.and_then(|row| Some((row.home()?, row))) else { return Ok(Vec::new()) };
    let Some(Ground { team, .. }) = db::ground::find(&mut *tx, home).await? else { return Ok(Vec::new()) };
    let detail = Detail { quote: Some(row.passage.quote), ..Detail::default() };
    let turn = Turn { reason: Reason::Mentioned, team, proposal: home, thread: Some(thread), actor: caller.account, detail: &detail, at };
    tell(tx, words, told_anyway, turn).await
}
