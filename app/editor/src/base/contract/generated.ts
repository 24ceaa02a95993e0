/** The types that Rust declares for the browser. `make types` writes this file, so change the Rust instead. */

/** The operations that scripts call, by their address below `/rpc/`. */
export interface Operations {
  "accounts/change_password": { input: ChangePassword; output: null };
  "accounts/me": { input: GetMe; output: Me | null };
  "architectures/analyse_sequence": { input: AnalyseSequence; output: SequenceAnalysis };
  "architectures/diagram_parts": { input: ListDiagramParts; output: DiagramParts };
  "archives/attach": { input: AttachFile; output: null };
  "archives/decode": { input: DecodeFile; output: DecodedFile };
  "archives/describe": { input: DescribeFiles; output: Array<Facts> };
  "archives/find": { input: FindFile; output: FileTarget };
  "archives/import": { input: ImportFile; output: Imported };
  "archives/keep": { input: KeepFile; output: null };
  "archives/move": { input: MoveFile; output: null };
  "archives/plan": { input: PlanImport; output: Plan };
  "archives/remember": { input: RememberChoices; output: null };
  "archives/update": { input: UpdateFromFile; output: Updated };
  "designs/active": { input: ListActiveDesigns; output: Array<DesignSummary> };
  "designs/cards": { input: GetDesignCards; output: Array<DesignCard> };
  "designs/carried_names": { input: GetCarriedNames; output: { [key in string]: ForeignDesign | null } };
  "designs/find": { input: FindDesigns; output: Array<DesignCard> };
  "fields/keep": { input: SaveFieldDraft; output: null };
  "fields/list": { input: ListFieldDrafts; output: Array<[string, string]> };
  "groups/list": { input: ListGroups; output: Array<Group> };
  "pictures/list": { input: ListPictures; output: ProposalPictures };
  "pictures/replace": { input: ReplacePicture; output: number };
  "proposals/candidates": { input: FindCandidates; output: Array<Candidate> };
  "proposals/get": { input: GetProposal; output: ProposalPage };
  "readers/stored": { input: ListStoredAccess; output: Array<StoredAccess> };
  "reviews/board": { input: GetReviewBoard; output: ReviewBoard };
  "sample/continue_as": { input: ContinueAs; output: null };
  "search/teams": { input: SearchTeams; output: SearchResults };
  "suggestions/source": { input: QuoteSource; output: string };
  "suggestions/suggest": { input: Suggest; output: Array<SuggestionSaveResult> };
  "teams/members": { input: ListMembers; output: Page<Member> };
  "threads/conclude": { input: ConcludePoint; output: CommentId };
  "threads/list": { input: ListThreads; output: Array<Thread> };
  "timeline/who_wrote": { input: GetPassageAuthors; output: Array<Authorship> };
}

/** A person who can sign in. */
export type AccountId = string;

/** An invented person as whom a page acts. */
export type Acting = { account: AccountId; name: string; role: Role };

export type Action = "create" | "change" | "same" | "keep" | "skip";

/** A point on the agenda. */
export type AgendaPoint = {
  id: ThreadId;
  words: string;
  by: Person | null;
  /** Who raised the point and how long its thread is, or else its outcome. */
  about: string;
  blocking: boolean;
  outcome: Outcome | null;
};

/** Analyses one of a proposal's texts with the flow of a Mermaid sequence diagram, given as its source. Changes nothing. */
export type AnalyseSequence = {
  proposal: ProposalId;
  text: ComparisonSide;
  diagram: string;
  /** Without a choice, the diagram's title names the flow, and every participant but an actor can fail. */
  choice?: SequenceChoice | null;
};

/** A thread's current position. */
export type Anchor =
  | "whole"
  | {
      at: {
        from: number;
        /** Exclusive. */
        to: number;
        /** Encoded relative position in base64, assoc 0. */
        start: string;
        /** Encoded relative position in base64, assoc -1. */
        end: string;
        /** Whether the text there differs from the quote. */
        changed: boolean;
      };
    }
  | "detached";

/** A single replacement in a suggestion. */
export type AnchoredEdit = {
  /** Its current position; `Whole` if the text was empty. */
  anchor: Anchor;
  /**
   * The text to replace; while the suggestion is open, with the white space that it has now.
   * Empty only in an empty text: a pure insertion includes the neighbouring character.
   */
  original: string;
  replacement: string;
  /** Both texts as they were typed, if the edit still applies and its source has escapes or markers. */
  words?: [string, string] | null;
};

/** An error that a use case returns. Each variant maps to an HTTP status. */
export type AppError =
  | "signed_out"
  | { forbidden: string }
  | { not_found: string }
  | {
      invalid: {
        /** The form field at fault; empty if the error is about the whole form. */
        field: string;
        message: string;
      };
    }
  | {
      conflict: {
        /** A stable code for programs: `text-moved-on`, `gate-not-met`, … */
        code: string;
        message: string;
      };
    }
  | { too_large: string }
  | { too_many: { seconds: number } }
  | { unavailable: string }
  | { internal: { request: string } }
  | { connection: string };

/** Stores a file that a text links to, or replaces it. Role: admin. Conflicts: `no-room`, `restricted-copy`, `archived`. */
export type AttachFile = {
  /** The team's slug */
  team: string;
  /** The path of the design or the kept file that links to it. Only its readers can read it. */
  parent: string;
  /** The link's address without its query, fragment and, if it is relative, escapes. Such as `../papers/raft.pdf`. */
  address: string;
  /** The file's path in the archive. */
  path: string;
  /** The file in base64. At most 5 MB. */
  content: string;
};

/** Somebody who wrote a file. */
export type Author = {
  name: string;
  /** Only an address matches an author to an account. */
  email: string | null;
};

/** The author and origin of a part of a passage. */
export type Authorship = {
  /** `None` if it was not written in this proposal, or the author is unknown. */
  who: Person | null;
  how: TextOrigin;
  /** The length in UTF-16 units. */
  units: number;
  /** The earliest time at which it can have been written, if known. */
  since: string | null;
};

/** The content of a fenced block. */
export type BlockRange = {
  from: number;
  to: number;
  /** The indentation of its least indented line. */
  indent: string;
};

/** Some blocks of the two texts of a comparison, as UTF-16 ranges. */
export type Blocks = { old: Array<[number, number]>; new: Array<[number, number]> };

/** The line under a proposal's title. */
export type Byline = {
  /** "By Mira and Theo", "Jonas requested changes" and "Approved by Fay", as far as each is so. */
  facts: Array<string>;
  /** "Waiting for Jonas". */
  waiting: string | null;
  has_several_authors: boolean;
};

/** A person or group that could be asked to review a proposal. */
export type Candidate = {
  who: Party;
  /** The person's name, or the group's name with its `@`. */
  name: string;
  /** The person's e-mail address, or the group's members. */
  about: string;
  /** Whether they have written in the proposal, so that their approval would not count. */
  wrote: boolean;
};

/** An approval that its reviewer can carry forward to the newest revision. */
export type CarriableApproval = {
  /** The approved revision. */
  from: number;
  /** The newest revision. */
  to: number;
  /** The people who marked the later revisions as changing only wording: "Ada and Bo". */
  says: string;
};

/** A change as `CodeMirror` takes it. */
export type Change = { from: number; to: number; insert: string };

/** Changes the caller's password and ends their other sessions. */
export type ChangePassword = { current: string; new: string; revoke_tokens: boolean };

/** A span of text written by one Yjs client. */
export type ClientSpan = {
  client: number;
  /** The length in UTF-16 units. */
  units: number;
};

