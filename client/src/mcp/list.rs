//! What an agent is told about the tools. Every word takes room in each of its conversations.

use std::sync::Arc;

use model::token::Scope;
use rmcp::model::{Tool, ToolAnnotations};
use serde_json::{Map, Value, json};

use crate::api::search::STATES;

/// Returns the tools that a token can use.
pub fn tools(scope: Scope) -> Vec<Tool> {
    let groups = [(Scope::Read, recalling()), (Scope::Read, reading()), (Scope::Draft, drafting()), (Scope::Agent, answering())];
    groups.into_iter().filter(|(least, _)| scope >= *least).flat_map(|(_, tools)| tools).collect()
}

fn recalling() -> Vec<Tool> {
    let name = text("D-12, D-12@v3 or D-12/P-4");
    let tools = [
        tool(
            "find",
            "Search the team's designs (including rejected ones), decisions and comments. Without a query, list the newest designs.",
            json!({
                "query": text("Words or a question. Put an exact phrase in quotation marks"), "exact": flag("Do not correct spelling"),
                "state": { "type": "string", "enum": STATES }, "after": text("The cursor at the end of the previous list"),
            }),
            &[],
        ),
        tool(
            "decision",
            "Read a design's current decision, risks, follow-ups and amendments. Pass a version, such as D-12@v3, to see its reviews too.",
            json!({ "name": name }),
            &["name"],
        ),
        tool(
            "compare",
            "Show what a proposal or a version changes.",
            json!({
                "name": name, "from": text("accepted (default), a revision such as 2, or a version such as v3"),
                "to": text("live (default), or any value that `from` takes"),
            }),
            &["name"],
        ),
        tool("related", "List up to five decided designs similar to this one, with their decisions.", json!({ "name": name }), &["name"]),
        tool(
            "why",
            "Explain why a passage says what it does. For a proposal, explain the passages that it changes, and list other proposals that change them.",
            json!({ "name": name, "quote": text("Only passages that contain these words") }),
            &["name"],
        ),
    ];
    tools.map(read_only).into()
}

fn reading() -> Vec<Tool> {
    let (name, proposal) = (text("D-12, D-12@v3 or D-12/P-4"), text("D-12/P-4"));
    let wait = json!({ "type": "integer", "minimum": 0, "maximum": super::read::MAX_WAIT_SECONDS, "description": "Seconds to wait" });
    let tools = [
        tool(
            "read",
            "Read a design's state and decision, then the Markdown of the design, version or proposal. A long text returns its outline.",
            json!({
                "name": name, "revision": { "type": "integer", "description": "Read this revision of a proposal instead of its live text" },
                "section": text("Return only this section's Markdown: a heading, Parent > Heading, or * for the whole text"),
                "outline": flag("Only the headings"),
            }),
            &["name"],
        ),
        tool(
            "templates",
            "List the team's templates and checklists, or read a template.",
            json!({ "name": text("The template to read") }),
            &[],
        ),
        tool(
            "points",
            "List a proposal's open threads, with their passages and replies, and its conflicts with the accepted text.",
            json!({ "proposal": proposal, "resolved": flag("Include resolved threads") }),
            &["proposal"],
        ),
        tool(
            "turn",
            "Check whether it is your turn, and get the reviews and points. Set `wait` to wait for your turn. Without a proposal, list all your work.",
            json!({ "proposal": proposal, "wait": wait, "until_merged": flag("Wait for the merge, not for your turn") }),
            &[],
        ),
        tool(
            "reviewers",
            "List who can be asked to review.",
            json!({ "proposal": proposal, "like": text("Part of a name") }),
            &["proposal"],
        ),
        tool(
            "findings",
            "Report failure risks in the `architecture` blocks of a proposal or of unsaved Markdown.",
            json!({ "proposal": proposal, "markdown": text("Text to analyse instead of a proposal") }),
            &[],
        ),
        tool(
            "gate",
            "Check whether code that depends on a design, a version or a proposal may proceed.",
            json!({ "name": name }),
            &["name"],
        ),
    ];
    tools.map(read_only).into()
}

