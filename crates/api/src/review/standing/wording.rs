//! A decision in words, which the client, MCP and exports share.
//!
//! An entry keeps what people wrote apart from Quorum's own words, so that a terminal can quote it and a file can escape it.

use model::account::Person;
use model::decision::say_awaited;
use model::ids::AccountId;
use model::practice::AnswerChoice;
use model::sentence::list_names;

use super::answers::{CorrectionItem, RetirementItem, RiskItem, SummaryItem};
use super::dissent::{DeclinedItem, DisagreementItem, OverrideItem};
use crate::designs::record::{DecisionRecord, FollowUpItem, OpenThread, VoteItem};
use crate::practices::answers::{AnswerItem, QuestionItem};
use crate::rest::PersonRef;
use crate::reviews::answers::OverrideState;

pub struct Entry {
    /// Says whose words follow, and what they are. It has no full stop.
    pub lead: String,
    /// Plain text, which can be empty.
    pub words: String,
    /// What belongs to it, such as an answer or its retirement.
    pub more: Vec<Entry>,
}

impl Entry {
    pub fn new(lead: impl Into<String>, words: &str) -> Self {
        Self { lead: lead.into(), words: words.to_owned(), more: Vec::new() }
    }

    #[must_use]
    pub fn with(mut self, more: impl IntoIterator<Item = Self>) -> Self {
        self.more.extend(more);
        self
    }
}

/// Returns all that a record says below its summary, under headings. Empty sections are left out.
pub fn sections(record: &DecisionRecord) -> Vec<(&'static str, Vec<Entry>)> {
    let DecisionRecord { current_summary, corrections, disagreements, votes, overrides, risks, follow_ups, open_threads, .. } = record;
    let is_listed = |open: &OpenThread| {
        let threads = risks.iter().filter_map(|risk| risk.thread).chain(follow_ups.iter().map(|follow_up| follow_up.thread));
        threads.chain(record.declined.iter().map(|point| point.thread)).any(|thread| thread == open.thread)
    };
    let all: [(&str, Vec<Entry>); 12] = [
        ("What holds after this amendment", current_summary.iter().map(|one| later_summary("As of", one)).collect()),
        ("Corrections", corrections.iter().map(correction).collect()),
        ("The proposal", proposal(record)),
        ("Disagreements", disagreements.iter().map(disagreement).collect()),
        ("Overrides", overrides.iter().map(overridden).collect()),
        ("Reviews, oldest first", votes.iter().map(vote).chain(awaited(&record.awaited)).collect()),
        ("Guests", record.guest_votes.iter().map(vote).collect()),
        ("Declined points", record.declined.iter().map(declined).collect()),
        ("Risks", risks.iter().map(risk).collect()),
        ("Follow-ups", follow_ups.iter().map(follow_up).collect()),
        ("Other threads that were open", open_threads.iter().filter(|open| !is_listed(open)).map(open_thread).collect()),
        ("Checklist at the merge", record.checklist.iter().map(question).collect()),
    ];
    all.into_iter().filter(|(_, entries)| !entries.is_empty()).collect()
}

/// Returns the words of a merge under the name of their writer, or `None` if there are none.
pub fn summary(credit: &str, words: &str) -> Option<Entry> {
    let lead = if credit.is_empty() { "It came with these words".into() } else { format!("{credit}. No approval covers it") };
    (!words.is_empty()).then(|| Entry::new(lead, words))
}

/// Returns a merge's summary, or else its proposal's reason.
pub fn summary_of(record: &DecisionRecord) -> Option<Entry> {
    summary(&record.credit, record.summary.as_deref().unwrap_or(&record.why))
}

/// `label` stands before "version 3".
pub fn later_summary(label: &str, SummaryItem { words, version, credit, at, .. }: &SummaryItem) -> Entry {
    Entry::new(format!("{label} version {version} on {}. {credit}. No approval covers it", at.date()), words)
}

pub fn disagreement(DisagreementItem { by, heading, words, overruled, version, proposal, retired, .. }: &DisagreementItem) -> Entry {
    let via = by.via.as_ref().map_or_default(|via| format!(", via {via}"));
    let lead = format!("{} (version {version}, P-{proposal}{via})", heading.trim_end_matches('.'));
    let overruled = overruled.as_ref().map(|OverrideState { by, reason, .. }| Entry::new(format!("{by}’s reason"), reason));
    Entry::new(lead, words).with(overruled).with(retired.as_ref().map(retirement))
}

pub fn overridden(OverrideItem { what, by, reason, at }: &OverrideItem) -> Entry {
    Entry::new(format!("{what} by {by} on {}", at.date()), reason)
}

