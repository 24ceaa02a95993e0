//! Three designs on one subject: one superseded, its successor, and a draft for which "Decided before" finds both.

use model::review::Verdict::Approve;

use super::{days, hours, question, scene};
use crate::Act::{Merge, Raise, Review, Send, Supersede};
use crate::Kept::Risk;
use crate::Who::{Jonas, Mira};
use crate::{Point, SampleDesign};

pub(super) const SELF_SERVICE: SampleDesign =
    SampleDesign { author: Jonas, age: hours(5), markdown: include_str!("../../designs/self-service-refunds.md"), scenes: &[] };

pub(super) const NIGHTLY: SampleDesign = SampleDesign {
    author: Jonas,
    age: days(134),
    markdown: include_str!("../../designs/nightly-refunds.md"),
    scenes: &[
        scene(days(133), Jonas, &[Send(&[Mira])]),
        scene(days(130), Mira, &[Review(Approve, "Slow, but nobody types an amount any more.")]),
        scene(days(129), Jonas, &[Merge("Refunds go out in one file each night, because the processor takes them in no other way.", &[])]),
        scene(days(37), Mira, &[Supersede { by: 8, reason: "The processor now takes refunds one by one." }]),
    ],
};

const NO_UNDO: Point = question("as soon as support approves it", "The nightly file gave us hours to take back a mistake.");

pub(super) const FAST: SampleDesign = SampleDesign {
    author: Mira,
    age: days(46),
    markdown: include_str!("../../designs/fast-refunds.md"),
    scenes: &[
        scene(days(44), Mira, &[Send(&[Jonas])]),
        scene(days(40), Jonas, &[Raise(NO_UNDO), Review(Approve, "I will not miss my nightly file.")]),
        scene(
            days(38),
            Mira,
            &[Merge(
                "Each refund is sent at once, because customers who wait three days dispute the payment instead.",
                &[Risk(NO_UNDO, "A mistaken refund cannot be taken back")],
            )],
        ),
    ],
};
