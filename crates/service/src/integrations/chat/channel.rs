//! What a channel is told: that a revision was sent, the decision, and the design's end.

use db::channel_news::News;
use db::deliveries::DueDelivery;
use model::retry;
use model::sentence::{join_with_others, say_day};
use render::rich_text::Line;

use super::message::Paragraph;
use super::size;
use crate::integrations::attempt::Outcome;
use crate::integrations::secrets::Opened;
use crate::notifications::links::proposal_address;
use crate::notifications::messages::{describe_merge, quote};
use crate::{Links, Result, Service};

const SENT: &str = "proposal.sent";
const MERGED: &str = "proposal.merged";
const CLOSED: &str = "proposal.closed";
const STATE: &str = "design.state";
pub(super) const EVENTS: [&str; 4] = [SENT, MERGED, CLOSED, STATE];

/// More names than these make the sentence hard to read.
const MAX_NAMED: usize = 6;

impl Service {
    pub(crate) async fn post_to_channel(&self, channel: &Opened, due: &DueDelivery) -> Result<Outcome> {
        let Some(position) = due.position else { return Ok(self.post(channel, self.test_message(channel)).await) };
        let now = self.clock.now();
        let news = db::channel_news::find(&self.db, channel.row.team, position, now).await?;
        Ok(match news.and_then(|news| compose(&news, &self.config.links, &channel.row.slug)) {
            None => Outcome::Skipped,
            Some(_) if now - due.created_at > retry::CHANNEL_MESSAGE.lifetime => {
                Outcome::Refused("It was dropped, because it is more than an hour old.".into())
            }
            Some(message) => self.post(channel, message).await,
        })
    }
}

/// Returns `None` if there is nothing to tell, as when a proposal was closed without a decision.
fn compose(news: &News, links: &Links, team: &str) -> Option<Paragraph> {
    let (actor, design) = (news.actor.as_deref().unwrap_or("Somebody"), links.design(team, news.design, None));
    let notice = news.standing.notice();
    let (link, text, words) = match news.kind.as_str() {
        SENT => {
            let text = format!(
                "{actor} sent revision {} for review.{}",
                news.revision?,
                notice.map_or_else(|| describe_wait(news), |notice| format!(" {notice}"))
            );
            (format!("{}/review", proposal_address(&design, news.proposal?)), text, news.note.as_ref())
        }
        MERGED => {
            let version = news.version?;
            let credit = match (&news.summary, news.is_corrected) {
                (None, _) => String::new(),
                (Some(_), false) => format!(" Summary by {actor}:"),
                (Some(_), true) => " Its summary, which was corrected since:".into(),
            };
            let text = format!(
                "{actor} merged revision {}. {}{credit}",
                news.revision?,
                notice.unwrap_or_else(|| describe_merge(&news.standing, version))
            );
            (format!("{design}/decisions/{version}"), text, news.summary.as_ref())
        }
        CLOSED => {
            let text = format!("{actor} {} this design.", news.closed_as.as_ref()?);
            (design, text, news.close_reason.as_ref())
        }
        STATE => {
            // An import also sets the state, but nobody ended the design then.
            let end =
                news.standing.end.as_ref().filter(|end| end.by.is_some() && news.state.as_deref() == Some(news.standing.state.as_str()))?;
            (design, format!("{actor} ended this design. {}", notice?), Some(&end.reason))
        }
        _ => return None,
    };
    let quoted = quote(words.map_or("", String::as_str), links);
    let body = quoted.into_iter().map(|line| Line { is_quoted: true, is_tight: true, ..line }).collect();
    size::fit([Paragraph { body, ..Paragraph::new(&format!("D-{} {}", news.design, news.title), link, &text) }]).pop()
}

fn describe_wait(News { awaited, due, today, .. }: &News) -> String {
    if awaited.is_empty() {
        return String::new();
    }
    let mut names = awaited.clone();
    names.sort_by_key(|name| (name.starts_with('@'), name.to_lowercase()));
    names.truncate(MAX_NAMED);
    let until = due.map_or_default(|due| format!(" until {}", say_day(due, *today)));
    format!(" It waits for {}{until}.", join_with_others(names, awaited.len().saturating_sub(MAX_NAMED)))
}
