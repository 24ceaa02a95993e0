//! The top of a message: what happened, and what to do about it. Pure.

use db::designs::RESTRICTED_TITLE;
use db::inbox::InboxRow;
use db::quotes::{Remark, Statement, Subject};
use model::inbox::{InboxDetail, InboxReason, MentionContext, WatchEvent};
use model::next_step::{Step, StepFacts};
use model::proposal::FIRST_PROPOSAL;
use model::standing::Standing;
use render::rich_text::{Line, Span};

use super::Message;
use crate::Links;
use crate::notifications::inbox::entry_link;
use crate::notifications::news;

/// No one reads a longer list, and the page has the rest.
const MAX_OTHER_NEWS: usize = 10;

const OPEN: &str = "Open in Quorum";

/// All that is known for one message.
pub(super) struct News {
    /// Never empty. The first gives the headline.
    pub rows: Vec<InboxRow>,
    pub subject: Subject,
    /// `None` unless the proposal is open.
    pub facts: Option<StepFacts>,
    pub statements: Vec<Statement>,
    pub remarks: Vec<Remark>,
}

/// A message leaves Quorum, so it has nothing of a restricted design but its number and the kind of news.
pub(super) fn restricted(rows: &[InboxRow], links: &Links) -> Message {
    let (first, subject) = (&rows[0], format!("D-{} {RESTRICTED_TITLE}", rows[0].design));
    let headline = say_kind(first);
    Message {
        context: format!("{} · {subject}", first.team),
        subject,
        sections: Vec::from_iter(other_news(rows.iter().map(|row| (say_kind(row), row)), &headline, links)),
        headline,
        lead: None,
        action: OPEN,
        link: links.page(&entry_link(first)),
        reason: "you are a reader of this design",
    }
}

/// Says what became of a merged proposal.
pub(crate) fn describe_merge(standing: &Standing, version: i32) -> String {
    if standing.is_amendment(version) { format!("It is amendment v{version}.") } else { "The design is accepted.".into() }
}

impl News {
    pub fn compose(&self, links: &Links) -> Message {
        let first @ InboxRow { team, design, title, detail, .. } = &self.rows[0];
        let is_in_review =
            detail.within != Some(MentionContext::State) && detail.question.is_none() && first.reason != InboxReason::Recheck;
        let revision = self.subject.revision.filter(|_| is_in_review).map_or_default(|number| format!(" · revision {number}"));
        let headline = self.sentence(first);
        let says_more = |row: &&InboxRow| row.reason != InboxReason::Reply || row.detail.handed.is_some() || !self.is_quoted(row);
        let others = other_news(self.rows.iter().filter(says_more).map(|row| (self.sentence(row), row)), &headline, links);
        let (lead, action, link) = self.next(links);
        Message {
            subject: format!("D-{design} {}", self.subject.first_title.as_ref().filter(|_| is_in_review).unwrap_or(title)),
            context: format!("{team} · D-{design} {title}{revision}"),
            headline,
            lead,
            action,
            link,
            sections: others.into_iter().chain(self.sections(links)).collect(),
            reason: match first.reason {
                InboxReason::Watched => "you watch this design",
                InboxReason::Recheck => "you own this design, or it has no owner and you are an admin",
                InboxReason::ReviewRequested => "you are a reviewer of this design",
                _ if self.subject.is_author && first.proposal == FIRST_PROPOSAL => "you wrote this design",
                _ if self.subject.is_author => "you wrote this change",
                InboxReason::Mentioned => "somebody asked for your attention",
                _ => "you take part in this design",
            },
        }
    }

    /// Returns the sentence about what comes next, and the label and address of the button.
    fn next(&self, links: &Links) -> (Option<String>, &'static str, String) {
        let first @ InboxRow { slug, design, detail, .. } = &self.rows[0];
        let standing = &self.subject.standing;
        if let Some(notice) = standing.notice() {
            return (Some(notice), OPEN, links.page(&entry_link(first)));
        }
        if let Some(recheck) = standing.recheck.as_ref().filter(|_| first.reason == InboxReason::Recheck) {
            let lead = if recheck.days_left < 0 { "Until somebody answers" } else { "After that date" };
            return (Some(format!("{lead}, code that needs this design waits.")), "Check the design", links.page(&entry_link(first)));
        }
        if let Some(version) = self.subject.version.filter(|_| detail.news == Some(WatchEvent::Merged)) {
            let link = format!("{}/decisions/{version}", links.design(slug, *design, None));
            return (Some(describe_merge(standing, version)), "Read the decision", link);
        }
        let link = links.page(&entry_link(first));
        let Some(facts) = self.facts.as_ref().filter(|_| detail.decided.is_none()) else { return (None, OPEN, link) };
        let next = facts.next_step();
        let is_named = self.rows.iter().any(|row| news::names_step(row.reason, &next));
        let (lead, action) = match next.is_yours.then_some(next.step) {
            Some(Step::Answer) => (Some(facts.say_points_to_answer()), "Answer the comments"),
            Some(Step::Review) => (None, "Start your review"),
            Some(Step::Check) => (None, "Check the answers"),
            Some(Step::Merge) => (None, "Open to merge"),
            _ => (None, OPEN),
        };
        (lead.or_else(|| (!is_named).then(|| format!("{}.", next.sentence))), action, link)
    }

    fn sentence(&self, row: &InboxRow) -> String {
        if let Some(verdicts) = self.facts.as_ref().filter(|_| news::is_review(row)).and_then(StepFacts::say_verdicts) {
            return verdicts;
        }
        let is_excerpt = row.thread.is_some() && row.reason != InboxReason::FollowUp
            || matches!(row.reason, InboxReason::Mentioned | InboxReason::Declined);
        // The entry's own excerpt would repeat the quoted words, or bring back those of a withdrawn review.
        if is_excerpt && self.is_quoted(row) || row.detail.within == Some(MentionContext::Review) {
            return say_kind(row);
        }
        let detail = InboxDetail { quote: row.detail.quote.as_deref().map(render::strip_markup), ..row.detail.clone() };
        format!("{} {}.", row.actor.name, detail.sentence(row.reason))
    }

    fn is_quoted(&self, row: &InboxRow) -> bool {
        self.remarks.iter().any(|remark| Some(remark.thread) == row.thread) || self.statements.iter().any(|said| said.entry == row.id.0)
    }
}

fn say_kind(row: &InboxRow) -> String {
    format!("{} {}.", row.actor.name, row.detail.kind(row.reason))
}

/// Lists the sentences that differ from the headline and from each other, each with its link.
fn other_news<'a>(news: impl Iterator<Item = (String, &'a InboxRow)>, headline: &str, links: &Links) -> Option<Vec<Line>> {
    let mut said = std::collections::HashSet::from([headline.to_owned()]);
    let line = |(sentence, row): (String, &InboxRow)| {
        Line::new(vec![Span::plain(&format!("{sentence} ")), Span::link("Open", &links.page(&entry_link(row)))])
    };
    let mut news = news.filter(|(sentence, _)| said.insert(sentence.clone()));
    let mut listed: Vec<Line> = news.by_ref().take(MAX_OTHER_NEWS).map(line).collect();
    if let more @ 1.. = news.count() {
        listed.push(Line::new(vec![Span::plain(&format!("And {more} more."))]));
    }
    (!listed.is_empty()).then_some(listed)
}
