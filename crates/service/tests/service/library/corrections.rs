//! An admin corrects what an import made of a file.

use api::archives::{AttachFile, CorrectImport, ExportFiles, GetInventory, ImportFile, ImportState, ListImports};
use api::decision_log::ListDecisionRows;
use api::designs::{BrowseDesigns, CreateProposal, DeleteDesign, GetClearance, GetHistory, ListProposals, ReadAccepted};
use api::proposals::MergeProposal;
use api::reviews::NameAuthors;
use api::standing::GetStanding;
use api::team_life::MoveDesign;
use model::error::Result;
use model::gate::RequirementName;
use model::ids::ProposalId;
use model::review::Verdict;
use model::role::Role;
use model::thread::Kind;
use serde_json::{Value, json};
use sqlx::PgPool;
use testkit::world::{SLUG, World, conflict_code, invalid_field, read};

const TEXT: &str = "\u{feff}# Ledger\r\n\r\nTwo\u{a0}tables drift apart. See [the paper](raft.pdf).\r\n";

/// Imports a design by Ada, as Di, and returns its proposal.
pub async fn import(world: &World, number: i32, state: impl serde::Serialize) -> ProposalId {
    sqlx::query("update accounts set email_confirmed_at = now()").execute(&world.db).await.unwrap();
    let file = json!({
        "team": SLUG, "path": format!("{number}.md"), "number": number, "fingerprint": "f", "title": "Ledger", "state": state,
        "text": TEXT, "date": "2018", "authors": [{ "name": "Ada", "email": world.ada.email }],
    });
    world.service.call(&world.di, read::<ImportFile>(file).unwrap()).await.unwrap();
    world.service.call(&world.di, ListProposals { team: SLUG.into(), number, after: None }).await.unwrap().items[0].id
}

/// It is of D-7, unless it names another.
pub fn correction(mut fields: Value) -> CorrectImport {
    (fields["team"], fields["number"]) = (SLUG.into(), fields["number"].as_i64().unwrap_or(7).into());
    read(fields).unwrap()
}

pub fn attachment() -> AttachFile {
    AttachFile { team: SLUG.into(), parent: "7.md".into(), address: "raft.pdf".into(), path: "raft.pdf".into(), content: "JVBERi0x".into() }
}

async fn correct(world: &World, fields: Value) -> Result<()> {
    world.service.call(&world.di, correction(fields)).await
}

async fn audit_error(world: &World) -> Option<String> {
    world.service.audit_verify(Some(SLUG), None).await.unwrap().remove(0).error
}

