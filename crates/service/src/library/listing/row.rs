//! Writes the rows of a team's page. Pure.

use std::collections::HashMap;

use db::designs::{DesignLine, TeamFacts};
use model::account::Person;
use model::design::{DesignState, DesignSummary};
use model::ids::ProposalId;
use model::invisible::spell_out;
use model::listing::{ListedRow, RowNote, StatusFilter, When, Words};
use model::next_step::StepFacts;
use model::search::SearchResult;
use model::sentence::truncate_quote;
use model::status::Status;
use time::OffsetDateTime;

use crate::notifications::links::proposal_address;

/// More than the widest row shows.
const MAX_LINE_CHARS: usize = 200;

pub(super) struct RowWriter<'a> {
    pub slug: &'a str,
    pub team: &'a TeamFacts,
}

impl RowWriter<'_> {
    /// `statuses` are those of the proposals in review.
    pub fn design(
        &self,
        mut design: DesignSummary,
        line: &DesignLine,
        statuses: &HashMap<ProposalId, Status>,
        steps: &HashMap<ProposalId, StepFacts>,
    ) -> ListedRow {
        if let Some(current) = &mut design.current {
            current.status = statuses.get(&current.id).copied().unwrap_or(current.status);
            design.stage = design.stage.reviewed(current.status);
        }
        let is_untouched = design.imported.as_ref().is_some_and(|imported| imported.is_untouched);
        let waiting = || {
            let current = design.current.as_ref().filter(|current| !(is_untouched && current.status == Status::Draft))?;
            Some(steps.get(&current.id)?.waits_for(current.status, line.due, self.team.today))
        };
        let written = Some(render::strip_markup(&design.standing.dated_words())).filter(|words| !words.is_empty());
        let words =
            waiting().unwrap_or_else(|| design.standing.line_with(&written.or_else(|| line.first_sentence.clone()).unwrap_or_default()));
        let row = self.plain(&design, line, design.changed);
        let note = match design.state {
            DesignState::Proposed => None,
            _ => open_proposals(&row.link, line, statuses, design.standing.end.is_some()),
        };
        let disagreed = design.standing.say_disagreed().map(RowNote::Plain);
        ListedRow {
            line: Words::Plain(truncate_quote(&words, MAX_LINE_CHARS)),
            notes: disagreed.into_iter().chain(note).chain(design.overdue.then_some(RowNote::RecheckOverdue)).collect(),
            ..row
        }
    }

    pub fn result(&self, result: SearchResult, line: &DesignLine) -> ListedRow {
        let SearchResult { design, comment, title_html, detail_html, disagreed, missing, link, at, .. } = result;
        let missing = (!missing.is_empty()).then_some(RowNote::Missing(missing));
        let row = ListedRow { link, ..self.plain(&design, line, at) };
        let Some(comment) = comment else {
            let notes = disagreed.map(RowNote::Plain).into_iter().chain(missing).collect();
            return ListedRow { title: Words::Marked(title_html), line: Words::Marked(detail_html), notes, ..row };
        };
        let mut title = String::new();
        render::escape::content(&mut title, &spell_out(&design.title));
        let place = match (comment.is_review, detail_html.as_str()) {
            (true, _) => format!("Summary of a review of “{title}”"),
            (false, "") => format!("Comment on the whole text of “{title}”"),
            (false, quote) => format!("Comment on “{quote}”"),
        };
        ListedRow {
            // The replies of one thread share a link.
            key: format!("{} {}", row.link, at.unix_timestamp_nanos()),
            from: format!("{} · {}", self.name(design.number), comment.by.name),
            author: Some(comment.by),
            title: Words::Marked(format!("“{title_html}”")),
            line: Words::Marked(place),
            notes: design.standing.notice().map(RowNote::Plain).into_iter().chain(missing).collect(),
            stage: None,
            when: When::At(at),
            ..row
        }
    }

    /// Returns a design's row without its second line.
    fn plain(&self, design: &DesignSummary, line: &DesignLine, at: OffsetDateTime) -> ListedRow {
        let (author, byline): (Option<Person>, Option<String>) = match &design.imported {
            Some(imported) => (imported.authors.first().cloned(), imported.byline()),
            None => (Some(design.owner.clone()), Some(design.owner.name.clone())),
        };
        let (name, untouched) = (self.name(design.number), design.imported.as_ref().filter(|imported| imported.is_untouched));
        ListedRow {
            link: format!("/teams/{}/designs/{}", self.slug, design.number),
            author,
            title: Words::Plain(design.title.clone()),
            from: byline.map_or_else(|| name.clone(), |byline| format!("{name} · {byline}")),
            key: name,
            is_restricted: line.restricted,
            line: Words::Plain(String::new()),
            notes: Vec::new(),
            stage: Some(design.stage),
            when: untouched.map_or(When::At(at), |imported| When::Dated(imported.short_date().unwrap_or_default())),
        }
    }

    fn name(&self, number: i32) -> String {
        format!("{}-{number}", self.team.prefix)
    }
}

/// Counts them by their filters, so that the row shows why it passes one. A single proposal is linked to directly.
fn open_proposals(design: &str, line: &DesignLine, statuses: &HashMap<ProposalId, Status>, is_paused: bool) -> Option<RowNote> {
    let address = match line.proposals.0.as_slice() {
        [] => return None,
        [only] => proposal_address(design, only.number),
        _ => format!("{design}?details=open"),
    };
    if is_paused {
        let count = line.proposals.0.len();
        return Some(RowNote::Link(format!("{count} proposal{} paused", if count == 1 { "" } else { "s" }), address));
    }
    let all = line.proposals.0.iter().map(|open| statuses.get(&open.id).copied().unwrap_or(Status::of(open.state, None)));
    let all: Vec<StatusFilter> = all.map(StatusFilter::of).collect();
    let mut parts = Vec::new();
    for (filter, words) in [(StatusFilter::Ready, "ready"), (StatusFilter::InReview, "in review"), (StatusFilter::Draft, "in draft")] {
        match all.iter().filter(|one| **one == filter).count() {
            0 => {}
            count if !parts.is_empty() => parts.push(format!("{count} {words}")),
            1 => parts.push(format!("1 proposal {words}")),
            count => parts.push(format!("{count} proposals {words}")),
        }
    }
    Some(RowNote::Link(parts.join(", "), address))
}