/** The decision with which a proposal was closed, while its design had no accepted text. */
export type ClosedAs = "rejected" | "deferred";

/** A comment in a thread. */
export type Comment = {
  id: CommentId;
  /** Whether it is not sent yet. Only its writer sees it, unless it is shared. */
  draft: boolean;
  /** Whether it is an author's unsent answer, which the other authors see and can send. */
  is_shared: boolean;
  by: Person;
  /** Rendered and sanitised. */
  html: string;
  /** The Markdown source, for editing. */
  body: string;
  at: string;
  /** When it was last edited. */
  edited: string | null;
  /** Whether the caller wrote it, and so may edit it. */
  mine: boolean;
  /** What it says of the thread's point, if it answers or checks it. The body may then be empty. */
  outcome: Outcome | null;
  /** In the order of [`super::reaction::Reaction::ALL`]. */
  reactions: Array<ReactionSummary>;
};

/** A message in a thread. */
export type CommentId = string;

/** One side of a comparison. */
export type ComparisonSide = "accepted" | { revision: number } | "live" | "suggested" | { version: number } | { at: number };

/** A suggested word. */
export type Completion = {
  word: string;
  /** A short description. */
  about: string;
};

/**
 * Posts what a meeting concluded about a point: agreed, parked, a risk, which needs a body, or a follow-up, which needs a body, a
 * person and a date.
 * Role: commenter, or editor for a follow-up. Conflicts: `not-open`, `resolved`, `too-many-comments`.
 */
export type ConcludePoint = {
  thread: ThreadId;
  outcome: Outcome;
  body: string;
  to?: AccountId | null;
  /** In the team's time zone. */
  due?: string | null;
};

/** Chooses as whom this browser loads the sample team's pages: one of its invented people, or the caller's own account. */
export type ContinueAs = { account: AccountId };

/** Identifies a proposal in the list of offline copies. */
export type CopyLabel = {
  /** The team's slug. */
  team: string;
  teamName: string;
  /** The 12 in D-12. */
  design: number;
  /** The 2 in P-2. */
  number: number;
  title: string;
};

/** A mistyped word, and the word that was searched for in its place. */
export type Correction = { typed: string; used: string };

/** The proposal whose status a design's row shows. */
export type CurrentProposal = {
  id: ProposalId;
  /** The 2 in P-2. */
  number: number;
  title: string;
  status: Status;
  /** Whether the gate is met, but an asked reviewer's verdict is still awaited. Pages then show In review instead of Ready. */
  awaited: boolean;
};

/** A date in the team's time zone. */
export type Day = {
  /** `2027-01-31`. */
  date: string;
  /** As people say it: "tomorrow", "Tuesday", "31 January". */
  words: string;
};

/** Returns the text of a file in any encoding. `content` is the file in base64. Role: editor. */
export type DecodeFile = { team: string; content: string };

export type DecodedFile = {
  text: string;
  /** Names the encoding, unless it is UTF-8. */
  warning: string | null;
};

/** Reads what files say about themselves. With the archive's `paths`, it converts other programs' Markdown first. Role: editor. */
export type DescribeFiles = { team: string; files: Array<TextFile>; paths: Array<string> };

/** A design as shown in autocompletion and in the preview of a reference such as D-12. */
export type DesignCard = {
  /** The 12 in D-12. */
  number: number;
  title: string;
  state: DesignState;
  /** The number and state of the newest open proposal. */
  proposal: [number, ProposalState] | null;
  /** That proposal's id and status. */
  status: [ProposalId, Status] | null;
  /** The person who created it. */
  owner: Person;
  archived: boolean;
  /** Set if it came with an archive. */
  imported?: ImportFacts | null;
  moved_to?: ForeignDesign | null;
  /** Whether the gate is met, but an asked reviewer's verdict is still awaited. Pages then show In review instead of Ready. */
  awaited: boolean;
  stage: Stage;
  /** [`Standing::line`] as plain text. Empty for a restricted design. */
  line: string;
};

/** A numbered document of a team. */
export type DesignId = string;

/** A design's lifecycle state. */
export type DesignState = "proposed" | "accepted" | "implemented" | "superseded" | "withdrawn";

/** A row in a team's list of designs. */
export type DesignSummary = {
  id: DesignId;
  /** The 12 in D-12. */
  number: number;
  title: string;
  state: DesignState;
  /** The number and state of the newest open proposal. */
  proposal: [number, ProposalState] | null;
  /** The newest open proposal or, while nothing is accepted, the last one that was closed. */
  current: CurrentProposal | null;
  /** Set while nothing is accepted or open, and a proposal was rejected or deferred. */
  closed_as: ClosedAs | null;
  /** The person who created it. */
  owner: Person;
  /** The requested reviewers of the newest open proposal, with their current verdicts. */
  reviewers: Array<[Person, Verdict | null]>;
  /** Includes detached threads. */
  open_threads: number;
  /** Sorted. */
  labels: Array<string>;
  archived: boolean;
  /** Whether its review date has passed. */
  overdue: boolean;
  /** The last change to its text or to any of these fields. */
  changed: string;
  /** Set if it came with an archive. Lists then show these authors and this date, and not `owner` and `changed`. */
  imported?: ImportFacts | null;
  /** In search results, the places that have the words: its title or else its text, a decision, and a thread. */
  hits: Array<SearchHit>;
  /** The stage of `standing`, with what its review has come to. */
  stage: Stage;
};

/** The signed-in user, as the offline store needs them. */
export type DeviceUser = {
  /** The account also keys the user's offline copies. */
  account: AccountId;
  name: string;
  /** The slugs of the teams that allow offline copies. */
  teams: Array<string>;
  /** The sample team that the user has loaded. Its people have copies and drafts of their own on the device. */
  sample: Sample | null;
};

/** A diagnostic on a range of the text. */
export type Diagnostic = {
  from: number;
  to: number;
  severity: Severity;
  says: string;
  /** The rule's id; `None` unless it is about one finding. */
  rule: string | null;
  /** Names the finding in a request for an edit. */
  key: string;
  /** Whether a comment can accept it. */
  acceptable: boolean;
  /** If it is a question, the label of each answer and the words that it writes. */
  answers: Array<[string, string]>;
  /** A suggested correction. */
  instead: string | null;
};

/** The boxes, arrows and messages of a diagram. */
export type DiagramParts = {
  /** The JSON that a rendered text has in `data-parts`. */
  parts: string;
};

/** A blocking comment that is open, and that an admin has taken off the gate. */
export type DismissedComment = { thread: ThreadId; starter: Person; dismissal: Override };

/** What typing does: nothing, edit the shared text, or suggest an edit. */
export type EditorMode = "reading" | "writing" | "suggesting";

/** The options of the editor. They also describe an offline copy while the editor is not open. */
export type EditorOptions = {
  /** The proposal's document is at `/sync/{proposal}`. */
  proposal: ProposalId;
  /** The user's account, which also keys their offline copies. */
  account: AccountId;
  /** The name shown at the user's caret. */
  name: string;
  /** The initial mode. */
  mode: EditorMode;
  /** Missing if the team does not allow offline copies, or the design is restricted. */
  copy: CopyLabel | null;
};

/** A file in an archive. */
export type Entry = {
  path: string;
  facts?: Facts | null;
  /** SHA-256 of a picture or a PDF, in hex. */
  hash?: string | null;
  /** Why it cannot be read. */
  problem?: string | null;
};

