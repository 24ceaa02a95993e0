//! The visitor's second round: their three points are answered, and only their approval is missing.

use model::review::Verdict::{Approve, RequestChanges};

use super::{blocking, days, hours, question, scene};
use crate::Act::{Answer, AnswerWith, Edit, PrepareMerge, Raise, Review, Send};
use crate::Who::{Jonas, Mira, Visitor};
use crate::{Point, SampleDesign};

const A_DAY: Point = question("for 24 hours", "Is a day enough? Friday’s failed batches are sent again on Monday.");
const REDIS: Point = blocking("in Redis", "If Redis fails over between the booking and this write, the retry pays twice.");
const SWEEPER: Point = question("sweeper releases it within 60 seconds", "The processor may take 90 s. Is 60 too early?");

pub(super) const IDEMPOTENCY: SampleDesign = SampleDesign {
    author: Mira,
    age: days(6),
    markdown: include_str!("../../designs/idempotency.md"),
    scenes: &[
        scene(days(4), Mira, &[Send(&[Visitor, Jonas])]),
        scene(
            days(2),
            Visitor,
            &[
                Raise(A_DAY),
                Raise(REDIS),
                Raise(SWEEPER),
                Review(RequestChanges, "The header is right. I worry about the moment between booking a payment and storing its key."),
            ],
        ),
        scene(
            hours(3),
            Mira,
            &[
                Edit(&[
                    ("24 hours", "three days"),
                    ("in Redis", "in the ledger’s database"),
                    ("once we have booked", "in the transaction that books"),
                    ("releases it within 60 seconds", "asks the processor after two minutes"),
                    ("Wait a minute", "Wait two minutes"),
                    ("release[Release the key]", "ask[Ask the processor]"),
                ]),
                Answer(A_DAY, "Three days now."),
                AnswerWith(REDIS, "One commit covers both now.", &["transaction"]),
                AnswerWith(SWEEPER, "Yes. It now waits, then asks.", &["two minutes", "processor", "Release"]),
                Send(&[Visitor, Jonas]),
                PrepareMerge(
                    "Every payment carries a key, stored in the transaction that books it. We chose the ledger’s database over Redis \
                 because a lost key means a double charge, and 2 ms is a fair price for ruling that out.",
                ),
            ],
        ),
        scene(hours(1), Jonas, &[Review(Approve, "I measured the extra write: 2 ms at peak traffic. Fine by me.")]),
    ],
};
