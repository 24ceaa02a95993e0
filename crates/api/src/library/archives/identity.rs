//! Which design a file is: what `push`, `import` and `sync` tell each other through the server.

use model::ids::ProposalId;
use serde::{Deserialize, Serialize};
use uuid::Uuid;

use crate::rest::Route::{Get, Post};
use crate::rest::{Answer, ToSchema};

operations! {
    /// Records that files were pushed to a design or pulled from it. Role: editor.
    #[derive(ToSchema)]
    #[schema(as = Exchange, description = "Files that were pushed or pulled.")]
    RecordExchange {
        /// The team's slug
        team: String,
        /// 12 for design D-12
        number: i32,
        /// From the checkout's root. Several are joined into one text.
        paths: Vec<String>,
        /// The id of the first commit of their repository.
        #[serde(default)]
        repository: Option<String>,
        /// The proposal that they follow.
        #[serde(default)]
        #[schema(value_type = Option<Uuid>)]
        proposal: Option<ProposalId>,
        /// The text that they and the proposal descend from.
        #[serde(default)]
        text: Option<String>,
        /// SHA-256, in hex, of each picture that was pushed.
        #[serde(default)]
        pictures: Vec<String>,
        /// The hash of the files as git's last commit has them, if the text has all of that commit's changes.
        #[serde(default)]
        committed: Option<String>,
    } -> (), limit: Text, rest: {
        route: Post("/teams/{slug}/designs/{number}/exchanges"), id: "record_exchange", tag: "archives",
        summary: "Record that files were pushed or pulled, so that other clones and `sync` know their design.",
    };

    /// Lists the texts that a design's files may descend from.
    #[derive(ToSchema)]
    ListExchanges {
        /// The team's slug
        team: String,
        /// 12 for design D-12
        number: i32,
    } -> ExchangedTexts, rest: {
        route: Get("/teams/{slug}/designs/{number}/exchanges"), id: "list_exchanges", tag: "archives",
        summary: "List the latest texts that a design's files may descend from.",
        answer: Answer::json::<Self, ExchangedTexts>(200, "The texts"),
    };

    /// Parts files from their design. Role: editor.
    #[derive(ToSchema)]
    #[schema(as = Unlinking, description = "Files that no longer belong to a design.")]
    UnlinkFiles {
        /// The team's slug
        team: String,
        /// 12 for design D-12
        number: i32,
        paths: Vec<String>,
    } -> (), rest: {
        route: Post("/teams/{slug}/designs/{number}/unlink"), id: "unlink_files", tag: "archives",
        summary: "Unlink files from their design. `sync` leaves them alone from then on.",
    };

    /// Remembers a folder with designs, and files that are none. Role: editor.
    #[derive(ToSchema)]
    #[schema(as = ArchiveChoices, description = "What later imports and syncs must know.")]
    RememberChoices {
        /// The team's slug
        team: String,
        /// A folder whose new files are designs, from the repository's root.
        #[serde(default)]
        folder: Option<String>,
        /// The paths of files that become no design unless somebody asks.
        #[serde(default)]
        skipped: Vec<String>,
    } -> (), rpc: "/rpc/archives/remember", typescript: true, continue_as: true, limit: File, rest: {
        route: Post("/teams/{slug}/archive/choices"), id: "remember_choices", tag: "archives",
        summary: "Remember a folder with designs, and files to leave out.",
    };

    /// Marks a design as superseded, as its reviewed text says. Role: editor. Conflicts: `not-superseded`.
    #[derive(ToSchema)]
    FollowStatus {
        /// The team's slug
        team: String,
        /// 12 for design D-12
        number: i32,
    } -> Superseded, rest: {
        route: Post("/teams/{slug}/designs/{number}/file/status"), id: "follow_status", tag: "archives",
        summary: "Mark a design as superseded, if a merged amendment made its file name an accepted successor.",
        answer: Answer::json::<Self, Superseded>(200, "Its successor"),
        conflicts: Some("`not-superseded`: it does not name one, or the design was restored since"),
    };
}

/// What else ties a design to files.
#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
pub struct Ties {
    /// The names under which it was pushed or pulled, and its file's earlier paths. Newest first.
    pub names: Vec<FileName>,
    /// Whether its file was unlinked, so that `sync` writes none.
    pub unlinked: bool,
    /// SHA-256, in hex, of the text that was last exchanged with a file of this repository.
    pub exchanged: Option<String>,
    /// Whether it is accepted or implemented, and not archived.
    pub in_force: bool,
    /// `superseded` or `withdrawn`, if it was marked so in Quorum.
    pub ended: Option<String>,
    /// The number of the design that supersedes it, unless that is restricted.
    pub successor: Option<i32>,
}

#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct FileName {
    /// The id of its repository's first commit, if that is known.
    pub repository: Option<String>,
    /// Several are joined into one text.
    pub paths: Vec<String>,
}

impl FileName {
    pub fn may_be_in(&self, repository: Option<&str>) -> bool {
        self.repository.as_deref().zip(repository).is_none_or(|(own, other)| own == other)
    }
}

#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct ExchangedTexts {
    /// Oldest first.
    pub items: Vec<ExchangedText>,
}

#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
pub struct ExchangedText {
    pub text: String,
    /// SHA-256, in hex, of its pictures' files.
    pub pictures: Vec<String>,
    /// The hashes of the committed files that it descends from: SHA-256, in hex, of each text without its trailing white space.
    #[serde(default)]
    pub committed: Vec<String>,
    /// The id of the proposal that has it, unless that is merged.
    pub proposal: Option<Uuid>,
    /// That proposal's number.
    pub number: Option<i32>,
}

#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct Superseded {
    /// 12 for D-12.
    pub successor: i32,
}
