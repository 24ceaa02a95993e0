//! A caller who loses their role while a request waits for its lock is refused, by every use case that writes in a team.

use api::archives::RemoveAttachment;
use api::conflicts::ResolveConflict;
use api::designs::{
    AddOwner, ArchiveDesign, ChangeDesignState, CreateDesign, CreateProposal, DeleteDesign, ImportDesign, RemoveOwner, RenameDesign,
    SetDesignKind, SetDesignPolicy, SetLabels, SetReviewBy,
};
use api::fields::SaveFieldDraft;
use api::groups::{AddGroupMember, CreateGroup, RemoveGroup, RemoveGroupMember, RenameGroup};
use api::home::{Nudge, SetTurnDone};
use api::inboxes::SetWatching;
use api::invitations::InvitePeople;
use api::labels::{AddLabelOwner, RemoveLabelOwner, SetLabelPolicy};
use api::points::{NewPoint, PostPoints, WithdrawComment, WithdrawThread};
use api::practices::{AddQuestion, AnswerQuestion, ChooseQuestions, DeleteChecklist, RemoveQuestion, SaveChecklist};
use api::proposals::{
    AddReviewers, CloseProposal, HoldProposal, MergeProposal, MergeRevisionOnly, ReopenProposal, RestoreRevision, SendForReview,
};
use api::readers::{AddReader, SetRestricted};
use api::reviews::{
    CarryApproval, DeclineReview, DismissReview, ExcuseReviewer, NameAuthors, OverrideRequirement, RemoveOverride, SetSectionViewed,
    SubmitReview, WithdrawReview,
};
use api::rules::{AddRule, RemoveRule};
use api::shares::{CreateShare, RevokeShare};
use api::sharing::{AskToLook, MarkLooked, RemoveInvitee, RestrictToParticipants};
use api::suggestions::{AcceptAllSuggestions, AcceptSuggestion, MoveSuggestionToDrafts, RejectSuggestion, Suggest, SuggestReplacement};
use api::teams::{AllowGuests, ChangeRole, RemoveMember, RevokeInvitation, SetDeviceCopies, SetTeamOpen};
use api::templates::{DeleteTemplate, SaveTemplate};
use api::threads::{
    AnswerPoint, AssignThread, AttachThread, ConcludePoint, DiscardDraft, DraftReply, EditComment, PublishDraft, React, Reply,
    ResolveThread, SetThreadKind, StartThread,
};
use api::timelines::RestoreText;
use api::tokens::CreateToken;
use api::unsent::{ProposeUnsent, SuggestUnsent};
use model::conflict::Resolution;
use model::design::DesignState;
use model::gate::RequirementName::Approved;
use model::policy::Policy;
use model::practice::{AnswerChoice, DesignKind, Practice, Question};
use model::reaction::Reaction;
use model::review::Verdict;
use model::revision::ComparisonSide;
use model::role::Role;
use model::thread::Kind::Blocking;
use model::thread::{NewThread, Outcome};
use model::token::Scope;
use sqlx::PgPool;
use testkit::world::SLUG;

use self::race::{Loss, race};
use self::scene::Scene;
pub use self::scene::picture;
use crate::library::architecture_clicks::{acceptance, answer, shop};
use crate::library::corrections::{attachment, correction, import};

mod membership;
mod race;
mod scene;

/// One test for each line: its name, the operation, and optionally what must be done before it can succeed.
macro_rules! refused {
    ($losses:expr, |$scene:ident| $($name:ident: $operation:expr $(, after $prepare:expr)?;)*) => {$(
        #[testkit::test]
        async fn $name(db: PgPool) {
            let $scene = &Scene::new(db).await;
            $($prepare.await;)?
            race(&$scene.world, $losses, async || $scene.world.service.call(&$scene.world.di, $operation).await.map(drop)).await;
        }
    )*};
}

