//! Two reviews between Mira and Jonas: an amendment that makes a flow stop, and a request for changes.

use model::review::Verdict::{Approve, RequestChanges};

use super::{blocking, days, hours, question, scene};
use crate::Act::{Edit, Merge, Propose, Raise, Review, Send};
use crate::Who::{Jonas, Mira};
use crate::{Point, SampleDesign};

const OUTAGES: Point = question("refuses the payment", "Their status page shows four hours down last year. Would we sell nothing then?");

pub(super) const FRAUD_CHECKS: SampleDesign = SampleDesign {
    author: Jonas,
    age: days(61),
    markdown: include_str!("../../designs/fraud-checks.md"),
    scenes: &[
        scene(days(59), Jonas, &[Send(&[Mira])]),
        scene(days(54), Mira, &[Review(Approve, "Good that their outage is not ours.")]),
        scene(days(52), Jonas, &[Merge("We buy a fraud score for each payment, because our own rules worked for a week each.", &[])]),
        scene(
            days(1),
            Jonas,
            &[
                Propose {
                    title: "Refuse payments that were not checked",
                    why: "Somebody found that a slow check lets payments through. It cost us €8,400.",
                },
                Edit(&[
                    ("accepts the payment and checks it later", "refuses the payment and asks the customer to try again"),
                    ("300ms fallback \"check later\"", "300ms"),
                ]),
                Send(&[Mira]),
            ],
        ),
        scene(hours(20), Mira, &[Raise(OUTAGES)]),
    ],
};

const TWICE: Point = blocking("is sent to the other processor at once", "A charge that timed out may still succeed. Then we charge twice.");
const SAVED: Point = question("customers type their card number again", "Subscriptions have nobody to type. Do they wait?");
const UNUSED: Point = question("no traffic on a normal day", "Then how do we know that it works? I would send it 1 %.");

pub(super) const SECOND_PROCESSOR: SampleDesign = SampleDesign {
    author: Mira,
    age: days(5),
    markdown: include_str!("../../designs/second-processor.md"),
    scenes: &[
        scene(days(3), Mira, &[Send(&[Jonas])]),
        scene(
            hours(26),
            Jonas,
            &[Raise(TWICE), Raise(SAVED), Raise(UNUSED), Review(RequestChanges, "We need this, but not at the price of double charges.")],
        ),
    ],
};