/** What a text or a side file says about itself. */
export type Facts = {
  /** SHA-256 of the text as Quorum would store it, in hex. */
  text_hash: string;
  /** A field's title, the first heading and a feature's name, as far as it has them. */
  titles: [string | null, string | null, string | null];
  number: number | null;
  /** Such as `KEP-3866`. */
  name: string | null;
  status: string | null;
  /** What its head says of its state outside a field, such as `DRAFT`. */
  notices: Array<string>;
  /** Statuses that count less, such as one deep in the text. */
  other_statuses: Array<string>;
  is_empty: boolean;
  date: string | null;
  /** A date such as `05/02/2018` with the day first and with the month first, as far as those days exist. */
  possible_dates: [string | null, string | null];
  authors: Array<Author>;
  /** The address or the name of the design that replaced it. */
  successor: string | null;
  /** Those of the designs that it replaced. */
  replaced: Array<string>;
  /** The keys of its pictures. */
  pictures: Array<string>;
  /** The relative addresses of its links. */
  links: Array<string>;
  /** The keys of its links to PDFs and pictures, and to any file by a repository's web address. */
  linked: Array<string>;
  /** Whether an export wrote it, as an index, a decision, a discussion or a revision. */
  is_generated: boolean;
  /** The text to import instead, if it was in another program's Markdown. The other facts are then about this text. */
  converted?: string;
  warnings: Array<string>;
};

/** What a link to a file of the archive leads to. */
export type FileTarget =
  | { Design: number }
  | { Kept: { path: string; text: RenderedText; design: number | null } }
  | { Attachment: string }
  | { Missing: { path: string; url: string | null } };

/** Finds possible reviewers that match `like`: up to 5 groups, then up to 20 members who can review, by name. Role: editor. */
export type FindCandidates = { proposal: ProposalId; like: string };

/**
 * Finds up to 10 designs by the start of their number or by words of their title, best match first. `in_effect` finds only
 * accepted and implemented ones.
 */
export type FindDesigns = { team: string; like: string; in_effect: boolean };

/** Returns what a link to a file leads to. */
export type FindFile = { team: string; path: string };

/** A design of another team. */
export type ForeignDesign = {
  /** The team's slug. */
  team: string;
  number: number;
};

/** What a comment's row has that a design's row lacks. */
export type FoundComment = {
  by: Person;
  /** Whether it is the summary of a review. */
  is_review: boolean;
};

/** The evaluated requirements of a proposal. */
export type Gate = {
  /** In display order. */
  requirements: Array<Requirement>;
};

/** Returns the references that came with a design from another team. */
export type GetCarriedNames = { team: string; number: number };

/** Returns the cards of up to 100 designs, ordered by number. Includes archived designs and skips unknown numbers. */
export type GetDesignCards = { team: string; numbers: Array<number> };

/** Returns the caller's account, teams and inbox count, which every page shows, or `None` if no one is signed in. */
export type GetMe = Record<symbol, never>;

/** Returns the authors of a passage of the live text (at most 1,000 spans), largest share first. */
export type GetPassageAuthors = { proposal: ProposalId; passage: Array<ClientSpan> };

/** Returns what a proposal's page needs in every mode. */
export type GetProposal = { team: string; design: number; number: number };

/** Returns a proposal's reviewers, reviews and gate. */
export type GetReviewBoard = {
  /** The proposal's id */
  proposal: ProposalId;
};

/** A group and its members. */
export type Group = {
  id: GroupId;
  /** The short name that follows the `@`. */
  name: string;
  /** Sorted by name. */
  members: Array<Person>;
};

/** A group of team members. */
export type GroupId = string;

/** One heading of a rendered text, for the outline. */
export type Heading = {
  /** 1 to 6. */
  level: number;
  /** Its text, without markup. */
  text: string;
  /** The `id` of its element. */
  anchor: string;
};

/** A notice that something changed. */
export type Hint =
  | { noun: "proposal"; team: TeamId; id: ProposalId }
  | { noun: "threads"; team: TeamId; id: ProposalId }
  | { noun: "drafts"; account: AccountId; id: ProposalId }
  | { noun: "designs"; team: TeamId }
  | { noun: "inbox"; account: AccountId }
  | { noun: "access"; account: AccountId }
  | { noun: "all" };

/** The part of a design that has the words. */
export type HitKind = "title" | "text" | "decision" | "thread";

/** What lists show of a design that came with an archive, in place of the importer and the day of the import. */
export type ImportFacts = {
  /** An author without an account has no id. Empty if the authors are unknown. */
  authors: Array<Person>;
  /** See [`Origin::date`]. */
  date: string | null;
  /** The first sentence as plain text. Empty if there is none, or until the design is indexed. */
  summary: string;
  /** Whether nothing has changed since the import, so that `date` is also the last activity. */
  is_untouched: boolean;
};

/** Creates a design from a file. Role: editor for a proposed one, admin for any other. Conflicts: `path-taken`, `restricted-copy`. */
export type ImportFile = {
  /** The team's slug */
  team: string;
  path: string;
  /** The file's text, with its byte order mark and line ends. At most 5 MB. */
  text: string;
  /** The picture for each path in the text, relative to the file, such as `img/flow.png`. */
  pictures: { [key in string]: MappedPicture };
  /** Any value that changes with the file or its pictures. The inventory gives it back. */
  fingerprint: string;
  /** The id of the git commit that has the file. */
  commit?: string | null;
  /** Who wrote it. In a proposal they count as authors, and an admin must name any who match no member's confirmed address. */
  authors: Array<Author>;
  /** Further addresses, such as those that `.mailmap` replaces. Members among them count as authors of a proposal. */
  other_addresses?: Array<string>;
  /** The names among `authors` that the design shows, such as all but a bot's. The others still count. If absent, it shows all. */
  shown_authors?: Array<string> | null;
  /** The number that it should have. If that is taken or absent, it gets the next. */
  number?: number | null;
  /** Its old name, such as `KEP-3866`. */
  name?: string | null;
  title: string;
  state: ImportState;
  /** Its status in its own words. */
  status: string;
  /** `2017`, `2017-06` or `2017-06-30`. */
  date?: string | null;
  /** The path of the design that supersedes it, which must be imported first. */
  successor?: string | null;
  /** What comes before a path in the address of a file in the repository, for links to files that were not imported. */
  repository?: string | null;
  /** Whether only the caller can read it, until they add readers. */
  restricted?: boolean;
  /** Whether the authors of a `proposed` design are told that it waits to be sent for review. */
  notify?: boolean;
};

/** The state in which a design arrives. */
export type ImportState = "proposed" | "accepted" | "implemented" | "superseded" | "withdrawn" | "rejected" | "deferred";

export type Imported = {
  /** 12 for D-12. */
  number: number;
  warnings: Array<string>;
};

/** Changes that were accepted after the newest revision was sent and have reached the live text. */
export type IncomingChanges = {
  /** The revision's base version. */
  from: number;
  /** The live text's base version. */
  to: number;
  /** The people whose approval of the revision does not cover the live text. */
  uncovered: Array<Person>;
};

/** Why a search may have missed something. */
export type Incomplete = {
  reason: IncompleteReason;
  /** Says what happened, and what to do. */
  message: string;
};

/** Whether designs wait to be indexed, or the search stopped at a limit. */
export type IncompleteReason = "indexing" | "limit";

/** Why a team member cannot review. */
export type IneligibleReason = "viewer" | "suspended" | "no_reader" | "token" | "machine";

/** A link for joining a team. */
export type InvitationId = string;