fn drafting() -> Vec<Tool> {
    let string = json!({ "type": "string" });
    let old = text("Text that occurs exactly once");
    let edit = json!({ "type": "object", "properties": { "old": old, "new": string }, "required": ["old", "new"] });
    let kinds = json!({ "type": "string", "enum": ["question", "blocking", "suggestion", "nit", "praise"] });
    let point = json!({ "type": "object", "properties": { "quote": string, "body": string, "kind": string, "replacement": string } });
    let create = tool(
        "create",
        "Create a design, or a proposal to change an accepted design. For a proposal, pass `design` and `why`, then call `edit`.",
        json!({
            "markdown": text("A new design's text"), "title": text("Default: the first heading"),
            "template": text("Supplies the checklist, and the text if `markdown` is omitted"),
            "checklist": text("The name of a checklist from `templates`"),
            "restricted": flag("Hide a new design from the team"), "design": text("D-12"), "why": text("The reason for the change"),
        }),
        &[],
    );
    let edit = tool(
        "edit",
        "Replace passages of a proposal's text. If one edit fails, none is applied. Other people's edits and threads are kept.",
        json!({ "proposal": text("D-12/P-4"), "edits": { "type": "array", "items": edit } }),
        &["proposal", "edits"],
    );
    let comment = tool(
        "comment",
        "Start a thread on a passage or on the whole proposal. With `replacement`, suggest new words for the passage.",
        json!({
            "proposal": text("D-12/P-4"), "quote": text("The passage, as Markdown that occurs exactly once"),
            "body": text("Markdown"), "kind": kinds, "replacement": string,
            "comments": { "type": "array", "items": point, "description": "Several comments as one review. If one fails, none is posted" },
        }),
        &["proposal"],
    );
    let answer = tool(
        "answer",
        "Reply to a point (a thread). Set `outcome` to mark it done or declined, or `accept` to apply its suggestion. Whoever raised the \
         point resolves it, or goes ahead with `disagree`.",
        json!({
            "thread": text("The thread's id"), "body": text("Markdown"), "outcome": { "type": "string", "enum": ["done", "wont_do", "disagree"] },
            "accept": { "type": "integer", "description": "To accept the suggestion, give the edition number that `points` shows" },
            "changes": {
                "type": "array", "items": string,
                "description": "With `done`: changed words outside the point's quote, one entry per sentence",
            },
        }),
        &["thread"],
    );
    let withdraw = tool(
        "withdraw",
        "Withdraw your own thread or reply, if nobody has answered it yet.",
        json!({ "id": string, "disagreement": flag("Only your disagreement in this thread") }),
        &["id"],
    );
    vec![writing(create, false), writing(edit, true), writing(comment, false), writing(answer, true), writing(withdraw, true)]
}

fn answering() -> Vec<Tool> {
    let resolve = tool(
        "resolve_conflict",
        "Resolve a conflict with the accepted text: keep `mine`, take `theirs`, or write `new` text.",
        json!({
            "proposal": text("D-12/P-4"), "conflict": text("The conflict's id"),
            "resolution": { "type": "string", "enum": ["mine", "theirs", "new"] }, "text": text("The text for the resolution `new`"),
        }),
        &["proposal", "conflict", "resolution"],
    );
    let send = tool(
        "send",
        "Send a proposal's text for review as a new revision. Earlier reviewers are asked again.",
        json!({
            "proposal": text("D-12/P-4"), "to": { "type": "array", "items": text("An e-mail address or @group") },
            "note": text("What changed, and what you want to know"), "due": text("A date such as 2027-01-31"),
        }),
        &["proposal"],
    );
    vec![writing(resolve, true), writing(send, false)]
}

fn tool(name: &'static str, description: &'static str, properties: Value, required: &[&str]) -> Tool {
    let schema = [("type", json!("object")), ("properties", properties), ("required", json!(required))];
    Tool::new(name, description, schema.into_iter().map(|(key, value)| (key.to_owned(), value)).collect::<Map<_, _>>())
}

/// Only these tools have pages, because each page calls its tool again. A page's last line explains both arguments.
fn read_only(mut tool: Tool) -> Tool {
    let properties = &mut Arc::make_mut(&mut tool.input_schema)["properties"];
    (properties["page"], properties["mark"]) = (json!({ "type": "integer" }), json!({ "type": "string" }));
    tool.with_annotations(ToolAnnotations::new().read_only(true).open_world(false))
}

/// A tool is destructive if it can replace or delete words.
fn writing(tool: Tool, is_destructive: bool) -> Tool {
    tool.with_annotations(ToolAnnotations::new().read_only(false).destructive(is_destructive).open_world(false))
}

fn text(description: &str) -> Value {
    json!({ "type": "string", "description": description })
}

fn flag(description: &str) -> Value {
    json!({ "type": "boolean", "description": description })
}
