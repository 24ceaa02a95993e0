//! Filtering and exporting security events.

use std::collections::HashSet;

use model::page::Page;
use model::sign_in::SecurityEvent;
use sqlx::PgPool;

use crate::common::{Person, Server};
use crate::signing_in::provider_cli::quorum;

async fn start(db: PgPool) -> (Server, Person) {
    let server = Server::start(db).await;
    let (olive, zoe) = (server.create_account("olive").await, server.create_account("zoe").await);
    server.make_operator(&olive).await;
    zoe.rpc("accounts/rename", &[("name", "=Zoë")]).await.assert_ok();
    let events = "
        insert into security_events (id, at, action, actor, subject, address, detail) values
            (gen_random_uuid(), '2020-01-01 23:59:59Z', 'signed_in', $2, null, '192.0.2.7', 'one'),
            (gen_random_uuid(), '2020-01-02 00:00:00Z', 'suspended', $1, $2, null, 'two'),
            (gen_random_uuid(), '2020-01-03 00:00:00Z', 'signed_in', $1, $1, null, '100%')";
    sqlx::query(events).bind(olive.account.0).bind(zoe.account.0).execute(&server.db).await.unwrap();
    (server, olive)
}

#[testkit::test(slow)]
async fn events_are_found_by_action_person_days_and_text(db: PgPool) {
    let (server, olive) = start(db).await;
    for (form, days) in [
        (vec![("filter[action]", "signed_in")], vec![3, 1]),
        (vec![("filter[person]", " ZOË ")], vec![2, 1]),
        (vec![("filter[person]", "olive@example.org"), ("filter[action]", "Signed in")], vec![3]),
        (vec![("filter[from]", "2020-01-02"), ("filter[to]", "2020-01-02")], vec![2]),
        (vec![("filter[to]", "2020-01-01")], vec![1]),
        (vec![("filter[text]", "account suspended: two")], vec![2]),
        (vec![("filter[text]", "192.0.2.")], vec![1]),
        (vec![("filter[text]", "%")], vec![3]),
    ] {
        let page: Page<SecurityEvent> = olive.rpc("operator/find_events", &form).await.json();
        assert_eq!(page.items.iter().map(|event| event.at.day()).collect::<Vec<u8>>(), days, "{form:?}");
    }
    assert_eq!(
        quorum(&server, "events --action suspended").await.unwrap(),
        "2020-01-02T00:00:00Z\tsuspended\tolive\t=Zoë\t-\tAccount suspended: two"
    );
    for (flags, cause) in
        [("--action login", "signed_in"), ("--from 1.2.2020", "2027-01-31"), ("--from 2020-01-02 --to 2020-01-01", "before")]
    {
        assert!(quorum(&server, &format!("events {flags}")).await.unwrap_err().contains(cause), "{flags}");
    }
}

#[testkit::test(slow)]
async fn an_export_has_every_match_once_as_text_and_is_recorded(db: PgPool) {
    let (server, olive) = start(db).await;
    let row = r#"2020-01-02T00:00:00Z,"suspended","Account suspended","olive","olive@example.org","'=Zoë","zoe@example.org",,"two""#;
    let file = quorum(&server, "events --action suspended --csv").await.unwrap();
    assert_eq!(file, format!("\u{feff}time,action,description,actor,actor_email,subject,subject_email,ip_address,detail\r\n{row}"));

    let many = "insert into security_events (id, at, action, detail)
        select gen_random_uuid(), '2021-01-01Z', 'joined', 'team ' || number from generate_series(1, 2500) as number";
    sqlx::query(many).execute(&server.db).await.unwrap();
    let answer = olive.browser.get("/operator/events.csv?action=joined&person=&from=").await;
    assert_eq!(answer.header("content-type"), "text/csv; charset=utf-8");
    assert_eq!((answer.text.lines().count(), answer.text.lines().collect::<HashSet<_>>().len()), (2501, 2501));
    assert_eq!(quorum(&server, "events --action joined --limit 120").await.unwrap().lines().count(), 120);
    assert_eq!(quorum(&server, "events --action events_exported").await.unwrap().lines().count(), 2);
}
