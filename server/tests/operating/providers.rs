//! Providers that would give strangers an account. Saving and listing a provider asks it nothing.

use model::instance::ProviderSettings;
use model::role::Role;
use serde_json::Value;
use sqlx::PgPool;
use tempfile::NamedTempFile;

use crate::common::Server;
use crate::common::port::free_port;
use crate::operating::support::{Finished, quorum, run, succeed, url_of};

const OWN: &str = "https://id.acme.example";
const GITLAB: &str = "https://gitlab.com";

async fn set(db: &PgPool, issuer: &str, flags: &[&str]) -> Finished {
    let secret = NamedTempFile::new().unwrap();
    std::fs::write(&secret, "secret").unwrap();
    let mut command = quorum(&url_of(db), &["provider", "set", "acme", "--client-id", "quorum", "--issuer", issuer]);
    run(command.args(flags).arg("--secret-file").arg(secret.path())).await
}

/// Returns the warnings of `provider list` and of `check`.
async fn warnings(db: &PgPool) -> [String; 2] {
    let listed = run(&mut quorum(&url_of(db), &["provider", "list"])).await;
    let checked = run(quorum(&url_of(db), &["check"]).env("QUORUM_LISTEN", format!("127.0.0.1:{}", free_port()))).await;
    [listed.err, checked.out.lines().filter(|line| line.starts_with("warning  sign-in")).collect()]
}

#[testkit::test(slow)]
async fn a_provider_where_anybody_has_an_account_needs_domains_or_invitations(db: PgPool) {
    let personal = "https://login.microsoftonline.com/9188040d-6c67-4c5b-b112-36a304b66dad/v2.0";
    for issuer in [GITLAB, "https://GitLab.com:443/.well-known/openid-configuration", "https://www.linkedin.com/oauth", personal] {
        let refused = set(&db, issuer, &[]).await;
        assert!(refused.code == Some(2) && refused.err.contains("Anybody can have an account"), "{issuer}: {refused:?}");
    }
    let trusted = set(&db, GITLAB, &["--domains", "acme.example", "--trusted"]).await;
    assert!(trusted.code == Some(2) && trusted.err.contains("cannot be trusted"), "{trusted:?}");
    for flags in [&["--domains", "acme.example"][..], &["--invited-only", "--domains", ""]] {
        let saved = set(&db, GITLAB, flags).await;
        assert!(saved.code == Some(0) && saved.err.lines().all(|line| line.contains(" security: ")), "{saved:?}");
        assert_eq!(warnings(&db).await, ["", ""]);
    }
}

#[testkit::test(slow)]
async fn omitted_options_keep_their_values(db: PgPool) {
    let server = Server::start(db.clone()).await;
    let stored = async || server.service.sign_in_status().await.unwrap().providers.remove(0).settings;
    let flags = ["--domains", "acme.example", "--trusted", "--invited-only", "--scopes", "email groups", "--groups-claim", "roles"];
    assert_eq!(set(&db, OWN, &flags).await.code, Some(0));
    let renamed = ProviderSettings { name: "Acme".into(), ..stored().await };
    assert_eq!(set(&db, OWN, &["--name", "Acme"]).await.code, Some(0));
    assert_eq!(stored().await, renamed);

    succeed(&mut quorum(&url_of(&db), &["provider", "set", "acme", "--trusted=false", "--invited-only=false"])).await;
    assert_eq!(stored().await, ProviderSettings { trusted: false, makes_accounts: true, ..renamed });
}

#[testkit::test(slow)]
async fn sign_up_for_everybody_must_be_asked_for(db: PgPool) {
    let server = Server::start(db.clone()).await;
    let olive = server.create_account("olive").await;
    server.make_operator(&olive).await;
    for (flags, is_saved) in [
        (&[][..], false),
        (&["--invited-only"], true),
        (&["--invited-only=false"], false),
        (&["--invited-only=false", "--domains", "acme.example"], true),
        (&["--domains", ""], false),
        (&["--everybody"], true),
        (&["--name", "Acme"], true),
    ] {
        let said = set(&db, OWN, flags).await;
        assert_eq!((said.code == Some(0), said.err.contains("Choose who gets an account")), (is_saved, !is_saved), "{flags:?}: {said:?}");
    }
    assert!(server.service.sign_in_status().await.unwrap().providers[0].settings.everybody);

    for (everybody, status) in [("false", 422), ("true", 200)] {
        let form = [("slug", "lab"), ("issuer", OWN), ("client_id", "1"), ("secret", "2"), ("groups_claim", "g")];
        let form = form.into_iter().chain([("makes_accounts", "true"), ("everybody", everybody)]);
        let form: Vec<_> = form.map(|(name, value)| (format!("provider[{name}]"), value)).collect();
        let form: Vec<_> = form.iter().map(|(name, value)| (name.as_str(), *value)).collect();
        assert_eq!(olive.rpc("operator/save_provider", &form).await.status, status);
    }
}

#[testkit::test(slow)]
async fn a_provider_with_neither_is_warned_of_everywhere(db: PgPool) {
    let server = Server::start(db.clone()).await;
    let olive = server.create_member(server.create_team("payments").await, "olive", Role::Admin).await;
    server.make_operator(&olive).await;
    let assert_warned = async |words: &str| {
        let page = olive.rpc("operator/sign_in", &[]).await.json::<Value>()["providers"][0]["warning"].to_string();
        for said in warnings(&db).await.into_iter().chain([page]) {
            assert!(said.contains(words), "{words}: {said}");
        }
    };
    let saved = set(&db, OWN, &["--everybody"]).await;
    assert!(saved.code == Some(0) && saved.err.contains("Everybody who can sign in at acme"), "{saved:?}");
    assert_warned("Everybody who can sign in at acme").await;

    let form =
        [("slug", "lab"), ("issuer", GITLAB), ("client_id", "1"), ("secret", "2"), ("groups_claim", "g"), ("makes_accounts", "true")];
    let form = form.map(|(name, value)| (format!("provider[{name}]"), value));
    let refused = olive.rpc("operator/save_provider", &form.each_ref().map(|(name, value)| (name.as_str(), *value))).await;
    assert!(refused.status == 422 && refused.text.contains("Anybody can have an account"), "{refused:?}");

    // As an earlier release stored it.
    sqlx::query("update providers set issuer = $1").bind(GITLAB).execute(&db).await.unwrap();
    assert_warned("only invited people get one here").await;
}
