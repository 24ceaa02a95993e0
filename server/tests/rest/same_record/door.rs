//! One team for each door, and its members' requests.

use api::Operation;
use model::ids::AccountId;
use model::role::Role;
use model::token::Scope;
use reqwest::Method;
use serde_json::Value;
use service::{Handle, Service};

use crate::common::{Person, Server, TestResponse, mcp};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Door {
    Pages,
    Rest,
    Mcp,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Who {
    Mira,
    Fay,
    Jonas,
    Di,
}

impl Who {
    pub fn name(self) -> &'static str {
        ["mira", "fay", "jonas", "di"][self as usize]
    }
}

/// A team whose members use one door.
pub struct Team<'a> {
    pub door: Door,
    pub slug: &'static str,
    pub server: &'a Server,
    /// Each with their token, in the order of [`Who`].
    members: Vec<(Person, String)>,
}

impl<'a> Team<'a> {
    /// The pages come first. The teams have the same members, so that their records name the same people.
    pub async fn for_each_door(server: &'a Server) -> Vec<Self> {
        let mut people = Vec::new();
        for (who, role) in [(Who::Mira, Role::Editor), (Who::Fay, Role::Commenter), (Who::Jonas, Role::Commenter), (Who::Di, Role::Admin)] {
            people.push((server.create_account(who.name()).await, role));
        }
        let mut teams = Vec::new();
        for (door, slug) in [(Door::Pages, "bypages"), (Door::Rest, "byrest"), (Door::Mcp, "bymcp")] {
            let (team, mut members) = (server.create_team(slug).await, Vec::new());
            for (person, role) in &people {
                server.add_member(team, person, *role).await;
                members.push((person.clone(), server.create_token(person, team, Scope::Write).await));
            }
            teams.push(Self { door, slug, server, members });
        }
        teams
    }

    pub fn account(&self, who: Who) -> AccountId {
        self.members[who as usize].0.account
    }

    /// Calls an operation as a page does.
    pub async fn page<O: Operation>(&self, who: Who, operation: O) -> O::Output
    where
        Service: Handle<O>,
    {
        self.server.service.call(&self.members[who as usize].0.caller(), operation).await.unwrap()
    }

    pub async fn rest(&self, who: Who, method: Method, path: &str, body: Option<Value>) -> Value {
        let mut request = self.server.browser().request_without_origin(method, &format!("/api/v1{path}"));
        if let Some(body) = body {
            request = request.json(&body);
        }
        let response = TestResponse::send(request.bearer_auth(&self.members[who as usize].1)).await;
        response.assert_ok();
        if response.text.is_empty() { Value::Null } else { response.json() }
    }

    pub async fn get(&self, path: &str) -> Value {
        self.rest(Who::Fay, Method::GET, path, None).await
    }

    pub async fn post(&self, who: Who, path: &str, body: Value) -> Value {
        self.rest(who, Method::POST, path, Some(body)).await
    }

    pub async fn tool(&self, who: Who, tool: &str, arguments: Value) -> String {
        mcp::call(self.server, &self.members[who as usize].1, tool, arguments).await.unwrap()
    }
}
