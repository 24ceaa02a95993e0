//! Three short reviews: one ready to merge, one rejected and one accepted.

use model::review::Verdict::Approve;

use super::{days, hours, question, scene};
use crate::Act::{Merge, Raise, Reject, Reply, Resolve, Review, Send};
use crate::Who::{Jonas, Mira};
use crate::{Point, SampleDesign};

const DISK: Point = question("a table that grows by 2 GB a day", "Who watches the disk over a long weekend?");
const REDIRECTS: Point = question("Redirects are not followed", "Some merchants have moved their shop. What do they see?");

pub(super) const WEBHOOKS: SampleDesign = SampleDesign {
    author: Jonas,
    age: days(10),
    markdown: include_str!("../../designs/webhooks.md"),
    scenes: &[
        scene(days(8), Jonas, &[Send(&[Mira])]),
        scene(days(7), Mira, &[Raise(REDIRECTS)]),
        scene(days(6), Jonas, &[Reply(REDIRECTS, "A failed attempt in their dashboard, with the new address to copy.")]),
        scene(
            hours(50),
            Mira,
            &[Resolve(REDIRECTS), Raise(DISK), Review(Approve, "Ship it. The disk needs an owner, but that can follow.")],
        ),
    ],
};

pub(super) const INSTANT_PAYOUTS: SampleDesign = SampleDesign {
    author: Jonas,
    age: days(22),
    markdown: include_str!("../../designs/instant-payouts.md"),
    scenes: &[
        scene(days(21), Jonas, &[Send(&[Mira])]),
        scene(days(12), Jonas, &[Reject("Only 40 of 9,000 merchants would pay the fee, and we need 600 to break even.")]),
    ],
};

pub(super) const SETTLEMENT: SampleDesign = SampleDesign {
    author: Mira,
    age: days(57),
    markdown: include_str!("../../designs/settlement.md"),
    scenes: &[
        scene(days(56), Mira, &[Send(&[Jonas])]),
        scene(days(53), Jonas, &[Review(Approve, "I ran both for a week, and no report differs by a cent.")]),
        scene(days(52), Mira, &[Merge("Reports read from a replica, because a quarter of an hour’s delay hurts nobody.", &[])]),
    ],
};
