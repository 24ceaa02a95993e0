//! A code host that keeps repositories, pull requests and statuses. Its answers follow GitHub's “Best practices for using the REST API”,
//! Gitea's `routers/api/v1` and GitLab's `doc/api/merge_requests.md`.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard};

use model::integration::ConnectionKind::{self, Github, Gitlab};
use serde_json::{Value, json};
use time::OffsetDateTime;
use time::format_description::well_known::Rfc3339;

use super::host::Host;
use crate::integrations::fixture::{Answer, Fixture, Received};

/// The id of the repository that has the pull requests.
pub const LEDGER: i64 = 14;
/// The newest commit of the branch `release/#1`, which has a merge queue.
pub const BASE: &str = "380387fbc80638b734a49e1be1c4dfec1c01b33c";

#[derive(Default)]
pub struct State {
    pub names: BTreeMap<i64, String>,
    /// The former name of [`LEDGER`], which redirects until another repository takes it.
    former: String,
    pub pulls: BTreeMap<i64, Value>,
    /// The newest state of each commit in each repository.
    statuses: BTreeMap<(i64, String), String>,
    /// The branches of GitHub's merge queue, each with its commit. `None` if the token may not read contents.
    pub queue: Option<Vec<(String, String)>>,
    /// What it answers to everything instead.
    pub error: Option<u16>,
    /// As with GitHub's scope `repo:status`, which cannot read a private repository.
    pub is_write_only: bool,
    /// Whether most of GitHub's rate limit is used, until an hour later.
    pub is_limit_low: bool,
}

pub struct Forge<'a> {
    pub host: Host<'a>,
    state: Arc<Mutex<State>>,
}

impl<'a> Forge<'a> {
    pub async fn connect(fixture: &'a Fixture, kind: ConnectionKind) -> Self {
        let host = Host::connect(fixture, kind, false).await;
        let state = Arc::new(Mutex::new(State { names: [(LEDGER, "acme/ledger".into())].into(), ..State::default() }));
        let (shared, url) = (state.clone(), host.api.url.clone());
        host.api.answer(move |request| shared.lock().unwrap().answer(kind, &url, request));
        Self { host, state }
    }

    pub fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap()
    }

    pub fn rename(&self, to: &str) {
        let mut state = self.state();
        state.former = state.names.insert(LEDGER, to.into()).unwrap();
    }

    /// Opens or changes a pull request without telling Quorum. Its commit is named after its number.
    pub fn write(&self, number: i64, title: &str, state: &str) {
        let now = self.host.now().format(&Rfc3339).unwrap();
        // A real page of these is far larger than any other answer that Quorum reads.
        let pull = json!({ "id": 900 + number, "title": title, "state": state, "updated_at": now, "labels": ["x".repeat(9_000)] });
        self.state().pulls.insert(number, pull);
    }

    /// Returns the event of a pull request's last change. Both have one time, because Quorum ignores a page that is older than an event.
    pub fn event(&self, number: i64) -> Value {
        let pull = self.state().pulls[&number].clone();
        let changed_at = OffsetDateTime::parse(pull["updated_at"].as_str().unwrap(), &Rfc3339).unwrap();
        self.host.event_at(changed_at, number, pull["title"].as_str().unwrap(), &commit(number))
    }

    /// Opens a pull request, sends its event and lets the server work.
    pub async fn open(&self, number: i64, title: &str) {
        self.write(number, title, "open");
        let mut event = self.event(number);
        event["repository"] = json!({ "id": LEDGER, "full_name": self.state().names[&LEDGER] });
        self.host.send(&event).await;
        self.host.fixture.deliver().await;
    }

    /// Returns whether a pull request may be merged, or `None` if it has no status.
    pub fn passes(&self, number: i64) -> Option<bool> {
        self.state().statuses.get(&(LEDGER, commit(number))).map(|state| state == "success")
    }
}

pub fn commit(number: i64) -> String {
    format!("{number:040}")
}