refused! { &[Loss::Demoted, Loss::Removed], |scene|
    create_design: CreateDesign { team: SLUG.into(), title: "Cache".into(), template: "blank".into(), kind: None, restricted: false };
    import_design: ImportDesign { team: SLUG.into(), title: "Cache".into(), markdown: "# Cache".into(), kind: None, restricted: false };
    rename_design: RenameDesign { team: SLUG.into(), number: 1, title: "Books".into() };
    change_design_state: ChangeDesignState {
        team: SLUG.into(), number: 1, state: DesignState::Implemented, successor: None, reason: String::new()
    },
        after scene.merged();
    set_review_by: SetReviewBy { team: SLUG.into(), number: 1, date: Some(time::macros::date!(2099-01-31)) }, after scene.merged();
    mark_built: api::standing::MarkBuilt { team: SLUG.into(), number: 1, version: 1 }, after scene.merged();
    report_difference: api::standing::ReportDifference { team: SLUG.into(), number: 1, why: "It waits.".into() }, after scene.merged();
    confirm_design: api::standing::ConfirmDesign { team: SLUG.into(), number: 1, version: 1, date: None }, after scene.merged();
    correct_summary: api::standing::CorrectSummary {
        team: SLUG.into(), number: 1, version: 1, earlier: "We rerty.".into(), words: "We retry.".into()
    },
        after scene.merged_with_summary();
    change_follow_up: api::standing::ChangeFollowUp {
        thread: scene.id("threads").await, person: None, due: Some(time::macros::date!(2099-02-01))
    },
        after scene.follow_up();
    answer_follow_up: api::standing::AnswerFollowUp { thread: scene.id("threads").await, body: "Yes.".into() },
        after scene.merged_with_follow_up();
    retire_risk: api::standing::RetireRisk { team: SLUG.into(), number: 1, risk: scene.id("threads").await, reason: "Fixed.".into() },
        after scene.merged_with_risk();
    set_design_policy: SetDesignPolicy { team: SLUG.into(), number: 1, policy: Some(Policy::default()) };
    set_labels: SetLabels { team: SLUG.into(), number: 1, labels: vec!["billing".into()] };
    set_design_kind: SetDesignKind { team: SLUG.into(), number: 1, kind: Some(DesignKind::ApiChange) };
    add_owner: AddOwner { team: SLUG.into(), number: 1, heading: "Storage".into(), who: "bo@example.org".into() };
    remove_owner: RemoveOwner { team: SLUG.into(), number: 1, owner: scene.id("owners").await }, after scene.owned();
    archive_design: ArchiveDesign { team: SLUG.into(), number: 1, archived: true };
    delete_design: DeleteDesign { team: SLUG.into(), number: 1, title: "Ledger".into() };
    create_proposal: CreateProposal { team: SLUG.into(), number: 1, title: "Shards".into(), why: String::new() }, after scene.merged();

    send_for_review: SendForReview::new(scene.proposal, vec![scene.world.cy.account.into()]);
    add_reviewers: AddReviewers { proposal: scene.proposal, reviewers: vec![scene.world.cy.account.into()] };
    hold_proposal: HoldProposal { proposal: scene.proposal, held: true };
    rename_proposal: api::proposals::RenameProposal { proposal: scene.proposal, title: "Books".into() };
    record_exchange: api::archives::RecordExchange {
        team: SLUG.into(), number: 1, paths: vec!["a.md".into()], repository: None, proposal: None, text: None, pictures: Vec::new(),
        committed: None
    };
    unlink_files: api::archives::UnlinkFiles { team: SLUG.into(), number: 1, paths: vec!["a.md".into()] };
    remember_choices: api::archives::RememberChoices { team: SLUG.into(), folder: Some("docs".into()), skipped: Vec::new() };
    close_proposal: CloseProposal::new(scene.proposal, "Overtaken.");
    reopen_proposal: ReopenProposal { proposal: scene.proposal }, after scene.closed();
    merge_proposal: MergeProposal::new(scene.proposal, 1), after scene.approval();
    merge_revision_only: MergeRevisionOnly::new(scene.proposal, 1), after scene.approved_and_edited();
    restore_revision: RestoreRevision { proposal: scene.proposal, revision: 1 }, after scene.edited();
    restore_text: RestoreText { proposal: scene.proposal, text: ComparisonSide::Revision(1) }, after scene.edited();
    resolve_conflict: ResolveConflict {
        proposal: scene.proposal, conflict: scene.id("conflicts").await, resolution: Resolution::Mine, mine: None
    },
        after scene.conflict();
    propose_unsent: ProposeUnsent { proposal: scene.proposal, changes: scene.unsent().await }, after scene.merged();
    suggest_unsent: SuggestUnsent { proposal: scene.proposal, changes: scene.unsent().await };

    submit_review: SubmitReview::new(scene.proposal, 1, Verdict::Approve);
    carry_approval: CarryApproval { proposal: scene.proposal, revision: 2 }, after scene.reworded();
    decline_review: DeclineReview { proposal: scene.proposal, reason: "On leave.".into(), instead: None };
    nudge: Nudge { proposal: scene.proposal }, after scene.own_approval();
    excuse_reviewer: ExcuseReviewer { proposal: scene.proposal, account: scene.world.bo.account };
    withdraw_review: WithdrawReview { review: scene.id("reviews").await }, after scene.own_approval();
    dismiss_review: DismissReview { review: scene.id("reviews").await, reason: "On leave.".into() }, after scene.approval();
    override_requirement: OverrideRequirement { proposal: scene.proposal, revision: 1, requirement: Approved, reason: "Urgent.".into() };
    remove_override: RemoveOverride { proposal: scene.proposal, requirement: Approved }, after scene.overridden();
    name_authors: NameAuthors { proposal: scene.proposal, seq: 1, emails: vec!["cy@example.org".into()] }, after scene.returned_text();
    answer_question: AnswerQuestion {
        proposal: scene.proposal, question: "Q104".into(), choice: AnswerChoice::NotApplicable,
        reason: "No data.".into(), evidence: String::new()
    },
        after scene.of_a_kind();

    start_thread: StartThread { id: None, thread: scene.new_thread(false) };
    post_points: PostPoints { proposal: scene.proposal, points: vec![NewPoint { body: "Why?".into(), ..NewPoint::default() }] };
    withdraw_thread: WithdrawThread { thread: scene.id("threads").await }, after scene.thread_by_token();
    withdraw_comment: WithdrawComment { comment: scene.id("comments").await }, after scene.thread_by_token();
    attach_thread: AttachThread { thread: scene.id("threads").await, place: scene.place().await, quote: "Ledger".into() },
        after scene.detached_thread();
    reply: Reply { id: None, thread: scene.id("threads").await, body: "Yes.".into() }, after scene.own_thread();
    ask_about_passage: api::debates::AskAboutPassage { team: SLUG.into(), number: 1, version: 1, from: 2, to: 8, body: "Why?".into() },
        after scene.merged();
    draft_reply: DraftReply { id: None, thread: scene.id("threads").await, body: "Yes.".into() }, after scene.own_thread();
    answer_point: AnswerPoint::new(scene.id("threads").await, Outcome::Done, ""), after scene.own_thread();
    choose_changes: api::threads::ChooseChanges { thread: scene.id("threads").await, choice: model::thread::ChangeChoice::default() },
        after scene.own_done();
    conclude_point: ConcludePoint { thread: scene.id("threads").await, outcome: Outcome::Parked, body: String::new(), to: None, due: None },
        after scene.own_thread();
    edit_comment: EditComment { comment: scene.id("comments").await, body: "How?".into() }, after scene.own_thread();
    react: React { comment: scene.id("comments").await, reaction: Reaction::ThumbsUp, on: true }, after scene.own_thread();
    set_thread_kind: SetThreadKind { thread: scene.id("threads").await, kind: Blocking }, after scene.own_thread();
    resolve_thread: ResolveThread { thread: scene.id("threads").await, resolved: true }, after scene.own_thread();
    dismiss_thread: api::threads::DismissThread { thread: scene.id("threads").await, revision: 1, reason: "Away.".into() },
        after scene.world.start_thread(&scene.world.bo, scene.proposal, "twice", Blocking);
    disagree: AnswerPoint::new(scene.id("threads").await, Outcome::Disagree, "No."), after scene.declined_thread();
    withdraw_disagreement: api::threads::WithdrawDisagreement { thread: scene.id("threads").await }, after scene.own_disagreement();
    assign_thread: AssignThread { thread: scene.id("threads").await, to: Some(scene.world.cy.account) }, after scene.own_thread();
    discard_draft: DiscardDraft { thread: scene.id("drafts").await }, after scene.own_draft();
    publish_draft: PublishDraft { thread: scene.id("drafts").await }, after scene.own_draft();

    suggest: Suggest { proposal: scene.proposal, suggested: scene.suggestion().await };
    suggest_replacement: SuggestReplacement {
        thread: NewThread { place: scene.place().await, ..scene.new_thread(false) }, original: "Ledger".into(), replacement: "Books".into()
    };
    accept_suggestion: AcceptSuggestion { thread: scene.id("threads").await, edition: 1 }, after scene.own_suggestion();
    accept_all_suggestions: AcceptAllSuggestions { proposal: scene.proposal }, after scene.own_suggestion();
    reject_suggestion: RejectSuggestion { thread: scene.id("threads").await, edition: 1, reason: String::new() }, after scene.own_suggestion();
    move_suggestion_to_drafts: MoveSuggestionToDrafts { thread: scene.id("threads").await }, after scene.own_suggestion();

    answer_finding: answer(&scene.world, scene.proposal).await, after scene.world.write(&scene.world.ada, scene.proposal, &shop());
    accept_finding: acceptance(&scene.world, scene.proposal, "It is small.").await,
        after scene.world.write(&scene.world.ada, scene.proposal, &shop());
    answer_finding_as_an_author: answer(&scene.world, scene.proposal).await,
        after scene.world.write(&scene.world.di, scene.proposal, &shop());

    set_device_copies: SetDeviceCopies { team: SLUG.into(), allowed: false };
    set_time_zone: api::time_zones::SetTimeZone { team: SLUG.into(), time_zone: "Asia/Tokyo".into() };
    invite_people: InvitePeople { team: SLUG.into(), emails: String::new(), role: Role::Admin };
    revoke_invitation: RevokeInvitation { team: SLUG.into(), invitation: scene.id("invitations").await }, after scene.invitation();
    change_role: ChangeRole { team: SLUG.into(), account: scene.world.vi.account, role: Role::Admin };
    remove_member: RemoveMember { team: SLUG.into(), account: scene.world.vi.account };
    hand_over: api::hand_over::HandOver {
        team: SLUG.into(), account: scene.world.ada.account, successor: scene.world.cy.account.to_string(), leaves: true
    };
    set_design_owner: api::hand_over::SetDesignOwner { team: SLUG.into(), number: 1, email: "cy@example.org".into() };
    decline_access: api::readers::DeclineAccess { team: SLUG.into(), number: 1, account: scene.world.vi.account };
    change_policy: api::teams::ChangePolicy {
        team: SLUG.into(), approvals: Some(2), cover: None, changes_block: None, threads_block: None, owners: None, architecture: None,
        comment_days: None, browser_approvals: None, machine_approvals: None,
    };
    rename_team: api::team_life::RenameTeam { team: SLUG.into(), name: Some("Money".into()), slug: Some("money".into()) };
    set_team_state: api::team_life::SetTeamState { team: SLUG.into(), state: model::team_life::TeamState::Archived, confirm: String::new() };
    move_design: api::team_life::MoveDesign { team: SLUG.into(), number: 1, to: "elsewhere".into() }, after async {
        scene.merged().await;
        scene.world.service.ensure_member("elsewhere", "di@example.org", Role::Admin).await.unwrap();
    };
    correct_import: correction(serde_json::json!({ "state": "rejected" })), after import(&scene.world, 7, "accepted");
    attach_file: attachment(), after import(&scene.world, 7, "accepted");
    remove_attachment: RemoveAttachment { team: SLUG.into(), attachment: scene.id("attachments").await }, after async {
        import(&scene.world, 7, "accepted").await;
        scene.world.service.call(&scene.world.di, attachment()).await.unwrap();
    };
    set_team_open: SetTeamOpen { team: SLUG.into(), open: true };
    allow_guests: AllowGuests { team: SLUG.into(), allowed: true };
    add_rule: AddRule { team: SLUG.into(), rule: scene::rule() }, after scene.provider();
    remove_rule: RemoveRule { team: SLUG.into(), rule: scene.id("rules").await }, after scene.ruled();

    set_restricted: SetRestricted { team: SLUG.into(), number: 1, restricted: true };
    restrict_to_participants: RestrictToParticipants { team: SLUG.into(), number: 1 };
    ask_to_look: AskToLook { team: SLUG.into(), number: 1, proposal: None, who: "cy@example.org".into() };
    ask_invited: api::sharing::AskInvited { team: SLUG.into(), number: 1, proposal: None, email: "sam@example.com".into(), review: true },
        after scene.as_admin(InvitePeople { team: SLUG.into(), emails: "sam@example.com".into(), role: Role::Editor });
    change_invited_role: api::invitations::ChangeInvitedRole { team: SLUG.into(), invitation: scene.id("invitations").await, role: Role::Admin },
        after scene.invitation();
    remove_invitee: RemoveInvitee { team: SLUG.into(), number: 1, invitation: scene.id("invitations").await }, after scene.invitation();
    create_share: CreateShare { share: scene.share() }, after scene.guests_allowed();
    revoke_share: RevokeShare { share: scene.id("shares").await }, after scene.shared();

    create_group: CreateGroup { team: SLUG.into(), name: "security".into() };
    rename_group: RenameGroup { team: SLUG.into(), group: scene.id("groups").await, name: "platform".into() }, after scene.group();
    remove_group: RemoveGroup { team: SLUG.into(), group: scene.id("groups").await }, after scene.group();
    add_group_member: AddGroupMember { team: SLUG.into(), group: scene.id("groups").await, email: "cy@example.org".into() },
        after scene.group();
    remove_group_member: RemoveGroupMember { team: SLUG.into(), group: scene.id("groups").await, account: scene.world.bo.account },
        after scene.group();

    set_label_policy: SetLabelPolicy { team: SLUG.into(), label: "billing".into(), policy: Some(Policy::default()) };
    add_label_owner: AddLabelOwner { team: SLUG.into(), label: "billing".into(), who: "bo@example.org".into() };
    remove_label_owner: RemoveLabelOwner { team: SLUG.into(), owner: scene.id("owners").await }, after scene.label_owner();
    choose_questions: ChooseQuestions { team: SLUG.into(), kind: DesignKind::ApiChange, questions: vec!["Q101".into()] };
    add_question: AddQuestion { team: SLUG.into(), kind: DesignKind::ApiChange, question: question() };
    save_checklist: checklist();
    delete_checklist: DeleteChecklist { team: SLUG.into(), checklist: scene.own_checklist().await }, after scene.as_admin(checklist());
    save_template: template();
    delete_template: DeleteTemplate { team: SLUG.into(), template: scene.own_template().await }, after scene.as_admin(template());
    remove_question: RemoveQuestion { team: SLUG.into(), question: scene.own_question().await }, after scene.asks(question());
}

