//! The list of decisions as its page shows it: filtered, counted, and with imported ones at their own dates.

use api::decision_log::ListDecisionRows;
use async_trait::async_trait;
use db::decision_log::{DecisionKey, KeyRange, ListedDecision};
use model::account::Caller;
use model::decision_log::{DecisionList, DecisionRow, Outcome, Week};
use model::origin::ImportFacts;
use model::page::Page;
use model::role::Permission;
use model::search::Incomplete;
use model::sentence::truncate_quote;
use model::standing::Stage;
use model::status::Status;
use uuid::Uuid;

use super::PAGE_SIZE;
use crate::blocking::run_cpu;
use crate::input::keyset;
use crate::library::ranking::filter::WordFilter;
use crate::people::account_limits::Cost;
use crate::review::decisions::risks::accepted_risks;
use crate::{Handle, Result, Service};

/// Fewer decisions in twelve weeks make no picture.
const MIN_CHARTED: u32 = 5;

/// As long as a merge's summary can be.
const MAX_SUMMARY_CHARS: usize = 2_000;

#[async_trait]
impl Handle<ListDecisionRows> for Service {
    async fn handle(&self, caller: &Caller, ListDecisionRows { team, search, status, after }: ListDecisionRows) -> Result<DecisionList> {
        let teams = match &team {
            Some(slug) => vec![self.authorize_team(caller, slug, Permission::Read).await?.team.0],
            None => db::decision_log::list_teams(&self.db, caller.account, caller.token.map(|token| token.team)).await?,
        };
        let (after, filter) = (after.as_deref().map(keyset::parse_time).transpose()?, WordFilter::new(&search));
        let (later, total, filter) = if filter.is_empty() {
            let range = KeyRange::Page { after, limit: PAGE_SIZE + 1 };
            let (keys, total) = db::decision_log::list_keys(&self.db, caller.account, &teams, status, range).await?;
            (keys, u32::try_from(total).unwrap_or(u32::MAX), filter)
        } else {
            self.charge(caller, Cost::Search)?;
            let letters = filter.required_letters();
            let (mut keys, _) =
                db::decision_log::list_keys(&self.db, caller.account, &teams, status, KeyRange::Containing(&letters)).await?;
            run_cpu(keys.iter().map(|key| key.words.len()).sum(), move || {
                filter.retain(&mut keys, |key: &DecisionKey| key.words.as_str());
                let total = u32::try_from(keys.len()).unwrap_or(u32::MAX);
                keys.retain(|key| after.is_none_or(|after| (key.at, key.proposal) < after));
                (keys, total, filter)
            })
            .await?
        };
        let (keys, next) = keyset::page(later, PAGE_SIZE, |last| keyset::time_cursor(last.at, last.proposal));
        let proposals: Vec<Uuid> = keys.iter().map(|key| key.proposal).collect();
        let decisions = db::decision_log::load_rows(&self.db, caller.account, &proposals, self.clock.now()).await?;
        let items = decisions.iter().map(|decision| write_row(decision, &filter, teams.len() > 1)).collect();
        let chart = if after.is_none() { Some(self.chart_decisions(caller.account, &teams).await?) } else { None };
        let chart = chart.filter(|chart| chart.weeks.iter().map(Week::total).sum::<u32>() >= MIN_CHARTED);
        // An imported decision is found by its first sentence, which comes from the search index.
        let unindexed = if filter.is_empty() { 0 } else { db::ranking::count_unindexed_imports(&self.db, &teams, caller.account).await? };
        let incomplete = Incomplete::indexing(usize::try_from(unindexed).unwrap_or_default());
        Ok(DecisionList { page: Page { items, next }, total, chart, incomplete })
    }
}

fn write_row(decision: &ListedDecision, filter: &WordFilter, names_team: bool) -> DecisionRow {
    let ListedDecision { prefix, design, is_change, outcome, standing, by, facts, .. } = decision;
    let decided_before = facts.as_ref().filter(|_| decision.is_imported);
    let (author, byline) = match facts {
        Some(facts) => (facts.authors.first().cloned(), facts.byline()),
        None => (Some(by.clone()), Some(by.name.clone())),
    };
    let place = match (is_change, outcome) {
        (false, _) => format!("{prefix}-{design}"),
        (true, Outcome::Accepted) => format!("Amends {prefix}-{design}"),
        (true, _) => format!("Proposed for {prefix}-{design}"),
    };
    let from: Vec<String> = [Some(place), byline, names_team.then(|| decision.team.clone())].into_iter().flatten().collect();
    let words = truncate_quote(&render::strip_markup(&decision.summary), MAX_SUMMARY_CHARS);
    let words = decided_before.map_or(words, |facts| facts.summary.clone());
    let summary = match decision.version {
        None => words,
        Some(_) if is_replaced(decision) && !words.is_empty() && standing.notice().is_none() => format!("Earlier summary: {words}"),
        // The words of an earlier decision did not hold until the end.
        Some(_) if is_earlier(decision) => {
            standing.notice().map_or_else(|| words.clone(), |notice| format!("{notice} Earlier decision: {words}"))
        }
        // The search may have found it by the reason for its end.
        Some(_) if !filter.is_empty() => standing.introduce_with_reason(&words),
        Some(_) => standing.introduce(&words),
    };
    let risks = u32::try_from(accepted_risks(&decision.open, &decision.outcomes).len()).unwrap_or(u32::MAX);
    DecisionRow {
        id: decision.id,
        link: address(decision),
        title_html: filter.mark(&decision.title),
        from_html: filter.mark(&from.join(" · ")),
        author,
        summary_html: filter.mark(&summary),
        disagreed: decision.version.and_then(|version| standing.say_disagreed_with(version)),
        risks: risks.saturating_sub(u32::try_from(decision.retired_risks).unwrap_or_default()),
        outcome: *outcome,
        stage: match decision.version {
            Some(version) => standing.stage_of_version(version),
            None => Stage::of_proposal(if *outcome == Outcome::Deferred { Status::Deferred } else { Status::Rejected }),
        },
        at: decided_before.is_none().then_some(decision.at),
        dated: decided_before.and_then(ImportFacts::short_date),
    }
}

fn is_earlier(decision: &ListedDecision) -> bool {
    decision.version.is_some_and(|version| version < decision.standing.version)
}

/// Returns whether it is a first decision whose words no longer lead.
fn is_replaced(decision @ ListedDecision { version, standing, summary, .. }: &ListedDecision) -> bool {
    *version == Some(1) && is_earlier(decision) && standing.words.as_ref().is_some_and(|words| words.text != *summary)
}

/// A design's page leads with its first decision until other words replace it.
fn address(decision @ ListedDecision { slug, design, proposal, is_change, version, .. }: &ListedDecision) -> String {
    let design = format!("/teams/{slug}/designs/{design}");
    match version {
        Some(version) if *is_change || is_replaced(decision) => format!("{design}/decisions/{version}"),
        None if *is_change || *proposal > 1 => format!("{design}/proposals/{proposal}"),
        _ => design,
    }
}