/** Somebody who is asked to take a look once they have joined the team. */
export type Invitee = {
  invitation: InvitationId;
  /** Only admins and whoever asked are told. */
  email: string | null;
  /** In the team. */
  role: Role | null;
};

/** Stores a file that is no design, or replaces it. Role: admin. Conflicts: `path-taken`, `restricted-copy`. */
export type KeepFile = {
  /** The team's slug */
  team: string;
  path: string;
  /** The file's text, with its byte order mark and line ends. At most 5 MB. */
  text: string;
  /** The picture for each path in the text, relative to the file, such as `img/flow.png`. */
  pictures: { [key in string]: MappedPicture };
  /** Any value that changes with the file or its pictures. The inventory gives it back. */
  fingerprint: string;
  /** The path of the design that it belongs to. Only that design's readers can read it. */
  parent?: string | null;
};

/** The kind of a thread. */
export type Kind = "blocking" | "question" | "suggestion" | "nit" | "praise" | "note";

/** A merge that left later edits out. */
export type LeftOut = { by: Person; revision: number; version: number };

/** A file of an archive that a text links to. */
export type LinkedFile = {
  address: string;
  path: string;
  hash: string;
  /** Whether the team has it already, for this text. */
  is_stored: boolean;
};

/** Lists the 50 designs of a team with the latest activity. An import is no activity. */
export type ListActiveDesigns = { team: string };

/** Lists the boxes, arrows and messages of a fenced Mermaid block that the editor shows, as JSON. Changes nothing. */
export type ListDiagramParts = { proposal: ProposalId; block: string };

/** Lists the caller's drafts in a team, as pairs of field name and text. */
export type ListFieldDrafts = { team: string };

/** Lists a team's groups by name, with their members. */
export type ListGroups = {
  /** The team's slug */
  team: string;
};

/** Lists a team's members by name, 100 per page. */
export type ListMembers = {
  /** The team's slug */
  team: string;
  /** The `next` value of the previous page. */
  after?: string | null;
};

/** Returns what the editor needs to show a proposal's pictures and to follow its relative links. */
export type ListPictures = {
  /** The proposal's id */
  proposal: ProposalId;
};

/** Returns the caller's access to each of up to 500 things that their browser has stored. */
export type ListStoredAccess = { subjects: Array<StoredSubject> };

/** Lists up to 500 threads of a proposal in text order, detached threads last. Includes the caller's drafts. */
export type ListThreads = { proposal: ProposalId };

/** A picture that a text refers to by a path. */
export type MappedPicture = {
  /** A [`PictureName::url`]. */
  url: string;
  /** SHA-256 of the file that was uploaded, in hex, because the stored bytes differ from it. */
  source?: string | null;
};

/** One edit of a suggestion. Its positions are empty if it is detached. */
export type MarkEdit = { start: string; end: string; original: string; replacement: string };

/** A thread's suggestion, which the editor shows inline. */
export type MarkSuggestion = {
  /** Whether the user made the suggestion. */
  mine: boolean;
  state: SuggestionState;
  /** Whether the suggestion no longer applied when the page last asked. */
  outdated: boolean;
  /** The edits are accepted or rejected together. */
  edits: Array<MarkEdit>;
};

/** Sanitised HTML. It is reference-counted because a long text's HTML is megabytes and is cloned many times on its way into a page. */
export type Markup = string;

/** The signed-in user, as the shell around every page shows them. */
export type Me = {
  account: AccountId;
  name: string;
  email: string;
  /** Whether the account operates this instance. */
  operator: boolean;
  /** Whether the server is still closed to others after a restore. */
  is_server_closed: boolean;
  /** Their own teams and then the open ones, each sorted by name. */
  teams: Array<Membership>;
  /** The number of rows under Needs you on their Home, shown in the sidebar and the page title. */
  waiting: number;
  /** The proposals of those rows, ordered by id. A change to one of them may change the number. */
  needs: Array<ProposalId>;
  /** The designs in which they acted last. */
  recent: Array<RecentDesign>;
  /** The sample team, if they loaded it. */
  sample: Sample | null;
};

/** What a meeting asks of the page. */
export type MeetingCommand =
  | { begin: Record<symbol, never> }
  | { open: { text: string } }
  | { show: { thread: ThreadId | null; scroll: boolean } }
  | { scroll: { offset: number; y: number } }
  | { posted: Record<symbol, never> }
  | { end: Record<symbol, never> };

/** What the page shows, and what its user may do. */
export type MeetingPage = {
  proposal: ProposalId;
  account: AccountId;
  /** The end of the page's address, such as `read?text=2` or `write`. */
  text: string;
  /** The thread whose card is open. It may be the user's draft. */
  active: ThreadId | null;
  /** Whether everyone can see that thread. */
  activeIsPublic: boolean;
  /** Whether the user may give a point an outcome. */
  mayConclude: boolean;
  /** Whether the user may also make a point someone's follow-up. */
  mayAssign: boolean;
  /** The open points, blocking ones first. */
  agenda: Array<AgendaPoint>;
};

/** A member of a team. */
export type Member = {
  account: AccountId;
  name: string;
  email: string;
  role: Role;
  /** A suspended account cannot sign in. */
  suspended: boolean;
  source: MemberSource;
  joined: string;
};

/** Who decides about a member's role. */
export type MemberSource = "admin" | "admin_despite_rules" | "rule";

/** A team that the user can read, and their role in it. */
export type Membership = {
  team: TeamId;
  /** The team's name in URLs. */
  slug: string;
  name: string;
  role: Role;
  /** False if the user reads it only because it is open. */
  is_member: boolean;
  /** Whether devices may store offline copies of the team's texts. */
  device_copies: boolean;
  /** The letters before the numbers of its designs, if they are not `D`. */
  prefix: string | null;
  state: TeamState;
  /** Its earlier names in URLs, which lead to it. */
  former_slugs: Array<string>;
  /** Whether the user is the team's only member, and nobody else can read it. */
  is_alone: boolean;
};

/** One occurrence of a component's name. */
export type Mention = {
  name: string;
  from: number;
  /** Whether this occurrence is the declaration. */
  declares: boolean;
};

/** The words that can replace the text from `from` to the caret. */
export type Menu = { from: number; options: Array<Completion> };

/** Records where a design's file is. Role: editor. Conflicts: `path-taken`. */
export type MoveFile = {
  /** The team's slug */
  team: string;
  /** 12 for design D-12 */
  number: number;
  path: string;
};

/** One thing that is left before the merge. An approval that would meet several requirements is one thing. */
export type Need = {
  requirement: RequirementName;
  /** "Approval by @security". */
  words: string;
  /** One short line: "They own “Storage”." */
  detail: string;
};

/** The next step as one person reads it. */
export type NextStep = {
  step: Step;
  /** Whether that person has to take it. */
  is_yours: boolean;
  /** "Next: send revision 2", or "Waiting for Ada to send revision 2". */
  sentence: string;
};

/** What a reply says of a point. */
export type Outcome = "done" | "wont_do" | "not_yet" | "disagree" | "agreed" | "risk" | "follow_up" | "parked";

/** An admin's override of a requirement. */
export type Override = { by: Person; reason: string; at: string };

/** A page of a list, and the cursor of the next page. */
export type Page<T> = {
  items: Array<T>;
  /** An opaque cursor to pass as `after`; `None` on the last page. */
  next: string | null;
};

/** A person or group that can be asked to review or be mentioned. */
export type Party = { person: AccountId } | { group: GroupId };

