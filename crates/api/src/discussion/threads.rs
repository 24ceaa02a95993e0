//! Threads and their comments.
//!
//! The caller can choose the `id` of a new thread or reply. A repeated request then changes nothing, and any other use of that id is the
//! conflict `taken`. Drafts that are published together stand in the order of their ids, so an id should be a version 7 UUID.

use model::ids::{AccountId, CommentId, ProposalId, ThreadId};
use model::reaction::Reaction;
use model::revision::ComparisonSide;
use model::thread::{
    ChangeChoice, CommentVersion, EmptyAnswer, Kind, LocatedThread, NewThread, OfferedChange, Outcome, PointDiff, Thread, ThreadPlace,
    ThreadTarget,
};
use time::Date;

use self::answers::{Created, ThreadList};
use crate::input;
use crate::points::Posted;
use crate::rest::Route::{Delete, Get, Patch, Post};
use crate::rest::{Answer, ToSchema, enums};

pub mod answers;

operations! {
    /// Lists up to 500 threads of a proposal in text order, detached threads last. Includes the caller's drafts.
    ListThreads { proposal: ProposalId } -> Vec<Thread>, rpc: "/rpc/threads/list", typescript: true, continue_as: true;

    /// Places the threads of [`ListThreads`] that have a passage in the text `to`, and in `from` if the two are compared.
    PlaceThreads { proposal: ProposalId, from: Option<ComparisonSide>, to: ComparisonSide } -> Vec<ThreadPlace>,
        rpc: "/rpc/threads/places", continue_as: true;

    /// Returns, for each of up to 600 threads, how its passage in the text `to` differs from the text that it was started on.
    DiffPoints { proposal: ProposalId, to: ComparisonSide, threads: Vec<ThreadId> } -> Vec<PointDiff>,
        rpc: "/rpc/threads/diffs", continue_as: true, limit: LongForm;

    /// Starts a thread, or saves it as a private draft until the caller submits a review. Role: commenter.
    /// Conflicts: `passage-changed`, `too-many-threads`, `too-many-drafts`.
    StartThread { id: Option<ThreadId>, thread: NewThread } -> ThreadId,
        rpc: "/rpc/threads/start", continue_as: true, limit: LongForm;

    /// Attaches a detached thread to another passage. Role: commenter. Conflicts: `not-detached`, `passage-changed`, `merged`.
    AttachThread { thread: ThreadId, place: ThreadTarget, quote: String } -> (),
        rpc: "/rpc/threads/attach", continue_as: true, limit: LongForm;

    /// Adds a comment to a thread, also after its proposal was merged. Role: commenter. Conflicts: `too-many-comments`.
    Reply { id: Option<CommentId>, thread: ThreadId, body: String } -> CommentId,
        rpc: "/rpc/threads/reply", continue_as: true, limit: LongForm;

    /// Saves a reply as a private draft until the caller submits a review. Role: commenter.
    /// Conflicts: `too-many-drafts`, `too-many-comments`.
    DraftReply { id: Option<CommentId>, thread: ThreadId, body: String } -> CommentId,
        rpc: "/rpc/threads/keep_reply", continue_as: true, limit: LongForm;

    /// Saves a draft reply that answers a point or reopens it, in place of the caller's earlier one. Only "Done" needs no body.
    /// A disagreement is posted at once. Role: editor, or for "not yet" and "disagree" the commenter who started the thread.
    /// Conflicts: as for [`DraftReply`], and `resolved`, `undecided`, `not-declined`, `disagreed`.
    AnswerPoint {
        id: Option<CommentId>,
        thread: ThreadId,
        outcome: Outcome,
        body: String,
        /// Whether the other authors see an author's Done or Won't do, and can send it.
        #[serde(default)]
        shared: bool,
        /// Decides which changes a Done carries.
        #[serde(default)]
        changes: ChangeChoice,
    } -> CommentId,
        rpc: "/rpc/threads/answer_point", continue_as: true, limit: LongForm;

    /// Makes the caller's disagreement a plain reply. Its thread stays resolved. Role: commenter. Conflicts: `no-disagreement`, `not-open`.
    #[derive(ToSchema)]
    WithdrawDisagreement {
        /// The thread's id
        #[schema(value_type = Uuid)]
        thread: ThreadId,
    } -> (), rpc: "/rpc/threads/withdraw_disagreement", continue_as: true, rest: {
        route: Delete("/threads/{thread}/disagreement"), id: "withdraw_disagreement", tag: "threads",
        summary: "Withdraw your disagreement before the merge. Its words stay as a plain reply, and the thread stays resolved.",
        conflicts: Some("`no-disagreement`; `not-open`; `archived`"),
    };

    /// Lists the live text's changes outside a thread's passage, with those ticked that a Done would carry. The `choice` alters what
    /// the caller's unsent Done carries, if they have one. Changes nothing. Role: editor.
    OfferChanges { thread: ThreadId, #[serde(default)] choice: ChangeChoice } -> Vec<OfferedChange>,
        rpc: "/rpc/threads/offer_changes", continue_as: true, limit: LongForm;

    /// Alters which changes the caller's unsent Done carries. Role: editor. Conflicts: `already-sent`.
    ChooseChanges { thread: ThreadId, #[serde(default)] choice: ChangeChoice } -> (),
        rpc: "/rpc/threads/choose_changes", continue_as: true, limit: LongForm;

    /// Lists the unsent Dones that the caller would send, whose passages are unchanged and which carry nothing. Role: editor.
    ListEmptyAnswers { proposal: ProposalId } -> Vec<EmptyAnswer>, rpc: "/rpc/threads/empty_answers", continue_as: true;

    /// Posts what a meeting concluded about a point: agreed, parked, a risk, which needs a body, or a follow-up, which needs a body, a
    /// person and a date.
    /// Role: commenter, or editor for a follow-up. Conflicts: `not-open`, `resolved`, `too-many-comments`.
    ConcludePoint {
        thread: ThreadId,
        outcome: Outcome,
        #[serde(default)]
        body: String,
        to: Option<AccountId>,
        /// In the team's time zone.
        #[serde(default, deserialize_with = "input::due_date", serialize_with = "input::write_date")]
        #[cfg_attr(feature = "typescript", ts(as = "Option<String>"))]
        due: Option<Date>,
    } -> CommentId, rpc: "/rpc/threads/conclude", typescript: true, continue_as: true, limit: LongForm;

    /// Edits the caller's comment. Earlier versions stay visible, except for a draft. Role: commenter. Conflicts: `too-many-edits`.
    #[derive(ToSchema)]
    #[schema(as = CommentEdit, description = "A comment's new words.")]
    EditComment {
        /// The comment's id
        #[schema(value_type = Uuid)]
        comment: CommentId,
        /// Markdown, at most 20,000 characters.
        body: String,
    } -> (), rpc: "/rpc/threads/edit_comment", continue_as: true, limit: LongForm, rest: {
        route: Patch("/comments/{comment}"), id: "edit_comment", tag: "threads",
        summary: "Edit a comment that one of your tokens wrote.",
        conflicts: Some("`too-many-edits`; `not-open`; `archived`"),
    };

    /// Lists a comment's current version and up to 100 earlier ones, newest first.
    ListCommentVersions { comment: CommentId } -> Vec<CommentVersion>, rpc: "/rpc/threads/wordings", continue_as: true;

    /// Adds or removes a reaction to a comment. Role: commenter.
    React { comment: CommentId, reaction: Reaction, on: bool } -> (), rpc: "/rpc/threads/react", continue_as: true;

    /// Changes a thread's kind. Role: commenter for a thread that they started, or admin for one that is not blocking.
    SetThreadKind { thread: ThreadId, kind: Kind } -> (), rpc: "/rpc/threads/change_kind", continue_as: true;

    /// Takes a blocking thread off the gate, with a reason that stays on record. A new revision ends that, unless the thread's starter has
    /// left or is a machine. Role: admin. Conflicts: `not-newest-revision`, `nothing-to-override`.
    DismissThread { thread: ThreadId, revision: i32, reason: String } -> (),
        rpc: "/rpc/threads/dismiss", continue_as: true, limit: LongForm;

    /// Resolves or reopens a thread. Before the merge, only its starter resolves a blocking thread. Role: commenter. Conflicts: `undecided`.
    #[derive(ToSchema)]
    #[schema(as = ThreadResolution, description = "Whether a thread is resolved.")]
    ResolveThread {
        /// The thread's id
        #[schema(value_type = Uuid)]
        thread: ThreadId,
        /// False reopens it.
        resolved: bool,
    } -> (), rpc: "/rpc/threads/resolve", continue_as: true, rest: {
        route: Post("/threads/{thread}/resolve"), id: "resolve_thread", tag: "threads",
        summary: "Resolve or reopen a thread. This also ticks off a follow-up. Before the merge, only its starter can resolve a blocking thread.",
        conflicts: Some("`undecided`: accept or reject the suggestion; `disagreed`: its starter's disagreement stands; `not-open`; `archived`"),
    };

    /// Assigns a thread to a member, or back to the authors. Role: editor. Conflicts: `resolved`.
    AssignThread { thread: ThreadId, to: Option<AccountId> } -> (), rpc: "/rpc/threads/assign", continue_as: true;

    /// Discards the caller's draft thread, suggestion or reply. Role: commenter.
    DiscardDraft { thread: ThreadId } -> (), rpc: "/rpc/threads/discard_draft", continue_as: true;

    /// Publishes one of the caller's drafts without submitting a review. After a merge it becomes a question about the accepted text, or a
    /// plain reply. Role: commenter. Conflicts: `too-many-threads`.
    PublishDraft { thread: ThreadId } -> (), rpc: "/rpc/threads/publish_draft", continue_as: true;

    /// [`ListThreads`] without drafts, and with each thread's line.
    #[derive(ToSchema)]
    ListPublishedThreads {
        /// The proposal's id
        #[schema(value_type = Uuid)]
        proposal: ProposalId,
    } -> Vec<LocatedThread>, rest: {
        route: Get("/proposals/{id}/threads"), id: "list_threads", tag: "threads",
        summary: "List a proposal's threads with their comments and suggestions.",
        answer: Answer::json::<Self, ThreadList>(200, "The threads"),
    };

    /// [`StartThread`] on the passage that has these words. Conflicts: also `quote-not-found` and `ambiguous-quote`.
    #[derive(ToSchema)]
    #[schema(as = NewThread, description = "A comment on a passage.")]
    CommentOnQuote {
        /// The proposal's id
        #[schema(value_type = Uuid)]
        proposal: ProposalId,
        /// Markdown that occurs exactly once in the live text. White space and markers may differ. Without it,
        /// the thread is about the whole proposal.
        #[serde(default)]
        quote: String,
        /// Markdown, at most 20,000 characters.
        body: String,
        /// By default `question`.
        #[serde(default)]
        #[schema(value_type = enums::ThreadKinds, inline)]
        kind: Option<Kind>,
    } -> ThreadId, limit: LongForm, rest: {
        route: Post("/proposals/{id}/threads"), id: "start_thread", tag: "threads",
        summary: "Start a thread on a passage, or on the whole proposal.",
        answer: Answer::json::<Self, Created>(201, "The thread"),
        conflicts: Some(
            "`quote-not-found`; `ambiguous-quote`: `detail` lists its lines; `passage-changed`; `too-many-threads`; `not-open`; `archived`"
        ),
    };

    /// [`Reply`], or an answer that is posted at once. Role: commenter, or editor for "done" and "won't do". Conflicts: also `resolved`.
    #[derive(ToSchema)]
    #[schema(as = NewReply, description = "A reply in a thread.")]
    PostReply {
        /// The thread's id
        #[schema(value_type = Uuid)]
        thread: ThreadId,
        /// Markdown, at most 20,000 characters. It can be empty with `done`, unless that answers a follow-up.
        #[serde(default)]
        body: String,
        /// `done` or `wont_do` answers the point. The thread stays open for the person who raised it. After the merge, `done` answers a
        /// follow-up and ticks it off.
        /// After `wont_do` or a rejected suggestion, that person can say `disagree`. This resolves the thread, and the decision keeps
        /// the `body`, of at most 500 characters.
        #[serde(default)]
        #[schema(value_type = Option<enums::ReplyOutcomes>, inline)]
        outcome: Option<Outcome>,
        /// Post nothing if the thread's last comment is the same, by one of your tokens.
        #[serde(default)]
        once: bool,
        /// With `done`: the changes outside the thread's passage that answer it. Each is a quote of Markdown from one changed sentence,
        /// row or line, as it reads now or, for a removal, as it read.
        #[serde(default)]
        #[schema(max_items = 50)]
        changes: Vec<String>,
    } -> Posted, limit: LongForm, rest: {
        route: Post("/threads/{thread}/comments"), id: "reply", tag: "threads",
        summary: "Reply in a thread, or answer its point.",
        answer: Answer::json::<Self, Posted>(201, "The comment"),
        conflicts: Some("`change-not-found`; `ambiguous-change`; `resolved`; `not-declined`; `disagreed`; `too-many-comments`; `not-open`; `archived`"),
    };
}

impl AnswerPoint {
    /// Returns a private answer that carries no change.
    pub fn new(thread: ThreadId, outcome: Outcome, body: impl Into<String>) -> Self {
        Self { id: None, thread, outcome, body: body.into(), shared: false, changes: ChangeChoice::default() }
    }
}