pub fn awaited(people: &[PersonRef]) -> Option<Entry> {
    say_awaited(&people.iter().map(person).collect::<Vec<_>>()).map(|lead| Entry::new(lead, ""))
}

pub fn risk(RiskItem { words, by, at, retired, .. }: &RiskItem) -> Entry {
    let by = if by.is_empty() { String::new() } else { format!(", raised by {by}") };
    Entry::new(format!("Accepted on {}{by}", at.date()), words).with(retired.as_ref().map(retirement))
}

pub fn follow_up(FollowUpItem { words, person, due, overdue, paused, done, answer, answered_by, .. }: &FollowUpItem) -> Entry {
    let state = match (done, overdue) {
        (true, _) => "done",
        _ if *paused => "paused",
        (false, true) => "overdue",
        (false, false) => "open",
    };
    let answer = answered_by.as_ref().zip(answer.as_ref()).map(|(by, answer)| Entry::new(format!("Answered by {}", by.name), answer));
    Entry::new(format!("{}, by {due}, {state}", person.as_ref().map_or("Nobody yet", |person| &person.name)), words).with(answer)
}

fn vote(VoteItem { by, revision, verdict, summary, caveat, dismissal_reason, carried_from, .. }: &VoteItem) -> Entry {
    let verb = match verdict.as_str() {
        "approve" => "approved",
        "request_changes" => "requested changes on",
        _ => "commented on",
    };
    let (by, carried) = (person(by).signature(), carried_from.map_or_default(|from| format!(", carried forward from revision {from}")));
    let lead = match caveat {
        Some(caveat) => format!("{by} had {verb} revision {revision}{carried} ({caveat})"),
        None => format!("{by} {verb} revision {revision}{carried}"),
    };
    Entry::new(lead, summary).with(dismissal_reason.as_ref().map(|reason| Entry::new("The reason for dismissing it", reason)))
}

/// Without a summary, the reason already stands in its place.
fn proposal(DecisionRecord { summary, why, suggesters, .. }: &DecisionRecord) -> Vec<Entry> {
    let suggesters: Vec<Person> = suggesters.iter().map(person).collect();
    let reason = (summary.is_some() && !why.is_empty()).then(|| Entry::new("Its reason", why));
    let credit = (!suggesters.is_empty()).then(|| Entry::new(format!("With suggestions by {}", list_names(&suggesters)), ""));
    reason.into_iter().chain(credit).collect()
}

fn question(QuestionItem { asks, answer, model, contradicted, answers, .. }: &QuestionItem) -> Entry {
    let title = |choice: &str| choice.parse().map_or("Answered", AnswerChoice::title);
    let given = |AnswerItem { by, choice, reason, evidence, at }: &AnswerItem| {
        let evidence = (!evidence.is_empty()).then(|| Entry::new("Its evidence", evidence));
        Entry::new(format!("{} according to {} on {}", title(choice), by.name, at.date()), reason).with(evidence)
    };
    let state = if *contradicted { "Contradicted" } else { answer.as_deref().map_or("Not answered", title) };
    Entry::new(state, asks).with((!model.is_empty()).then(|| Entry::new("From the architecture", model))).with(answers.iter().map(given))
}

fn declined(DeclinedItem { raised_by, comment, declined_by, answer, .. }: &DeclinedItem) -> Entry {
    Entry::new(format!("{} raised", raised_by.name), comment).with([Entry::new(format!("{} declined it", declined_by.name), answer)])
}

fn open_thread(OpenThread { quote, by, comment, fate, words, .. }: &OpenThread) -> Entry {
    let fate = match fate.as_deref() {
        Some("risk") => "accepted as a risk",
        Some("follow_up") => "made a follow-up",
        Some("dropped") => "settled",
        _ => "left open",
    };
    let words = words.as_deref().filter(|words| !words.is_empty()).map(|words| Entry::new("The merge said", words));
    Entry::new(format!("{by}’s comment was {fate}"), comment).with(passage(quote)).with(words)
}

fn passage(quote: &str) -> Option<Entry> {
    (!quote.is_empty()).then(|| Entry::new("Its passage", quote))
}

fn correction(CorrectionItem { earlier, by, at, .. }: &CorrectionItem) -> Entry {
    Entry::new(format!("{by} corrected a summary on {}. It read", at.date()), earlier)
}

fn retirement(RetirementItem { by, reason, at }: &RetirementItem) -> Entry {
    Entry::new(format!("{by} retired it on {}", at.date()), reason)
}

fn person(PersonRef { id, name, via }: &PersonRef) -> Person {
    Person { id: id.map(AccountId), name: name.clone(), via: via.clone() }
}