/** A person whose turn it is for something other than a review, such as an author who has to respond to one. */
export type PendingTurn = {
  person: Person;
  /** The reason: "Rita requested changes on revision 2". */
  why: string;
  since: string;
};

/** A person as others see them. A removed account's name is "former member". */
export type Person = {
  /** `None` for a former member. */
  id: AccountId | null;
  name: string;
  /** As the author of something: the name of the token that it came by, or of whoever continued as this sample person. */
  via?: string | null;
};

export type PictureFile = { path: string; hash: string };

export type Plan = {
  may_accept: boolean;
  /** A design comes before those that it supersedes. */
  rows: Array<Row>;
};

/** Says what an import would do with each file, and changes nothing. Role: editor. */
export type PlanImport = { team: string; entries: Array<Entry> };

/** Everything that the editor shows of an architecture. */
export type Preview = {
  /** An SVG in which each component links to `#` and its name. */
  picture: string;
  /** The names of the components. */
  components: Array<string>;
  /** The first sentences about failure. */
  lead: Array<string>;
  blocks: Array<BlockRange>;
  marks: Array<Diagnostic>;
};

/** A live draft that would change a design; also the id of its Yjs document. */
export type ProposalId = string;

/** What a proposal's page needs in every mode. */
export type ProposalPage = {
  /** Also the name of its socket. */
  id: ProposalId;
  /** The 2 in P-2. */
  number: number;
  title: string;
  /** The reason for the change. */
  why: string;
  state: ProposalState;
  /** The person who opened it. */
  by: Person;
  design: DesignId;
  /** The 12 in D-12. */
  design_number: number;
  design_title: string;
  /** Whether the design's title follows the text's first heading. */
  title_follows: boolean;
  /** The design's state if it is withdrawn or superseded. */
  retired: DesignState | null;
  /** The design's pull requests, while this page is also the design's. */
  pull_requests?: Array<PullRequest>;
  /** The design's newest accepted version. */
  version: number;
  /** The design's first accepted version. */
  first_version: number | null;
  /** The lowest number that the next revision may have. */
  revision_floor: number;
  /** The version that it is based on. Lower than `version` until the newer merges have reached it. */
  base: number;
  /** The person who put the text on hold, if any. */
  held_by: Person | null;
  close_reason: string | null;
  closed_as: ClosedAs | null;
  /** The version that it became, if merged. */
  merged_version: number | null;
  /** Whether the design is archived, which makes the proposal read-only. */
  archived: boolean;
  /** Whether the design came with a byte order mark or line endings other than LF, so that there are two ways to export it. */
  imported: boolean;
  /** "Ada · 21 Aug 2025 · Imported", if the proposal came with an archive. */
  credit?: string | null;
  /** Whether only the design's readers can see it. Devices then store no copy. */
  restricted: boolean;
  /** The caller's role in the team. */
  role: Role;
  /** Whether the caller has written in it, so that their approval does not count. */
  wrote: boolean;
  /** Whether the caller is the successor of the person who opened it. */
  took_over: boolean;
  /** Whether the caller was asked to review it. */
  asked: boolean;
  /** Whether the caller was asked to take a look, and has not yet. */
  asked_to_look: boolean;
  /** Whether the caller may merge and the newest revision meets the gate. */
  mergeable: boolean;
  /** Whether the newest revision meets the gate, leaving later edits aside. */
  ready: boolean;
  /** Whether the live text or the title differs from the newest revision. */
  edited: boolean;
  /** Whether a current review requests changes on the newest revision. */
  changes_requested: boolean;
  /**
   * The newest revision on which the caller submitted a review of any kind.
   * Reviews from before the newest revision's accepted version are left out, so the next review starts from that version.
   */
  last_reviewed: number | null;
  /** The caller's current approval or request for changes, and its revision. */
  verdict: [Verdict, number] | null;
  /** Newest first. */
  revisions: Array<RevisionSummary>;
  /** Includes detached threads. */
  open_threads: number;
  /** The number of unresolved conflicts with the accepted text. */
  conflicts: number;
  /** The newest revision at the time the last conflict was resolved, or 0. */
  resolved_after: number;
  /** `None` once it is merged, closed or archived. */
  next: NextStep | null;
  /** Set in a draft that began with edits of the caller's which a merge left out. */
  left_out: LeftOut | null;
  /** The number of the open proposal to which this one's merge moved the caller's edits, and the UTF-16 offset of their end there. */
  moved_edits: [number, number] | null;
  /** The number of the proposal to which this one's merge moved the later edits, which its editor still shows. */
  rest: number | null;
  /** The asked reviewers whose verdict is still awaited. */
  awaited: Array<Person>;
  /** Empty unless the proposal is open. */
  byline: Byline;
  /** Who has asked the caller to take a look, until the caller has written or commented. */
  look_from: Person | null;
};

/** The pictures of a proposal's live text. */
export type ProposalPictures = {
  /** The page of the design's own file, where relative links start. Null if it has no file. */
  source: string | null;
  /** The URL of the picture for each path. */
  pictures: { [key in string]: string };
};

/** A proposal's state: draft → in review → merged or closed. */
export type ProposalState = "draft" | "in_review" | "merged" | "closed";

/** A pull request on the page of a design that it names. */
export type PullRequest = {
  /** Such as `acme/ledger#7`. */
  name: string;
  title: string;
  /** Its page, with http or https. */
  url: string | null;
  state: PullRequestState;
  /** Whether it last changed before the accepted version was merged. */
  is_earlier: boolean;
};

export type PullRequestState = "open" | "merged" | "closed";

/** Returns the Markdown source of a selected passage. Role: commenter. Conflicts: `passage-changed`. */
export type QuoteSource = { proposal: ProposalId; place: ThreadTarget; quote: string };

/** A selection as UTF-16 offsets. The editor also sends relative positions. */
export type RawSelection = {
  from: number;
  to: number;
  quote: string;
  /** In whole px from the top of the text. */
  top: number;
  /** In a comparison, whether the selection is in the old text. */
  old?: boolean;
  /** Encoded relative position in base64. */
  start?: string | null;
  /** Encoded relative position in base64. */
  end?: string | null;
};

/** An emoji reaction. */
export type Reaction = "thumbs_up" | "thumbs_down" | "party" | "heart" | "eyes";

/** The people who left the same reaction on a comment. */
export type ReactionSummary = {
  reaction: Reaction;
  count: number;
  /** Their names as a phrase: the first few, then "and N others". */
  who: string;
  /** Whether the caller is among them. */
  mine: boolean;
};

/** A link in the sidebar. */
export type RecentDesign = { title: string; link: string };

/** Why the server rejects changes, as far as the connection reports it. */
export type RejectionReason = "role" | "held" | "closed" | "signed-out" | "access" | "gone";

/** Remembers a folder with designs, and files that are none. Role: editor. */
export type RememberChoices = {
  /** The team's slug */
  team: string;
  /** A folder whose new files are designs, from the repository's root. */
  folder?: string | null;
  /** The paths of files that become no design unless somebody asks. */
  skipped: Array<string>;
};

/** A rendered snapshot of a text. */
export type RenderedText = {
  /** Sanitised HTML; text runs carry `data-s` (UTF-16 offset in the source), blocks `data-b` (`start-end`). */
  html: Markup;
  /** The outline. */
  headings: Array<Heading>;
  /** Its seq in the proposal's document, if it can be commented on: set for the live text and revisions. */
  seq: number | null;
  /** Length of the source in UTF-16 units. */
  length: number;
  /** The word count, excluding code. */
  words: number;
};

