//! What can happen to a design: each event with its history row and its sentence.

use db::context::ProposalContext;
use db::history::NewHistoryRow;
use model::design::DesignState;
use model::gate::RequirementName;
use model::ids::{AccountId, DesignId, ProposalId, RiskId, TeamId};
use model::invisible::spell_out;
use model::policy::Policy;
use model::practice::DesignKind;
use model::proposal::ClosedAs;
use model::review::Verdict;
use model::sentence::{join_with_others, say_stored_date};
use platform::clock::fresh_id;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use time::OffsetDateTime;

use super::RestorePoint;

/// An event in a design's history. The serde names are stored, so they never change.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(tag = "verb", rename_all = "snake_case")]
pub enum Event {
    Created {
        #[serde(default)]
        template: String,
    },
    Imported {
        title: String,
    },
    /// `changes` is such as "the state from accepted to rejected".
    ImportCorrected {
        changes: String,
    },
    ImportUndone,
    Renamed {
        from: String,
        to: String,
    },
    Proposed {
        title: String,
    },
    Sent {
        revision: i32,
    },
    /// Never stored: the lists read it from the reviews.
    Reviewed {
        revision: i32,
        verdict: Verdict,
    },
    /// A token changed the text. What people type has writing sessions instead.
    Edited,
    Held,
    Released,
    /// The log adds `before` to the row: the position of the text that was replaced.
    #[serde(rename = "put_back")]
    TextRestored {
        #[serde(flatten)]
        to: RestorePoint,
        #[serde(default, skip_serializing)]
        before: Option<i64>,
    },
    Closed {
        reason: String,
        #[serde(default, skip_serializing_if = "Option::is_none")]
        closed_as: Option<ClosedAs>,
    },
    Reopened,
    Merged {
        revision: i32,
        version: i32,
    },
    /// `version` is the one whose merge accepted it.
    RiskRetired {
        risk: RiskId,
        version: i32,
        reason: String,
    },
    Summarised {
        version: i32,
        words: String,
    },
    /// Quorum applied a newly accepted version to an open proposal.
    Arrived {
        version: i32,
    },
    /// `resolution` is `mine`, `theirs` or `new`.
    #[serde(rename = "resolved_conflict")]
    ConflictResolved {
        version: i32,
        resolution: String,
    },
    #[serde(rename = "became")]
    StateChanged {
        state: DesignState,
        successor: Option<i32>,
        reason: String,
    },
    #[serde(rename = "to_review")]
    ReviewDateSet {
        by: Option<String>,
    },
    Overrode {
        revision: i32,
        requirement: RequirementName,
        reason: String,
    },
    #[serde(rename = "took_back_override")]
    OverrideRemoved {
        requirement: RequirementName,
    },
    /// A path in the text got another picture. `before` is the URL of the one that it had.
    #[serde(rename = "picture")]
    PictureSet {
        path: String,
        before: Option<String>,
    },
    /// An admin said who wrote the text that browsers sent back after a restore from a backup, or that came from a file.
    #[serde(rename = "named_authors")]
    AuthorsNamed {
        accounts: Vec<AccountId>,
        names: Vec<String>,
        #[serde(default, skip_serializing_if = "std::ops::Not::not")]
        from_file: bool,
    },
    /// `None` means the team's policy.
    #[serde(rename = "policy")]
    PolicySet {
        own: Option<Policy>,
    },
    #[serde(rename = "owner")]
    OwnerChanged {
        heading: String,
        name: String,
        /// `None` for a group, and in older rows.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        account: Option<AccountId>,
        owns: bool,
    },
    /// The whole design got another owner.
    OwnerSet {
        account: AccountId,
        name: String,
    },
    /// The part that `from` had in it went to a successor.
    HandedOver {
        from: AccountId,
        account: AccountId,
        name: String,
    },
    /// `to` and `from` are names such as `payments/D-12`.
    MovedAway {
        to: String,
    },
    MovedHere {
        from: String,
    },
    Labelled {
        labels: Vec<String>,
    },
    #[serde(rename = "kind")]
    KindSet {
        kind: Option<DesignKind>,
        /// The name of a checklist of the team's own.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        title: Option<String>,
    },
    Restricted,
    Unrestricted,
    #[serde(rename = "reader")]
    ReaderChanged {
        name: String,
        /// `None` for a group, and in older rows.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        account: Option<AccountId>,
        reads: bool,
    },
    /// An admin who could not read it made themselves a reader.
    ReaderJoined,
    Archived,
    #[serde(rename = "restored")]
    Unarchived,
    /// A row that a newer version of Quorum wrote.
    #[serde(skip)]
    Unknown {
        verb: String,
    },
}

