//! What references and gates mean after a design has moved to another team.

use api::designs::{ArchiveDesign, CreateProposal, GetClearance, GetDesignCards, ListBacklinks, ReadAccepted};
use api::proposals::MergeProposal;
use api::readers::SetRestricted;
use api::team_life::MoveDesign;
use api::threads::ListThreads;
use model::account::Caller;
use model::ids::{ProposalId, TeamId};
use model::review::Verdict;
use model::role::Role;
use model::thread::Kind;
use model::token::Scope;
use service::DesignImport;
use sqlx::PgPool;
use testkit::world::{SLUG, World, used_token};

const THERE: &str = "elsewhere";

/// Each team has three designs, and then payments/D-2 becomes elsewhere/D-4. Vi reads only the old team, and Eve only the new one.
async fn world_after_move(db: PgPool, text: &str) -> World {
    let world = World::new(db).await;
    for (who, role) in [(&world.di, Role::Admin), (&world.ada, Role::Editor), (&world.bo, Role::Editor)] {
        world.service.ensure_member(THERE, &who.email, role).await.unwrap();
    }
    for team in [SLUG, THERE] {
        for text in ["Words.\n", if team == SLUG { text } else { "Words.\n" }, "See D-2.\n"] {
            let import = DesignImport { title: "Ledger".into(), markdown: text.into(), restricted: false };
            let design = world.service.import_design(&world.ada, team, import).await.unwrap();
            if team == SLUG && design.number < 3 {
                merge(&world, design.proposal).await;
            }
        }
    }
    let source = "insert into sources (design, team, path) select id, team, 'adr/2.md' from designs where number = 2 and version = 1";
    sqlx::query(source).execute(&world.db).await.unwrap();
    move_design(&world, SLUG, 2, THERE).await;
    world
}

async fn merge(world: &World, proposal: ProposalId) {
    let revision = world.send(proposal).await.unwrap();
    world.review(&world.bo, proposal, revision, Verdict::Approve).await.unwrap();
    world.service.call(&world.ada, MergeProposal::new(proposal, revision)).await.unwrap();
}

async fn move_design(world: &World, team: &str, number: i32, to: &str) {
    world.service.call(&world.di, MoveDesign { team: team.into(), number, to: to.into() }).await.unwrap();
    world.service.run_due_jobs().await.unwrap();
}

async fn propose(world: &World, text: &str) -> ProposalId {
    let propose = CreateProposal { team: THERE.into(), number: 4, title: "More".into(), why: String::new() };
    let (proposal, _) = world.service.call(&world.ada, propose).await.unwrap();
    world.write(&world.ada, proposal, text).await;
    proposal
}

async fn purge(world: &World, team: &str) {
    let delete = "update teams set archived_at = 'epoch', deleted_at = 'epoch' where slug = $1";
    sqlx::query(delete).bind(team).execute(&world.db).await.unwrap();
    world.service.clean_up().await;
}