/**
 * Makes an address in a text mean another picture, and returns the number of the proposal that has the change. Role: editor.
 * Conflicts: `held`, `same-picture`.
 */
export type ReplacePicture = {
  /** The team's slug */
  team: string;
  /** 12 for design D-12 */
  number: number;
  /** The id of one of the design's proposals. Without it, a new proposal changes the accepted text. */
  proposal?: ProposalId | null;
  /** As the text has it, such as `img/flow.png`. */
  address: string;
  /** The `address` that the upload answered. */
  picture: string;
};

/** What the sender of a revision wants from the caller. */
export type RequestNote = {
  revision: number;
  by: Person;
  /** Rendered and sanitised; empty if there is no note. */
  html: string;
  /** The sections that the caller was asked to read, as far as that revision has them: the heading and its `id`. */
  sections: Array<[string, string]>;
  /** The reading time of those sections with their subsections. */
  minutes: number;
};

/** An evaluated requirement. */
export type Requirement = {
  name: RequirementName;
  state: RequirementStatus;
  /** A sentence or two that explain the state. For an overridden requirement, what was missing. */
  why: string;
  /** Who can meet it, and how. Empty unless it is unmet. */
  who: string;
  /** An admin's override for this revision, even if it is no longer needed. */
  overridden: Override | null;
  /** The open blocking comments that an admin has taken off the gate, oldest dismissal first. Empty for other requirements. */
  dismissed: Array<DismissedComment>;
  /** When it will be met, if only time is missing. */
  until: string | null;
};

/** The requirements of a proposal. */
export type RequirementName =
  | "in_review"
  | "approved"
  | "owners_approved"
  | "no_changes_requested"
  | "no_blocking_thread"
  | "no_architecture_error"
  | "text_as_revised"
  | "base_current"
  | "practices_met"
  | "authors_known"
  | "conflicts_resolved"
  | "comment_time";

/** The state of a requirement. */
export type RequirementStatus = "unmet" | "overridden" | "met" | "not_applicable";

/** Who resolved a thread and when. */
export type Resolution = { by: Person; at: string };

/** Text whose authors are unknown: browsers sent it back after a restore from a backup, or it came from a file. */
export type ReturnedText = {
  /** The seq of its last edit. */
  seq: number;
  /** The e-mail addresses of the people whose browsers sent it. */
  senders: Array<string>;
  /** Whether all of it came from files, whose authors may all be outside the team. */
  is_from_files: boolean;
};

/** A published review. */
export type Review = {
  id: ReviewId;
  by: Person;
  revision: number;
  verdict: Verdict;
  /** The summary, rendered. */
  summary_html: string;
  /** The summary as Markdown. */
  summary: string;
  at: string;
  standing: ReviewStatus;
  /** Set for an approval that has not ended, and does not count in full. */
  uncounted: Uncounted | null;
  /** The revision that this approval was carried forward from. */
  carried_from: number | null;
  /** Whether it was given after the operator reset the reviewer's password, or linked a new sign-in to their account. */
  after_operator_reset: boolean;
};

/** A proposal's reviewers, reviews and gate. */
export type ReviewBoard = {
  reviewers: Array<Reviewer>;
  /** The people whose turn it is for something else, sorted by name. Empty once the gate is met. */
  owed: Array<PendingTurn>;
  /** All reviews, newest first. */
  reviews: Array<Review>;
  /** The caller's approval, if they can carry it forward. */
  carriable: CarriableApproval | null;
  gate: Gate;
  /** A summary of the practice questions, such as "4 of 11 answered"; `None` if there are no questions. */
  practices: string | null;
  /** Changes accepted since the newest revision was sent. */
  arrived: IncomingChanges | null;
  /** `None` before the first revision. */
  shares: Shares | null;
  /** Only for admins, and only while the gate waits for them to name authors. */
  returned: ReturnedText | null;
  /** Each unmet requirement in a few words for the caller, such as "Your approval". A draft needs only to be sent. */
  needs: Array<[RequirementName, string]>;
  /** The same things, each with a line that says why. */
  things_left: Array<Need>;
  /** What the newest revision was sent with; `None` before the first. */
  request: RequestNote | null;
  /** When the reviews are due, while someone is awaited. */
  due: Day | null;
  /** The due date that the next revision keeps unless its sender chooses another. */
  standing_due: Day | null;
  /** The next five working days in the team's time zone, as choices for a due date. */
  next_days: Array<Day>;
  /** Who will be asked to review on joining the team. */
  invited: Array<Invitee>;
};

/** One person's verdict on one revision. */
export type ReviewId = string;

/** What a thread is to a finished review. */
export type ReviewPart = "summary" | "comment";

/** The status of a review. */
export type ReviewStatus =
  "stands" | "replaced" | "withdrawn" | { dismissed: { by: Person; reason: string } } | "lapsed" | { barred: IneligibleReason };

/** A person who was asked to review, or who reviewed without being asked. */
export type Reviewer = {
  person: Person;
  /** Why they are a reviewer: "Asked by Ada; in @security". */
  why: string;
  /** What sets them apart from someone who was simply asked, in a word or two: "for @security". Often empty. */
  note: string;
  /** Whether the next revision will request their review. */
  asked: boolean;
  /** Whether the newest revision is waiting for them. */
  awaited: boolean;
  /** When the wait began. */
  since: string | null;
  /** Their current verdict and its revision. */
  verdict: [Verdict, number] | null;
  /** Set if their last word is an approval that does not count in full. */
  uncounted: Uncounted | null;
  /** The heading paths of the sections that they were asked to read. Empty for everything. */
  sections: Array<Array<string>>;
  /** Whether they have written in the newest revision, so that their approval cannot count. */
  wrote: boolean;
};

/** A revision as shown in lists and pickers. */
export type RevisionSummary = {
  /** Starts at 1. */
  number: number;
  title: string;
  /** The person who sent it for review. */
  by: Person;
  at: string;
  /** The accepted version that it was based on. */
  base: number;
};

/** A member's role. Each role includes the permissions of the roles before it. */
export type Role = "viewer" | "commenter" | "editor" | "admin";

/** What an import does with a file. */
export type Row = {
  path: string;
  action: Action;
  /** Why it is no design. */
  why: string;
  /** Whether it is left out only until somebody asks for it as a design. */
  can_create: boolean;
  number: number | null;
  name: string | null;
  title: string;
  state: ImportState;
  status: string;
  /** The word that its state goes by, in lower case: `none` if it has no status, and `empty` if it has no text. */
  status_word: string;
  /** A sentence on how its state was guessed, unless a status plainly names it. */
  guess: string | null;
  date: string | null;
  /** As in [`Facts`]. */
  possible_dates: [string | null, string | null];
  authors: Array<Author>;
  /** The path of the design that supersedes it. */
  successor: string | null;
  /** The path of the design that it is an appendix or a side file of. */
  parent: string | null;
  /** Whether its design knows it by another path. */
  moved: boolean;
  /** The pictures that are in the archive, by their keys. */
  pictures: { [key in string]: PictureFile };
  /** The PDFs and pictures that it links to. */
  attachments: Array<LinkedFile>;
  /** What comes before a path in the archive's own web addresses, if its links show that. */
  repository: string | null;
  fingerprint: string;
  warnings: Array<string>;
};

/** The sample team that the user loaded. */
export type Sample = {
  /** The team's slug. */
  team: string;
  /** Its invented members, by name. */
  people: Array<Person>;
  /** Whether the user has the team to themselves, which Continue as needs. */
  is_private: boolean;
  /** As whom this page acts in that team. `None` for the user themselves. */
  acting: Acting | null;
};

