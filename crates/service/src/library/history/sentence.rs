//! The sentence of each event in a design's history.

use model::design::DesignState;
use model::invisible::spell_out;
use model::proposal::ClosedAs;
use model::sentence::{join_with_others, say_stored_date};

use super::Event;

impl Event {
    /// The words after the actor's name. `proposal` is the title of the proposal that it happened to, if that needs naming.
    pub fn sentence(&self, proposal: Option<&str>) -> String {
        let it = proposal.map_or_else(|| "it".to_owned(), |title| format!("“{}”", spell_out(title)));
        let of = proposal.map_or_default(|_| format!(" of {it}"));
        match self {
            Self::Created { template } if template.is_empty() => "created it".into(),
            Self::Created { template } => format!("created it from the template “{template}”"),
            Self::Imported { title } => format!("imported it as “{title}”"),
            Self::ImportCorrected { changes } => format!("corrected the import: {changes}"),
            Self::ImportUndone => "undid the import".into(),
            Self::Renamed { from, to } => format!("renamed {it} from “{from}” to “{to}”"),
            Self::Proposed { title } => format!("opened the proposal “{title}”"),
            Self::Sent { revision } => format!("sent revision {revision}{of} for review"),
            Self::Reviewed { revision, verdict } => format!("{} revision {revision}{of}", verdict.past_tense()),
            Self::Edited => format!("changed the text{of}"),
            Self::Held => format!("held the text{of}"),
            Self::Released => format!("released the text{of}"),
            Self::TextRestored { to, .. } => format!("restored the text{of} to {to}"),
            Self::Closed { reason, closed_as } => format!("{} {it}: {reason}", closed_as.map_or("closed", ClosedAs::as_str)),
            Self::Reopened => format!("reopened {it}"),
            &Self::Merged { revision, version, previous, built } => describe_merge(revision, &of, version, previous, built),
            Self::SummaryCorrected { earlier, words, .. } => format!("corrected a summary from “{earlier}” to “{words}”"),
            Self::BuiltDifferently { reason } => format!("said that the design was built differently: {reason}"),
            Self::Confirmed { next, .. } => describe_confirmation(next.as_deref()),
            Self::FollowUpChanged { name, due, .. } => format!("changed a follow-up, which {name} now has until {}", say_stored_date(due)),
            Self::RiskRetired { reason, .. } => format!("retired a risk: {reason}"),
            Self::DisagreementRetired { reason, .. } => format!("retired a disagreement: {reason}"),
            Self::Summarised { version, words } => format!("said what holds after amendment v{version}: {words}"),
            Self::Arrived { version, .. } => format!("brought amendment v{version} into {it}"),
            Self::ConflictResolved { version, resolution } => describe_conflict(&of, *version, resolution),
            Self::StateChanged { reason, reinstated: true, .. } => format!("reinstated it: {reason}"),
            Self::StateChanged { state, successor, reason, .. } => describe_state(*state, *successor, reason),
            Self::ReviewDateSet { by: Some(date) } => format!("set the re-check date to {}", say_stored_date(date)),
            Self::ReviewDateSet { by: None } => "removed the re-check date".into(),
            Self::Overrode { revision, requirement, reason } => {
                format!("overrode “{}” for revision {revision}{of}: {reason}", requirement.title())
            }
            Self::CommentDismissed { revision, reason, .. } => format!("dismissed a blocking comment on revision {revision}{of}: {reason}"),
            Self::OverrideRemoved { requirement } => format!("removed the override of “{}” for {it}", requirement.title()),
            Self::PictureSet { path, .. } => format!("changed the picture {path} in {it}"),
            Self::AuthorsNamed { names, from_file, .. } => describe_authors(names, *from_file, &of),
            Self::PolicySet { own: Some(policy) } => format!("gave it its own rules: a merge needs {}", policy.describe()),
            Self::PolicySet { own: None } => "switched it back to the team's rules".into(),
            Self::OwnerChanged { heading, name, owns: true, .. } => format!("made {name} an owner of “{heading}”"),
            Self::OwnerChanged { heading, name, owns: false, .. } => format!("removed {name} as an owner of “{heading}”"),
            Self::OwnerSet { name, .. } => format!("made {name} its owner"),
            Self::HandedOver { name, .. } => format!("handed somebody’s part in it over to {name}"),
            Self::MovedAway { to } => format!("moved it to {to}"),
            Self::MovedHere { from } => format!("moved it here from {from}"),
            Self::Labelled { labels } => describe_labels(labels),
            Self::KindSet { kind, title } => describe_checklist(title.as_deref().or_else(|| (*kind)?.built_in_name())),
            Self::Restricted => "restricted it to its readers".into(),
            Self::Unrestricted => "opened it to the whole team".into(),
            Self::ReaderChanged { name, reads: true, .. } => format!("added {name} as a reader"),
            Self::ReaderChanged { name, reads: false, .. } => format!("removed {name} as a reader"),
            Self::ReaderJoined => "added themselves as a reader".into(),
            Self::Archived => "archived it".into(),
            Self::Unarchived => "unarchived it".into(),
            Self::Unknown { verb } => format!("did something to {it} that this release of Quorum does not know ({verb})"),
        }
    }
}

/// Says what a merge made, and what became of the design's being built.
fn describe_merge(revision: i32, of: &str, version: i32, previous: Option<i32>, built: Option<bool>) -> String {
    let amendment = if super::replaced_version(version, previous) > 0 { format!(" as amendment v{version}") } else { String::new() };
    let merged = format!("merged revision {revision}{of}{amendment}");
    match built {
        None => merged,
        Some(true) => format!("{merged}, and said that it is built too"),
        Some(false) => format!("{merged}. It is not marked as built, so the design is accepted instead of implemented"),
    }
}

fn describe_state(state: DesignState, successor: Option<i32>, reason: &str) -> String {
    let state = if state == DesignState::Proposed { "draft" } else { state.as_str() };
    let successor = successor.map_or_default(|number| format!(" by D-{number}"));
    format!("marked it as {state}{successor}{}{reason}", if reason.is_empty() { "" } else { ": " })
}

fn describe_checklist(name: Option<&str>) -> String {
    name.map_or_else(|| "removed its checklist".to_owned(), |name| format!("set its checklist to “{name}”"))
}

fn describe_confirmation(next: Option<&str>) -> String {
    let next = next.map_or_else(|| "no further re-check".to_owned(), |date| format!("the next re-check to {}", say_stored_date(date)));
    format!("said that it still holds, and set {next}")
}

fn describe_authors(names: &[String], from_file: bool, of: &str) -> String {
    let who = if names.is_empty() { "no other member".into() } else { join_with_others(names.to_vec(), 0) };
    format!("recorded that {who} wrote the text{of} that {}", if from_file { "came from a file" } else { "the backup lacked" })
}

fn describe_labels(labels: &[String]) -> String {
    if labels.is_empty() {
        return "removed its labels".into();
    }
    format!("labelled it {}", join_with_others(labels.iter().map(|label| format!("#{label}")).collect(), 0))
}

fn describe_resolution(resolution: &str) -> &'static str {
    match resolution {
        "mine" => "keeping the proposal's words",
        "theirs" => "taking the accepted words",
        _ => "writing the passage anew",
    }
}

fn describe_conflict(of: &str, version: i32, resolution: &str) -> String {
    format!("resolved a conflict{of} with amendment v{version} by {}", describe_resolution(resolution))
}
