//! Puts a proposal into its section of Home, and writes its row. Pure.

use db::home::{ProposalRow, TurnRow};
use db::inbox::InboxRow;
use model::account::Membership;
use model::home::{HomeRow, RowAction, Section, Urgency};
use model::ids::ProposalId;
use model::inbox::InboxReason;
use model::next_step::{NextStep, STUCK_AFTER, Step, StepFacts};
use model::role::Permission;
use model::sentence::{say_day, truncate_quote};
use model::standing::{LeadingWords, Moment, Source, Stage};
use model::status::Status;
use time::{Date, Duration, OffsetDateTime};

use super::ENDED_FOR;
use super::needs::own_step;
use super::nudge::NUDGE_PAUSE;
use crate::notifications::inbox::entry_link;
use crate::notifications::links::proposal_address;
use crate::notifications::news;

/// About what fits into a row.
const MAX_QUOTE_CHARS: usize = 160;

/// A proposal on somebody's Home.
pub(super) struct Listed<'a> {
    pub row: ProposalRow,
    pub status: Status,
    /// `None` unless it is open, like `next`.
    pub facts: Option<StepFacts>,
    pub next: Option<NextStep>,
    pub turns: TurnRow,
    pub needs_viewer: bool,
    pub team: &'a Membership,
    pub now: OffsetDateTime,
}