/// All that lists, search, the gate and an export say of a design, with its number and all ids taken out.
async fn told(world: &World, number: i32) -> String {
    while world.service.rank_due_designs().await.unwrap() > 0 {}
    let (service, who, team) = (&world.service, &world.di, || SLUG.to_owned());
    let mut gate = service.call(who, GetClearance { team: team(), number, version: None, proposal: None }).await.unwrap();
    let open = std::mem::take(&mut gate.proposals).len();
    let browse = |search: &str| read::<BrowseDesigns>(json!({ "team": SLUG, "query": { "filter": { "search": search } } })).unwrap();
    let lists = json!([
        service.call(who, ListDecisionRows { team: Some(team()), ..ListDecisionRows::default() }).await.unwrap().page.items,
        service.call(who, browse("")).await.unwrap().page.items,
        service.call(who, browse("drift")).await.unwrap().page.items,
        service.call(who, GetInventory { team: team(), repository: None }).await.unwrap().designs,
        service.call(who, ListImports { team: team(), design: None }).await.unwrap().items,
    ]);
    let is_own = |row: &&Value| row["number"] == number || row.to_string().contains(&format!("/designs/{number}"));
    let rows: Vec<&Value> = lists.as_array().unwrap().iter().flat_map(|list| list.as_array().unwrap()).filter(is_own).collect();
    assert!(rows.len() >= 4, "{lists}");
    let standing = service.call(who, GetStanding { team: team(), number }).await.unwrap();
    let files = service.call(who, ExportFiles { team: team(), design: Some(number), after: None }).await.unwrap().items;
    assert_eq!(files[0].text.as_deref(), Some(TEXT));
    let all = json!([gate, open, rows, standing, files]).to_string().replace(r#""has_moved_on":true"#, r#""has_moved_on":false"#);
    all.split('"').filter(|part| part.parse::<uuid::Uuid>().is_err()).collect::<String>().replace(&number.to_string(), "N")
}

#[testkit::test]
async fn a_corrected_design_is_told_as_one_that_arrived_in_that_state(db: PgPool) {
    let world = World::new(db).await;
    let (designs, mut expected) = ((900_001..).zip(ImportState::ALL), Vec::new());
    for (number, state) in designs.clone() {
        import(&world, number, state).await;
        expected.push(told(&world, number).await);
    }
    for (number, from) in designs {
        for (to, expected) in ImportState::ALL.iter().zip(&expected) {
            correct(&world, json!({ "number": number, "state": from })).await.unwrap();
            correct(&world, json!({ "number": number, "state": to })).await.unwrap();
            assert_eq!(&told(&world, number).await, expected, "{from:?} to {to:?}");
        }
    }
    assert_eq!(audit_error(&world).await, None);
}

#[testkit::test(own_database)]
async fn a_correction_is_appended_once_and_the_old_decision_is_still_verified(db: PgPool) {
    let world = World::new(db).await;
    import(&world, 7, "accepted").await;
    import(&world, 8, "accepted").await;
    for _ in 0..2 {
        correct(&world, json!({ "title": " Books ", "date": "2018-02-05", "authors": [{ "name": "Owen" }], "successor": 8 }))
            .await
            .unwrap();
    }
    let history = world.service.call(&world.vi, GetHistory { team: SLUG.into(), number: 7, after: None }).await.unwrap().items;
    let sentence = "corrected the import: the title from “Ledger” to “Books”, the state from accepted to superseded, \
                    the date from 2018 to 2018-02-05, the successor from none to D-8 and the authors";
    assert_eq!(history.iter().map(|entry| &entry.what).collect::<Vec<_>>(), [sentence, "imported it as “Ledger”"]);
    let now = told(&world, 7).await;
    assert!(["Decision: Books", "Written by: Owen", "5 Feb 2018"].iter().all(|words| now.contains(words)) && !now.contains("Ada"), "{now}");
    for (field, value) in [("successor", json!(7)), ("successor", json!(8)), ("date", json!("soon")), ("title", json!(" "))] {
        assert_eq!(invalid_field(correct(&world, json!({ "number": 8, field: value })).await), field);
    }

    assert_eq!(audit_error(&world).await, None);
    let mut writer = world.db.acquire().await.unwrap();
    for (tampering, complaint) in [
        ("alter table audit disable trigger user; delete from audit where entry like '%import_corrected%'", "no entry says"),
        ("update corrected_decisions set text = 'Other'", "the text of version 1 of D-7"),
        ("delete from corrected_decisions", "of the decision on version 1 of D-7 does not match"),
    ] {
        sqlx::raw_sql(tampering).execute(&mut *writer).await.unwrap();
        let error = audit_error(&world).await.unwrap();
        assert!(error.contains(complaint), "{tampering}: {error}");
    }
}

#[testkit::test]
async fn a_design_that_becomes_a_draft_needs_a_whole_review(db: PgPool) {
    let world = World::new(db).await;
    let proposal = import(&world, 7, "accepted").await;
    correct(&world, json!({ "state": "proposed", "authors": [] })).await.unwrap();
    assert_eq!(
        conflict_code(world.service.call(&world.di, DeleteDesign { team: SLUG.into(), number: 7, title: "Ledger".into() }).await),
        "decided"
    );
    world.write(&world.di, proposal, "# Ledger\n\nOne table.\n").await;
    assert_eq!(conflict_code(correct(&world, json!({ "state": "accepted" })).await), "edited");
    assert_eq!(world.send(proposal).await.unwrap(), 1);
    assert_eq!(conflict_code(correct(&world, json!({ "title": "Books" })).await), "in-use");
    world.review(&world.ada, proposal, 1, Verdict::Approve).await.unwrap();
    assert!(world.unmet_requirements(proposal).await.contains(&RequirementName::AuthorsKnown), "git was not asked for its authors");
    world.service.call(&world.di, NameAuthors { proposal, seq: 1, emails: Vec::new() }).await.unwrap();
    assert!(world.unmet_requirements(proposal).await.contains(&RequirementName::Approved), "she wrote the file");
    world.review(&world.bo, proposal, 1, Verdict::Approve).await.unwrap();
    world.service.call(&world.di, MergeProposal::new(proposal, 1)).await.unwrap();
    assert_eq!(conflict_code(correct(&world, json!({ "state": "rejected" })).await), "in-use");
    assert_eq!(audit_error(&world).await, None);
}

#[testkit::test]
async fn what_people_have_built_on_is_neither_corrected_nor_undone(db: PgPool) {
    let world = World::new(db).await;
    import(&world, 1, "proposed").await;
    correct(&world, json!({ "number": 1, "state": "accepted" })).await.unwrap();
    world
        .service
        .call(&world.ada, CreateProposal { team: SLUG.into(), number: 1, title: "More".into(), why: String::new() })
        .await
        .unwrap();
    world.start_thread(&world.bo, import(&world, 2, "proposed").await, "Ledger", Kind::Question).await;
    import(&world, 3, "accepted").await;
    let name = "set local session_replication_role = replica;
        insert into named_designs (pull_request, nth, team, number) select id, 1, team, number from designs where number = 3";
    sqlx::raw_sql(name).execute(&world.db).await.unwrap();
    for (number, why) in [(1, "a later proposal"), (2, "a comment"), (3, "a pull request")] {
        for fields in [json!({ "number": number, "state": "rejected" }), json!({ "number": number, "undo": true })] {
            assert!(correct(&world, fields).await.unwrap_err().to_string().contains(why), "{why}");
        }
    }
}

#[testkit::test]
async fn a_moved_design_takes_its_attachments_along_and_is_no_longer_corrected(db: PgPool) {
    let world = World::new(db).await;
    import(&world, 7, "accepted").await;
    world.service.call(&world.di, attachment()).await.unwrap();
    world.service.ensure_member("elsewhere", "di@example.org", Role::Admin).await.unwrap();
    world.service.call(&world.di, MoveDesign { team: SLUG.into(), number: 7, to: "elsewhere".into() }).await.unwrap();
    let html = world.service.call(&world.di, ReadAccepted { team: "elsewhere".into(), number: 1 }).await.unwrap().html;
    let id = json!(html).to_string().split_once("/teams/elsewhere/attachments/").unwrap().1[..36].to_owned();
    assert_eq!(world.service.get_attachment(&world.di, "elsewhere", &id).await.unwrap().1, b"%PDF-1");
    assert!(world.service.get_attachment(&world.ada, SLUG, &id).await.is_err());
    assert_eq!(conflict_code(correct(&world, json!({ "state": "rejected" })).await), "in-use");
}