impl Event {
    /// The words after the actor's name. `proposal` is the title of the proposal that it happened to, if that needs naming.
    pub fn sentence(&self, proposal: Option<&str>) -> String {
        let it = proposal.map_or_else(|| "it".to_owned(), |title| format!("“{}”", spell_out(title)));
        let of = proposal.map(|_| format!(" of {it}")).unwrap_or_default();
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
            Self::Merged { revision, version: 1 } => format!("merged revision {revision}{of}"),
            Self::Merged { revision, version } => format!("merged revision {revision}{of} as amendment v{version}"),
            Self::RiskRetired { reason, .. } => format!("retired a risk: {reason}"),
            Self::Summarised { version, words } => format!("said what holds after amendment v{version}: {words}"),
            Self::Arrived { version } => format!("brought amendment v{version} into {it}"),
            Self::ConflictResolved { version, resolution } => describe_conflict(&of, *version, resolution),
            Self::StateChanged { state, successor, reason } => {
                let successor = successor.map(|number| format!(" by D-{number}")).unwrap_or_default();
                let colon = if reason.is_empty() { "" } else { ": " };
                format!("marked it as {}{successor}{colon}{reason}", state.label().to_lowercase())
            }
            Self::ReviewDateSet { by: Some(date) } => format!("set the re-check date to {}", say_stored_date(date)),
            Self::ReviewDateSet { by: None } => "removed the re-check date".into(),
            Self::Overrode { revision, requirement, reason } => {
                format!("overrode “{}” for revision {revision}{of}: {reason}", requirement.title())
            }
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
            Self::KindSet { kind, title } => match title.as_deref().or_else(|| (*kind)?.built_in_name()) {
                Some(name) => format!("set its checklist to “{name}”"),
                None => "removed its checklist".into(),
            },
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

    /// Whether it changes what a merge needs, what holds or who can read, and so also goes into the audit log.
    pub fn is_audited(&self) -> bool {
        matches!(
            self,
            Self::Overrode { .. }
                | Self::OverrideRemoved { .. }
                | Self::RiskRetired { .. }
                | Self::Summarised { .. }
                | Self::ImportUndone
                | Self::AuthorsNamed { .. }
                | Self::PolicySet { .. }
                | Self::OwnerChanged { .. }
                | Self::OwnerSet { .. }
                | Self::HandedOver { .. }
                | Self::MovedAway { .. }
                | Self::MovedHere { .. }
                | Self::Labelled { .. }
                | Self::KindSet { .. }
                | Self::Restricted
                | Self::Unrestricted
                | Self::ReaderChanged { .. }
                | Self::ReaderJoined
        )
    }

    /// The history row. Without an `account`, Quorum itself did it.
    pub(crate) fn entry(
        &self,
        team: TeamId,
        Subject { design, proposal }: Subject,
        account: Option<AccountId>,
        at: OffsetDateTime,
    ) -> NewHistoryRow {
        let (verb, detail) = self.row();
        NewHistoryRow { id: fresh_id(), team, design, proposal, account, verb, detail, at }
    }

    pub fn from_row(verb: &str, detail: &Value) -> Self {
        let mut fields = detail.as_object().cloned().unwrap_or_default();
        fields.insert("verb".into(), verb.into());
        serde_json::from_value(fields.into()).unwrap_or_else(|_| Self::Unknown { verb: verb.into() })
    }

    /// Returns the stored verb and details.
    pub fn row(&self) -> (String, Value) {
        let mut detail = json!(self);
        let verb = detail.as_object_mut().and_then(|fields| fields.remove("verb"));
        (verb.as_ref().and_then(Value::as_str).unwrap_or_default().into(), detail)
    }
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

/// The design, or the proposal of a design, that an event happened to.
#[derive(Clone, Copy)]
pub(crate) struct Subject {
    pub design: DesignId,
    pub proposal: Option<ProposalId>,
}

impl From<DesignId> for Subject {
    fn from(design: DesignId) -> Self {
        Self { design, proposal: None }
    }
}

impl From<&ProposalContext> for Subject {
    fn from(context: &ProposalContext) -> Self {
        Self { design: context.design, proposal: Some(context.proposal) }
    }
}

fn describe_conflict(of: &str, version: i32, resolution: &str) -> String {
    format!("resolved a conflict{of} with amendment v{version} by {}", describe_resolution(resolution))
}