impl Listed<'_> {
    /// `turn` is the viewer's entry with a request or with news.
    pub fn describe(&self, turn: Option<InboxRow>) -> HomeRow {
        let mut row = self.plain_row();
        let nudge = self.nudge().filter(|_| row.section == Section::Stuck);
        if self.needs_viewer {
            let action = (own_step(self.next.as_ref()) == Some(Step::Merge)).then_some(RowAction::Merge);
            row = HomeRow { section: Section::NeedsYou, action, deadline: None, ..row };
        }
        if let Some(turn) = turn {
            self.add_turn(&mut row, turn);
        } else if self.status == Status::Draft && own_step(self.next.as_ref()) == Some(Step::Send) {
            row.sentence = "Your draft".into();
        }
        self.add_follow_up(&mut row);
        // An author keeps it when a step of their own moves the row to Needs you.
        HomeRow { action: row.action.or(nudge), second_action: row.action.and(nudge), ..row }
    }

    fn nudge(&self) -> Option<RowAction> {
        let may_nudge = self.team.role.may(Permission::Discuss) && self.facts.as_ref()?.turn_to_nudge().is_some();
        let is_paused = self.row.nudged_at.is_some_and(|at| self.now - at < NUDGE_PAUSE);
        may_nudge.then_some(if is_paused { RowAction::Nudged } else { RowAction::Nudge })
    }

    /// Returns the row as somebody sees it from whom it needs nothing.
    fn plain_row(&self) -> HomeRow {
        let Self { row, status, team, .. } = self;
        let awaited = *status == Status::Ready && self.facts.as_ref().is_some_and(|facts| !facts.awaited.is_empty());
        let (section, sentence) = match status.shown(awaited) {
            Status::Accepted => (Section::Decided, self.say_what_holds()),
            _ if row.standing.end.is_some() => (Section::Decided, quote(&row.standing.notice_with_reason().unwrap_or_default())),
            Status::Ready => (Section::Ready, self.with_next_step(self.facts.as_ref().and_then(StepFacts::sum_up_reviews))),
            Status::InReview | Status::ChangesRequested if self.is_stuck() => (Section::Stuck, self.with_next_step(None)),
            Status::Draft | Status::InReview | Status::ChangesRequested => (Section::Waiting, self.with_next_step(None)),
            Status::Rejected | Status::Deferred | Status::Closed => {
                (Section::Decided, quote(row.close_reason.as_deref().unwrap_or_default()))
            }
        };
        let deadline = match section {
            Section::Stuck if !self.is_overdue() => Some((format!("{} days", (self.now - row.moved_at).whole_days()), Urgency::Late)),
            Section::Stuck | Section::Waiting if self.facts.as_ref().is_some_and(|facts| !facts.awaited.is_empty()) => {
                row.due.map(|due| self.deadline(due))
            }
            _ => None,
        };
        let action = (section == Section::Ready && team.role.may(Permission::Write)).then_some(RowAction::Merge);
        let news = self.news_of_design();
        HomeRow {
            proposal: ProposalId(row.id),
            section,
            by: row.by(),
            title: if news.is_some() { &row.design_title } else { &row.title }.clone(),
            place: if row.is_change && news.is_none() { format!("Changes D-{} · {}", row.design, team.name) } else { team.name.clone() },
            sentence,
            status: *status,
            stage: self.stage(status.shown(awaited)),
            at: news.map_or(row.moved_at, |news| news.at),
            deadline,
            link: if *status == Status::Accepted { self.design_link() } else { self.proposal_link() },
            action,
            second_action: None,
            turn: false,
        }
    }

    /// A merged proposal has its design's stage, because its row says what holds today.
    fn stage(&self, shown: Status) -> Stage {
        if shown == Status::Accepted { self.row.standing.stage() } else { self.row.standing.stage_of_proposal(shown) }
    }

    /// Returns when the design was ended or lately built, if the row tells of that instead of a merge.
    fn news_of_design(&self) -> Option<&Moment> {
        let standing = &self.row.standing;
        let built = standing.built.as_ref().filter(|_| standing.is_built()).and_then(|built| built.when.as_ref());
        let built = built.filter(|built| built.at > self.row.moved_at && self.now - built.at < ENDED_FOR);
        let news = standing.end.as_ref().map_or(built, |end| end.when.as_ref());
        news.filter(|_| standing.version == 0 || self.row.version == Some(standing.version))
    }

    /// Returns the design's line, for the row of a merged proposal.
    fn say_what_holds(&self) -> String {
        let (standing, is_news) = (&self.row.standing, self.news_of_design().is_some());
        let is_newest = self.row.version == Some(standing.version);
        let words = quote(&match &standing.words {
            _ if standing.notice().is_some() => standing.line(),
            _ if is_news => format!("Built as approved. {}", standing.line()),
            // The row's title and time say already that these words are an amendment's.
            Some(LeadingWords { text, .. }) if is_newest => text.clone(),
            Some(LeadingWords { text, source: Source::Summary, .. }) => format!("Amended since. Now: {text}"),
            _ => standing.line(),
        });
        let disagreed = self.row.version.and_then(|version| standing.say_disagreed_with(version));
        disagreed.map_or_else(|| words.clone(), |disagreed| format!("{words} {disagreed}").trim_start().to_owned())
    }

    fn add_turn(&self, row: &mut HomeRow, turn: InboxRow) {
        if turn.reason == InboxReason::Recheck {
            return self.add_recheck(row, turn);
        }
        if turn.detail.question.is_some() {
            return self.add_question(row, turn);
        }
        let (reason, note) = (turn.reason, turn.note.as_deref().map_or_default(|note| format!(": “{}” ·", quote(note))));
        let reviews = news::sum_up(&turn, self.facts.as_ref());
        if turn.detail.look {
            // An accepted design may have been renamed since its first proposal.
            row.title.clone_from(&turn.title);
        }
        (row.turn, row.at) = (true, turn.at);
        if row.section == Section::Ready && reason == InboxReason::Verdict {
            return;
        }
        // The row is cut at its end, so the person's own words come first.
        let news = match reviews {
            // The sum has all reviews and points already.
            Some(reviews) => reviews + &and_more(1 + usize::try_from(self.turns.other_turns).unwrap_or_default()),
            None => format!(
                "{}{note} {}{}",
                turn.actor.name,
                turn.detail.sentence(reason),
                and_more(usize::try_from(self.turns.turns).unwrap_or_default())
            ),
        };
        let is_named = self.next.as_ref().is_some_and(|next| news::names_step(reason, next));
        row.sentence = if is_named { news } else { self.with_next_step(Some(news)) };
        row.link = entry_link(&turn);
        if self.next.as_ref().is_some_and(|next| next.is_yours && next.step == Step::Review) {
            row.action = Some(RowAction::Review);
            row.deadline = self.row.due.map(|due| self.deadline(due));
        }
    }

    fn add_recheck(&self, row: &mut HomeRow, turn: InboxRow) {
        row.link = entry_link(&turn);
        (row.turn, row.at, row.title) = (true, turn.at, turn.title);
        let Some(recheck) = &self.row.standing.recheck else { return };
        row.sentence =
            format!("Does it still hold? {}{}", recheck.sentence(), and_more(usize::try_from(self.turns.turns).unwrap_or_default()));
        row.deadline = Some(self.deadline(self.row.today + Duration::days(recheck.days_left.into())));
    }

    /// The row is about the design, although the question is kept with one of its merged proposals.
    fn add_question(&self, row: &mut HomeRow, turn: InboxRow) {
        let words = turn.note.as_deref().map_or_default(|words| format!(": “{}”", quote(words)));
        let what = turn.detail.sentence(turn.reason);
        row.sentence = format!("{} {what}{words}{}", turn.actor.name, and_more(usize::try_from(self.turns.turns).unwrap_or_default()));
        row.link = entry_link(&turn);
        (row.turn, row.at, row.by, row.title) = (true, turn.at, turn.actor, turn.title);
        row.place.clone_from(&self.team.name);
    }

    fn add_follow_up(&self, row: &mut HomeRow) {
        let Some((follow_up, due)) = self.turns.follow_up.as_ref().zip(self.turns.follow_up_due) else { return };
        let sentence = format!("Your follow-up: {}{}", quote(&follow_up.words), and_more(follow_up.count));
        row.deadline.get_or_insert_with(|| self.deadline(due));
        if row.turn {
            row.sentence = format!("{} · {sentence}", row.sentence);
            return;
        }
        row.sentence = self.with_next_step(Some(sentence));
        row.link = match self.status {
            Status::Accepted => format!("{}#decision", self.design_link()),
            _ => format!("{}/read?thread={}", self.proposal_link(), follow_up.thread),
        };
    }

    fn is_overdue(&self) -> bool {
        self.facts.as_ref().is_some_and(|facts| facts.is_overdue)
    }

    fn is_stuck(&self) -> bool {
        self.is_overdue() || self.now - self.row.moved_at >= STUCK_AFTER
    }

    fn with_next_step(&self, news: Option<String>) -> String {
        news.into_iter().chain(self.next.as_ref().map(|next| next.sentence.clone())).collect::<Vec<_>>().join(" · ")
    }

    fn deadline(&self, due: Date) -> (String, Urgency) {
        let urgency = match (due - self.row.today).whole_days() {
            ..0 => Urgency::Late,
            0 | 1 => Urgency::Soon,
            _ => Urgency::Later,
        };
        (format!("Due {}", say_day(due, self.row.today)), urgency)
    }

    fn design_link(&self) -> String {
        format!("/teams/{}/designs/{}", self.team.slug, self.row.design)
    }

    fn proposal_link(&self) -> String {
        proposal_address(&self.design_link(), self.row.number)
    }
}

fn quote(words: &str) -> String {
    truncate_quote(&render::strip_markup(words), MAX_QUOTE_CHARS)
}

/// Mentions the rest of `count` things, of which the row names one.
fn and_more(count: usize) -> String {
    if count > 1 { format!(" (and {} more)", count - 1) } else { String::new() }
}