impl State {
    fn answer(&mut self, kind: ConnectionKind, url: &str, request: &Received) -> Answer {
        let is_read = request.method == "GET";
        if let Some(code) = self.error.or((self.is_write_only && is_read).then_some(404)) {
            return Answer::json(code, json!({ "message": "No" }));
        }
        let (api, rest) = request.path.split_at("/api/v1".len());
        let (path, query) = rest.split_once('?').unwrap_or((rest, ""));
        let (key, below) = match &path.split('/').collect::<Vec<_>>()[1..] {
            ["repos", owner, name, below @ ..] if kind != Gitlab => (format!("{owner}/{name}"), below.to_vec()),
            ["repositories", id, below @ ..] if kind == Github || below.is_empty() => ((*id).to_owned(), below.to_vec()),
            ["projects", key, below @ ..] if kind == Gitlab => (key.replace("%2F", "/"), below.to_vec()),
            _ => return Answer::status(404),
        };
        let Some((&id, name)) = self.names.iter().find(|(id, name)| id.to_string() == key || **name == key) else {
            let (target, code) = match kind {
                _ if key != self.former => return Answer::status(404),
                Github => (format!("{url}{api}/repositories/{LEDGER}"), if is_read { 301 } else { 307 }),
                Gitlab => (format!("{url}{api}/projects/{LEDGER}"), 301),
                _ => (format!("{api}/repos/{}", self.names[&LEDGER]), 301),
            };
            let location = below.iter().fold(target, |path, part| format!("{path}/{part}"));
            return Answer::status(code).header("location", format!("{location}?{query}").trim_end_matches('?'));
        };
        let field = if kind == Gitlab { "path_with_namespace" } else { "full_name" };
        match below[..] {
            [] => Answer::json(200, json!({ "id": id, field: name })),
            ["statuses", sha] if !is_read => {
                self.statuses.insert((id, sha.into()), request.json()["state"].as_str().unwrap().into());
                Answer::json(201, request.json())
            }
            ["git", "matching-refs", "heads", "gh-readonly-queue"] => match &self.queue {
                Some(queue) => {
                    Answer::json(200, queue.iter().map(|(name, sha)| json!({ "ref": name, "object": { "sha": sha } })).collect())
                }
                None => Answer::json(403, json!({ "message": "Resource not accessible by personal access token" })),
            },
            ["compare", "release", range] => Answer::json(200, json!({ "ahead_by": u8::from(range != format!("%231...{BASE}")) })),
            ["pulls" | "merge_requests"] => self.list(kind, id, query),
            ["pulls" | "merge_requests", number] if id == LEDGER && self.pulls.contains_key(&number.parse::<i64>().unwrap()) => {
                Answer::json(200, self.describe(kind, number.parse().unwrap()))
            }
            _ => Answer::status(404),
        }
    }

    /// Gives at most ten on a page, as a Gitea may be set up to do.
    fn list(&self, kind: ConnectionKind, id: i64, query: &str) -> Answer {
        let query: BTreeMap<&str, &str> = query.split('&').filter_map(|pair| pair.split_once('=')).collect();
        assert_eq!(query["state"], if kind == Gitlab { "opened" } else { "open" });
        let page: usize = query["page"].parse().unwrap();
        let open = self.pulls.iter().rev().filter(|(_, pull)| id == LEDGER && pull["state"] == "open");
        let rest: Vec<Value> = open.skip((page - 1) * 10).map(|(number, _)| self.describe(kind, *number)).collect();
        let answer = Answer::json(200, json!(rest[..rest.len().min(10)]))
            .header("x-ratelimit-limit", "5000")
            .header("x-ratelimit-remaining", if self.is_limit_low { "2000" } else { "4000" })
            .header("x-ratelimit-reset", "99999999999");
        if rest.len() > 10 { answer.header("link", &format!(r#"<?page={}>; rel="next""#, page + 1)) } else { answer }
    }

    fn describe(&self, kind: ConnectionKind, number: i64) -> Value {
        let (mut pull, name) = (self.pulls[&number].clone(), &self.names[&LEDGER]);
        let state = pull["state"].as_str().unwrap().to_owned();
        if kind == Gitlab && pull["head_pipeline"].is_null() {
            pull["head_pipeline"] = json!({ "id": number, "sha": commit(number) });
        }
        let more = if kind == Gitlab {
            json!({
                "iid": number, "state": if state == "open" { "opened" } else { state.as_str() }, "sha": commit(number), "source_branch": "ledger",
                "project_id": LEDGER, "source_project_id": LEDGER, "target_project_id": LEDGER,
                "references": { "full": format!("{name}!{number}") },
                "web_url": format!("https://git.example.org/{name}/-/merge_requests/{number}"),
            })
        } else {
            json!({
                "number": number, "state": if state == "open" { "open" } else { "closed" }, "merged": state == "merged",
                "head": { "sha": commit(number), "ref": "ledger", "label": "ledger" }, "base": { "repo": { "id": LEDGER, "full_name": name } },
                "html_url": format!("https://git.example.org/{name}/pull/{number}"),
            })
        };
        pull.as_object_mut().unwrap().extend(more.as_object().unwrap().clone());
        pull
    }
}
