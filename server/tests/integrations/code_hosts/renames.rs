//! Repositories that get another name or owner.

use model::design::DesignState::{Accepted, Withdrawn};
use model::integration::ConnectionKind::{Gitea, Github, Gitlab};
use sqlx::PgPool;
use time::Duration;

use super::forge::{Forge, LEDGER};
use super::host::{COMMIT, Host, accept_design, change_state, design};
use crate::integrations::fixture::{Answer, Fixture, Receiver};

/// Makes a pull request known by its repository's name alone, as the first release stored it.
async fn open_without_id(forge: &Forge<'_>, number: i64) {
    forge.write(number, "D-1", "open");
    forge.host.send(&forge.event(number)).await;
    forge.host.statuses().await;
}

#[testkit::test]
async fn a_status_follows_its_repository_also_if_another_takes_the_old_name(db: PgPool) {
    let f = Fixture::new(db).await;
    accept_design(&f).await;
    let mut forges = Vec::new();
    for kind in [Github, Gitea, Gitlab] {
        let forge = Forge::connect(&f, kind).await;
        forge.open(7, "D-1").await;
        forges.push(forge);
    }
    for (name, taken, state) in [("acme/books", None, Withdrawn), ("bank/books", Some("acme/books"), Accepted)] {
        for forge in &forges {
            forge.rename(name);
            forge.state().names.extend(taken.map(|taken| (LEDGER + 1, taken.to_owned())));
        }
        change_state(&f, 1, state, None).await;
        f.deliver_after(Duration::MINUTE).await;
        assert_eq!(forges.iter().map(|forge| forge.passes(7)).collect::<Vec<_>>(), [Some(state == Accepted); 3], "{name}");
    }
    f.deliver_after(Duration::hours(2)).await;
    for pull in design(&f, 1).await.pull_requests {
        assert!(pull.name.starts_with("bank/books") && pull.url.as_ref().unwrap().contains("/bank/books/"), "{pull:?}");
    }
}

#[testkit::test]
async fn a_pull_request_from_before_ids_follows_a_redirect_and_learns_its_id(db: PgPool) {
    let f = Fixture::new(db).await;
    accept_design(&f).await;
    let forges = [Forge::connect(&f, Github).await, Forge::connect(&f, Gitea).await];
    for forge in &forges {
        open_without_id(forge, 7).await;
        forge.rename("acme/books");
    }
    change_state(&f, 1, Withdrawn, None).await;
    f.deliver().await;
    assert!(forges.iter().all(|forge| forge.passes(7) == Some(false)));
    f.deliver_after(Duration::hours(2)).await;
    for forge in &forges {
        forge.rename("bank/books");
        forge.state().names.extend([(1, "acme/ledger".into()), (2, "acme/books".into())]);
    }
    change_state(&f, 1, Accepted, None).await;
    f.deliver().await;
    assert!(forges.iter().all(|forge| forge.passes(7) == Some(true)));
}

#[testkit::test]
async fn no_status_goes_to_a_namesake_if_the_repository_cannot_be_found(db: PgPool) {
    let f = Fixture::new(db).await;
    accept_design(&f).await;
    let (gone, unknown) = (Forge::connect(&f, Github).await, Forge::connect(&f, Gitea).await);
    gone.open(7, "D-1").await;
    open_without_id(&unknown, 7).await;
    for forge in [&gone, &unknown] {
        forge.state().names = [(LEDGER + 1, "acme/ledger".into())].into();
    }
    f.deliver_after(Duration::hours(2)).await;
    change_state(&f, 1, Withdrawn, None).await;
    for forge in [&gone, &unknown] {
        forge.host.api.take();
    }
    for forge in [&gone, &unknown] {
        assert_eq!(forge.host.statuses().await, [""; 0]);
        assert!(f.connection(forge.host.id).await.problem.unwrap().contains("Another repository"));
    }
}

#[testkit::test]
async fn a_token_that_can_only_set_statuses_follows_a_rename_and_never_leaves_its_host(db: PgPool) {
    let f = Fixture::new(db).await;
    let (forge, elsewhere) = (Forge::connect(&f, Github).await, Receiver::start().await);
    forge.state().is_write_only = true;
    forge.open(7, "D-1").await;
    forge.rename("acme/books");
    accept_design(&f).await;
    f.deliver_after(Duration::hours(2)).await;
    assert_eq!((forge.passes(7), f.connection(forge.host.id).await.problem), (Some(true), None));

    let (host, location) = (Host::connect(&f, Github, false).await, format!("{}/api/v3/repositories/14", elsewhere.url));
    host.api.answer(move |_| Answer::status(307).header("location", &location));
    host.report(7, "D-1", COMMIT).await;
    assert!(elsewhere.take().is_empty() && f.connection(host.id).await.problem.unwrap().contains("redirects"));
}
