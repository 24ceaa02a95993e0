//! The same review leaves the same record, whether it went through the pages, REST or MCP.

use api::designs::GetDecision;
use api::why::ListPassageMarks;
use model::why::ExplainedText;
use rand::SeedableRng;
use rand::rngs::StdRng;
use serde_json::{Value, json};
use sqlx::PgPool;
use testkit::random::cases;
use time::OffsetDateTime;
use time::format_description::well_known::Rfc3339;

use self::door::{Team, Who};
use self::plan::{DUE, Plan};
use crate::common::Server;

mod door;
mod plan;
mod play;
mod steps;

#[testkit::test]
async fn a_review_leaves_the_same_record_by_every_door(db: PgPool) {
    let (count, first) = cases("QUORUM_RECORDS", 2);
    let server = Server::start(db).await;
    let teams = Team::for_each_door(&server).await;
    for seed in first..first + count {
        let mut random = StdRng::seed_from_u64(seed);
        let plan = Plan::new(seed, &mut random);
        let mut records = Vec::new();
        for team in &teams {
            let number = play::review(team, &plan, &mut random).await;
            records.push((team.door, read_record(team, number, &plan).await));
        }
        let ((_, by_pages), mut differences) = (&records[0], Vec::new());
        for (door, record) in &records[1..] {
            for ((name, expected), (_, found)) in by_pages.iter().zip(record).filter(|(expected, found)| expected != found) {
                let first = expected.lines().zip(found.lines()).find(|(expected, found)| expected != found);
                differences.push(format!("{name}, by the pages and by {door:?}: {first:?}"));
            }
        }
        assert!(differences.is_empty(), "seed {seed}: {differences:#?}\n{plan:?}");
    }
}

/// Checks the record against the plan, and returns all that a reader can get of it, each part under a name.
async fn read_record(team: &Team<'_>, number: i32, plan: &Plan) -> Vec<(&'static str, String)> {
    let (slug, design) = (team.slug.to_owned(), format!("/teams/{}/designs/{number}", team.slug));
    let decision = team.page(Who::Fay, GetDecision { team: slug.clone(), number, version: 1 }).await;
    assert_eq!((decision.accepted_risks.len(), decision.disagreements.len()), (plan.risks(), plan.disagreements()), "{plan:?}");
    let marks = team.page(Who::Fay, ListPassageMarks { text: ExplainedText::Accepted { team: slug, number, version: 1 } }).await;
    let endings: Vec<&str> = marks.iter().filter(|mark| mark.place.is_some()).filter_map(|mark| mark.ending.as_deref()).collect();
    assert_eq!(endings, plan.endings(), "{:?}: {plan:?}", team.door);

    let mut exported = Vec::new();
    let mut after = Some(String::new());
    while let Some(cursor) = after {
        let page = team.get(&format!("/teams/{}/archive/files?design={number}{cursor}", team.slug)).await;
        exported
            .extend(page["items"].as_array().unwrap().iter().map(|file| format!("{}\n{}", file["path"], file["text"].as_str().unwrap())));
        after = page["next"].as_str().map(|next| format!("&after={next}"));
    }
    assert!(exported.iter().any(|file| file.contains("Objection 0.")), "the export has the discussion");
    let tool = async |tool: &str, name: String| team.tool(Who::Fay, tool, json!({ "name": name })).await;
    let parts = [
        ("the record's page", to_text(json!(decision))),
        ("the lines of Why?", to_text(json!(marks))),
        ("the record by REST", to_text(team.get(&format!("{design}/decisions/1")).await)),
        ("the standing by REST", to_text(team.get(&format!("{design}/standing")).await)),
        ("Why? by REST", to_text(team.get(&format!("{design}/why")).await)),
        ("the record by MCP", tool("decision", format!("D-{number}@v1")).await),
        ("the standing by MCP", tool("decision", format!("D-{number}")).await),
        ("Why? by MCP", tool("why", format!("D-{number}")).await),
        ("the export", exported.join("\n")),
    ];
    parts.map(|(name, text)| (name, without_door(&text.replace(team.slug, "team")))).into()
}

/// Leaves out ids, times and the names of tokens.
fn to_text(mut value: Value) -> String {
    fn clear(value: &mut Value) {
        match value {
            Value::Object(fields) => {
                fields.remove("via");
                fields.values_mut().for_each(clear);
            }
            Value::Array(items) => items.iter_mut().for_each(clear),
            Value::String(text) if text.parse::<uuid::Uuid>().is_ok() || OffsetDateTime::parse(text, &Rfc3339).is_ok() => {
                *value = Value::Null;
            }
            _ => {}
        }
    }
    clear(&mut value);
    format!("{value:#}")
}

/// Does the same within sentences.
fn without_door(text: &str) -> String {
    let mut text = text.replace(", via test", "").replace(" (via test)", "").replace(DUE, "the due date").into_bytes();
    for shape in ["########-####-####-####-############", "####-##-##", "##:##:##", "##:##"].map(str::as_bytes) {
        let fits = |part: &[u8]| part.iter().zip(shape).all(|(byte, sign)| byte == sign || *sign == b'#' && byte.is_ascii_hexdigit());
        for start in 0..=text.len().saturating_sub(shape.len()) {
            if let Some(part) = text.get_mut(start..start + shape.len()).filter(|part| fits(part)) {
                part.copy_from_slice(shape);
            }
        }
    }
    String::from_utf8(text).unwrap()
}
