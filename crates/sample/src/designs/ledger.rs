//! An accepted design with a long record: two amendments, risks and follow-ups.

use model::review::Verdict::{Approve, RequestChanges};

use super::{blocking, days, question, scene};
use crate::Act::{Answer, Edit, Merge, Propose, Raise, Reply, Resolve, Retire, Review, Send};
use crate::Kept::{FollowUp, Risk};
use crate::Who::{Jonas, Mira};
use crate::{Point, SampleDesign};

const WEEKLY: Point = blocking("once a week", "A week of wrong payouts is a lot to ask back. Can this run every night?");
const TOTALS: Point = question("a total for each account and day", "Is this the old balance column again?");
const BY_HAND: Point = question("The engineer on call switches to it by hand", "At 3 a.m. that is ten minutes without payments.");
const ALERT: Point = question("the books add up to zero", "Who hears about it when they do not?");
const FALSE_ALARM: Point = question("three missed heartbeats", "A slow network looks just like a dead database.");
const PEAK: Point = question("every hour", "It reads every entry of the day. Does that still fit in an hour on Black Friday?");

pub(super) const LEDGER: SampleDesign = SampleDesign {
    author: Mira,
    age: days(163),
    markdown: include_str!("../../designs/ledger.md"),
    scenes: &[
        scene(days(161), Mira, &[Send(&[Jonas])]),
        scene(days(160), Jonas, &[Raise(WEEKLY), Raise(TOTALS), Review(RequestChanges, "The model is right. The check is too rare.")]),
        scene(
            days(158),
            Mira,
            &[
                Edit(&[("once a week", "every night")]),
                Answer(WEEKLY, "Yes. It now runs before the morning’s payouts."),
                Reply(TOTALS, "No. We can throw the totals away and rebuild them from the entries."),
                Send(&[Jonas]),
            ],
        ),
        scene(
            days(156),
            Jonas,
            &[
                Resolve(WEEKLY),
                Resolve(TOTALS),
                Raise(BY_HAND),
                Raise(ALERT),
                Review(Approve, "We can stop safely after each step of the rollout. That convinced me."),
            ],
        ),
        scene(
            days(155),
            Mira,
            &[Merge(
                "Balances come from bookings that nobody can change. We chose this over an audit table, because a second record that the \
                 same code writes would be wrong in the same cases.",
                &[
                    Risk(BY_HAND, "A failover waits for a person"),
                    FollowUp { point: ALERT, task: "Page when the books do not add up", who: Jonas, days: 14 },
                ],
            )],
        ),
        scene(days(146), Jonas, &[Resolve(ALERT)]),
        scene(
            days(72),
            Jonas,
            &[
                Propose {
                    title: "Fail over without a person",
                    why: "Last week’s failover took 26 minutes, and 22 of them went into waking me.",
                },
                Edit(&[
                    ("The engineer on call switches to it by hand", "It takes over by itself after three missed heartbeats"),
                    ("takeover 10m", "takeover 30s"),
                ]),
                Send(&[Mira]),
            ],
        ),
        scene(days(70), Mira, &[Raise(FALSE_ALARM), Review(Approve, "Thirty seconds by mistake beat 26 minutes on purpose.")]),
        scene(
            days(69),
            Jonas,
            &[
                Merge(
                    "The standby takes over by itself, because our last failover took 26 minutes by hand.",
                    &[Risk(FALSE_ALARM, "A false alarm stops bookings for 30 seconds")],
                ),
                Retire(BY_HAND, "The standby now takes over by itself."),
            ],
        ),
        scene(
            days(29),
            Mira,
            &[
                Propose { title: "Check the books every hour", why: "A rounding bug ran for 19 hours before the nightly check saw it." },
                Edit(&[("every night", "every hour")]),
                Send(&[Jonas]),
            ],
        ),
        scene(days(26), Jonas, &[Raise(PEAK), Review(Approve, "It takes four minutes on a normal day.")]),
        scene(
            days(24),
            Mira,
            &[Merge(
                "A rounding bug ran for 19 hours, and 212 merchants were paid a cent too little.",
                &[FollowUp { point: PEAK, task: "Load test the check at peak traffic", who: Jonas, days: 45 }],
            )],
        ),
    ],
};
