//! Tells what a push has changed, or would remove.

use api::proposals::answers::ProposalDetails;
use serde_json::{Value, json};

use crate::api::Api;
use crate::api::answers::{WithJson, is_open};
use crate::cli::checkout::Link;
use crate::cli::files::Files;
use crate::cli::output::{Exit, Output};
use crate::{Result, decided_before, report};

/// A longer diff would push the rest of the message off the screen.
const MAX_LINES: usize = 200;

#[derive(Default)]
pub struct Changes {
    /// A unified diff of the server's text.
    pub diff: String,
    /// The design is new, so its diff would only repeat the file.
    pub is_new: bool,
    pub is_renamed: bool,
    /// The addresses of the pictures that were replaced.
    pub pictures: Vec<String>,
}

pub async fn describe(api: &Api, link: &Link, Changes { diff, is_new, is_renamed, pictures }: Changes) -> Result<Output> {
    let proposal: Option<WithJson<ProposalDetails>> = match link.proposal {
        Some(proposal) => Some(api.get(&format!("/proposals/{}", proposal.id)).await?),
        None => None,
    };
    let is_changed = is_new || is_renamed || !diff.is_empty() || !pictures.is_empty();
    let lead = if is_changed { "Pushed." } else { "Nothing to push." };
    let mut text = vec![proposal.as_ref().map_or_else(|| lead.to_owned(), |proposal| format!("{lead} {}", report::proposal(proposal)))];
    let [added, removed] = ['+', '-'].map(|sign| diff.lines().filter(|line| line.starts_with(sign)).count());
    if !diff.is_empty() {
        let counts = format!("Lines added: {added}. Lines removed: {removed}.");
        text.push(if is_new { counts } else { format!("{counts}\n{}", shorten(&diff)) });
    }
    text.extend((!pictures.is_empty()).then(|| format!("Pictures sent: {}.", pictures.join(", "))));
    let (file, kept) = (link.files[0].path.display(), link.history.ahead().map(|ahead| render::unified_diff(&link.base, ahead)));
    if let Some(kept) = &kept {
        text.push(format!("{file} looks like an older copy. It lacks these changes, which stay on the server:\n{}", shorten(kept)));
        text.push(format!("To get them, run “quorum pull {file}”. If you undid them on purpose, run “quorum push {file} --force”."));
    }
    let (earlier, related) = match proposal.as_ref().filter(|proposal| is_open(&proposal.state)) {
        Some(open) => decided_before::look_up(api, open.id).await,
        None => (None, Value::Null),
    };
    text.extend(earlier);
    let data = json!({
        "changed": is_changed, "proposal": proposal, "added": added, "removed": removed, "diff": diff, "pictures": pictures,
        "behind": kept.is_some(), "kept": kept, "decided_before": related,
    });
    Ok(Output::new(report::paragraphs(text, ""), data))
}

/// Shows how files without a proven base differ from the server's text.
pub fn refuse_unproven(link: &Link, local: &Files, theirs: &str) -> Output {
    let (file, name, diff) = (local.first().display(), link.name(), render::unified_diff(theirs, &local.text));
    let text = vec![
        format!("Nothing was sent, because Quorum cannot tell which text of {name} you changed {file} from."),
        format!("This push would remove or replace the lines marked with “-”:\n{}", shorten(&diff)),
        format!("To keep them, run “quorum pull {file}”, which also keeps your words, and push again."),
        format!("To remove them, run “quorum push {file} --force”."),
    ];
    Output::new(report::paragraphs(text, ""), json!({ "changed": false, "unproven": true, "diff": diff })).exit(Exit::No)
}

fn shorten(diff: &str) -> String {
    let mut lines: Vec<&str> = diff.lines().collect();
    if lines.len() > MAX_LINES {
        lines.truncate(MAX_LINES);
        lines.push("… and more.");
    }
    lines.join("\n")
}
