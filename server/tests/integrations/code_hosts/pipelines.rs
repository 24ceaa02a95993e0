//! In GitLab a status must reach the pipeline that counts. The mock chooses one as `create_commit_status_service.rb` does.

use std::sync::{Arc, Mutex};

use model::integration::ConnectionKind::Gitlab;
use serde_json::{Value, json};
use sqlx::PgPool;
use time::Duration;

use super::host::{COMMIT, Host, NEXT_COMMIT, accept_design};
use crate::integrations::fixture::{Answer, Fixture, Received};

struct Project<'a> {
    host: Host<'a>,
    /// Oldest first. Each has its index as its id.
    pipelines: Arc<Mutex<Vec<Value>>>,
}

impl<'a> Project<'a> {
    async fn connect(f: &'a Fixture) -> Self {
        let project = Self { host: Host::connect(f, Gitlab, false).await, pipelines: Arc::default() };
        let shared = project.pipelines.clone();
        project.host.api.answer(move |request| answer(&mut shared.lock().unwrap(), request));
        project
    }

    /// Starts a pipeline, sends its event twice, and counts the statuses that follow.
    async fn run(&self, project: i64, name: &str, sha: &str) -> usize {
        let id = self.pipelines.lock().unwrap().len();
        self.pipelines.lock().unwrap().push(json!({ "id": id, "project_id": project, "ref": name, "sha": sha, "source": "push" }));
        let merge = name.split('/').nth(2).map(|number| json!({ "id": 900 + number.parse::<i64>().unwrap() }));
        let event = json!({
            "object_kind": "pipeline", "project": { "id": project }, "object_attributes": { "id": id, "sha": sha }, "merge_request": merge,
        });
        self.host.send(&event).await;
        self.host.send(&event).await;
        self.host.statuses().await.len()
    }

    fn states(&self) -> Value {
        self.pipelines.lock().unwrap().iter().map(|pipeline| pipeline["state"].clone()).collect()
    }
}

fn answer(pipelines: &mut Vec<Value>, request: &Received) -> Answer {
    let [.., project, _, last] = request.path.split('/').collect::<Vec<_>>()[..] else { panic!("a path of the API") };
    if request.method == "GET" {
        // A merge request's own pipelines come before its branch's (`pipelines_for_merge_request_finder.rb`).
        let newest = |start: &str| pipelines.iter().rfind(|pipeline| pipeline["ref"].as_str().unwrap().starts_with(start));
        let head = newest(&format!("refs/merge-requests/{last}/")).or(newest("ledger"));
        return Answer::json(200, json!({ "id": 900 + last.parse::<i64>().unwrap(), "source_branch": "ledger", "head_pipeline": head }));
    }
    let (status, project) = (request.json(), project.parse::<i64>().unwrap());
    let wanted = [("project_id", &json!(project)), ("sha", &json!(last)), ("id", &status["pipeline_id"]), ("ref", &status["ref"])];
    match pipelines.iter().rposition(|pipeline| wanted.iter().all(|(field, value)| value.is_null() || pipeline[*field] == **value)) {
        Some(index) => pipelines[index]["state"] = status["state"].clone(),
        None if status["pipeline_id"].is_null() => {
            let (id, name) = (pipelines.len(), status["ref"].as_str().unwrap_or("another-branch"));
            pipelines.push(json!({ "id": id, "project_id": project, "ref": name, "sha": last, "state": status["state"] }));
        }
        None => return Answer::json(404, json!({ "message": "404 Pipeline for pipeline_id, sha and ref Not Found" })),
    }
    Answer::json(201, status)
}

#[testkit::test]
async fn each_merge_requests_head_pipeline_gets_the_status_once_and_no_newer_one_takes_it(db: PgPool) {
    let f = Fixture::new(db).await;
    let project = Project::connect(&f).await;
    assert!(project.host.report(7, "D-1", COMMIT).await.is_empty(), "it waits for the pipeline");
    for (name, count) in [("ledger", 1), ("refs/merge-requests/7/head", 1), ("refs/merge-requests/8/head", 0), ("ledger", 0), ("v1", 0)] {
        assert_eq!(project.run(14, name, COMMIT).await, count, "{name}");
    }
    project.host.report(8, "The same code", COMMIT).await;
    assert_eq!(project.states(), json!(["failed", "failed", "failed", null, null]));
    accept_design(&f).await;
    project.host.statuses().await;
    assert_eq!(project.states(), json!(["failed", "success", "success", null, null]));
}

#[testkit::test]
async fn a_forks_status_follows_its_pipeline_to_the_parent_and_to_merged_results(db: PgPool) {
    let f = Fixture::new(db).await;
    let project = Project::connect(&f).await;
    let mut event = project.host.event(7, "D-1", COMMIT);
    event["object_attributes"]["source_project_id"] = json!(15);
    project.host.send(&event).await;
    project.run(15, "refs/merge-requests/7/head", COMMIT).await;
    project.run(14, "refs/merge-requests/7/head", COMMIT).await;
    project.run(14, "refs/merge-requests/7/merge", NEXT_COMMIT).await;
    assert_eq!(project.states(), json!(["failed", "failed", "failed"]));
}

#[testkit::test]
async fn a_commit_that_gets_no_pipeline_gets_its_status_on_the_branch(db: PgPool) {
    let f = Fixture::new(db).await;
    let project = Project::connect(&f).await;
    project.run(14, "ledger", COMMIT).await;
    project.pipelines.lock().unwrap()[0]["source"] = json!("external");
    project.run(14, "experiment", NEXT_COMMIT).await;
    project.host.report(7, "D-1", NEXT_COMMIT).await;
    f.deliver_after(Duration::MINUTE).await;
    assert_eq!(project.states(), json!([null, null, "failed"]));
    assert_eq!(project.pipelines.lock().unwrap()[2]["ref"], "ledger");
}

#[testkit::test]
async fn a_status_never_stands_in_for_late_tests(db: PgPool) {
    let f = Fixture::new(db).await;
    let project = Project::connect(&f).await;
    project.run(14, "ledger", COMMIT).await;
    project.host.report(7, "Tidy up", NEXT_COMMIT).await;
    f.deliver_after(Duration::minutes(10)).await;
    assert_eq!(project.states(), json!([null]));
    project.run(14, "ledger", NEXT_COMMIT).await;
    assert_eq!(project.states(), json!([null, "success"]));
}
