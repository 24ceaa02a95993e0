//! Archives: importing files as designs, keeping both in step, and exporting designs as files. Paths start at the archive's root.

use model::origin::FileTarget;
use model::picture::PictureMap;

pub use self::answers::{AcceptedFile, ExportedFile, ExportedFiles, Imported, Inventory, NamedDesign, Source, StoredDesign, Updated};
pub use self::attachments::{AttachFile, ExportedAttachment, LinkedFile, RemoveAttachment, StoredAttachment};
pub use self::corrections::{CorrectImport, ImportedDesign, ImportedDesigns, ListImports};
pub use self::identity::{
    ExchangedText, ExchangedTexts, FileName, FollowStatus, ListExchanges, RecordExchange, RememberChoices, Superseded, Ties, UnlinkFiles,
};
pub use self::plan::{Action, Author, DecodedFile, Entry, Facts, ImportState, PictureFile, Plan, Row, TextFile};
use crate::pictures::MappedPictureSchema;
use crate::rest::Route::{Get, Post};
use crate::rest::{Answer, ToSchema};

mod answers;
mod attachments;
mod corrections;
mod identity;
mod plan;

operations! {
    /// Returns the text of a file in any encoding. `content` is the file in base64. Role: editor.
    DecodeFile { team: String, content: String } -> DecodedFile,
        rpc: "/rpc/archives/decode", typescript: true, continue_as: true, limit: File;

    /// Reads what files say about themselves. With the archive's `paths`, it converts other programs' Markdown first. Role: editor.
    DescribeFiles { team: String, files: Vec<TextFile>, #[serde(default)] paths: Vec<String> } -> Vec<Facts>,
        rpc: "/rpc/archives/describe", typescript: true, continue_as: true, limit: File;

    /// Says what an import would do with each file, and changes nothing. Role: editor.
    PlanImport { team: String, entries: Vec<Entry> } -> Plan, rpc: "/rpc/archives/plan", typescript: true, continue_as: true, limit: File;

    /// Returns what an import or a sync compares its files with.
    #[derive(ToSchema)]
    GetInventory {
        /// The team's slug
        team: String,
        /// The id of a repository's first commit. Files that were pushed from other repositories then hide no path.
        repository: Option<String>,
    } -> Inventory, rest: {
        route: Get("/teams/{slug}/archive"), id: "get_inventory", tag: "archives",
        summary: "List the team's designs with the files that they came from.",
        answer: Answer::json::<Self, Inventory>(200, "The inventory"),
    };

    /// Creates a design from a file. Role: editor for a proposed one, admin for any other. Conflicts: `path-taken`, `restricted-copy`.
    #[derive(ToSchema)]
    #[schema(as = FileImport, description = "A file, and what is known of its design.")]
    ImportFile {
        /// The team's slug
        team: String,
        path: String,
        /// The file's text, with its byte order mark and line ends. At most 5 MB.
        text: String,
        /// The picture for each path in the text, relative to the file, such as `img/flow.png`.
        #[serde(default)]
        #[schema(value_type = BTreeMap<String, MappedPictureSchema>)]
        pictures: PictureMap,
        /// Any value that changes with the file or its pictures. The inventory gives it back.
        fingerprint: String,
        /// The id of the git commit that has the file.
        #[serde(default)]
        #[schema(example = "9fceb02d0ae598e95dc970b74767f19372d61af8")]
        commit: Option<String>,
        /// The hash of the file as git's last commit has it, if the text has uncommitted changes.
        #[serde(default)]
        #[cfg_attr(feature = "typescript", ts(skip))]
        committed: Option<String>,
        /// Who wrote it. In a proposal they count as authors, and an admin must name any who match no member's confirmed address.
        #[serde(default)]
        authors: Vec<Author>,
        /// Further addresses, such as those that `.mailmap` replaces. Members among them count as authors of a proposal.
        #[serde(default)]
        #[cfg_attr(feature = "typescript", ts(as = "Option<Vec<String>>", optional))]
        other_addresses: Vec<String>,
        /// The names among `authors` that the design shows, such as all but a bot's. The others still count. If absent, it shows all.
        #[serde(default)]
        shown_authors: Option<Vec<String>>,
        /// The number that it should have. If that is taken or absent, it gets the next.
        #[serde(default)]
        number: Option<i32>,
        /// Its old name, such as `KEP-3866`.
        #[serde(default)]
        name: Option<String>,
        title: String,
        state: ImportState,
        /// Its status in its own words.
        #[serde(default)]
        status: String,
        /// `2017`, `2017-06` or `2017-06-30`.
        #[serde(default)]
        #[schema(example = "2017-06-30")]
        date: Option<String>,
        /// The path of the design that supersedes it, which must be imported first.
        #[serde(default)]
        successor: Option<String>,
        /// What comes before a path in the address of a file in the repository, for links to files that were not imported.
        #[serde(default)]
        #[schema(example = "https://example.org/designs/blob/main/")]
        repository: Option<String>,
        /// Whether only the caller can read it, until they add readers.
        #[serde(default)]
        #[cfg_attr(feature = "typescript", ts(as = "Option<bool>", optional))]
        restricted: bool,
        /// Whether the authors of a `proposed` design are told that it waits to be sent for review.
        #[serde(default)]
        #[cfg_attr(feature = "typescript", ts(as = "Option<bool>", optional))]
        notify: bool,
    } -> Imported, rpc: "/rpc/archives/import", typescript: true, continue_as: true, limit: Text, rest: {
        route: Post("/teams/{slug}/archive/designs"), id: "import_file", tag: "archives",
        summary: "Create a design from a file. Any state but `proposed` needs the `admin` scope, and is recorded as imported.",
        answer: Answer::json::<Self, Imported>(201, "The design"),
        conflicts: Some("`path-taken`: a design has this file already; `restricted-copy`: a restricted design has this text"),
        is_strict: true,
    };

    /// Opens or updates the one proposal that has the changes of a design's file. Role: editor. Conflicts: `text-conflict`, `held`.
    #[derive(ToSchema)]
    #[schema(as = FileUpdate, description = "A design's file after it was changed.")]
    UpdateFromFile {
        /// The team's slug
        team: String,
        /// 12 for design D-12
        number: i32,
        /// The file's text, with its byte order mark and line ends. At most 5 MB.
        text: String,
        /// The picture for each path in the text, relative to the file, such as `img/flow.png`.
        #[serde(default)]
        #[schema(value_type = BTreeMap<String, MappedPictureSchema>)]
        pictures: PictureMap,
        /// Any value that changes with the file or its pictures. The inventory gives it back.
        fingerprint: String,
        /// The id of the git commit that has the file.
        #[serde(default)]
        #[schema(example = "9fceb02d0ae598e95dc970b74767f19372d61af8")]
        commit: Option<String>,
        /// The hashes of the file as git's latest commits have it, newest first. They prove which pushed text it descends from.
        #[serde(default)]
        #[cfg_attr(feature = "typescript", ts(skip))]
        committed: Vec<String>,
        /// Who wrote it. In a proposal they count as authors, and an admin must name any who match no member's confirmed address.
        #[serde(default)]
        authors: Vec<Author>,
        /// Further addresses, such as those that `.mailmap` replaces. Members among them count as authors of a proposal.
        #[serde(default)]
        #[cfg_attr(feature = "typescript", ts(as = "Option<Vec<String>>", optional))]
        other_addresses: Vec<String>,
        /// The version that the file was changed from. By default it was changed from the file as it was last sent.
        #[serde(default)]
        base: Option<i32>,
    } -> Updated, rpc: "/rpc/archives/update", typescript: true, continue_as: true, limit: Text, rest: {
        route: Post("/teams/{slug}/designs/{number}/file"), id: "update_from_file", tag: "archives",
        summary: "Propose the changes of a design's file, in the proposal that has its earlier changes if that is open.",
        answer: Answer::json::<Self, Updated>(200, "The proposal"),
        conflicts: Some("`text-conflict`: the proposal has changed the same sentence or picture; `no-file`; `file-changed`; `held`; \
                         `pushed`: somebody else has pushed this file to an open proposal, or it lacks pushed words; \
                         `not-accepted-yet`; `design-over`; `archived`"),
    };

    /// Records where a design's file is. Role: editor. Conflicts: `path-taken`.
    #[derive(ToSchema)]
    #[schema(as = FileMove, description = "The new place of a design's file.")]
    MoveFile {
        /// The team's slug
        team: String,
        /// 12 for design D-12
        number: i32,
        path: String,
    } -> (), rpc: "/rpc/archives/move", typescript: true, continue_as: true, rest: {
        route: Post("/teams/{slug}/designs/{number}/path"), id: "move_file", tag: "archives",
        summary: "Record where a design's file is. Its relative links start there.",
        conflicts: Some("`path-taken`: another design has this file"),
    };

    /// Stores a file that is no design, or replaces it. Role: admin. Conflicts: `path-taken`, `restricted-copy`.
    #[derive(ToSchema)]
    #[schema(as = KeptFile, description = "A file that is no design.")]
    KeepFile {
        /// The team's slug
        team: String,
        path: String,
        /// The file's text, with its byte order mark and line ends. At most 5 MB.
        text: String,
        /// The picture for each path in the text, relative to the file, such as `img/flow.png`.
        #[serde(default)]
        #[schema(value_type = BTreeMap<String, MappedPictureSchema>)]
        pictures: PictureMap,
        /// Any value that changes with the file or its pictures. The inventory gives it back.
        fingerprint: String,
        /// The path of the design that it belongs to. Only that design's readers can read it.
        #[serde(default)]
        parent: Option<String>,
    } -> (), rpc: "/rpc/archives/keep", typescript: true, continue_as: true, limit: Text, rest: {
        route: Post("/teams/{slug}/archive/files"), id: "keep_file", tag: "archives",
        summary: "Store a template, an index or an appendix, so that links to it work and exports have it. Needs the `admin` scope.",
        conflicts: Some("`path-taken`: a design has this file; `restricted-copy`: a restricted design has this text"),
    };

    /// Lists the files of an export.
    #[derive(ToSchema)]
    ExportFiles {
        /// The team's slug
        team: String,
        /// Only this design: 12 for D-12.
        design: Option<i32>,
        /// The `next` value of the previous page.
        after: Option<String>,
    } -> ExportedFiles, rest: {
        route: Get("/teams/{slug}/archive/files"), id: "export_files", tag: "archives",
        summary: "List the files of an export: each design that you can read, its pictures, decisions, discussion and revisions, and an index.",
        answer: Answer::json::<Self, ExportedFiles>(200, "One page"),
        is_strict: true,
    };

    /// Returns what a link to a file leads to.
    FindFile { team: String, path: String } -> FileTarget, rpc: "/rpc/archives/find", typescript: true, continue_as: true;

    /// Returns the number of the design with a name such as `KEP-3866` or `D-12`.
    #[derive(ToSchema)]
    FindNamedDesign {
        /// The team's slug
        team: String,
        /// Such as `KEP-3866`. Case, the hyphen and leading zeros do not matter.
        name: String,
    } -> i32, rpc: "/rpc/archives/named", continue_as: true, rest: {
        route: Get("/teams/{slug}/archive/named"), id: "find_named_design", tag: "archives",
        summary: "Find a design's number by the name that it had in its archive, or by the team's prefix.",
        answer: Answer::json::<Self, NamedDesign>(200, "The design"),
    };

    /// Sets the letters before the numbers of the team's designs. Empty means `D`. Role: admin.
    SetPrefix { team: String, prefix: String } -> (), rpc: "/rpc/archives/prefix";
}