/** Saves a field's draft; an empty text deletes it. Pages of every build call this, so its input must keep its shape. */
export type SaveFieldDraft = { team: string; field: string; text: string };

/** The status that the editor reports. */
export type SaveStatus = "connecting" | "saving" | "saved" | "not-on-server" | "offline" | "read-only" | "too-large" | "refused";

/** One place in a design that has the words. */
export type SearchHit = {
  kind: HitKind;
  /** The words in their context, as escaped HTML with `<mark>`. */
  snippet: string;
  /** An in-app link to the place. */
  link: string;
};

/** A row of a ranked search: a design, or a comment on one. Each `_html` field is escaped HTML whose only element is `<mark>`. */
export type SearchResult = {
  /** The team's slug. */
  team: string;
  /** The design, or the one that the comment is on. Its `hits` are the places that have the words, best first. */
  design: DesignSummary;
  /** Set if the row is a comment or a reviewer's summary. */
  comment: FoundComment | null;
  /** The first line: the design's title, or the comment's words without quotation marks. */
  title_html: string;
  /**
   * The second line. A design has its decision, or else the matching passage after its heading. A comment has the words that it is
   * on. Empty if there are none.
   */
  detail_html: string;
  /** "Jonas disagreed.", on a design's row. It stands apart, so that a long second line is cut before it is. */
  disagreed: string | null;
  /** The design's decision as plain text on one line, if it has one. */
  decision: string | null;
  /** The words of the query, as typed, that the design or comment lacks. */
  missing: Array<string>;
  /** An in-app link to the match. */
  link: string;
  /** When the comment was written or the design decided; for an undecided design, its last change. */
  at: string;
  /** Higher is better. Comparable only within one search. */
  score: number;
  /** The words that the design leads with, if it was amended. */
  today: string | null;
};

/** One page of a ranked search, best first. */
export type SearchResults = {
  items: Array<SearchResult>;
  /** The number of results on all pages. */
  total: number;
  /** The same for each team that has any, in the order of their best results. */
  teams: Array<TeamTotal>;
  /** The words that were replaced, because nothing that the caller can read has them. */
  corrections: Array<Correction>;
  /** An opaque cursor to pass as `after`; `None` on the last page. */
  next: string | null;
  incomplete: Incomplete | null;
};

/** Returns the six best results of up to 50 teams, ranked as one library. Skips a team that the caller cannot read. */
export type SearchTeams = {
  /** Their slugs. Of equal results, that of the earlier team comes first. */
  teams: Array<string>;
  query: string;
  /** Whether to leave mistyped words as they are. */
  exact: boolean;
};

/** A selected passage. */
export type Selection = {
  /** The anchor that a thread on it would get. */
  place: ThreadTarget;
  /** In UTF-16 offsets of the text that it was selected in. */
  range: [number, number];
  quote: string;
  /** In whole px from the top of the text. */
  top: number;
};

/** A text's architecture with the flow of one of its sequence diagrams. */
export type SequenceAnalysis = {
  /** An SVG. */
  picture: string;
  /** The first sentences about failure. */
  lead: Array<string>;
  /** A sentence about what the diagram has and the block lacks. */
  left_out: string;
  /** The block to add, with its fences; `None` if the text has that flow already. */
  block: string | null;
  /** The diagram's own title, which may be empty. */
  title: string;
  participants: Array<SequenceParticipant>;
};

/** What the author says about a sequence diagram. */
export type SequenceChoice = {
  /** The flow's name. */
  flow: string;
  /** The ids of the participants that can fail separately. */
  separate: Array<string>;
};

/** A participant of a sequence diagram, which the author can tick. */
export type SequenceParticipant = {
  id: string;
  title: string;
  /** Whether the text's model or the participant's symbol says that the participant can fail. */
  can_fail: boolean;
  /** Whether the text's model has the participant already, so that a tick changes nothing. */
  is_in_model: boolean;
};

/** The severity of a finding. */
export type Severity = "error" | "warning" | "note";

/** A link, as the team sees it. */
export type Share = {
  id: ShareId;
  /** "Guest Rita Ray, rita@bank.example, approved revision 3". */
  summary: string;
  /** Who shared it, and why it no longer works if it does not. */
  status: string;
  /** Whether the guest has approved or requested changes. */
  is_answered: boolean;
  /** The guest's words. */
  answer: string;
  /** When it expires; `None` if it no longer works. */
  expires: string | null;
  /** The kind, name and address for asking the same guest about the newest revision, if they have not been asked yet. */
  again: [ShareKind, string, string] | null;
};

/** A link that shows a revision to someone outside the team. */
export type ShareId = string;

/** What a link allows. Each kind includes the ones before it. */
export type ShareKind = "read" | "comment" | "sign_off";

/** A proposal's links, and what the caller can add. */
export type Shares = {
  proposal: ProposalId;
  /** The revision that a new link shows: the newest, or the one that was merged. */
  revision: number;
  /** Newest first. */
  links: Array<Share>;
  /** The kinds that the caller can create. */
  kinds: Array<ShareKind>;
  may_revoke: boolean;
};

/** The change of a Mermaid diagram, as one drawing and as a list in words. */
export type ShownChange = {
  /** The new source with the removed parts put back. */
  source: string;
  parts: Array<SignedPart>;
  lines: Array<SignedLine>;
};

/** A box, an arrow or a message. Ranges are UTF-16 offsets of the source. */
export type ShownPart = {
  name: string;
  /** A box's id, or the id at an arrow's start. */
  id: string;
  /** The id at an arrow's end. */
  target: string | null;
  label: string;
  /** Equal for the boxes of one subgraph. */
  group: number | null;
  span: [number, number];
  /** With the white space around. */
  reach: [number, number];
};

/** How a part has changed. */
export type Sign = "+" | "−" | "~";

/** An entry in the list of a diagram's changes. */
export type SignedLine = {
  sign: Sign;
  /** Sanitised. */
  html: string;
};

/** A part of a changed diagram. An unchanged part has no sign. */
export type SignedPart = {
  sign: Sign | null;
  name: string;
  /** A box's id, or the id at an arrow's start. */
  id: string;
  /** The id at an arrow's end. */
  target: string | null;
  label: string;
  /** Equal for the boxes of one subgraph. */
  group: number | null;
  span: [number, number];
  /** With the white space around. */
  reach: [number, number];
};

/** Only a [`Standing`] or a proposal's page makes one that calls a design accepted. */
export type Stage = string;

/** Computed from the state, the reviews and the gate, and never stored. */
export type Status = "draft" | "in_review" | "changes_requested" | "ready" | "accepted" | "rejected" | "deferred" | "closed";

/** What somebody has to do. */
export type Step =
  | "resolve_conflicts"
  | "send"
  | "merge"
  | "answer"
  | "send_answers"
  | "revise"
  | "review"
  | "check"
  | "ask_reviewer"
  | "meet_checks"
  | "merge_later";

/** The caller's access to a [`StoredSubject`]. */
export type StoredAccess = "kept" | "unknown" | "restricted" | "lost";

/** What an offline copy, a field's draft or a recent choice is about. */
export type StoredSubject = { id: string } | { team: string; design: number | null };

/**
 * Creates, updates or withdraws up to 100 suggestions, and returns the result for each. A reviewer's new suggestions are drafts, as
 * their comments are. Role: commenter. Conflicts: `too-many-threads`, `taken`.
 *
 * Pages of every build call this, so its input and output must keep their shapes.
 */