/// Returns where the links in an answer lead, such as `payments/1`.
fn links_in(answer: &serde_json::Value) -> String {
    let json = answer.to_string().replace("/designs/", "/");
    json.split(r#"href=\"/teams/"#).skip(1).map(|rest| rest.split_once('\\').unwrap().0).collect::<Vec<_>>().join(" ")
}

async fn links(world: &World, team: &str, number: i32) -> String {
    links_in(&serde_json::json!(world.service.call(&world.di, ReadAccepted { team: team.into(), number }).await.unwrap()))
}

async fn backlinks(world: &World, who: &Caller, team: &str, number: i32) -> String {
    let page = world.service.call(who, ListBacklinks { team: team.into(), number, after: None }).await.unwrap();
    page.items.iter().map(|link| format!("{}/{}", link.team.as_deref().unwrap_or(team), link.number)).collect::<Vec<_>>().join(" ")
}

async fn blocker(world: &World, who: &Caller, version: Option<i32>, proposal: Option<i32>) -> String {
    world.service.call(who, GetClearance { team: SLUG.into(), number: 2, version, proposal }).await.unwrap().blocker().unwrap_or_default()
}

#[testkit::test]
async fn carried_names_keep_their_meaning_and_new_ones_mean_the_new_team(db: PgPool) {
    let world = world_after_move(db, "D-1, itself as D-2, the unknown D-4, and [a file](1.md).\n").await;
    assert_eq!(links(&world, THERE, 4).await, "payments/1 elsewhere/4 payments/files/adr/1.md");
    let proposal = propose(&world, "D-1, D-2, D-4, and now D-3.\n").await;
    merge(&world, proposal).await;
    assert_eq!(links(&world, THERE, 4).await, "payments/1 elsewhere/4 elsewhere/3");

    move_design(&world, THERE, 4, SLUG).await;
    assert_eq!(links(&world, SLUG, 4).await, "payments/1 payments/4 elsewhere/3");
    world.service.call(&world.di, SetRestricted { team: THERE.into(), number: 3, restricted: true }).await.unwrap();
    assert_eq!(links(&world, SLUG, 4).await, "payments/1 payments/4");
}

#[testkit::test]
async fn a_comment_means_by_a_name_what_the_text_means(db: PgPool) {
    let world = world_after_move(db, "See D-1.\n").await;
    let proposal = propose(&world, "See D-1 again.\n").await;
    world.start_thread(&world.bo, proposal, "again", Kind::Question).await;
    sqlx::query("update comments set body = 'D-1 or D-3?'").execute(&world.db).await.unwrap();
    let threads = world.service.call(&world.bo, ListThreads { proposal }).await.unwrap();
    assert_eq!(links_in(&serde_json::json!(threads)), "payments/1 elsewhere/3");
}

#[testkit::test]
async fn designs_that_leave_a_team_together_stay_linked_after_its_removal(db: PgPool) {
    let world = world_after_move(db, "D-1 and D-3.\n").await;
    move_design(&world, SLUG, 1, THERE).await;
    assert_eq!(links(&world, THERE, 4).await, "elsewhere/5 payments/3");
    purge(&world, SLUG).await;
    assert_eq!(links(&world, THERE, 4).await, "elsewhere/5");
    assert_eq!(backlinks(&world, &world.eve, THERE, 5).await, "elsewhere/4");
}

#[testkit::test]
async fn backlinks_cross_teams_only_for_readers_of_both(db: PgPool) {
    let world = world_after_move(db, "D-1 and D-2.\n").await;
    for (who, team, number, expected) in [
        (&world.bo, SLUG, 1, "elsewhere/4"),
        (&world.vi, SLUG, 1, ""),
        (&world.bo, SLUG, 2, "payments/3"),
        (&world.bo, THERE, 1, ""),
        (&world.bo, THERE, 4, "payments/3"),
        (&world.eve, THERE, 4, ""),
    ] {
        assert_eq!(backlinks(&world, who, team, number).await, expected, "{team}/D-{number} for {}", who.email);
    }
    world.service.call(&world.di, SetRestricted { team: SLUG.into(), number: 3, restricted: true }).await.unwrap();
    assert_eq!(backlinks(&world, &world.bo, THERE, 4).await, "");
    let card = world.service.call(&world.vi, GetDesignCards { team: SLUG.into(), numbers: vec![2] }).await.unwrap().remove(0);
    assert_eq!(card.moved_to.unwrap().to_string(), "elsewhere/D-4");
}

#[testkit::test]
async fn the_gate_of_the_old_number_follows_the_design_without_telling_its_state(db: PgPool) {
    let world = world_after_move(db, "Words.\n").await;
    let (vi, held) = (&world.vi, "It was moved to elsewhere/D-4, which does not pass or is restricted.");
    for (version, proposal) in [(None, None), (Some(1), None), (None, Some(1))] {
        assert_eq!(blocker(&world, vi, version, proposal).await, "");
    }
    assert!(blocker(&world, vi, Some(2), None).await.ends_with("where its versions start again at 1."));
    let team = sqlx::query_scalar("select id from teams where slug = $1").bind(SLUG).fetch_one(&world.db).await.unwrap();
    let with_token = Caller { token: Some(used_token(TeamId(team), Scope::Read)), ..world.di.clone() };
    for (restricted, expected) in [(true, held), (false, "")] {
        world.service.call(&world.di, SetRestricted { team: THERE.into(), number: 4, restricted }).await.unwrap();
        assert_eq!([blocker(&world, vi, None, None).await, blocker(&world, &world.di, None, None).await], [expected, ""]);
        assert_eq!(blocker(&world, &with_token, None, None).await, expected);
    }
    for (since, expected) in [(Some(world.service.clock().now()), held), (None, "")] {
        let delete = sqlx::query("update teams set archived_at = $2, deleted_at = $2 where slug = $1");
        delete.bind(THERE).bind(since).execute(&world.db).await.unwrap();
        assert_eq!(blocker(&world, vi, None, None).await, expected);
    }

    merge(&world, propose(&world, "Other words.\n").await).await;
    move_design(&world, THERE, 4, SLUG).await;
    for (archived, expected) in [(true, held), (false, "")] {
        world.service.call(&world.di, ArchiveDesign { team: SLUG.into(), number: 4, archived }).await.unwrap();
        assert_eq!(blocker(&world, vi, None, None).await, expected);
    }
    purge(&world, THERE).await;
    assert_eq!(blocker(&world, vi, None, None).await, "");
    assert_eq!(blocker(&world, vi, Some(1), None).await, "It was moved to payments/D-4, and has a newer version.");
}