// A member who is removed and added again is no longer a reader, so only demotion can be undone here.
refused! { &[Loss::Demoted], |scene|
    add_reader: AddReader { team: SLUG.into(), number: 1, who: "cy@example.org".into() }, after scene.restricted();
}

// A viewer may do these.
refused! { &[Loss::Removed], |scene|
    set_section_viewed: SetSectionViewed { proposal: scene.proposal, wording: "0".repeat(64), viewed: true };
    set_turn_done: SetTurnDone { proposal: scene.proposal, done: true };
    mark_looked: MarkLooked { proposal: scene.proposal };
    set_watching: SetWatching { proposal: scene.proposal, watched: true };
    save_field_draft: SaveFieldDraft { team: SLUG.into(), field: "summary".into(), text: "Looks good".into() };
    create_token: CreateToken { team: SLUG.into(), name: "ci".into(), scope: Scope::Read, days: None };
}

#[testkit::test]
async fn add_picture(db: PgPool) {
    let world = &Scene::new(db).await.world;
    race(world, &[Loss::Demoted, Loss::Removed], async || {
        Ok(world.service.add_picture(&world.di, SLUG, picture(), service::Fidelity::Visual).await.map(drop)?)
    })
    .await;
}

fn question() -> Question {
    Question { id: String::new(), practice: Practice::People, high: false, asks: "Who is on call?".into(), why: "Pages.".into() }
}

fn checklist() -> SaveChecklist {
    SaveChecklist { team: SLUG.into(), checklist: None, name: "Money".into() }
}

fn template() -> SaveTemplate {
    SaveTemplate { team: SLUG.into(), template: None, edition: String::new(), name: "Form".into(), text: String::new(), checklist: None }
}