export type Suggest = { proposal: ProposalId; suggested: Array<SuggestionInput> };

/** A single replacement as the editor sends it. */
export type SuggestedEdit = {
  /** Encoded relative position in base64, assoc 0. */
  start: string;
  /** Encoded relative position in base64, assoc -1. */
  end: string;
  /** The text to replace, as the suggester sees it. */
  original: string;
  replacement: string;
};

/** A suggestion, as part of its thread. */
export type Suggestion = {
  by: Person;
  /** Whether the caller made it. */
  mine: boolean;
  state: SuggestionState;
  /** Incremented whenever its edits change. */
  edition: number;
  /** Its edits in text order. They are applied all or none. */
  edits: Array<AnchoredEdit>;
};

/** A suggestion as the editor sends it. The editor resends all of it on every change. */
export type SuggestionInput = {
  /** The thread's id. The client generates it, so that sending twice creates one thread. */
  thread: ThreadId;
  /** An empty list withdraws the suggestion. */
  edits: Array<SuggestedEdit>;
  /** Whether to keep it although its passage has changed since it was typed, so that its words are not lost. */
  outdated?: boolean;
};

/** The result of saving a suggestion. */
export type SuggestionSaveResult = "kept" | "decided" | "outdated";

/** The state of a suggestion. */
export type SuggestionState = "open" | "accepted" | "rejected" | "withdrawn";

/** A tenant. */
export type TeamId = string;

export type TeamState = "active" | "archived" | "deleted";

/** How many results a team has. */
export type TeamTotal = {
  /** The team's slug. */
  team: string;
  total: number;
};

/** A change in a comparison. */
export type TextChange = {
  number: number;
  /** The heading of its section. */
  heading: string;
  /** A hash of its words, so that a later edit makes it another change. */
  key: string;
  blocks: Blocks;
  /** What it removes and adds, for screen readers. */
  words: string;
};

/** An event, encoded as `{"status": {…}}`. It is externally tagged so that it can be parsed in one pass. */
export type TextEvent =
  | {
      status: {
        status: SaveStatus;
        /** Changes that the server has not acknowledged. */
        pending: number;
        /** How many of them are suggestions. */
        suggestions?: number;
        /** How many of them are on this device's disk, or `None` if it has no storage. */
        kept: number | null;
        /** Set when the status is `refused`. */
        reason?: RejectionReason;
      };
    }
  | { selection: { selection: RawSelection | null } }
  | {
      layout: {
        /** In whole px from the top of the text. */
        tops: { [key in ThreadId]: number };
      };
    }
  | { thread: { thread: ThreadId } }
  | { compose: { suggest: boolean } }
  | { "draft-moved": { top: number } }
  | { paused: Record<symbol, never> }
  | { "first-edit": Record<symbol, never> }
  | { edited: { thread: ThreadId; edits: Array<[string, string]> } }
  | { heading: { anchor: string } }
  | { scrolled: { offset: number } }
  | { changes: { changes: Array<TextChange> } }
  | { seen: { keys: Array<string> } };

export type TextFile = { path: string; text: string };

/** How a span of text got into the proposal. */
export type TextOrigin = "wrote" | "brought" | "put_back" | { suggested: Person } | "accepted" | "unknown";

/** A thread and its comments. */
export type Thread = {
  id: ThreadId;
  /** Whether it is a draft in the caller's review, which no one else sees yet. */
  draft: boolean;
  kind: Kind;
  anchor: Anchor;
  /** The text that it was started on. */
  quote: string;
  /** The revision that it was started on, if any. */
  revision: number | null;
  /** `None` while it is open. */
  resolved: Resolution | null;
  /** Set if it is blocking, and an admin has taken it off the gate. */
  dismissed: Override | null;
  /** Whether it is somebody else's blocking comment before the merge, which the caller can neither resolve nor mark differently. */
  is_locked: boolean;
  /** The person who answered it. Once its starter is satisfied, the person who had resolved it or decided its suggestion. */
  answered: Person | null;
  assignee: Person | null;
  /** The date of a follow-up, such as `2027-01-31`. */
  due: string | null;
  /** Whether it is the caller's turn. */
  yours: boolean;
  /** Set if the thread was created by suggesting an edit. */
  suggestion: Suggestion | null;
  /** Oldest first. Empty only for a suggestion without comments. */
  comments: Array<Comment>;
  /** Set if its starter has finished a review since. */
  in_review: ReviewPart | null;
  /** The name of the box, arrow, message or diagram that the quote is the source of. */
  part: string | null;
};

/** A discussion anchored to text. */
export type ThreadId = string;

/** A passage to highlight. The editor uses the relative positions and the reader uses the offsets. */
export type ThreadMark = {
  id: ThreadId;
  /** A UTF-16 offset in the Markdown source. */
  from: number;
  /** Exclusive. Equal to `from` if the passage was deleted. */
  to: number;
  /** Comparison only: the passage in the old text. */
  old: [number, number] | null;
  /** An encoded relative position in base64, assoc 0. */
  start: string;
  /** An encoded relative position in base64, assoc -1. At `start` if the passage was deleted. */
  end: string;
  /** The thread's kind, such as `blocking`, or else `history`. */
  kind: string;
  resolved: boolean;
  suggestion?: MarkSuggestion;
  /** The answer to the passage's follow-up, which the reader shows under a task if the margin has no room. */
  answer?: string;
};

/** What a new thread is attached to. `to` is exclusive. */
export type ThreadTarget =
  | "whole"
  | {
      live: {
        /** Start, assoc 0. */
        start: string;
        /** End, assoc -1. */
        end: string;
      };
    }
  | {
      offsets: {
        /** The `seq` of the [`crate::proposal::RenderedText`] it was selected in. */
        seq: number;
        from: number;
        to: number;
      };
    }
  | {
      frozen: {
        /** [`Side::Revision`] or [`Side::Version`]. */
        side: ComparisonSide;
        from: number;
        to: number;
      };
    };

/** Why an approval does not count for the newest revision, or not for all of it. */
export type Uncounted = "author" | { ineligible: IneligibleReason } | "text_changed" | "accepted_text_changed" | "sections_changed";

/** Opens or updates the one proposal that has the changes of a design's file. Role: editor. Conflicts: `text-conflict`, `held`. */
export type UpdateFromFile = {
  /** The team's slug */
  team: string;
  /** 12 for design D-12 */
  number: number;
  /** The file's text, with its byte order mark and line ends. At most 5 MB. */
  text: string;
  /** The picture for each path in the text, relative to the file, such as `img/flow.png`. */
  pictures: { [key in string]: MappedPicture };
  /** Any value that changes with the file or its pictures. The inventory gives it back. */
  fingerprint: string;
  /** The id of the git commit that has the file. */
  commit?: string | null;
  /** Who wrote it. In a proposal they count as authors, and an admin must name any who match no member's confirmed address. */
  authors: Array<Author>;
  /** Further addresses, such as those that `.mailmap` replaces. Members among them count as authors of a proposal. */
  other_addresses?: Array<string>;
  /** The version that the file was changed from. By default it was changed from the file as it was last sent. */
  base?: number | null;
};

export type Updated = {
  /** The proposal's number, or null if the accepted text has all of the changes. */
  proposal: number | null;
  /** How many passages of a new proposal conflict with the accepted text. */
  conflicts: number;
  /** The number of a proposal that was closed, because the file has undone all of its changes. */
  closed: number | null;
};

/** A reviewer's verdict on a revision. */
export type Verdict = "approve" | "request_changes" | "comment";
